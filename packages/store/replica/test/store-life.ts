import {
  type ClusterId,
  FIRST_GROUP,
  type LogIndex,
  type MemberId,
  type Revision,
  SeededRandom,
  silentLogger,
} from "@holdfast/base";
import {
  type Entry,
  type EntryId,
  type HardState,
  type Input,
  type MembershipCodec,
  NO_MEMBERSHIP,
  type PersistBatch,
  type SnapshotMeta,
} from "@holdfast/raft";
import {
  type EngineSnapshot,
  SNAPSHOT_LIMITS,
  type SnapshotLimits,
  SnapshotReader,
  StagedState,
  StateDirectories,
  WriteAheadLog,
} from "@holdfast/storage";
import { ActiveState, type OpenState } from "../src/apply/applied-state.ts";
import { LogWriter } from "../src/consensus/log-writer.ts";
import { recoverMember } from "../src/consensus/recovery.ts";
import type { AppliedBatch } from "../src/propose/proposer.ts";
import { stateParts } from "./made-state.ts";
import type { ManualTime } from "./manual-time.ts";
import type { StoreDisk } from "./memory-disk.ts";

const CLUSTER = 77 as ClusterId;
const codec: MembershipCodec = {
  encode: () => Uint8Array.of(1),
  decode: () => NO_MEMBERSHIP,
};

const NO_OBSERVER = {
  logWritten: () => undefined,
  stateWritten: () => undefined,
  appliedSlowly: () => undefined,
};

export type LifeEvent = "frame durable" | "state in use";

export interface LifeOptions {
  /** Called in each step of an installation. */
  readonly at?: (event: LifeEvent) => void;
  readonly applied?: (batch: AppliedBatch) => void;
  /** Entries that are read synchronously, as if they were in the memory of the core. */
  readonly inMemory?: readonly Entry[];
  /** Called for each published revision. */
  readonly published?: (revision: Revision) => void;
  /** @default 256 KiB */
  readonly segmentBytes?: number;
  /** The limits of received snapshots. */
  readonly limits?: SnapshotLimits;
}

/** A store from its start to its crash: log and applied state, without a consensus core. */
export class StoreLife {
  readonly current: ActiveState;
  readonly directories: StateDirectories;
  readonly log: WriteAheadLog;
  readonly failures: unknown[] = [];
  /** The last index up to which the state was reported as durable. */
  durable = 0;
  readonly #disk: StoreDisk;
  readonly #time: ManualTime;
  readonly #writer: LogWriter;
  readonly #limits: SnapshotLimits;
  #stagedDirectory = "none";
  #seq = 0;
  #persisted = 0;
  readonly #core = {
    enqueue: (input: Input): void => {
      if (input.kind === "state-durable") this.durable = input.index;
      if (input.kind === "persisted") this.#persisted = input.seq;
    },
  };

  /** Starts like a node: opens the state that the log names, and removes all others. */
  static async open(
    disk: StoreDisk,
    time: ManualTime,
    options: LifeOptions = {},
  ): Promise<StoreLife> {
    const wal = {
      files: disk.files,
      directory: "wal",
      logger: silentLogger,
      segmentBytes: options.segmentBytes ?? 256 * 1024,
    };
    const { log, recovered } = await time.until(WriteAheadLog.open(wal));
    if (!recovered.has(FIRST_GROUP)) {
      const initialize = { clusterId: CLUSTER, membership: codec.encode(NO_MEMBERSHIP) };
      await time.until(log.append([{ group: FIRST_GROUP, initialize }]));
    }
    const fresh = { lastIndex: 0, termRuns: [], memberships: [], torn: undefined };
    const directories = new StateDirectories(disk.files);
    await directories.keepOnly(log.head(FIRST_GROUP).stateDirectory);
    const opening = recoverMember({
      ...stateParts(time, disk, options.published),
      id: 5 as MemberId,
      recovered: recovered.get(FIRST_GROUP) ?? { head: log.head(FIRST_GROUP), ...fresh },
      membershipCodec: codec,
      random: new SeededRandom(1),
    });
    const { files } = await time.until(opening);
    return new StoreLife({ disk, time, log, directories, files, options });
  }

  private constructor(opened: {
    readonly disk: StoreDisk;
    readonly time: ManualTime;
    readonly log: WriteAheadLog;
    readonly directories: StateDirectories;
    readonly files: OpenState;
    readonly options: LifeOptions;
  }) {
    const { disk, time, log, directories, files, options } = opened;
    this.log = log;
    this.directories = directories;
    this.#disk = disk;
    this.#time = time;
    this.#limits = options.limits ?? SNAPSHOT_LIMITS;
    const fail = (failure: unknown): void => void this.failures.push(failure);
    this.current = new ActiveState(files, {
      ...stateParts(time, disk, options.published),
      directories,
      core: this.#core,
      log: {
        entries: (from, to) => {
          const held = options.inMemory?.filter(({ index }) => index >= from && index <= to) ?? [];
          return held.length > 0 ? held : log.read(FIRST_GROUP, from, to, 1024 * 1024);
        },
      },
      proposer: { applied: (batch) => options.applied?.(batch) },
      observe: NO_OBSERVER,
      advanced: () => undefined,
      replaced: () => options.at?.("state in use"),
      fail,
    });
    this.#writer = new LogWriter({
      log,
      core: this.#core,
      membershipCodec: codec,
      clock: time,
      directoryOf: () => this.#stagedDirectory,
      installed: (meta) => {
        options.at?.("frame durable");
        this.current.replace(this.#stagedDirectory, meta);
      },
      observe: NO_OBSERVER,
      fail,
    });
  }

  /** Appends and applies entries, and makes the applied state durable. */
  async take(entries: readonly Entry[]): Promise<void> {
    for (let at = 0; at < entries.length; at += 10) await this.append(entries.slice(at, at + 10));
    await this.apply(entries.at(-1)?.index ?? 0);
    await this.flush();
  }

  /** Resolves when the entries are durable in the log. */
  append(entries: readonly Entry[]): Promise<void> {
    return this.#write({ entries });
  }

  async apply(upTo: LogIndex): Promise<void> {
    this.current.applyTo(upTo);
    for (let round = 0; round < 10_000 && this.current.applied < upTo; round++) {
      if (this.failures.length > 0) throw this.failures[0];
      await this.#time.advance(1);
    }
  }

  flush(): Promise<void> {
    return this.#time.until(this.current.files.store.flush());
  }

  vote(hardState: HardState): Promise<void> {
    return this.#write({ hardState });
  }

  /** Resolves when the compaction is durable in the log. */
  compact(upTo: EntryId): Promise<void> {
    return this.#write({ compact: { upTo, membership: NO_MEMBERSHIP } });
  }

  /** Receives a snapshot into a new directory. */
  async stage(snapshot: EngineSnapshot): Promise<void> {
    this.#stagedDirectory = this.directories.next();
    const engine = await this.#disk.openEngine(this.#stagedDirectory);
    const limits = this.#limits;
    const staged = new StagedState({ engine, eventLoop: this.#time, limits });
    const reader = new SnapshotReader({ snapshot, eventLoop: this.#time, limits });
    while (!staged.isComplete) {
      await this.#time.until(staged.take(await this.#time.until(reader.next())));
    }
    await engine.close();
    await this.directories.sync();
  }

  /** Installs the received snapshot, together with later entries, in one write to the log. */
  async install(last: EntryId, entries: readonly Entry[] = []): Promise<void> {
    const meta: SnapshotMeta = { last, membership: NO_MEMBERSHIP };
    this.current.hold();
    await this.#write({ entries, install: meta });
    await this.#time.advance(10);
  }

  async stop(): Promise<void> {
    await this.#time.until(this.current.stop({ flush: true }));
    await this.log.close();
  }

  async #write(parts: Partial<PersistBatch>): Promise<void> {
    const seq = ++this.#seq;
    const { hardState } = this.log.head(FIRST_GROUP);
    const term = parts.entries?.at(-1)?.term ?? parts.install?.last.term ?? 1;
    this.#writer.write({
      seq,
      entries: [],
      compact: undefined,
      install: undefined,
      hardState: term > hardState.term ? { term, vote: undefined, commit: 0 } : hardState,
      ...parts,
    });
    for (let round = 0; round < 1_000 && this.#persisted < seq; round++)
      await this.#time.runDeferred();
    if (this.failures.length > 0) throw this.failures[0];
  }
}
