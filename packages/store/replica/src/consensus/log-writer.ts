import { type Clock, FIRST_GROUP } from "@holdfast/base";
import type {
  Entry,
  EntryId,
  HardState,
  Membership,
  MembershipCodec,
  PersistBatch,
  SnapshotMeta,
} from "@holdfast/raft";
import type { WalWrite, WriteAheadLog } from "@holdfast/storage";
import type { DiskStallDetector } from "../disk-space/disk-stall-detector.ts";
import type { DiskObserver } from "../observers.ts";
import type { CoreLoop } from "./core-loop.ts";

const MIB = 1024 * 1024;

export interface LogWriterDeps {
  readonly core: Pick<CoreLoop, "enqueue">;
  readonly log: WriteAheadLog;
  readonly membershipCodec: MembershipCodec;
  readonly clock: Clock;
  readonly observe: Pick<DiskObserver, "logWritten">;
  readonly stalls?: DiskStallDetector;
  /**
   * The maximum payload of one write to the log, in bytes. Half a segment is a second limit. An
   * entry that exceeds them gets a write of its own.
   *
   * @default 4 MiB
   */
  readonly writeBytesMax?: number;
  /** Returns the directory of a fetched snapshot that the core installs (decision 7). */
  directoryOf(meta: SnapshotMeta): string;
  /**
   * Called when the log durably continues from the installed snapshot, before the core is informed.
   */
  installed(meta: SnapshotMeta): void;
  fail(failure: unknown): void;
}

/**
 * Writes what the core must persist to the log. One write is in flight at a time; batches that
 * arrive meanwhile form the next write (group commit, decision 14).
 */
export class LogWriter {
  readonly #deps: LogWriterDeps;
  #queue: PersistBatch[] = [];
  #writing: Promise<void> | undefined;
  #isStopped = false;

  constructor(deps: LogWriterDeps) {
    this.#deps = deps;
  }

  /** Enqueues `persisted` in the core when the batch is durable. */
  write(batch: PersistBatch): void {
    if (batch.compact !== undefined) {
      const compact = this.#logStart(batch.compact.upTo, batch.compact.membership);
      this.#deps.log.announceCompaction({ group: FIRST_GROUP, compact });
    }
    this.#queue.push(batch);
    this.#writing ??= this.#writeQueue();
  }

  /**
   * Writes the durable hard state again, which changes nothing but measures the disk. Does nothing
   * during another write, or if the disk is full.
   */
  probeDisk(): void {
    if (this.#writing !== undefined || this.#isStopped) return;
    const { log } = this.#deps;
    if (log.diskFullReason !== undefined) return;
    const { hardState } = log.head(FIRST_GROUP);
    this.#writing = this.#writeQueue({ group: FIRST_GROUP, hardState });
  }

  /** Resolves when the current write has ended. Discards the queue. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#deps.stalls?.stop();
    this.#deps.log.stopWaiting();
    await this.#writing;
  }

  async #writeQueue(probe?: WalWrite): Promise<void> {
    const { core, installed, fail } = this.#deps;
    try {
      if (probe !== undefined) await this.#append([probe], 0);
      while (this.#queue.length > 0 && !this.#isStopped) {
        const batches = this.#queue;
        this.#queue = [];
        await this.#append(this.#allWalWrites(batches), payloadBytes(batches));
        for (const { install } of batches) if (install !== undefined) installed(install);
        const last = batches.at(-1);
        if (last !== undefined) core.enqueue({ kind: "persisted", seq: last.seq });
      }
    } catch (error) {
      this.#isStopped = true;
      fail(error);
    } finally {
      this.#writing = undefined;
    }
  }

  async #append(writes: readonly WalWrite[], bytes: number): Promise<void> {
    const { log, clock, observe, stalls } = this.#deps;
    const start = clock.now();
    stalls?.begun(start);
    await log.append(writes);
    stalls?.ended();
    observe.logWritten((clock.now() - start) / 1000, bytes);
  }

  /** Like `flatMap`, which V8 does not optimize. */
  #allWalWrites(batches: readonly PersistBatch[]): readonly WalWrite[] {
    const writes: WalWrite[] = [];
    for (const batch of batches) for (const write of this.#walWrites(batch)) writes.push(write);
    return writes;
  }

  /**
   * Divides a batch into writes that fit into a segment. A crash between two of them leaves a
   * shorter log, like a crash within one. Therefore each write contains the hard state, the first
   * one an installed snapshot, and the last one the compaction. No write has a commit index beyond
   * its own last entry.
   */
  #walWrites({ hardState, entries, compact, install }: PersistBatch): readonly WalWrite[] {
    const { log, directoryOf, writeBytesMax = 4 * MIB } = this.#deps;
    const runs = splitBySize(entries, Math.min(writeBytesMax, log.segmentBytes / 2));
    const last = runs.length - 1;
    return runs.map((run, at) => ({
      group: FIRST_GROUP,
      entries: run,
      hardState: hardState === undefined || at === last ? hardState : limitCommit(hardState, run),
      compact:
        compact === undefined || at < last
          ? undefined
          : this.#logStart(compact.upTo, compact.membership),
      reset:
        install === undefined || at > 0
          ? undefined
          : {
              ...this.#logStart(install.last, install.membership),
              stateDirectory: directoryOf(install),
            },
    }));
  }

  /** The header of a log whose first entry follows the given one. */
  #logStart({ index, term }: EntryId, membership: Membership): NonNullable<WalWrite["compact"]> {
    return { index, term, membership: this.#deps.membershipCodec.encode(membership) };
  }
}

/**
 * Divides entries into runs of at most `bytesMax`, or of one larger entry. Returns at least one
 * run.
 */
function splitBySize(entries: readonly Entry[], bytesMax: number): readonly (readonly Entry[])[] {
  const runs: Entry[][] = [[]];
  let bytes = 0;
  for (const entry of entries) {
    const run = runs.at(-1) as Entry[];
    bytes += entry.payload.length;
    if (bytes <= bytesMax || run.length === 0) run.push(entry);
    else {
      runs.push([entry]);
      bytes = entry.payload.length;
    }
  }
  return runs;
}

function payloadBytes(batches: readonly PersistBatch[]): number {
  let bytes = 0;
  for (const { entries } of batches) for (const { payload } of entries) bytes += payload.length;
  return bytes;
}

function limitCommit(hardState: HardState, run: readonly Entry[]): HardState {
  return { ...hardState, commit: Math.min(hardState.commit, run.at(-1)?.index ?? 0) };
}
