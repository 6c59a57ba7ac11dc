import type { AbortSignalLike, Millis, Priority } from "@holdfast/base";
import { CallAbortedError, OverloadedError, type RequestProgress } from "@holdfast/replica";
import { ADMISSION_LIMITS, type AdmissionLimits } from "./admission-limits.ts";
import { ConcurrencyLimit, type ConcurrencyLimitPorts } from "./concurrency-limit.ts";
import type { KeyspaceShare } from "./keyspace-share.ts";
import {
  type RequestTerms,
  type WaitingClient,
  WaitingLine,
  type WaitingRequest,
} from "./waiting-line.ts";

/** The client of a request. It gets a fair share of the node, and may cancel the request. */
export interface Caller extends RequestProgress {
  /** The connection or the session that sends the requests. */
  readonly client: string;
  readonly priority: Priority;
  /** Aborted when the caller no longer waits for the answer. */
  readonly signal: AbortSignalLike;
  /** When the node began to serve the request. Admission sets it. */
  admittedAt?: Millis | undefined;
}

/** The part of a {@link Caller} that admission needs. */
type Asker = Pick<Caller, "client" | "priority" | "admittedAt"> & {
  readonly signal: Pick<AbortSignalLike, "aborted">;
};

// Created once, because recording a stack trace costs more than the rest of a refusal.
const TOO_MANY_WAIT = new OverloadedError(
  "this node is overloaded: too many requests are already waiting",
);
const OTHERS_WENT_FIRST = new OverloadedError(
  "this node is overloaded: requests of other clients went first",
);
const TOO_LITTLE_TIME = new OverloadedError(
  "this node is overloaded: the request's deadline is too close",
);
const ABOVE_RATE_LIMIT = new OverloadedError(
  "the keyspace gets more requests than its rate limit allows: send fewer, or raise the limit with holdfast keyspace update",
);

/** After a refusal, the node counts as overloaded for this time, in ms. */
const OVERLOADED_MS = 10_000;

/**
 * Decides which requests of clients a node serves, and when (decision 22).
 *
 * The node serves a limited number of requests at a time, and the others wait in a queue. The next
 * request is of the highest priority, and the clients take turns within each priority, so a client
 * that floods the node delays only itself. The queue has places for as many requests as the node
 * can serve in `waitMs`, or for a short burst. When it is full, the node refuses either the new
 * request or a waiting one that would be served later. It also refuses a request if, when its turn
 * comes, the caller has given up or the deadline is too close.
 *
 * Each keyspace has its own admission, so the requests of one never take the places of another.
 */
export class Admission {
  readonly #ports: ConcurrencyLimitPorts;
  readonly #limits: AdmissionLimits;
  readonly #concurrency: ConcurrencyLimit;
  readonly #line: WaitingLine;
  readonly #share: KeyspaceShare | undefined;
  /**
   * Admits batches of only lease renewals, which must not queue behind requests that wait for the
   * rate limit.
   */
  #renewals: Admission | undefined;
  #underWay = 0;
  #criticalUnderWay = 0;
  /** When the node last refused a request of each priority. */
  readonly #refusedAt = new Map<Priority, Millis>();

  constructor(
    ports: ConcurrencyLimitPorts,
    limits: AdmissionLimits = ADMISSION_LIMITS,
    share?: KeyspaceShare,
  ) {
    this.#share = share;
    this.#ports = ports;
    this.#limits = limits;
    this.#concurrency = new ConcurrencyLimit(ports, limits);
    this.#line = new WaitingLine(ports.clock);
  }

  /** See {@link KeyspaceShare.inFlightMax}. */
  get inFlightMax(): number {
    return this.#share?.inFlightMax ?? 0;
  }

  /** Returns the number of requests with this priority that wait. */
  waiting(priority: Priority): number {
    return this.#line.requestsWith(priority) + (this.#renewals?.waiting(priority) ?? 0);
  }

  /**
   * Returns whether the node has refused a request of one of these priorities in the last few
   * seconds.
   */
  hasRefused(...priorities: readonly Priority[]): boolean {
    if (this.#renewals?.hasRefused(...priorities)) return true;
    const since = this.#ports.clock.now() - OVERLOADED_MS;
    return priorities.some((priority) => (this.#refusedAt.get(priority) ?? -Infinity) > since);
  }

  /** Returns whether the node must refuse another request of the client now. */
  refuses(name: string, priority: Priority): boolean {
    if (this.#startsNow(priority)) return false;
    const client = this.#line.client(name, priority);
    if (this.#hasPlaceFor(client, 0)) return false;
    this.#noteRefusal(client);
    return true;
  }

  /**
   * Calls `work` at once or when it is the client's turn, and settles with its result.
   *
   * If `work` is never called, rejects with OverloadedError or CallAbortedError. Their outcome is
   * `not-applied`.
   */
  run<Answer>(asker: Asker, terms: RequestTerms, work: () => Promise<Answer>): Promise<Answer> {
    const { client, priority, signal } = asker;
    if (terms.operations === 0 && this.inFlightMax > 0) {
      this.#renewals ??= new Admission(this.#ports, this.#limits, this.#share?.withoutRate());
      return this.#renewals.run(asker, terms, work);
    }
    if (this.#startsNow(priority)) return this.#start(work, asker, terms);
    if (!this.#canServe("normal")) this.#concurrency.reached();
    // Otherwise the end of another request starts this one.
    if (this.#canServe(priority)) this.#share?.retryLater(this.#retry);
    return new Promise((resolve, reject) => {
      const start = (): void => {
        this.#start(work, asker, terms).then(resolve, reject);
      };
      this.#enqueue(this.#line.client(client, priority), { ...terms, signal, start, reject });
    });
  }

  /** Returns whether a new request need not wait. */
  #startsNow(priority: Priority): boolean {
    const next = this.#line.nextPriority;
    const isNext = next === undefined || (priority === "critical" && next !== "critical");
    return isNext && this.#canServe(priority) && !this.#share?.isUsedUp;
  }

  /**
   * The node serves some critical requests beyond its limit, so that they need not wait for slow
   * requests to end.
   */
  #canServe(priority: Priority | undefined): boolean {
    if (this.#underWay < this.#concurrency.value) return true;
    const { underWayMin, underWayMax } = this.#limits;
    return priority === "critical" && this.#criticalUnderWay < Math.min(underWayMin, underWayMax);
  }

  #start<Answer>(work: () => Promise<Answer>, asker: Asker, terms: RequestTerms): Promise<Answer> {
    this.#share?.started(terms);
    const since = this.#ports.clock.now();
    asker.admittedAt = since;
    const critical = asker.priority === "critical" ? 1 : 0;
    this.#underWay++;
    this.#criticalUnderWay += critical;
    const answer = work();
    const ended = (): void => {
      this.#underWay--;
      this.#criticalUnderWay -= critical;
      const now = this.#ports.clock.now();
      this.#concurrency.ended(since, now);
      this.#startNext(now);
    };
    answer.then(ended, ended);
    return answer;
  }

  #enqueue(client: WaitingClient, request: WaitingRequest): void {
    if (!this.#hasPlaceFor(client, request.bytes)) {
      this.#noteRefusal(client);
      request.reject(this.#rateError ?? TOO_MANY_WAIT);
      return;
    }
    this.#line.add(client, request);
    // Refuses at most one request, because only one was added. If the maximum has fallen, the
    // others keep their places.
    if (this.#line.requests > this.#waitingMax) this.#refuseLast();
    while (this.#line.bytes > this.#limits.waitingBytesMax) this.#refuseLast();
  }

  #refuseLast(): void {
    const last = this.#line.takeLast();
    if (last === undefined) return;
    this.#refusedAt.set(last.priority, this.#ports.clock.now());
    last.request.reject(this.#rateError ?? OTHERS_WENT_FIRST);
  }

  #noteRefusal(client: WaitingClient): void {
    this.#line.refused(client);
    this.#refusedAt.set(client.priority, this.#ports.clock.now());
  }

  /** The reason for a refusal if the rate limit is what keeps the queue short. */
  get #rateError(): OverloadedError | undefined {
    return this.#waitingMax === this.#share?.admittedWithin(this.#limits.waitMs)
      ? ABOVE_RATE_LIMIT
      : undefined;
  }

  get #waitingMax(): number {
    const { waitMs, waitingMax, burst, burstMs } = this.#limits;
    const inTime = this.#concurrency.servedWithin(waitMs);
    // If there have been waiting requests for longer, the overload lasts, and a longer queue would
    // only delay them all.
    const isBurst = this.#line.busyMs < burstMs;
    const ofBurst = isBurst ? Math.min(this.#concurrency.servedWithin(burstMs), burst) : 0;
    const withinRate = this.#share?.admittedWithin(waitMs) ?? waitingMax;
    return Math.min(Math.ceil(Math.max(inTime, ofBurst)), waitingMax, withinRate);
  }

  /**
   * Returns whether the client gets a place in the queue: one of its fair share, or that of a
   * request that would be served later.
   */
  #hasPlaceFor(client: WaitingClient, bytes: number): boolean {
    const line = this.#line;
    const max = this.#waitingMax;
    const clients = line.clients + (client.waiting.length === 0 ? 1 : 0);
    const isFair =
      line.requests < max &&
      line.bytes + bytes <= this.#limits.waitingBytesMax &&
      client.waiting.length <= max / clients;
    return isFair || line.mayReplaceLast(client);
  }

  readonly #retry = (): void => this.#startNext(this.#ports.clock.now());

  #startNext(now: Millis): void {
    while (this.#canServe(this.#line.nextPriority)) {
      if (this.#line.requests > 0 && this.#share?.isUsedUp)
        return this.#share.retryLater(this.#retry);
      const next = this.#line.takeFirst();
      if (next === undefined) return;
      if (next.signal.aborted) {
        next.reject(new CallAbortedError("the caller gave up before its turn", "not-applied"));
      } else if (next.deadline - now < this.#concurrency.serviceMs) {
        next.reject(TOO_LITTLE_TIME);
      } else next.start();
    }
  }
}
