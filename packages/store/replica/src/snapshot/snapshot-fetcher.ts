import {
  backoffMs,
  type Cancel,
  type Clock,
  corruptionIn,
  type EventLoop,
  HoldfastError,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
} from "@holdfast/base";
import { compareEntryIds, type SnapshotFetch, type SnapshotMeta } from "@holdfast/raft";
import {
  ChunkSequence,
  type Engine,
  isCheckpointStream,
  SNAPSHOT_LIMITS,
  type SnapshotChunk,
  SnapshotCorruptError,
  type StagedCheckpoint,
  StagedState,
  type StateDirectories,
  spaceLimitOf,
} from "@holdfast/storage";
import type {
  PeerNetwork,
  SnapshotReply,
  SnapshotRequest,
  SnapshotSource,
} from "@holdfast/transport/interface";
import { separateValues } from "../apply/value-separation.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { SnapshotObserver, SnapshotProgress } from "../observers.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import {
  checkRoom,
  type ReceivedSize,
  SnapshotDoesNotFitError,
  type SnapshotRoomDeps,
} from "./snapshot-room.ts";
import type { Shortage } from "./snapshot-shortages.ts";
import { readApplied } from "./state-meta.ts";

export interface SnapshotFetcherDeps extends SnapshotRoomDeps {
  readonly self: MemberId;
  readonly options: Pick<ReplicaOptions, "quotaBytes">;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly core: Pick<CoreLoop, "enqueue">;
  readonly network: Pick<PeerNetwork, "snapshotSource">;
  readonly directories: StateDirectories;
  readonly observe: SnapshotObserver;
  /** The maximum number of chunks that are requested and not yet written. */
  readonly chunksMax: number;
  openEngine(directory: string): Promise<Engine>;
  nameOf(peer: MemberId): string;
  /** Called with the size of each chunk. */
  transferred?(bytes: number): void;
  /** Called repeatedly while the snapshots of `sender` do not fit, and once when one does. */
  lacksRoom(sender: MemberId, shortage: Shortage): void;
  /** Asks the leader whether nothing commits without this member. */
  isNeededBy(leader: MemberId): Promise<boolean>;
}

/** The pause after a failed fetch before the core may request another one, in ms. */
export const REFETCH_MS = 1_000;
/** Every sender keeps this many chunks. */
const CHUNKS_MIN = 4;

/**
 * Fetches the snapshot that the leader offered last. Writes it to a new directory beside the active
 * state. A newer offer ends the current transfer.
 */
export class SnapshotFetcher {
  readonly #deps: SnapshotFetcherDeps;
  #transfer: Transfer | undefined;
  /** The directories of complete snapshots that the core has neither installed nor dropped. */
  readonly #staged = new Map<string, string>();
  /** Resolves after the last transfer or removal. They run one after the other. */
  #work: Promise<void> = Promise.resolve();
  #isStopped = false;
  /** Whether the last transfer failed. Its sender may keep fewer chunks for repeated requests. */
  #hasFailed = false;
  /** Why the last attempts have failed, if they lacked disk space. */
  #shortage: (FoundShortage & { readonly at: Millis }) | undefined;
  #cancelReport: Cancel = () => undefined;

  constructor(deps: SnapshotFetcherDeps) {
    this.#deps = deps;
  }

  /** Starts a transfer, unless it is already in progress. Enqueues the result in the core. */
  fetch(wanted: SnapshotFetch): void {
    if (this.#isStopped || this.#transfer?.isFor(wanted) === true) return;
    this.#transfer?.giveUp("a newer one was offered");
    this.#cancelReport();
    const transfer = new Transfer(wanted, {
      ...this.#deps,
      chunksMax: this.#hasFailed ? CHUNKS_MIN : this.#deps.chunksMax,
      fits: (size) => this.#fits(wanted.from, size),
    });
    this.#transfer = transfer;
    this.#deps.observe.snapshotsInFlight("received", 1);
    this.#work = this.#work.then(() => this.#run(transfer));
  }

  progress(): SnapshotProgress[] {
    const transfer = this.#transfer;
    if (transfer === undefined) return [];
    const { clock, nameOf } = this.#deps;
    const { bytes, totalBytes, startedAt, wanted } = transfer;
    const seconds = (clock.now() - startedAt) / 1000;
    return [{ direction: "received", peer: nameOf(wanted.from), bytes, totalBytes, seconds }];
  }

  /** The directory of a complete snapshot; `undefined` if there is none. */
  directoryOf(meta: SnapshotMeta): string | undefined {
    return this.#staged.get(keyOf(meta));
  }

  /** Call this when the snapshot has become the active state. Removes all others. */
  installed(meta: SnapshotMeta): void {
    this.#staged.delete(keyOf(meta));
    for (const [key, directory] of this.#staged) this.#removeStaged(key, directory);
  }

  /** Call this when the core no longer needs the snapshot. */
  dropped(meta: SnapshotMeta): void {
    const key = keyOf(meta);
    const directory = this.#staged.get(key);
    if (directory !== undefined) this.#removeStaged(key, directory);
    if (this.#transfer !== undefined && keyOf(this.#transfer.wanted.meta) === key) {
      this.#transfer.giveUp("it is no longer needed");
      this.#transfer = undefined;
    }
  }

  /**
   * Resolves when all work has ended. Complete snapshots stay on disk until the node starts again.
   */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#transfer?.giveUp("the node is shutting down");
    this.#cancelReport();
    await this.#work;
  }

  async #run(transfer: Transfer): Promise<void> {
    const { core, directories, clock, observe, nameOf } = this.#deps;
    const { from, meta } = transfer.wanted;
    const logger = this.#deps.logger.child({ peer: nameOf(from), index: meta.last.index });
    const startedAt = clock.now();
    const directory = directories.next();
    let isComplete = false;
    try {
      await transfer.run(directory);
      isComplete = true;
      this.#setShortage(from, undefined);
      this.#staged.set(keyOf(meta), directory);
      const { bytes } = transfer;
      logger.info({ bytes, seconds: (clock.now() - startedAt) / 1000 }, "snapshot received");
    } catch (error) {
      const why = messageOf(error);
      if (error instanceof TransferAborted) logger.info({ why }, "snapshot fetch abandoned");
      else logger.warn({ why }, "snapshot fetch failed");
      if (spaceLimitOf(error) !== undefined) this.#setShortage(from, shortageOf(transfer, error));
      await this.#remove(directory);
    }
    const seconds = (clock.now() - startedAt) / 1000;
    observe.snapshotEnded({ direction: "received", isComplete, bytes: transfer.bytes, seconds });
    const isCurrent = this.#transfer === transfer;
    if (isCurrent) this.#transfer = undefined;
    observe.snapshotsInFlight("received", this.#transfer === undefined ? 0 : 1);
    if (!isCurrent) {
      // The transfer was given up after it had received everything.
      if (isComplete) this.#removeStaged(keyOf(meta), directory);
      return;
    }
    this.#hasFailed = !isComplete;
    if (isComplete) core.enqueue({ kind: "snapshot-staged", meta });
    else this.#reportGivenUpLater(meta);
  }

  /** An attempt may end like the last one, unless its size is known to fit or it gets further. */
  #fits(sender: MemberId, { bytes, totalBytes }: ReceivedSize): void {
    const last = this.#shortage;
    if (last === undefined) return;
    const isOld = this.#deps.clock.now() - last.at > FETCH_IDLE_TIMEOUT_MS;
    const isOver =
      isOld || bytes > last.failsBy || (totalBytes !== undefined && last.isPredictable);
    this.#setShortage(sender, isOver ? undefined : last);
  }

  #setShortage(sender: MemberId, shortage: FoundShortage | undefined): void {
    if (shortage === undefined && this.#shortage === undefined) return;
    this.#shortage = shortage && { ...shortage, at: this.#deps.clock.now() };
    const { missingBytes = 0, totalBytes } = shortage ?? {};
    this.#deps.lacksRoom(sender, { missingBytes, totalBytes });
  }

  #reportGivenUpLater(meta: SnapshotMeta): void {
    if (this.#isStopped) return;
    this.#cancelReport = this.#deps.clock.timer(REFETCH_MS, () =>
      this.#deps.core.enqueue({ kind: "snapshot-given-up", meta }),
    );
  }

  #removeStaged(key: string, directory: string): void {
    this.#staged.delete(key);
    this.#work = this.#work.then(() => this.#remove(directory));
  }

  async #remove(directory: string): Promise<void> {
    try {
      await this.#deps.directories.remove(directory);
    } catch (error) {
      const why = messageOf(error);
      this.#deps.logger.warn({ directory, why }, "failed to remove an obsolete snapshot");
    }
  }
}

function keyOf({ last }: SnapshotMeta): string {
  return `${last.term}/${last.index}`;
}

interface FoundShortage extends Shortage {
  /** An attempt that receives more than this has found more space. */
  readonly failsBy: number;
  /** Whether the free space shows it. It does not show a disk quota or a file size limit. */
  readonly isPredictable: boolean;
}

function shortageOf({ bytes, totalBytes }: ReceivedSize, failure: unknown): FoundShortage {
  const isPredictable = failure instanceof SnapshotDoesNotFitError;
  const restBytes = Math.max(SNAPSHOT_LIMITS.chunkBytes, (totalBytes ?? 0) - bytes);
  const missingBytes = isPredictable ? failure.missingBytes : restBytes;
  return { missingBytes, totalBytes, isPredictable, failsBy: bytes + ROOM_CHECK_BYTES };
}

/** A transfer ended early, but not because of a failure of this member. */
class TransferAborted extends HoldfastError {
  readonly code = "SNAPSHOT_GIVEN_UP";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

/** The time after which a request for a chunk is repeated, in ms. */
const CHUNK_WITHIN_MS = 5_000;
/** The time without any chunk after which a transfer is given up, in ms. */
export const FETCH_IDLE_TIMEOUT_MS = 60_000;
/** The pause before a request is repeated, in ms. It doubles each time, up to the maximum. */
const RETRY_MS = 50;
const RETRY_MS_MAX = 1_000;
/** How many times a corrupted chunk is requested again. */
const CORRUPT_MAX = 3;
/**
 * A transfer requests fewer chunks at once if one takes this much longer than twice the fastest, in
 * ms.
 */
const QUEUE_MS = 50;
/**
 * It also requests fewer if more than this many wait for the disk. They would outlive minor garbage
 * collections, and cause full ones.
 */
const UNWRITTEN_CHUNKS_MAX = 4;
/**
 * The free space is checked again after this many bytes, because other transfers and programs use
 * the disk too, and because a row stream has no known size.
 */
const ROOM_CHECK_BYTES = 2 * 1024 * 1024;

interface TransferDeps extends SnapshotFetcherDeps {
  /** Called after each successful check of the free space. */
  fits(size: ReceivedSize): void;
}

/**
 * One attempt to fetch one snapshot. It requests as many chunks ahead as keep the link busy. If the
 * connection breaks, it repeats only the open requests.
 */
class Transfer {
  readonly wanted: SnapshotFetch;
  readonly startedAt: Millis;
  readonly #deps: TransferDeps;
  #source: SnapshotSource | undefined;
  #staged: StagedCheckpoint | StagedState | undefined;
  /** Why the transfer was given up. */
  #giveUpReason: string | undefined;
  /** Callbacks that end the current pauses. */
  readonly #pauses = new Set<() => void>();
  /** The number of requests to keep open. */
  #ahead = 1;
  /** The sequence of the last chunk that has arrived. */
  #arrived = 0;
  #arrivedAt: Millis = Number.NEGATIVE_INFINITY;
  #fastestMs = Number.POSITIVE_INFINITY;
  #roomCheck = { bytes: 0, at: Number.NEGATIVE_INFINITY };
  #need = { isNeeded: false, at: Number.NEGATIVE_INFINITY };

  constructor(wanted: SnapshotFetch, deps: TransferDeps) {
    this.wanted = wanted;
    this.startedAt = deps.clock.now();
    this.#deps = deps;
  }

  /** The number of bytes received so far. */
  get bytes(): number {
    return this.#staged?.bytes ?? 0;
  }

  get totalBytes(): number | undefined {
    return this.#staged instanceof StagedState ? undefined : this.#staged?.totalBytes || undefined;
  }

  isFor({ from, term, epoch, meta }: SnapshotFetch): boolean {
    const { wanted } = this;
    const sameOffer = wanted.from === from && wanted.term === term && wanted.epoch === epoch;
    return sameOffer && compareEntryIds(wanted.meta.last, meta.last) === 0;
  }

  /** Makes {@link run} reject soon, with this reason. */
  giveUp(reason: string): void {
    this.#giveUpReason ??= reason;
    this.#source?.close();
    for (const end of [...this.#pauses]) end();
  }

  /**
   * Resolves when the snapshot is complete, verified, durable and closed.
   *
   * @throws {TransferAborted}
   * @throws {SnapshotCorruptError}
   * @throws {SnapshotDoesNotFitError}
   */
  async run(directory: string): Promise<void> {
    this.#checkGivenUp();
    const { network, directories } = this.#deps;
    this.#source = network.snapshotSource(this.wanted.from);
    try {
      const first = await this.#firstChunk();
      if (isCheckpointStream(first.bytes)) await this.#receiveFiles(directory, first);
      else await this.#receiveRows(directory, first);
      await this.#checkRoom(this.bytes);
      this.#checkGivenUp();
    } finally {
      // If a chunk could not be written, the request for the next one is still open.
      this.giveUp("the transfer was terminated");
    }
    await directories.sync();
  }

  /** Its content tells the format of the stream, so it must be intact. */
  async #firstChunk(): Promise<SnapshotChunk> {
    for (let corrupt = 1; ; corrupt++) {
      const chunk = await this.#requestAhead(0);
      try {
        new ChunkSequence().accept(chunk);
        return chunk;
      } catch (error) {
        if (corrupt > CORRUPT_MAX) throw error;
      }
    }
  }

  async #receiveFiles(directory: string, first: SnapshotChunk): Promise<void> {
    const { openEngine, directories, eventLoop } = this.#deps;
    // Filling the disk first would stop the WAL and the other keyspaces too.
    const staged = directories.stage(directory, eventLoop, () => this.#checkRoom(0));
    try {
      await this.#receive(staged, first).finally(() => staged.close());
      this.#checkGivenUp();
      const engine = await openEngine(directory);
      try {
        this.#checkApplied(engine);
        const snapshot = engine.snapshot();
        await staged.verifyPointers(snapshot).finally(() => snapshot.close());
      } finally {
        await engine.close();
      }
    } catch (error) {
      if (corruptionIn(error) !== undefined) await this.#reportCorruption();
      throw error;
    }
  }

  /** If the report is lost, the next attempt fails in the same way and repeats it. */
  async #reportCorruption(): Promise<void> {
    const report = { ...this.#requestFor(0), isCorrupt: true };
    await this.#source?.request(report, CHUNK_WITHIN_MS).catch(() => undefined);
  }

  async #receiveRows(directory: string, first: SnapshotChunk): Promise<void> {
    const { openEngine, eventLoop, chunksMax } = this.#deps;
    await this.#checkRoom(0);
    const engine = await openEngine(directory);
    try {
      separateValues(engine);
      // Each batch costs a sync, so it is as large as the memory allows.
      const batchBytes = Math.max(
        SNAPSHOT_LIMITS.batchBytes,
        (chunksMax / 4) * SNAPSHOT_LIMITS.chunkBytes,
      );
      const limits = { ...SNAPSHOT_LIMITS, batchBytes };
      await this.#receive(new StagedState({ engine, eventLoop, limits }), first);
      this.#checkApplied(engine);
    } finally {
      await engine.close();
    }
  }

  async #receive(staged: StagedCheckpoint | StagedState, first: SnapshotChunk): Promise<void> {
    this.#staged = staged;
    let corrupt = 0;
    const open = [Promise.resolve(first)];
    while (!staged.isComplete) {
      const sequence = staged.next;
      const chunk = await (open.shift() as Promise<SnapshotChunk>);
      const isWriterSlower = this.#arrived - sequence > UNWRITTEN_CHUNKS_MAX;
      if (isWriterSlower) this.#ahead = Math.max(1, Math.min(this.#ahead, open.length) - 1);
      while (chunk.end === undefined && open.length < this.#ahead)
        open.push(this.#requestAhead(sequence + 1 + open.length));
      try {
        await staged.take(chunk, this.#arrived > sequence);
        this.#deps.transferred?.(chunk.bytes.length);
        corrupt = 0;
      } catch (error) {
        const mayRetryCall = error instanceof SnapshotCorruptError && staged.next === sequence;
        if (!mayRetryCall || ++corrupt > CORRUPT_MAX) throw error;
        open.unshift(this.#requestAhead(sequence));
      }
      if (this.#isRoomCheckDue) await this.#checkRoom(this.bytes);
    }
  }

  get #isRoomCheckDue(): boolean {
    const { bytes, at } = this.#roomCheck;
    return this.bytes - bytes >= ROOM_CHECK_BYTES || this.#deps.clock.now() - at >= REFETCH_MS;
  }

  /** @param bytes How much of the snapshot is on the disk. */
  async #checkRoom(bytes: number): Promise<void> {
    const size = { bytes, totalBytes: this.totalBytes };
    this.#roomCheck = { bytes, at: this.#deps.clock.now() };
    await checkRoom(this.#deps, size, () => this.#isNeeded());
    this.#deps.fits(size);
  }

  /** Asks repeatedly, because another voter may return. Without a response, the last one holds. */
  async #isNeeded(): Promise<boolean> {
    const { clock, isNeededBy } = this.#deps;
    if (clock.now() - this.#need.at >= REFETCH_MS) {
      const isNeeded = await isNeededBy(this.wanted.from).catch(() => this.#need.isNeeded);
      this.#need = { isNeeded, at: clock.now() };
    }
    return this.#need.isNeeded;
  }

  /** Nobody awaits the result if the snapshot ends, or the transfer fails, before this chunk. */
  #requestAhead(sequence: number): Promise<SnapshotChunk> {
    const { clock, chunksMax } = this.#deps;
    const since = clock.now();
    const request = this.#request(sequence);
    request.then(
      () => {
        this.#arrived = sequence;
        this.#arrivedAt = clock.now();
        const ms = this.#arrivedAt - since;
        this.#fastestMs = Math.min(this.#fastestMs, ms);
        const step = ms > 2 * this.#fastestMs + QUEUE_MS ? -1 : 1;
        this.#ahead = Math.max(1, Math.min(this.#ahead + step, chunksMax - 1));
      },
      () => undefined,
    );
    return request;
  }

  /**
   * Repeats the request until there is a response, or no chunk has arrived for
   * {@link FETCH_IDLE_TIMEOUT_MS}. At a low rate, the earlier chunks may take longer than that.
   */
  async #request(sequence: number): Promise<SnapshotChunk> {
    const { clock } = this.#deps;
    const request = this.#requestFor(sequence);
    const since = clock.now();
    for (let retries = 0; ; retries++) {
      this.#checkGivenUp();
      let response: SnapshotReply | undefined;
      let failed = "";
      try {
        response = await this.#source?.request(request, CHUNK_WITHIN_MS);
      } catch (error) {
        failed = messageOf(error);
      }
      this.#checkGivenUp();
      if (response?.kind === "chunk") return response.chunk;
      if (response?.kind === "gone")
        throw new TransferAborted(`the leader rejected the request: ${response.reason}`);
      if (clock.now() - Math.max(since, this.#arrivedAt) >= FETCH_IDLE_TIMEOUT_MS)
        throw new TransferAborted(`the leader is not responding: ${failed}`);
      await this.#pause(backoffMs(retries, RETRY_MS, RETRY_MS_MAX));
    }
  }

  #requestFor(sequence: number): SnapshotRequest {
    const { from, term, epoch, meta } = this.wanted;
    return { from: this.#deps.self, to: from, term, epoch, last: meta.last, sequence };
  }

  #pause(forMs: Millis): Promise<void> {
    return new Promise((resume) => {
      const end = (): void => {
        cancel();
        this.#pauses.delete(end);
        resume();
      };
      const cancel: Cancel = this.#deps.clock.timer(forMs, end);
      this.#pauses.add(end);
    });
  }

  #checkGivenUp(): void {
    if (this.#giveUpReason !== undefined) throw new TransferAborted(this.#giveUpReason);
  }

  /** Rejects a snapshot that is not the offered one, because the log would not continue from it. */
  #checkApplied(engine: Engine): void {
    const { last } = this.wanted.meta;
    const applied = readApplied(engine);
    if (compareEntryIds(applied, last) === 0) return;
    throw new SnapshotCorruptError(
      `it ends at entry ${applied.index} of term ${applied.term}, but the leader offered one that ends at entry ${last.index} of term ${last.term}`,
    );
  }
}
