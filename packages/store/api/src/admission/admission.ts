import type { AbortSignalLike, Millis, Priority } from "@holdfast/base";
import { CallAbortedError, OverloadedError, type RequestProgress } from "@holdfast/replica";
import { ADMISSION_LIMITS, type AdmissionLimits } from "./admission-limits.ts";
import { ConcurrencyLimit, type ConcurrencyLimitDeps } from "./concurrency-limit.ts";
import {
  FairQueue,
  type RequestConstraints,
  type WaitingClient,
  type WaitingRequest,
} from "./fair-queue.ts";
import type { KeyspaceShare } from "./keyspace-share.ts";

/** The client of a request. It gets a fair share of the node, and may cancel the request. */
export interface Caller extends RequestProgress {
  /** The connection or the session that sends the requests. */
  readonly client: string;
  readonly priority: Priority;
  /** Aborted when the caller no longer waits for the response. Its request then does not start. */
  readonly signal: Pick<AbortSignalLike, "aborted">;
  /** Also ends a request that has started. Default: it runs to its end. */
  readonly interrupt?: AbortSignalLike;
  /** When the node began to serve the request. Admission sets it. */
  admittedAt?: Millis | undefined;
}

// Created once, because recording a stack trace costs more than the rest of a rejection.
const TOO_MANY_WAIT = new OverloadedError(
  "this node is overloaded: too many requests are already queued",
);
const OTHERS_WENT_FIRST = new OverloadedError(
  "this node is overloaded: other clients' requests took priority",
);
/** The errors for requests that found no slot in the queue, or lost theirs. */
export const QUEUE_FULL_ERRORS: ReadonlySet<unknown> = new Set([TOO_MANY_WAIT, OTHERS_WENT_FIRST]);
const TOO_LITTLE_TIME = new OverloadedError(
  "this node is overloaded: the request's deadline is too close",
);
const ABOVE_RATE_LIMIT = new OverloadedError(
  "keyspace rate limit exceeded: send fewer requests, or raise the limit with holdfast keyspace update",
);

/** After a rejection, the node counts as overloaded for this time, in ms. */
const OVERLOADED_MS = 10_000;
/** If more requests miss their deadlines in a long queue, the node is overloaded. */
const MISSES_MAX = 16;
/** The node accepts a burst that it can serve in this time, in ms. Requests end after 7 s. */
const BURST_MS = 6_000;
/**
 * It accepts this many in any case, because its rate before a burst says little about its capacity.
 */
const BURST_MIN = 2_048;
/**
 * The node may serve this many requests of a burst at a time. With little CPU, each round of Raft
 * takes long whatever its size, so a lower limit would lower the rate, and not the latency.
 */
const BURST_IN_FLIGHT = 256;
/** It serves fewer if they would take longer than this, in ms. */
const BURST_SERVICE_MS = 2_000;
/** That applies up to this average size of the waiting requests, in bytes. */
const SMALL_BYTES = 16 * 1024;

/**
 * Decides which requests of clients a node serves, and when (decision 22).
 *
 * The node serves a limited number of requests at a time, and the others wait in a queue. The next
 * request is of the highest priority, and the clients take turns within each priority, so a client
 * that floods the node delays only itself. The queue is long until requests miss their deadlines in
 * it. Then it has slots only for as many requests as the node can serve in `waitMs`. When it is
 * full, the node rejects either the new request or a waiting one that would be served later. It
 * also rejects a request if, when its turn comes, the caller has given up or the deadline is too
 * close.
 *
 * Each keyspace has its own admission, so the requests of one never take the slots of another.
 */
export class Admission {
  readonly #deps: ConcurrencyLimitDeps;
  readonly #limits: AdmissionLimits;
  readonly #concurrency: ConcurrencyLimit;
  readonly #queue: FairQueue;
  readonly #share: KeyspaceShare | undefined;
  #urgent: Admission | undefined;
  #isStalled = false;
  #inFlight = 0;
  #inFlightBytes = 0;
  #criticalInFlight = 0;
  /** The requests whose turn came too late, since the queue was last empty. */
  #misses = 0;
  /** How many requests the node serves in {@link BURST_SERVICE_MS}, judging by the last one. */
  #burstInFlightMax = 0;
  /** When the node last rejected a request of each priority. */
  readonly #rejectedAt = new Map<Priority, Millis>();

  constructor(
    deps: ConcurrencyLimitDeps,
    limits: AdmissionLimits = ADMISSION_LIMITS,
    share?: KeyspaceShare,
  ) {
    this.#share = share;
    this.#deps = deps;
    this.#limits = limits;
    this.#concurrency = new ConcurrencyLimit(deps, limits);
    this.#queue = new FairQueue(share?.node.waiting);
  }

  /**
   * Admits keep-alives and lock releases, which wait for neither bulk writes nor the rate limit.
   */
  get urgent(): Admission {
    this.#urgent ??= new Admission(this.#deps, this.#limits, this.#share?.withoutRate());
    return this.#urgent;
  }

  /**
   * Call this repeatedly while the replica waits for a leader or for its disk, and once afterwards.
   * A stall is no overload: requests wait in the replica, where they delay no serializable read,
   * and their duration says nothing about the node's capacity (decision 86).
   */
  setStalled(isStalled: boolean): void {
    if (!isStalled && !this.#isStalled) return;
    this.#isStalled = isStalled;
    this.#concurrency.restart();
    this.#retry();
    this.urgent.#isStalled = isStalled;
    this.urgent.#concurrency.restart();
    this.urgent.#retry();
  }

  /** See {@link KeyspaceShare.inFlightMax}. */
  get inFlightMax(): number {
    return this.#share?.inFlightMax ?? 0;
  }

  /** Returns the number of requests with this priority that wait. */
  waiting(priority: Priority): number {
    return this.#queue.requestsWith(priority);
  }

  /**
   * Returns whether the node has rejected a request of one of these priorities in the last few
   * seconds.
   */
  hasRejected(...priorities: readonly Priority[]): boolean {
    if (this.#urgent?.hasRejected(...priorities)) return true;
    const since = this.#deps.clock.now() - OVERLOADED_MS;
    return priorities.some((priority) => (this.#rejectedAt.get(priority) ?? -Infinity) > since);
  }

  /** Returns whether the node must reject another request of the client now. */
  rejects(name: string, priority: Priority): boolean {
    if (this.#startsNow(priority)) return false;
    const client = this.#queue.client(name, priority);
    if (this.#hasSlotFor(client, 0)) return false;
    this.#noteRejection(client);
    return true;
  }

  /**
   * Calls `work` at once or when it is the client's turn, and settles with its result.
   *
   * If `work` is never called, rejects with OverloadedError or CallAbortedError. Their outcome is
   * `not-applied`.
   */
  run<Answer>(
    caller: Caller,
    terms: RequestConstraints,
    work: () => Promise<Answer>,
  ): Promise<Answer> {
    const { priority } = caller;
    if (this.#startsNow(priority)) return this.#start(work, caller, terms);
    const { client, signal } = caller;
    if (!this.#canServe("normal")) this.#concurrency.reached();
    // Otherwise the end of another request starts this one.
    if (this.#canServe(priority)) this.#share?.retryLater(this.#retry);
    return new Promise((resolve, reject) => {
      const start = (): void => {
        this.#start(work, caller, terms).then(resolve, reject);
      };
      this.#enqueue(this.#queue.client(client, priority), { ...terms, signal, start, reject });
    });
  }

  /** Returns whether a new request need not wait. */
  #startsNow(priority: Priority): boolean {
    const next = this.#queue.nextPriority;
    const isNext = next === undefined || (priority === "critical" && next !== "critical");
    return isNext && this.#canServe(priority) && !this.#share?.isUsedUp;
  }

  /**
   * The node serves some critical requests beyond its limit, so that they need not wait for slow
   * requests to end.
   */
  #canServe(priority: Priority): boolean {
    if (this.#inFlight < this.#concurrency.value && this.#hasMemory) return true;
    const { inFlightMin, inFlightMax } = this.#limits;
    if (this.#isStalled && this.#inFlight < inFlightMax && this.#hasMemory) return true;
    return priority === "critical" && this.#criticalInFlight < Math.min(inFlightMin, inFlightMax);
  }

  get #hasMemory(): boolean {
    return this.#inFlightBytes < this.#limits.inFlightBytesMax;
  }

  get #canServeBurst(): boolean {
    const { requests, bytes, nextPriority } = this.#queue;
    if (nextPriority !== "normal" || bytes > requests * SMALL_BYTES) return false;
    return (
      this.#inFlight <
        Math.min(this.#burstInFlightMax, BURST_IN_FLIGHT, this.#limits.inFlightMax) &&
      !this.#isOverloaded &&
      this.#hasMemory
    );
  }

  #start<Answer>(
    work: () => Promise<Answer>,
    caller: Caller,
    terms: RequestConstraints,
  ): Promise<Answer> {
    this.#share?.started(terms);
    const since = this.#deps.clock.now();
    caller.admittedAt = since;
    const critical = caller.priority === "critical" ? 1 : 0;
    const concurrency = ++this.#inFlight;
    this.#criticalInFlight += critical;
    this.#inFlightBytes += terms.bytes;
    const response = work();
    const ended = (): void => {
      this.#inFlight--;
      this.#criticalInFlight -= critical;
      this.#inFlightBytes -= terms.bytes;
      const now = this.#deps.clock.now();
      if (!this.#isStalled) this.#concurrency.ended(since, now);
      this.#burstInFlightMax = (concurrency * BURST_SERVICE_MS) / (now - since);
      this.#startNext(now);
    };
    response.then(ended, ended);
    return response;
  }

  #enqueue(client: WaitingClient, request: WaitingRequest): void {
    if (!this.#hasSlotFor(client, request.bytes)) {
      this.#noteRejection(client);
      request.reject(this.#rateError(client.priority) ?? TOO_MANY_WAIT);
      return;
    }
    if (this.#queue.requests === 0) this.#misses = 0;
    const bytesMax = Math.max(this.#waitingBytesMax(request.bytes), this.#queue.bytes);
    this.#queue.add(client, request);
    // Rejects at most one request, because only one was added. If the maximum has fallen, the
    // others keep their slots.
    if (this.#queue.requests > this.#waitingMax(client.priority)) this.#rejectLast();
    while (this.#queue.bytes > bytesMax) this.#rejectLast();
  }

  #rejectLast(): void {
    const last = this.#queue.takeLast();
    if (last === undefined) return;
    this.#rejectedAt.set(last.priority, this.#deps.clock.now());
    last.request.reject(this.#rateError(last.priority) ?? OTHERS_WENT_FIRST);
  }

  #noteRejection(client: WaitingClient): void {
    this.#queue.rejected(client);
    this.#rejectedAt.set(client.priority, this.#deps.clock.now());
  }

  /** The reason for a rejection if the rate limit is what keeps the queue short. */
  #rateError(priority: Priority): OverloadedError | undefined {
    return this.#waitingMax(priority) === this.#share?.admittedWithin(this.#limits.waitMs)
      ? ABOVE_RATE_LIMIT
      : undefined;
  }

  /** The length of the queue up to which a request of this priority gets a new slot. */
  #waitingMax(priority: Priority): number {
    const { waitMs, waitingMax, burst } = this.#limits;
    const inTime = this.#concurrency.servedWithin(waitMs);
    // In a lasting overload, a longer queue would only delay all requests up to their deadlines.
    const isBurst = priority !== "background" && !this.#isOverloaded;
    const ofBurst = Math.min(Math.max(this.#concurrency.servedWithin(BURST_MS), BURST_MIN), burst);
    const withinRate = this.#share?.admittedWithin(waitMs) ?? waitingMax;
    return Math.min(Math.ceil(Math.max(inTime, isBurst ? ofBurst : 0)), waitingMax, withinRate);
  }

  /**
   * What the other keyspaces leave of the node's limit, but at least an equal part, or one request.
   */
  #waitingBytesMax(requestBytes: number): number {
    const { waitingBytesMax } = this.#limits;
    const equalPart = waitingBytesMax / (this.#share?.node.replicaCount() || 1);
    return Math.max(
      waitingBytesMax - this.#queue.bytesOfOthers,
      equalPart,
      Math.min(requestBytes, waitingBytesMax),
    );
  }

  get #isOverloaded(): boolean {
    const rejectedAt = Math.max(
      this.#rejectedAt.get("normal") ?? -Infinity,
      this.#rejectedAt.get("critical") ?? -Infinity,
    );
    return this.#deps.clock.now() - rejectedAt < OVERLOADED_MS;
  }

  /**
   * Counts a request whose turn came too late. A few such requests may just have short deadlines.
   */
  #noteMiss(priority: Priority): void {
    const isLong = this.#queue.requests > this.#concurrency.servedWithin(this.#limits.waitMs);
    if (isLong && ++this.#misses > MISSES_MAX)
      this.#rejectedAt.set(priority, this.#deps.clock.now());
  }

  /**
   * Returns whether the client gets a slot in the queue: one of its fair share, or that of a
   * request that would be served later.
   */
  #hasSlotFor(client: WaitingClient, bytes: number): boolean {
    const queue = this.#queue;
    const max = this.#waitingMax(client.priority);
    const clients = queue.clients + (client.waiting.length === 0 ? 1 : 0);
    const isFair =
      queue.requests < max &&
      queue.bytes + bytes <= this.#waitingBytesMax(bytes) &&
      client.waiting.length <= max / clients;
    return isFair || queue.mayReplaceLast(client);
  }

  readonly #retry = (): void => this.#startNext(this.#deps.clock.now());

  #startNext(now: Millis): void {
    for (let priority = this.#queue.nextPriority; priority; priority = this.#queue.nextPriority) {
      if (!this.#canServe(priority) && !this.#canServeBurst) return;
      if (this.#share?.isUsedUp) return this.#share.retryLater(this.#retry);
      const next = this.#queue.takeFirst();
      if (next === undefined) return;
      if (next.signal.aborted) {
        next.reject(new CallAbortedError("the call was cancelled while queued", "not-applied"));
        this.#noteMiss(priority);
      } else if (next.deadline - now < this.#concurrency.serviceMs) {
        next.reject(TOO_LITTLE_TIME);
        this.#noteMiss(priority);
      } else next.start();
    }
  }
}
