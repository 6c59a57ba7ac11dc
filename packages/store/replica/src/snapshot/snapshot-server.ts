import {
  type Cancel,
  type Clock,
  type CorruptStoreError,
  corruptionIn,
  type EventLoop,
  type Logger,
  type LogIndex,
  type MemberId,
  messageOf,
  type RateLimiter,
} from "@holdfast/base";
import { type EntryId, isVoter, type RaftStatus, type SnapshotWanted } from "@holdfast/raft";
import type { Checkpoint, Engine, EngineSnapshot } from "@holdfast/storage";
import type { SnapshotReply, SnapshotRequest } from "@holdfast/transport/interface";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { AbortScope } from "../disk-space/space-remedies.ts";
import { acknowledgingPeers, isCritical } from "../membership/critical-node.ts";
import type { SnapshotObserver, SnapshotProgress } from "../observers.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import { ServedSnapshot, type ServedSnapshotDeps } from "./served-snapshot.ts";
import { loadApplied, readApplied } from "./state-meta.ts";

export interface SnapshotServerDeps {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly logger: Logger;
  readonly options: Pick<ReplicaOptions, "snapshotBytesPerSecond">;
  /** The maximum speed of all transfers together. */
  readonly pace: RateLimiter;
  /** The number of chunks that a peer may request ahead. */
  readonly chunksMax: number;
  readonly observe: SnapshotObserver;
  readonly core: {
    status(): OfferStatus & Pick<RaftStatus, "peers"> & Partial<Pick<RaftStatus, "leader">>;
  } & Pick<CoreLoop, "enqueue">;
  /** Returns the engine of the active state. */
  engine(): Engine;
  /** Makes the applied entries durable now, so that the next snapshot has them. */
  flush(): void;
  nameOf(peer: MemberId): string;
  /** Called with the size of each chunk. */
  transferred?(bytes: number): void;
  /** Whether the peer has reported that its snapshot does not fit. */
  lacksRoom?(peer: MemberId): boolean;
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
/** A peer that starts again after this time gets a new snapshot, in ms. */
const REOFFER_MS = 10_000;
const CHECK_EVERY_MS = 5_000;

interface Transfer {
  readonly peer: MemberId;
  readonly snapshot: ServedSnapshot;
  readonly logger: Logger;
  /** When the first chunk was requested. */
  startedAt: number | undefined;
  /** When it was returned. Until then, a request for it is a repetition, not another attempt. */
  firstSentAt: number | undefined;
  isSent: boolean;
}

/**
 * Sends snapshots of the leader's durable state to peers that need entries which the log no longer
 * has (decision 7).
 */
export class SnapshotServer {
  readonly #deps: SnapshotServerDeps;
  readonly #transfers = new Map<MemberId, Transfer>();
  /** The latest request of the core for each peer whose checkpoint is being taken. */
  readonly #opening = new Map<MemberId, SnapshotWanted>();
  /** An engine whose files have failed their verification, and which is not being rebuilt yet. */
  #corrupt: { readonly engine: Engine; readonly error: CorruptStoreError } | undefined;
  #closing: Promise<unknown> = Promise.resolve();
  #cancelCheck: Cancel | undefined;

  constructor(deps: SnapshotServerDeps) {
    this.#deps = deps;
  }

  /**
   * Opens a snapshot for a peer and reports it to the core. Applied entries that are not durable
   * yet are missing, but the log still has them: it is compacted only up to the durable state.
   */
  wanted(wanted: SnapshotWanted): void {
    const { engine } = this.#deps;
    this.#end(wanted.peer);
    this.#opening.delete(wanted.peer);
    // The core asks again later.
    if (!this.#makeRoom() || engine().isReopening === true) return this.#opened(wanted, undefined);
    const sendsFiles = engine() !== this.#corrupt?.engine;
    const taking = sendsFiles ? engine().checkpoint?.() : undefined;
    if (taking === undefined) return this.#offerRows(wanted);
    this.#opening.set(wanted.peer, wanted);
    const offering = this.#offerFiles(wanted, taking).catch(this.#deps.fail);
    this.#closing = Promise.all([this.#closing, offering]);
  }

  #offerRows(wanted: SnapshotWanted): void {
    const engine = this.#deps.engine();
    if (engine.isReopening === true) return this.#opened(wanted, undefined);
    const snapshot = engine.snapshot();
    this.#offer(wanted, { snapshot, checkpoint: undefined, last: readApplied(snapshot) });
  }

  async #offerFiles(
    wanted: SnapshotWanted,
    taking: Promise<Checkpoint | undefined>,
  ): Promise<void> {
    const { logger, fail } = this.#deps;
    let checkpoint: Checkpoint | undefined;
    let last: EntryId | undefined;
    try {
      checkpoint = await taking;
      last = checkpoint && (await loadApplied(checkpoint.snapshot));
    } catch (error) {
      logger.warn({ failure: messageOf(error) }, "failed to take a checkpoint");
      if (corruptionIn(error) !== undefined) {
        this.#opening.clear();
        fail(error);
      }
    }
    const isWanted = this.#opening.get(wanted.peer) === wanted;
    if (isWanted) this.#opening.delete(wanted.peer);
    if (isWanted && checkpoint !== undefined && last !== undefined)
      return this.#offer(wanted, { snapshot: checkpoint.snapshot, checkpoint, last });
    // The rows may still be readable, for example after a write has failed on a full disk.
    if (isWanted) this.#offerRows(wanted);
    await checkpoint?.snapshot.close();
  }

  #offer(
    wanted: SnapshotWanted,
    state: { snapshot: EngineSnapshot; checkpoint: Checkpoint | undefined; last: EntryId },
  ): void {
    const { core, clock, eventLoop, logger, nameOf, chunksMax } = this.#deps;
    const { peer, epoch } = wanted;
    const { index } = state.last;
    if (index === 0 || index < minSnapshotIndexFor(core.status(), peer)) {
      state.snapshot.close().catch(() => undefined);
      this.#deps.flush();
      return this.#opened(wanted, undefined);
    }
    const served: ServedSnapshotDeps = {
      ...{ ...state, epoch, eventLoop, chunksMax },
      pace: (bytes) => this.#pass(peer, bytes),
      afterRead: (bytes) => core.enqueue({ kind: "snapshot-progress", peer, epoch, bytes }),
    };
    this.#transfers.set(peer, {
      peer,
      snapshot: new ServedSnapshot(served, clock.now()),
      logger: logger.child({ peer: nameOf(peer), index }),
      startedAt: undefined,
      firstSentAt: undefined,
      isSent: false,
    });
    this.#observeCount();
    this.#checkLater();
    this.#opened(wanted, index);
  }

  #opened({ peer, epoch }: SnapshotWanted, index: LogIndex | undefined): void {
    this.#deps.core.enqueue({ kind: "snapshot-opened", peer, epoch, index });
  }

  /** Returns the chunk that a peer requests. */
  async chunk(request: SnapshotRequest): Promise<SnapshotReply> {
    const { from, epoch, last, sequence } = request;
    const transfer = this.#transfers.get(from);
    if (transfer === undefined) return gone("no snapshot is open for this member");
    const { snapshot } = transfer;
    if (snapshot.epoch !== epoch || snapshot.last.index !== last.index) {
      return gone(`a newer offer has superseded the snapshot at entry ${last.index}`);
    }
    snapshot.usedAt = this.#deps.clock.now();
    if (request.isCorrupt === true) return this.#verify(transfer);
    if (sequence === 0 && this.#isOutdated(transfer)) {
      this.#end(from);
      return gone("a newer snapshot will be offered");
    }
    this.#noteStart(transfer);
    try {
      const chunk = await snapshot.chunk(sequence);
      if (chunk === undefined) return gone(`chunk ${sequence} is not in memory`);
      snapshot.usedAt = this.#deps.clock.now();
      transfer.firstSentAt ??= snapshot.usedAt;
      this.#deps.transferred?.(chunk.bytes.length);
      if (chunk.end !== undefined) this.#noteSent(transfer, chunk.end.bytes);
      return { kind: "chunk", chunk };
    } catch (error) {
      this.#failed(transfer, error);
      return gone("failed to read the snapshot");
    }
  }

  /** The transfers that have begun and are not complete. */
  progress(): SnapshotProgress[] {
    const { clock, nameOf } = this.#deps;
    return [...this.#transfers.values()].flatMap(({ peer, snapshot, startedAt, isSent }) => {
      if (startedAt === undefined || isSent) return [];
      const { bytes, totalBytes } = snapshot;
      const seconds = (clock.now() - startedAt) / 1000;
      return [{ direction: "sent", peer: nameOf(peer), bytes, totalBytes, seconds }];
    });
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
    this.#opening.clear();
    for (const peer of [...this.#transfers.keys()]) this.#end(peer);
  }

  /** Resolves when all snapshots are closed. */
  async stop(): Promise<void> {
    this.endAll();
    this.#cancelCheck?.();
    await this.#closing;
  }

  /**
   * Waits until a chunk for the peer may be sent. An urgent snapshot does not yield to clients,
   * because they would otherwise have to wait for it (decision 11).
   */
  async #pass(peer: MemberId, bytes: number): Promise<void> {
    const { core, options, pace } = this.#deps;
    const isUrgent = core.status().peers.some((one) => one.id === peer && one.isSnapshotUrgent);
    const hasFixedRate = options.snapshotBytesPerSecond > 0;
    if (hasFixedRate || !isUrgent) await pace.pass(bytes);
  }

  /**
   * The peer's own disk or memory may be at fault, so only this member's check decides whether it
   * is rebuilt. The peer's next attempt waits for the check.
   */
  #verify(transfer: Transfer): SnapshotReply {
    transfer.logger.warn({}, "a peer has received corrupted files; verifying the local ones");
    transfer.snapshot.verify().then(
      (corruption) => corruption && this.#foundCorruption(transfer, corruption),
      (failure: unknown) => {
        const isOpen = this.#transfers.get(transfer.peer) === transfer;
        if (isOpen || corruptionIn(failure) !== undefined) this.#failed(transfer, failure);
      },
    );
    return gone("its files are being verified");
  }

  /** The live rows may be intact, and a cluster that needs this member may have no other copy. */
  #foundCorruption(transfer: Transfer, corruption: CorruptStoreError): void {
    if (!this.#isNeeded) return this.#failed(transfer, corruption);
    const fields = { code: "snapshot-source-corrupt", failure: corruption.message };
    transfer.logger.error(fields, "a file is corrupted; sending rows");
    this.#corrupt = { engine: this.#deps.engine(), error: corruption };
    if (this.#transfers.get(transfer.peer) === transfer) this.#end(transfer.peer);
  }

  /** Whether the cluster may have no other member that can send a snapshot. */
  get #isNeeded(): boolean {
    const { self, core } = this.#deps;
    const { membership, peers, leader } = core.status();
    if (leader !== undefined && leader !== self) return false;
    const others = acknowledgingPeers(peers, 0);
    return isCritical(self, membership, (id) => others.includes(id));
  }

  #reportCorruptionIfSpared(): void {
    const { engine, error } = this.#corrupt ?? {};
    const isSending = [...this.#transfers.values()].some(({ isSent }) => !isSent);
    if (engine === undefined || isSending || this.#isNeeded) return;
    this.#corrupt = undefined;
    if (engine === this.#deps.engine()) this.#deps.fail(error);
  }

  #failed(transfer: Transfer, failure: unknown): void {
    transfer.logger.warn({ failure: messageOf(failure) }, "failed to read the snapshot for a peer");
    if (corruptionIn(failure) !== undefined) this.#deps.fail(failure);
    if (this.#transfers.get(transfer.peer) === transfer) this.#end(transfer.peer);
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
    if (this.#transfers.size + this.#opening.size < SERVED_MAX) return true;
    const since = this.#deps.clock.now() - SERVED_YIELDS_MS;
    const idle = [...this.#transfers.values()].filter(
      ({ isSent, snapshot }) => isSent || snapshot.usedAt <= since,
    );
    const [oldest] = idle.sort((a, b) => a.snapshot.usedAt - b.snapshot.usedAt);
    if (oldest !== undefined) this.#end(oldest.peer);
    return oldest !== undefined;
  }

  /**
   * A peer that starts again may have lacked disk space, and a newer snapshot may be smaller.
   * Garbage collection shrinks it without a new entry.
   */
  #isOutdated({ peer, snapshot, firstSentAt = Number.POSITIVE_INFINITY }: Transfer): boolean {
    const { clock, core, lacksRoom } = this.#deps;
    if (snapshot.isVerifying || clock.now() - firstSentAt < REOFFER_MS) return false;
    return core.status().commit > snapshot.last.index || lacksRoom?.(peer) === true;
  }

  #noteStart(transfer: Transfer): void {
    if (transfer.startedAt !== undefined) return;
    transfer.startedAt = this.#deps.clock.now();
    transfer.logger.info(
      { code: "sending-snapshot-to-peer", bytes: transfer.snapshot.totalBytes },
      "sending a snapshot to a peer",
    );
  }

  #noteSent(transfer: Transfer, bytes: number): void {
    if (transfer.isSent) return;
    transfer.isSent = true;
    const seconds = (this.#deps.clock.now() - (transfer.startedAt ?? 0)) / 1000;
    transfer.logger.info(
      { code: "sent-snapshot-to-peer", bytes, seconds },
      "sent a snapshot to a peer",
    );
    this.#deps.observe.snapshotEnded({ direction: "sent", isComplete: true, bytes, seconds });
  }

  #observeCount(): void {
    this.#deps.observe.snapshotsInFlight("sent", this.#transfers.size);
  }

  #checkLater(): void {
    this.#cancelCheck ??= this.#deps.clock.timer(CHECK_EVERY_MS, () => {
      this.#cancelCheck = undefined;
      const now = this.#deps.clock.now();
      for (const { peer, snapshot } of [...this.#transfers.values()]) {
        if (now - snapshot.usedAt >= SERVED_IDLE_MS) this.#end(peer);
      }
      if (this.#transfers.size > 0 || this.#corrupt !== undefined) this.#checkLater();
      this.#reportCorruptionIfSpared();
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
