import {
  belowSeventhLevel,
  encodeBatch,
  isOnQueues,
  newNonce,
  type Operation,
  type OperationResult,
} from "@holdfast/protocol/commands";
import {
  assert,
  type FeatureLevel,
  type Millis,
  messageOf,
  type Outcome,
  type Random,
  RenewedMap,
  RenewedSet,
  randomBytes,
  SEVENTH_LEVEL,
} from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import {
  invalidArgument,
  noQueuesError,
  overloadedError,
  type RequestError,
} from "../base/request-error.ts";
import { Call, latestDeadline } from "../calls/call.ts";
import { SESSION_ID_BYTES } from "./session-transport.ts";

export class WriteCall extends Call<"write", Operation, OperationResult> {
  /** Set while the call is in flight. */
  batch: WriteBatch | undefined;
  /** The number of the last barrier that began before the call. */
  barrier = 0;
}

/** The sequence of the operation that opens the session. */
const OPENING_SEQUENCE = 1;
/** This share of the sequence window, and of a node's byte limit, is reserved for urgent calls. */
const URGENT_WINDOW_SHARE = 1 / 16;
/**
 * A node stops reading a stream at 64 requests in flight. Beyond this many batches, bulk data waits
 * in the client instead, where urgent calls can overtake it.
 */
const BULK_BATCHES_MAX = 48;
const NO_CALLS: readonly WriteCall[] = Object.freeze([]);

/**
 * Operations that were encoded together. Every retransmission has the same bytes.
 *
 * The batch that opens the session has no calls: no caller asked for it, but all queued writes need
 * it.
 */
export class WriteBatch {
  readonly firstSequence: number;
  readonly bytes: Uint8Array;
  readonly calls: readonly WriteCall[];
  readonly isOpening: boolean;
  /** False for the opening, and in a cluster below feature level 7. */
  readonly hasNonce: boolean;
  /** The number of its sequences, and of the results in its reply. */
  readonly operations: number;
  /** The number of calls that are not settled yet. */
  openCallCount: number;
  /** A node has a copy and has not replied. */
  awaitsReply = false;
  /** When the latest copy was sent, in ms. */
  sentAt = 0;
  /** A copy was lost or its outcome is unknown, so that the operations may have been applied. */
  isUncertain = false;

  constructor(
    firstSequence: number,
    bytes: Uint8Array,
    calls: readonly WriteCall[],
    hasNonce: boolean,
  ) {
    this.hasNonce = hasNonce;
    this.firstSequence = firstSequence;
    this.bytes = bytes;
    this.calls = calls;
    this.isOpening = firstSequence === OPENING_SEQUENCE;
    this.operations = this.isOpening ? 1 : calls.length;
    this.openCallCount = calls.length;
  }

  /** The outcome for a caller that gives up now. */
  get outcome(): Outcome {
    return this.awaitsReply || this.isUncertain ? "unknown" : "not-applied";
  }
}

/**
 * The writes of one session: the queued ones, and those in flight with their sequences (decision
 * 29).
 *
 * 1. An operation gets its sequence when it is encoded, and keeps it if it may have been applied.
 * 2. Sequence 1 opens the session. The window creates that batch when the first write is queued,
 *    and no other batch before its reply. If all queued writes give up and no node has a copy, the
 *    window drops the batch. It creates the same bytes again for the next write, so that a late
 *    copy opens no second session.
 * 3. A batch is in flight until its reply arrives or all its callers have given up.
 * 4. `ackedBelow` is the lowest sequence in flight. The cluster rejects late copies of abandoned
 *    batches below it.
 * 5. A retired session gets no new batch. Those in flight stay in it until their replies arrive,
 *    because only this session can tell whether they were applied.
 */
export class WriteWindow {
  readonly #random: Random;
  readonly #limits: ClientLimits;
  #waiting = new RenewedSet<WriteCall>();
  readonly #batches = new RenewedMap<number, WriteBatch>();
  /**
   * Queued calls that must be sent in a batch of their own, because a batch with them was rejected
   * or could not be encoded.
   */
  readonly #alone = new Set<WriteCall>();
  /** The queued lease renewals and revocations. They never share a batch with other calls. */
  readonly #urgent = new Set<WriteCall>();
  /** The numbers of the barriers that have not ended, in ascending order. */
  readonly #barriers = new Set<number>();
  #lastBarrier = 0;
  #session: Uint8Array;
  #isOpen = false;
  #openingsSent = 0;
  #isRetired = false;
  /** The calls that the retired session has not applied. They go first in the next one. */
  readonly #displaced: WriteCall[] = [];
  #clusterVersion: FeatureLevel = 0;
  #nextSequence = OPENING_SEQUENCE;
  #waitingBytes = 0;
  #inFlightBytes = 0;
  #window: number;
  /** A smaller window for all calls except urgent ones; 0 unless the keyspace has a rate limit. */
  #inFlightMax = 0;
  #batchBytesMax: number;
  #inFlightBytesMax: number;

  constructor(random: Random, limits: ClientLimits) {
    this.#random = random;
    this.#session = randomBytes(random, SESSION_ID_BYTES);
    this.#limits = limits;
    this.#window = limits.window;
    this.#batchBytesMax = limits.batchBytesMax;
    this.#inFlightBytesMax = limits.inFlightBytesMax;
  }

  get session(): Uint8Array {
    return this.#session;
  }

  get hasWaiting(): boolean {
    return this.#waiting.size > 0;
  }

  get inFlightBytes(): number {
    return this.#inFlightBytes;
  }

  /** The number of batches in flight. */
  get batchCount(): number {
    return this.#batches.size;
  }

  /** The cluster has confirmed that it knows the session. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Whether the client may end the session on the cluster. It must not if a second copy of the
   * opening was sent: that copy may still be in flight, and would open the session again. Such a
   * session expires when it has been idle for too long. A retired session may be in use by another
   * process.
   */
  get mayEndSession(): boolean {
    return this.#isOpen && this.#openingsSent === 1 && !this.#isRetired;
  }

  /** Call this when a copy of the session's opening has been sent. */
  openingSent(): void {
    this.#openingsSent++;
  }

  /**
   * The next write needs a new session: the cluster refused to open this one or has ended it, or a
   * copy of this process uses it.
   */
  get isRetired(): boolean {
    return this.#isRetired;
  }

  /** Whether the cluster has nonces, and deletions that spare claims. */
  get hasSeventhLevel(): boolean {
    return this.#clusterVersion >= SEVENTH_LEVEL;
  }

  /** The latest deadline of the queued writes; 0 if there are none. */
  get latestDeadline(): Millis {
    return latestDeadline(this.#waiting);
  }

  /** Adopts the cluster version and the limits of a node; 0 means that the node sets no limit. */
  allow(allowed: {
    readonly window: number;
    readonly requestBytesMax: number;
    readonly inFlightMax?: number;
    readonly inFlightBytesMax: number;
    readonly clusterVersion?: FeatureLevel;
  }): void {
    this.#clusterVersion = allowed.clusterVersion ?? 0;
    this.#inFlightMax = allowed.inFlightMax ?? 0;
    const { window, batchBytesMax, inFlightBytesMax } = this.#limits;
    const nodeBytesMax = allowed.inFlightBytesMax || Number.POSITIVE_INFINITY;
    this.#inFlightBytesMax = Math.min(inFlightBytesMax, (1 - URGENT_WINDOW_SHARE) * nodeBytesMax);
    this.#window = allowed.window > 0 ? Math.min(window, allowed.window) : window;
    this.#batchBytesMax =
      allowed.requestBytesMax > 0
        ? Math.min(batchBytesMax, allowed.requestBytesMax)
        : batchBytesMax;
  }

  /**
   * Keeps all later calls in the queue until the returned function is called. Earlier calls
   * continue.
   */
  beginBarrier(): () => void {
    const barrier = ++this.#lastBarrier;
    this.#barriers.add(barrier);
    return () => void this.#barriers.delete(barrier);
  }

  /** Queues a call, or returns the reason for rejecting it. */
  add(call: WriteCall): RequestError | undefined {
    const { queueOperationsMax, queueBytesMax } = this.#limits;
    if ((isUrgent(call) ? this.#urgent : this.#waiting).size >= queueOperationsMax) {
      return overloadedError(`${queueOperationsMax} writes are already queued`);
    }
    if (!isUrgent(call) && this.#waitingBytes + call.bytes > queueBytesMax) {
      return overloadedError(`${queueBytesMax} bytes of writes are already queued`);
    }
    call.barrier = this.#lastBarrier;
    this.#queue(call);
    return undefined;
  }

  /** Encodes the next batch if the window has room for it. The batch is in flight from then on. */
  take(which: "any" | "urgent" = "any"): WriteBatch | undefined {
    if (!this.hasWaiting || this.#isRetired) return undefined;
    if (!this.#isOpen) return this.#takeOpening();
    for (;;) {
      const calls = this.#takeNextCalls(which);
      if (calls.length === 0) return undefined;
      const batch = this.#encode(calls);
      if (batch !== undefined) return batch;
    }
  }

  /** Batches in flight, oldest first. */
  batches(): Iterable<WriteBatch> {
    return this.#batches.values();
  }

  find(firstSequence: number): WriteBatch | undefined {
    return this.#batches.get(firstSequence);
  }

  /** Removes a batch. The caller settles its calls. */
  remove(batch: WriteBatch): void {
    if (!this.#batches.delete(batch.firstSequence)) return;
    this.#inFlightBytes -= batch.bytes.length;
    for (const call of batch.calls) call.batch = undefined;
  }

  /** Call this when the cluster has opened the session. */
  opened(opening: WriteBatch): void {
    this.remove(opening);
    this.#isOpen = true;
  }

  /** Drops the session's opening if no node has a copy and no write is queued. */
  dropIdleOpening(): void {
    const opening = this.#batches.get(OPENING_SEQUENCE);
    if (opening !== undefined && !opening.awaitsReply && !this.hasWaiting) this.#forget(opening);
  }

  /** Call this when the cluster has refused to open the session, and fail the returned calls. */
  rejected(opening: WriteBatch): readonly WriteCall[] {
    this.#forget(opening);
    this.#isRetired = true;
    const calls = [...this.#waiting];
    for (const call of calls) this.#unqueue(call);
    return calls;
  }

  /** Stops using the session, and queues the calls that it has not applied for the next one. */
  retire(notApplied: readonly WriteCall[]): void {
    this.#isRetired = true;
    for (const call of notApplied) this.requeue(call);
    this.#displaced.push(...notApplied);
  }

  /**
   * Requeues the calls of the batches that are too new for the node and have had no effect. The
   * cluster version falls if the entry that raised it is truncated (decision 20).
   */
  requeueTooNew(): void {
    if (this.hasSeventhLevel) return;
    for (const batch of [...this.#batches.values()])
      if (batch.hasNonce && batch.outcome === "not-applied") this.#requeue(batch);
  }

  /** Requeues an open call that had no effect. */
  requeue(call: WriteCall): void {
    if (call.settled) return;
    this.#queue(call);
  }

  /**
   * Call this when a batch was rejected because of one operation, and nothing of it was applied.
   * Queues each call again, to be sent alone, so that only the invalid operation fails.
   */
  split(batch: WriteBatch): void {
    this.#requeue(batch);
    for (const call of batch.calls) if (this.#waiting.has(call)) this.#alone.add(call);
  }

  /**
   * Encodes a batch. If that fails, queues each call again, to be sent alone; fails a call that is
   * alone already.
   */
  #encode(calls: readonly WriteCall[]): WriteBatch | undefined {
    const { hasSeventhLevel } = this;
    const operations = calls.map(({ request }) =>
      hasSeventhLevel ? request : belowSeventhLevel(request),
    );
    try {
      const nonce = hasSeventhLevel ? newNonce(this.#random) : undefined;
      const batch = this.#launch(calls, operations, nonce);
      for (const call of calls) call.batch = batch;
      return batch;
    } catch (error) {
      for (const call of calls) {
        if (calls.length === 1) call.fail(invalidArgument(messageOf(error)));
        else this.#queueAlone(call);
      }
      return undefined;
    }
  }

  #queueAlone(call: WriteCall): void {
    this.requeue(call);
    this.#alone.add(call);
  }

  /**
   * Removes a call whose caller gives up, and returns its outcome. The rest of its batch continues.
   */
  abandon(call: WriteCall): Outcome {
    const { batch } = call;
    if (batch === undefined) {
      this.#unqueue(call);
      this.dropIdleOpening();
      return "not-applied";
    }
    const { outcome } = batch;
    call.batch = undefined;
    batch.openCallCount -= 1;
    if (batch.openCallCount === 0) this.remove(batch);
    // The other calls need new bytes, without the operation that is reported as not applied.
    else if (outcome === "not-applied") this.#requeue(batch, call);
    return outcome;
  }

  /** All open calls, those in flight first. */
  *calls(): Generator<WriteCall> {
    for (const batch of this.#batches.values()) {
      for (const call of batch.calls) if (call.batch === batch) yield call;
    }
    yield* this.#waiting;
  }

  /** Starts a new session. No batch may be in flight. */
  renew(): void {
    assert(this.#batches.size === 0, "a session is replaced only with nothing in flight");
    this.#session = randomBytes(this.#random, SESSION_ID_BYTES);
    this.#isOpen = false;
    this.#openingsSent = 0;
    this.#isRetired = false;
    const displaced = this.#displaced.splice(0).filter((call) => this.#waiting.has(call));
    this.#waiting = new RenewedSet([...displaced, ...this.#waiting]);
    this.#nextSequence = OPENING_SEQUENCE;
  }

  #ackedBelow(): number {
    for (const [firstSequence] of this.#batches) return firstSequence;
    return this.#nextSequence;
  }

  #takeOpening(): WriteBatch | undefined {
    if (this.#batches.size > 0) return undefined;
    return this.#launch(NO_CALLS, [{ kind: "session-open" }]);
  }

  #launch(
    calls: readonly WriteCall[],
    operations: readonly Operation[],
    nonce?: number,
  ): WriteBatch {
    const firstSequence = this.#nextSequence;
    const ackedBelow = this.#ackedBelow();
    const bytes = encodeBatch({
      session: this.#session,
      firstSequence,
      ackedBelow,
      operations,
      nonce,
    });
    const batch = new WriteBatch(firstSequence, bytes, calls, nonce !== undefined);
    this.#nextSequence += batch.operations;
    this.#inFlightBytes += bytes.length;
    this.#batches.set(firstSequence, batch);
    return batch;
  }

  /** Removes the opening, so that it can be created again. */
  #forget(opening: WriteBatch): void {
    this.remove(opening);
    this.#nextSequence = OPENING_SEQUENCE;
  }

  #queue(call: WriteCall): void {
    this.#waiting.add(call);
    this.#waitingBytes += call.bytes;
    if (isUrgent(call)) this.#urgent.add(call);
  }

  #takeNextCalls(which: "any" | "urgent"): readonly WriteCall[] {
    const window = this.#window;
    const urgent = this.#urgent.size > 0 ? this.#takeCalls(this.#urgent, window) : NO_CALLS;
    if (urgent.length > 0 || which === "urgent") return urgent;
    if (this.#batches.size >= BULK_BATCHES_MAX && this.#inFlightBytes > this.#batchBytesMax)
      return NO_CALLS;
    return this.#takeCalls(
      this.#waiting,
      this.#inFlightMax === 0
        ? window - Math.floor(URGENT_WINDOW_SHARE * window)
        : Math.min(this.#inFlightMax, window / 2),
    );
  }

  #takeCalls(queued: Iterable<WriteCall>, window: number): readonly WriteCall[] {
    const { batchOperationsMax } = this.#limits;
    const room = Math.min(batchOperationsMax, window - (this.#nextSequence - this.#ackedBelow()));
    const [firstBarrier = this.#lastBarrier + 1] = this.#barriers;
    const calls: WriteCall[] = [];
    let bytes = 0;
    for (const call of queued) {
      if (calls.length >= room || call.barrier >= firstBarrier) break;
      if (this.#awaitsUpgrade(call)) continue;
      const isAlone = this.#alone.has(call);
      if (calls.length > 0 && (isAlone || bytes + call.bytes > this.#batchBytesMax)) break;
      if (!this.#fitsInFlight(call, bytes)) break;
      this.#unqueue(call);
      calls.push(call);
      bytes += call.bytes;
      if (isAlone) break;
    }
    return calls;
  }

  /** In flight, such a call would hold up the window, and an older node could not decode it. */
  #awaitsUpgrade(call: WriteCall): boolean {
    if (this.hasSeventhLevel || !isOnQueues(call.request)) return false;
    call.rejection ??= noQueuesError();
    return true;
  }

  #fitsInFlight(call: WriteCall, batchBytes: number): boolean {
    const inFlight = this.#inFlightBytes + batchBytes;
    return inFlight === 0 || inFlight + call.bytes <= this.#inFlightBytesMax || isUrgent(call);
  }

  /** Removes a batch that had no effect, and requeues its calls, except `without`. */
  #requeue(batch: WriteBatch, without?: WriteCall): void {
    this.remove(batch);
    for (const call of batch.calls) if (call !== without) this.requeue(call);
  }

  #unqueue(call: WriteCall): void {
    if (isUrgent(call)) this.#urgent.delete(call);
    if (this.#waiting.delete(call)) this.#waitingBytes -= call.bytes;
    this.#alone.delete(call);
  }
}

/** The SDK releases a lock by revoking its lease. */
function isUrgent({ request: { kind } }: WriteCall): boolean {
  return kind === "lease-renew" || kind === "lease-revoke";
}
