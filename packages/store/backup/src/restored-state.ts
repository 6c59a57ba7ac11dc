import { type LogIndex, messageOf, type Revision } from "@holdfast/base";
import { ReplayedState } from "@holdfast/replica";
import type { Engine } from "@holdfast/storage";
import {
  type ArchiveBlock,
  corruptionError,
  decodeBlocks,
  hashEntries,
  hasJobChanges,
} from "./archive/archive-blocks.ts";
import { type ArchiveObject, isoTime, nameOf } from "./archive/archive-objects.ts";
import { JUMP_MS_MIN } from "./archive/clock-marks.ts";
import { type History, NotRestorableError, type RestorePoint } from "./archive/history.ts";
import { readHistory, replaceWithSources } from "./archive/read-histories.ts";
import type { BackupHost } from "./backup-host.ts";
import { RowBatches } from "./row-batches.ts";
import { decodeSnapshotFile } from "./snapshot-file/read-snapshot-file.ts";
import { snapshotFileBytes } from "./snapshot-file/snapshot-bytes.ts";
import { SnapshotFileCorruptError } from "./snapshot-file/snapshot-format.ts";
import { BackupObjectMissingError, type BackupStore } from "./store/backup-store.ts";

export interface StateRequest {
  readonly history: History;
  readonly point: RestorePoint;
  readonly signal?: AbortSignal | undefined;
  /** Reports the bytes that were read from the backup, and how many of them are the snapshot. */
  readonly progress?: ((bytes: number, snapshotBytes: number) => void) | undefined;
  /** Calls `reached` if the restore passes the end of this entry. */
  readonly checkpoint?:
    | { readonly index: LogIndex; reached(state: ReplayedState): Promise<void> }
    | undefined;
}

type ReadObject = BackupStore["read"];

/** A state that the cluster had. */
export interface RestoredState {
  readonly state: ReplayedState;
  /** When its last entry was archived, in ms since 1970. */
  readonly time: number;
}

/** An import has raised the revision past the wanted one. */
export class SkippedRevisionError extends NotRestorableError {}

/**
 * The entries do not continue the snapshot. A copy of the cluster may have written that snapshot.
 */
class OtherHistoryError extends NotRestorableError {}

/**
 * How often a restore lists the history again because the leader has merged or removed objects
 * meanwhile.
 */
const LISTS_MAX = 10;
/**
 * A restore to a time may lack the writes of this time before it, in ms. Otherwise it is rejected.
 */
export const TIME_ERROR_MS_MAX = 5_000;
/**
 * The longest time without a record that a restore accepts, in ms. It is shorter, because a
 * follower may apply an entry before the leader.
 */
const UNKNOWN_MS_MAX = 3_000;

/**
 * Loads a snapshot into a temporary state, applies the entries that follow up to a point, and calls
 * `use` with the result. The state of a revision is that directly after the operation that created
 * the revision.
 *
 * @throws SnapshotFileCorruptError with the name of the object, NotRestorableError,
 * BackupTargetError, TooLittleMemoryError
 */
export async function withRestoredState<Result>(
  host: BackupHost,
  request: StateRequest,
  use: (restored: RestoredState) => Promise<Result>,
): Promise<Result> {
  const snapshots = request.history.snapshotsFor(request.point);
  for (let at = 0; ; at++) {
    const snapshot = snapshots[at] as ArchiveObject;
    let isLoaded = false;
    let bytes = 0;
    let snapshotBytes = 0;
    const read: ReadObject = async function* (name) {
      for await (const piece of host.store.read(name)) {
        bytes += piece.length;
        if (!isLoaded) snapshotBytes = bytes;
        request.progress?.(bytes, snapshotBytes);
        yield piece;
      }
    };
    try {
      return await host.withEngine(async (engine) => {
        const state = await loadSnapshot(host, read, snapshot, engine, request.signal);
        isLoaded = true;
        return new Replay(host, read, request, state)
          .from(snapshot)
          .then(use)
          .finally(() => state.close());
      });
    } catch (error) {
      const history = await bypassCorruption(host, request.history, snapshot, error);
      if (history !== undefined) return withRestoredState(host, { ...request, history }, use);
      const isUnusable =
        error instanceof SnapshotFileCorruptError || error instanceof BackupObjectMissingError;
      const mayUseAnother = isLoaded ? error instanceof OtherHistoryError : isUnusable;
      if (!mayUseAnother || at === snapshots.length - 1) throw error;
      host.logger.warn({ why: messageOf(error) }, "snapshot is unusable; falling back to another");
    }
  }
}

/**
 * Returns a history that reaches the same entry from `snapshot` without the log object that `error`
 * reports as corrupted; `undefined` if there is none.
 */
async function bypassCorruption(
  { store, logger }: BackupHost,
  history: History,
  snapshot: ArchiveObject,
  error: unknown,
): Promise<History | undefined> {
  if (!(error instanceof SnapshotFileCorruptError)) return undefined;
  const corrupted = history.all("log", "recent").find((each) => nameOf(each) === error.file);
  if (corrupted === undefined) return undefined;
  const other = await replaceWithSources(store, history, corrupted);
  const [wanted, reached] = [history.endOf(snapshot), other.endOf(snapshot)];
  if (reached.last !== wanted.last || reached.hash !== wanted.hash) return undefined;
  logger.warn({ name: error.file }, "backup object is corrupted; falling back to other objects");
  return other;
}

/** Yields a snapshot file with the whole state. */
export async function* snapshotFileOf(
  state: ReplayedState,
  { cluster }: Pick<History, "cluster">,
): AsyncGenerator<Uint8Array> {
  const snapshot = await state.openClientSnapshot();
  try {
    yield* snapshotFileBytes(snapshot, { clusterId: Number.parseInt(cluster, 16), memberId: 0 });
  } finally {
    await snapshot.close();
  }
}

async function loadSnapshot(
  host: BackupHost,
  read: ReadObject,
  snapshot: ArchiveObject,
  engine: Engine,
  signal: AbortSignal | undefined,
): Promise<ReplayedState> {
  const name = nameOf(snapshot);
  const batches = new RowBatches(engine);
  const { revision, appliedIndex } = await decodeSnapshotFile(name, read(name), (rows) => {
    signal?.throwIfAborted();
    return batches.write(rows);
  }).finally(() => batches.idle());
  if (revision !== snapshot.revision || appliedIndex !== snapshot.last) throw corruptionError(name);
  await batches.flush();
  return ReplayedState.open(engine, host);
}

/**
 * Applies archived entries to a state. Each entry keeps its index, because leases and sessions
 * refer to indexes.
 */
class Replay {
  readonly #host: BackupHost;
  readonly #readObject: ReadObject;
  readonly #request: StateRequest;
  readonly #state: ReplayedState;
  readonly #revision: Revision;
  /**
   * The last entry that was read, and the rolling hash after it. The state may have stopped
   * earlier.
   */
  #read: { readonly index: LogIndex; readonly hash: number };
  /** No later entry is applied, even if a later list of the history has more. */
  #end: LogIndex = 0;
  #time = 0;
  /** At this time the leader had applied no later entry than the state. */
  #currentAt = 0;
  /** In a restore to a time, the state has this entry whatever its date is. */
  #certain: LogIndex = 0;
  /** The outage in which a restore to a time has ended, although no key changed in it. */
  #outage: { readonly since: number; readonly until: number } | undefined;

  constructor(host: BackupHost, read: ReadObject, request: StateRequest, state: ReplayedState) {
    this.#host = host;
    this.#readObject = read;
    this.#request = request;
    this.#state = state;
    this.#revision = request.point.revision ?? Number.POSITIVE_INFINITY;
    this.#read = { index: state.applied, hash: state.rollingHash };
  }

  async from(snapshot: ArchiveObject): Promise<RestoredState> {
    const state = this.#state;
    const { history, point, checkpoint } = this.#request;
    this.#time = snapshot.time;
    const { before, after } = history.placeOf(point) ?? {};
    // A snapshot lacks the entries that were applied while it was being opened.
    this.#currentAt = before?.isFirst
      ? 0
      : (before?.time ?? Math.min(history.beganAt, snapshot.time));
    this.#certain = before?.last ?? 0;
    if (checkpoint?.index === state.applied) await checkpoint.reached(state);
    this.#end = Math.min(history.endOf(snapshot).last, after?.last ?? Number.POSITIVE_INFINITY);
    let listed = history;
    for (let lists = 1; !(await this.#applyObjects(listed)); lists++) {
      if (lists === LISTS_MAX)
        throw this.#rejection(`has lost the entries after revision ${state.point.revision}`);
      listed = await readHistory(this.#host.store, history.id);
    }
    if (point.revision === undefined || point.revision === state.point.revision)
      return { state, time: this.#time };
    throw new SkippedRevisionError(
      `cluster ${history.id} never had revision ${point.revision}: an import advanced it to revision ${state.point.revision}`,
    );
  }

  get #isDone(): boolean {
    const { applied, point } = this.#state;
    return applied >= this.#end || point.revision >= this.#revision;
  }

  /** Applies entries up to the wanted point. Returns false if an object is missing. */
  async #applyObjects(history: History): Promise<boolean> {
    for (const object of history.after(this.#read.index)) {
      if (this.#isDone) break;
      const { revision } = this.#state.point;
      try {
        if (object.last > this.#read.index) await this.#applyObject(object);
      } catch (error) {
        if (error instanceof BackupObjectMissingError) return false;
        if (!(error instanceof SnapshotFileCorruptError)) throw error;
        throw new SnapshotFileCorruptError(
          `${error.message}; --revision ${revision} is the last state before it`,
          { cause: error, file: error.file },
        );
      }
    }
    return this.#isDone;
  }

  async #applyObject(object: ArchiveObject): Promise<void> {
    const name = nameOf(object);
    for await (const block of decodeBlocks(name, this.#readObject(name))) {
      this.#request.signal?.throwIfAborted();
      const entries = block.entries.filter(({ index }) => index > this.#read.index);
      if (entries.length === 0) continue;
      if (entries[0]?.index !== this.#read.index + 1) throw corruptionError(name);
      this.#read = {
        index: this.#read.index + entries.length,
        hash: hashEntries(this.#read.hash, entries),
      };
      // The rest of the object is read all the same: only the hash at its end shows that it
      // continues this state.
      if (!this.#isDone)
        await this.#applyBlock(object, {
          ...block,
          entries: entries.filter(({ index }) => index <= this.#end),
        });
      if (this.#outage?.until === block.time && hasJobChanges(entries)) {
        const [since, until] = [this.#outage.since, block.time].map(isoTime);
        throw this.#rejection(
          `was interrupted from ${since} to ${until}; it contains the changes of jobs from that period, but not their timestamps: use --at with one of these two times`,
        );
      }
    }
    if (this.#read.index !== object.last) throw corruptionError(name);
    if (this.#read.hash !== object.hash)
      throw new OtherHistoryError(`${name} contains entries from another history`);
    const { revision } = this.#state.point;
    const isWhole = this.#state.applied === object.last && !this.#state.isCut;
    if (!isWhole || revision === object.revision) return;
    throw new SnapshotFileCorruptError(
      `the entries of ${name} lead to revision ${revision}, not to the revision in its name`,
      { file: name },
    );
  }

  async #applyBlock(object: ArchiveObject, block: ArchiveBlock): Promise<void> {
    const state = this.#state;
    const { point, checkpoint } = this.#request;
    if (point.time !== undefined && (block.entries.at(-1)?.index ?? 0) > this.#certain) {
      this.#checkDate(object, block, point.time);
      if (block.time > point.time) return this.#endBefore(block, point.time);
      this.#currentAt = block.time;
    }
    this.#time = block.time;
    const hasCheckpoint = block.entries.some(({ index }) => index === checkpoint?.index);
    if (block.revision < this.#revision && !hasCheckpoint) return state.apply(block.entries);
    for (const entry of block.entries) {
      await state.applyUpTo(entry, this.#revision);
      if (checkpoint?.index === entry.index && !state.isCut) await checkpoint.reached(state);
      if (this.#isDone) return;
    }
  }

  /** Versions up to 0.2.0 merged the blocks of different clocks, and a name shows only the last. */
  #checkDate(object: ArchiveObject, block: ArchiveBlock, time: number): void {
    const isInOrder =
      block.time >= this.#currentAt - JUMP_MS_MIN && block.time <= object.time + JUMP_MS_MIN;
    if (isInOrder) return;
    throw this.#rejection(
      `has timestamps from a skewed clock near ${isoTime(time)}: use --revision, from ${this.#state.point.revision} to ${object.revision}`,
    );
  }

  /**
   * After an outage, one block has the entries of a long time, and nothing tells which of them came
   * before `time`.
   */
  #endBefore(block: ArchiveBlock, time: number): void {
    this.#end = this.#state.applied;
    const since = Math.max(this.#currentAt, block.since);
    const { revision } = this.#state.point;
    if (time - since <= UNKNOWN_MS_MAX) return;
    this.#outage = { since, until: block.time };
    if (block.revision === revision) return;
    throw this.#rejection(
      `was interrupted from ${isoTime(since)} to ${isoTime(block.time)}; it contains the changes from that period, but not their timestamps: use --revision, from ${revision} to ${block.revision}`,
    );
  }

  #rejection(problem: string): NotRestorableError {
    return new NotRestorableError(`the backup of cluster ${this.#request.history.id} ${problem}`);
  }
}
