import type { AbortSignalLike, Cancel, Clock, Millis, Priority } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import { type Rule, rule } from "../base/fields.ts";
import { invalidArgument, type RequestError } from "../base/request-error.ts";

/** The maximum call timeout: a day. */
export const TIMEOUT_MS_MAX = 86_400_000;

export const TIMEOUT: Rule = rule(
  `a number greater than 0 and at most ${TIMEOUT_MS_MAX}`,
  (value) => typeof value === "number" && value > 0 && value <= TIMEOUT_MS_MAX,
);

/** The part of the web's `AbortSignal` that the client uses. */
interface CallSignal extends AbortSignalLike {
  readonly reason?: unknown;
}

/** The conditions under which a call fails without a result. */
export interface CallConstraints {
  readonly timeoutMs: number;
  readonly signal?: CallSignal | undefined;
  /**
   * Fails as soon as a node reports no quorum, and no other node is available.
   *
   * @default false: retries until the timeout
   */
  readonly needsQuorum?: boolean;
  /**
   * For a read ahead: returns since when its caller waits, or `undefined` if it does not yet. The
   * timeout restarts at that time. A failure before it does not count toward the circuit breaker.
   */
  readonly neededAt?: (() => Millis | undefined) | undefined;
  /** @default "normal" */
  readonly priority?: Priority;
  /**
   * The span of a call that belongs to a sampled trace, in W3C `traceparent`
   * format.
   */
  readonly traceParent?: string | undefined;
  /**
   * Only for reads: served from the applied state of any node.
   *
   * @default false: linearizable
   */
  readonly serializable?: boolean;
}

/** One caller's request with its promise; settles once. */
export class Call<Kind extends string, Request, Answer> {
  readonly kind: Kind;
  readonly request: Request;
  /** The approximate size, for the limits of queues and batches. */
  readonly bytes: number;
  readonly terms: CallConstraints;
  /** Fulfilled with what `toResult` returns. */
  readonly promise: Promise<unknown>;
  /** The last rejection after which the client has retried the call. */
  rejection: RequestError | undefined;
  readonly #madeAt: Millis;
  readonly #toResult: (response: Answer) => unknown;
  #resolve: (result: unknown) => void = ignore;
  #reject: (error: unknown) => void = ignore;
  #stopListening: () => void = ignore;
  #settled = false;

  /**
   * `toResult` converts the response for the caller. An `await` for that would cost as much as the
   * rest of a call.
   *
   * @throws RequestError `INVALID_ARGUMENT` for a timeout out of range.
   */
  constructor(
    kind: Kind,
    request: Request,
    { bytes, terms, now }: { readonly bytes: number; readonly terms: CallConstraints; now: Millis },
    toResult: (response: Answer) => unknown,
  ) {
    const { timeoutMs } = terms;
    if (!TIMEOUT.accepts(timeoutMs))
      throw invalidArgument(`timeoutMs must be ${TIMEOUT.expected}, got ${timeoutMs}`);
    this.kind = kind;
    this.request = request;
    this.bytes = bytes;
    this.terms = terms;
    this.#madeAt = now;
    this.#toResult = toResult;
    this.promise = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** It may move to a later time, see {@link CallConstraints.neededAt}. */
  get deadline(): Millis {
    const { neededAt, timeoutMs } = this.terms;
    return Math.max(this.#madeAt, neededAt?.() ?? this.#madeAt) + timeoutMs;
  }

  get settled(): boolean {
    return this.#settled;
  }

  /** Calls `aborted` if `signal` fires before the call is settled. */
  onAbort(signal: CallSignal, aborted: () => void): void {
    this.#stopListening = onAbort(signal, aborted);
  }

  answer(response: Answer): void {
    if (!this.#settle()) return;
    try {
      this.#resolve(this.#toResult(response));
    } catch (error) {
      this.#reject(error);
    }
  }

  fail(error: RequestError): void {
    if (this.#settle()) this.#reject(error);
  }

  #settle(): boolean {
    if (this.#settled) return false;
    this.#settled = true;
    this.#stopListening();
    return true;
  }
}

/** The latest deadline of the open calls; 0 if there are none. */
export function latestDeadline(
  calls: Iterable<{ readonly settled: boolean; readonly deadline: Millis }>,
): Millis {
  let latest = 0;
  for (const { settled, deadline } of calls) if (!settled && deadline > latest) latest = deadline;
  return latest;
}

/** Returns the highest priority of the calls, for the message that they share. */
export function highestPriority(
  calls: Iterable<{ readonly terms: Pick<CallConstraints, "priority"> }>,
): Priority {
  let highest: Priority | undefined;
  for (const { terms } of calls) {
    const { priority = "normal" } = terms;
    if (priority === "critical") return priority;
    if (highest !== "normal") highest = priority;
  }
  return highest ?? "normal";
}

/** One timer for all deadlines of a client, set for the earliest. */
export class DeadlineTimer {
  readonly #clock: Clock;
  readonly #expire: (now: Millis) => Millis;
  #firesAt = Number.POSITIVE_INFINITY;
  #cancel: Cancel | undefined;

  /**
   * `expire` ends the calls that are due and returns the earliest remaining deadline, or infinity.
   */
  constructor(clock: Clock, expire: (now: Millis) => Millis) {
    this.#clock = clock;
    this.#expire = expire;
  }

  add(deadline: Millis): void {
    if (deadline >= this.#firesAt) return;
    this.stop();
    this.#firesAt = deadline;
    this.#cancel = this.#clock.timer(Math.max(0, deadline - this.#clock.now()), () => this.#fire());
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#firesAt = Number.POSITIVE_INFINITY;
  }

  #fire(): void {
    this.#cancel = undefined;
    this.#firesAt = Number.POSITIVE_INFINITY;
    this.add(this.#expire(this.#clock.now()));
  }
}

/** For callers that want the response as it is. */
export function same<Answer>(response: Answer): Answer {
  return response;
}

function ignore(): void {
  // A placeholder, until the constructor or `onAbort` sets the function.
}
