import {
  type Cancel,
  type Clock,
  corruptionIn,
  type EventLoop,
  type Logger,
  type LogIndex,
  type MemberId,
  type Millis,
  messageOf,
  type RateLimiter,
} from "@holdfast/base";
import {
  type EntryId,
  type Epoch,
  isVoter,
  type RaftStatus,
  type SnapshotWanted,
} from "@holdfast/raft";
import {
  type Engine,
  type EngineSnapshot,
  SNAPSHOT_LIMITS,
  type SnapshotChunk,
  SnapshotReader,
} from "@holdfast/storage";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { AbortScope } from "../disk-space/space-remedies.ts";
import type { SnapshotObserver } from "../ports/observers.ts";
import type { SnapshotReply, SnapshotRequest } from "../ports/peer-messages.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import { readApplied } from "./state-meta.ts";

export interface SnapshotServerDeps {
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly options: Pick<ReplicaOptions, "snapshotBytesPerSecond">;
  /** The maximum speed of all transfers together. */
  readonly pace: RateLimiter;
  /** The number of chunks that stay in memory, in case the peer did not get a response. */
  readonly chunksMax: number;
  readonly observe: SnapshotObserver;
  readonly core: { status(): OfferStatus & Pick<RaftStatus, "peers"> } & Pick<CoreLoop, "enqueue">;
  /** Returns the engine of the active state. */
  engine(): Engine;
  nameOf(peer: MemberId): string;
  /** Called when the state is corrupted. */
  fail(failure: unknown): void;
}

/**
 * The maximum number of open snapshots. Each keeps LevelDB from freeing the space of overwritten
 * rows.
 */
export const SERVED_MAX = 4;
/** The time after which a snapshot is closed if its peer requests nothing, in ms. */
export const SERVED_IDLE_MS = 60_000;
/**
 * The time after which an idle snapshot is closed if another peer needs one, in ms. A peer that
 * fetches one sends a request at least every 5 s.
 */
export const SERVED_YIELDS_MS = 15_000;
const CHECK_EVERY_MS = 5_000;

interface Transfer {
  readonly peer: MemberId;
  readonly snapshot: ServedSnapshot;
  readonly logger: Logger;
  /** When the first chunk was requested. */
  startedAt: number | undefined;
  isSent: boolean;
}

/**
 * Sends snapshots of the leader's durable state to peers that need entries which the log no longer
 * has (decision 7).
 */
export class SnapshotServer {
  readonly #deps: SnapshotServerDeps;
  readonly #transfers = new Map<MemberId, Transfer>();
  #closing: Promise<unknown> = Promise.resolve();
  #cancelCheck: Cancel | undefined;

  constructor(deps: SnapshotServerDeps) {
    this.#deps = deps;
  }

  /**
   * Opens a snapshot for a peer and reports it to the core. Applied entries that are not durable
   * yet are missing, but the log still has them: it is compacted only up to the durable state.
   */
  wanted({ peer, epoch }: SnapshotWanted): void {
    const { core, engine, clock, eventLoop, logger, nameOf } = this.#deps;
    const opened = (index: LogIndex | undefined): void =>
      core.enqueue({ kind: "snapshot-opened", peer, epoch, index });
    this.#end(peer);
    // The core asks again later.
    if (!this.#makeRoom() || engine().isReopening === true) return opened(undefined);
    const snapshot = engine().snapshot();
    const last = readApplied(snapshot);
    if (last.index === 0 || last.index < minSnapshotIndexFor(core.status(), peer)) {
      snapshot.close().catch(() => undefined);
      opened(undefined);
      return;
    }
    const { chunksMax } = this.#deps;
    const served: ServedSnapshotDeps = {
      epoch,
      last,
      snapshot,
      eventLoop,
      chunksMax,
      beforeRead: () => this.#pass(peer),
      afterRead: (bytes) => core.enqueue({ kind: "snapshot-progress", peer, epoch, bytes }),
    };
    this.#transfers.set(peer, {
      peer,
      snapshot: new ServedSnapshot(served, clock.now()),
      logger: logger.child({ peer: nameOf(peer), index: last.index }),
      startedAt: undefined,
      isSent: false,
    });
    this.#observeCount();
    this.#checkLater();
    opened(last.index);
  }

  /** Returns the chunk that a peer requests. */
  async chunk({ from, epoch, last, sequence }: SnapshotRequest): Promise<SnapshotReply> {
    const transfer = this.#transfers.get(from);
    if (transfer === undefined) return gone("no snapshot is open for this member");
    const { snapshot } = transfer;
    if (snapshot.epoch !== epoch || snapshot.last.index !== last.index) {
      return gone(`a newer offer has superseded the snapshot at entry ${last.index}`);
    }
    snapshot.usedAt = this.#deps.clock.now();
    this.#noteStart(transfer);
    try {
      const chunk = await snapshot.chunk(sequence);
      if (chunk === undefined) return gone(`chunk ${sequence} is not in memory`);
      snapshot.usedAt = this.#deps.clock.now();
      if (chunk.end !== undefined) this.#noteSent(transfer, chunk.end);
      return { kind: "chunk", chunk };
    } catch (error) {
      transfer.logger.warn({ failure: messageOf(error) }, "failed to read the snapshot for a peer");
      if (corruptionIn(error) !== undefined) this.#deps.fail(error);
      if (this.#transfers.get(from) === transfer) this.#end(from);
      return gone("failed to read the snapshot");
    }
  }

  isSendingTo(peer: MemberId): boolean {
    return this.#transfers.get(peer)?.isSent === false;
  }

  /** Aborts transfers to free disk space. Returns their number. */
  abort(scope: AbortScope): number {
    const spared = scope === "all" ? [] : this.#deps.core.status().peers;
    const aborted = [...this.#transfers.keys()].filter(
      (peer) =>
        !spared.some(({ id, isNeeded, state }) => id === peer && isNeeded && state === "snapshot"),
    );
    for (const peer of aborted) this.#end(peer);
    return aborted.length;
  }

  /** Ends all transfers, because this member no longer leads. */
  endAll(): void {
    for (const peer of [...this.#transfers.keys()]) this.#end(peer);
  }

  /** Resolves when all snapshots are closed. */
  async stop(): Promise<void> {
    this.endAll();
    this.#cancelCheck?.();
    await this.#closing;
  }

  /**
   * Waits until a chunk for the peer may be read. An urgent snapshot does not yield to clients,
   * because they would otherwise have to wait for it (decision 11).
   */
  async #pass(peer: MemberId): Promise<void> {
    const { core, options, pace } = this.#deps;
    const isUrgent = core.status().peers.some((one) => one.id === peer && one.isSnapshotUrgent);
    const hasFixedRate = options.snapshotBytesPerSecond > 0;
    if (hasFixedRate || !isUrgent) await pace.pass(SNAPSHOT_LIMITS.chunkBytes);
  }

  #end(peer: MemberId): void {
    const transfer = this.#transfers.get(peer);
    if (transfer === undefined) return;
    const { snapshot, logger, startedAt, isSent } = transfer;
    this.#transfers.delete(peer);
    this.#observeCount();
    if (startedAt !== undefined && !isSent) {
      const seconds = (this.#deps.clock.now() - startedAt) / 1000;
      const { bytes } = snapshot;
      logger.info({ bytes, seconds }, "snapshot transfer aborted");
      this.#deps.observe.snapshotEnded({ direction: "sent", isComplete: false, bytes, seconds });
    }
    const closing = snapshot.close().catch((failure: unknown) => {
      logger.warn({ failure: messageOf(failure) }, "failed to close a snapshot");
    });
    this.#closing = Promise.all([this.#closing, closing]);
    this.#deps.core.enqueue({ kind: "snapshot-closed", peer, epoch: snapshot.epoch });
  }

  /**
   * Returns whether another snapshot may be opened. If there are too many, ends the transfer
   * that was used least recently, of those that are complete or idle. Active transfers continue: if
   * peers could displace each other, none would get a whole snapshot.
   */
  #makeRoom(): boolean {
    if (this.#transfers.size < SERVED_MAX) return true;
    const since = this.#deps.clock.now() - SERVED_YIELDS_MS;
    const idle = [...this.#transfers.values()].filter(
      ({ isSent, snapshot }) => isSent || snapshot.usedAt <= since,
    );
    const [oldest] = idle.sort((a, b) => a.snapshot.usedAt - b.snapshot.usedAt);
    if (oldest !== undefined) this.#end(oldest.peer);
    return oldest !== undefined;
  }

  #noteStart(transfer: Transfer): void {
    if (transfer.startedAt !== undefined) return;
    transfer.startedAt = this.#deps.clock.now();
    transfer.logger.info({}, "sending a snapshot to a peer");
  }

  #noteSent(
    transfer: Transfer,
    { rows, bytes }: { readonly rows: number; readonly bytes: number },
  ): void {
    if (transfer.isSent) return;
    transfer.isSent = true;
    const seconds = (this.#deps.clock.now() - (transfer.startedAt ?? 0)) / 1000;
    transfer.logger.info({ rows, bytes, seconds }, "sent a snapshot to a peer");
    this.#deps.observe.snapshotEnded({ direction: "sent", isComplete: true, bytes, seconds });
  }

  #observeCount(): void {
    this.#deps.observe.snapshotsUnderWay("sent", this.#transfers.size);
  }

  #checkLater(): void {
    this.#cancelCheck ??= this.#deps.clock.timer(CHECK_EVERY_MS, () => {
      this.#cancelCheck = undefined;
      const now = this.#deps.clock.now();
      for (const { peer, snapshot } of [...this.#transfers.values()]) {
        if (now - snapshot.usedAt >= SERVED_IDLE_MS) this.#end(peer);
      }
      if (this.#transfers.size > 0) this.#checkLater();
    });
  }
}

function gone(reason: string): SnapshotReply {
  return { kind: "gone", reason };
}

export type OfferStatus = Pick<RaftStatus, "membership" | "membershipIndex" | "commit">;

/**
 * The lowest index of a snapshot that a leader may offer to a peer: the log index of the current
 * membership. An older snapshot does not contain members that were added since. If such a member
 * received it, the member would conclude that it was removed.
 *
 * While the current membership is not known to be committed, its voters may get any snapshot: they
 * may be needed to commit it, and each snapshot contains them, because every member joins as a
 * learner first. A learner must wait: an older snapshot may not contain it yet.
 */
export function minSnapshotIndexFor(
  { membership, membershipIndex, commit }: OfferStatus,
  peer: MemberId,
): LogIndex {
  return membershipIndex <= commit || !isVoter(membership, peer) ? membershipIndex : 0;
}

interface ServedSnapshotDeps {
  readonly epoch: Epoch;
  readonly last: EntryId;
  readonly snapshot: EngineSnapshot;
  readonly eventLoop: EventLoop;
  readonly chunksMax: number;
  /** Resolves when the next chunk may be read. */
  beforeRead(): Promise<void>;
  /** Receives the size of all chunks so far. */
  afterRead(bytes: number): void;
}

/**
 * Reads a snapshot for one peer, chunk by chunk on request. The peer may repeat the last chunks, or
 * start again.
 */
class ServedSnapshot {
  readonly epoch: Epoch;
  readonly last: EntryId;
  /** When the snapshot was opened, or a chunk was last requested or returned. */
  usedAt: Millis;
  readonly #deps: ServedSnapshotDeps;
  #reader: SnapshotReader;
  #kept: SnapshotChunk[] = [];
  #reading: Promise<void> = Promise.resolve();
  #failure: unknown;
  #isClosed = false;

  constructor(deps: ServedSnapshotDeps, openedAt: Millis) {
    this.#deps = deps;
    this.epoch = deps.epoch;
    this.last = deps.last;
    this.usedAt = openedAt;
    this.#reader = new SnapshotReader(deps);
  }

  /** The size of all chunks so far. */
  get bytes(): number {
    return this.#reader.bytes;
  }

  /**
   * Returns `undefined` if the chunk is no longer in memory or too far ahead, or if the snapshot is
   * closed.
   */
  async chunk(sequence: number): Promise<SnapshotChunk | undefined> {
    const read = this.#reading.then(() => this.#readTo(sequence));
    this.#reading = read.catch(() => undefined);
    await read;
    return this.#kept.find((chunk) => chunk.sequence === sequence);
  }

  /** May be repeated. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    await this.#reading;
    await this.#reader.close();
    await this.#deps.snapshot.close();
    this.#kept = [];
  }

  get #nextSequence(): number {
    return (this.#kept.at(-1)?.sequence ?? -1) + 1;
  }

  get #isAtEnd(): boolean {
    return this.#kept.at(-1)?.end !== undefined;
  }

  async #readTo(sequence: number): Promise<void> {
    const { eventLoop, snapshot, beforeRead } = this.#deps;
    if (this.#failure !== undefined) throw this.#failure;
    const isDiscarded = sequence < (this.#kept[0]?.sequence ?? 0);
    if (isDiscarded && sequence === 0 && !this.#isClosed) {
      await this.#reader.close();
      this.#reader = new SnapshotReader({ snapshot, eventLoop });
      this.#kept = [];
    }
    if (sequence >= this.#nextSequence + this.#deps.chunksMax) return;
    while (this.#nextSequence <= sequence && !this.#isAtEnd && !this.#isClosed) {
      await beforeRead();
      if (this.#isClosed) return;
      await this.#readNext();
    }
  }

  async #readNext(): Promise<void> {
    try {
      this.#kept.push(await this.#reader.next());
      if (this.#kept.length > this.#deps.chunksMax) this.#kept.shift();
    } catch (error) {
      // A reader that has failed within a chunk cannot continue.
      this.#failure = error;
      throw error;
    }
    if (!this.#isClosed) this.#deps.afterRead(this.bytes);
  }
}
