import {
  type Cancel,
  type Clock,
  corruptionIn,
  type EventLoop,
  type LogIndex,
  type Millis,
  type RateLimiter,
  type Revision,
} from "@holdfast/base";
import type { StateMeta } from "@holdfast/state-machine";
import {
  type Engine,
  type EngineSnapshot,
  SNAPSHOT_LIMITS,
  type SnapshotChunk,
  SnapshotReader,
  type StateStore,
} from "@holdfast/storage";
import {
  OverloadedError,
  ReplicaStoppedError,
  RequestTimedOutError,
  SnapshotAbortedError,
} from "../replica-errors.ts";
import { readMeta } from "./state-meta.ts";

/**
 * The maximum number of open snapshots. Each keeps LevelDB from freeing the space of overwritten
 * rows.
 */
export const CLIENT_SNAPSHOTS_MAX = 2;
/** The time after which a snapshot is closed if nobody reads from it, in ms. */
export const CLIENT_IDLE_MS = 60_000;
/** The interval at which a new snapshot checks whether everything applied is durable, in ms. */
const CHECK_EVERY_MS = 20;
/** Each read waits for the thread pool, so one read fills a whole chunk. */
const READ_LIMITS = { ...SNAPSHOT_LIMITS, readBytes: SNAPSHOT_LIMITS.chunkBytes };

/** A snapshot of the applied state that a client saves outside of the cluster. */
export interface ClientSnapshot {
  readonly appliedIndex: LogIndex;
  readonly appliedTerm: number;
  readonly revision: Revision;
  /** -1 if there was no compaction. */
  readonly compactRevision: Revision;
  /** The hash of the entries up to `appliedIndex` (decision 17). */
  readonly rollingHash: number;
  /** An estimate of the size of all chunks. It is too low if the rows in LevelDB compress well. */
  readonly approximateBytes: number;
  /**
   * Returns the next chunk. Calls must not overlap, and none may follow the last chunk.
   *
   * @throws {ReplicaStoppedError} if this member no longer uses the state.
   * @throws {RequestTimedOutError} if the snapshot was closed because nobody read from it.
   * @throws {SnapshotAbortedError} if writes needed the disk space that it pinned.
   */
  next(): Promise<SnapshotChunk>;
  /** Releases disk space. May be repeated. */
  close(): Promise<void>;
}

export interface ClientSnapshotsDeps {
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly engine: Engine;
  readonly store: StateStore;
  /** The maximum speed of all snapshots together, so that other clients are not slowed down. */
  readonly pace: RateLimiter;
  applied(): LogIndex;
  /** Called when the state is corrupted. */
  fail(failure: unknown): void;
}

/** Opens snapshots of one applied state for clients. */
export class ClientSnapshots {
  readonly #deps: ClientSnapshotsDeps;
  readonly #open = new Set<OpenSnapshot>();
  readonly #opening = new Set<Promise<ClientSnapshot>>();
  #isStopped = false;

  constructor(deps: ClientSnapshotsDeps) {
    this.#deps = deps;
  }

  /** The snapshot contains at least everything that is applied at the time of the call. */
  async open(deadline: Millis): Promise<ClientSnapshot> {
    if (this.#open.size + this.#opening.size >= CLIENT_SNAPSHOTS_MAX) {
      throw new OverloadedError(`${CLIENT_SNAPSHOTS_MAX} snapshot saves are already in progress`);
    }
    const opening = this.#openOne(deadline);
    this.#opening.add(opening);
    try {
      return await opening;
    } finally {
      this.#opening.delete(opening);
    }
  }

  /** Releases the disk space that the open snapshots pin. Returns their number. */
  abortAll(): number {
    for (const snapshot of this.#open) snapshot.abort(new SnapshotAbortedError());
    return this.#open.size;
  }

  /** Resolves when all snapshots are closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.allSettled(this.#opening);
    await Promise.all([...this.#open].map((snapshot) => snapshot.close()));
  }

  async #openOne(deadline: Millis): Promise<ClientSnapshot> {
    const { snapshot, meta } = await this.#takeSnapshot(deadline);
    const { engine } = this.#deps;
    // The reads of the snapshot report a failure of the engine.
    const approximateBytes = await (
      engine.uncompressedBytes?.() ?? engine.approximateBytes()
    ).catch(() => 0);
    const deps = { ...this.#deps, snapshot, meta, approximateBytes };
    const open = new OpenSnapshot(deps, () => this.#open.delete(open));
    this.#open.add(open);
    return open;
  }

  /**
   * Waits until the engine has everything that is applied. The store keeps applied rows in memory
   * at first.
   */
  async #takeSnapshot(
    deadline: Millis,
  ): Promise<{ readonly snapshot: EngineSnapshot; readonly meta: StateMeta }> {
    const { clock, engine, store, applied } = this.#deps;
    const wanted = Math.max(applied(), 1);
    while (!this.#isStopped) {
      await store.flush();
      if (engine.isReopening !== true && !this.#isStopped) {
        const snapshot = engine.snapshot();
        const meta = readMeta(snapshot);
        if (meta !== undefined && meta.appliedIndex >= wanted) return { snapshot, meta };
        await snapshot.close();
      }
      if (clock.now() >= deadline) {
        throw new RequestTimedOutError("the applied state did not become durable", "not-applied");
      }
      await new Promise<void>((resume) => clock.timer(CHECK_EVERY_MS, resume));
    }
    throw stateClosed();
  }
}

interface OpenSnapshotDeps extends ClientSnapshotsDeps {
  readonly pace: RateLimiter;
  readonly snapshot: EngineSnapshot;
  readonly meta: StateMeta;
  readonly approximateBytes: number;
}

class OpenSnapshot implements ClientSnapshot {
  readonly appliedIndex: LogIndex;
  readonly appliedTerm: number;
  readonly revision: Revision;
  readonly compactRevision: Revision;
  readonly rollingHash: number;
  readonly approximateBytes: number;
  readonly #deps: OpenSnapshotDeps;
  readonly #reader: SnapshotReader;
  readonly #closed: () => void;
  #reading: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | undefined;
  #abortReason: Error | undefined;
  #cancelIdle: Cancel = () => undefined;

  constructor(deps: OpenSnapshotDeps, closed: () => void) {
    const { appliedIndex, appliedTerm, revision, compactRevision } = deps.meta;
    this.appliedIndex = appliedIndex;
    this.appliedTerm = appliedTerm;
    this.revision = revision;
    this.compactRevision = compactRevision;
    this.rollingHash = deps.meta.rollingHash;
    this.approximateBytes = deps.approximateBytes;
    this.#deps = deps;
    this.#closed = closed;
    this.#reader = new SnapshotReader({ ...deps, limits: READ_LIMITS });
    this.#startIdleTimer();
  }

  async next(): Promise<SnapshotChunk> {
    this.#cancelIdle();
    await this.#deps.pace.pass(SNAPSHOT_LIMITS.chunkBytes);
    if (this.#closing !== undefined) throw this.#abortReason ?? stateClosed();
    const reading = this.#reader.next();
    this.#reading = reading.catch((failure: unknown) => {
      if (corruptionIn(failure) !== undefined) this.#deps.fail(failure);
    });
    const chunk = await reading;
    this.#startIdleTimer();
    return chunk;
  }

  abort(reason: Error): void {
    this.#abortReason ??= reason;
    // The owner gets a failure from its own call of `close`.
    this.close().catch(() => undefined);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#cancelIdle();
    await this.#reading;
    await this.#reader.close();
    await this.#deps.snapshot.close();
    this.#closed();
  }

  #startIdleTimer(): void {
    if (this.#closing !== undefined) return;
    this.#cancelIdle = this.#deps.clock.timer(CLIENT_IDLE_MS, () => this.abort(idle()));
  }
}

function stateClosed(): ReplicaStoppedError {
  return new ReplicaStoppedError(
    "the node closed the state while a snapshot of it was being saved",
    "not-applied",
  );
}

function idle(): RequestTimedOutError {
  return new RequestTimedOutError(
    `snapshot closed: its reader was idle for ${CLIENT_IDLE_MS} ms`,
    "not-applied",
  );
}
