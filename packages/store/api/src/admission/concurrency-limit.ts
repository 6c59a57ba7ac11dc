import type { Clock, Millis, Term } from "@holdfast/base";
import type { ReplicaStatus } from "@holdfast/replica";
import type { AdmissionLimits } from "./admission-limits.ts";

export interface ConcurrencyLimitDeps {
  readonly clock: Clock;
  /** The term changes with each election, which slows requests down without an overload. */
  status(): Pick<ReplicaStatus, "term" | "role">;
}

/**
 * The minimum time between two changes of the limit, and the minimum number of requests measured
 * for each change.
 */
const WINDOW_MS = 100;
const WINDOW_REQUESTS = 16;
/** The duration of a request that a new node assumes, until it has measured it. */
const FIRST_SERVICE_MS = 100;
/** The limit grows by this factor. */
const GROWTH_FACTOR = 1.25;
/**
 * While requests take more than half of `serviceMs`, the limit grows by at most this number in one
 * change.
 */
const GROWTH_STEP = 16;
/**
 * Followers forward their requests, so these take longer. If a leader served its own requests for
 * `serviceMs` too, an overloaded cluster would answer up to three times as many requests of the
 * leader's clients as of a follower's.
 */
const LEADER_SERVICE_SHARE = 0.75;
/** In one change, the limit shrinks to no less than this share. */
const SHRINK_FACTOR_MIN = 0.6;

/**
 * Limits how many requests the node serves at a time, so that they take `serviceMs` on average.
 *
 * By Little's law, the limit is the rate at which the node serves requests, times `serviceMs`. It
 * grows only while requests wait: otherwise the node cannot know whether it could serve more.
 *
 * All nodes of an overloaded cluster share its capacity. They grow by steps and shrink by factors,
 * so that their shares become equal, like those of TCP connections (Chiu and Jain, "Analysis of the
 * increase and decrease algorithms", 1989).
 */
export class ConcurrencyLimit {
  readonly #deps: ConcurrencyLimitDeps;
  readonly #limits: AdmissionLimits;
  #value: number;
  #serviceMs = FIRST_SERVICE_MS;
  #windowSince: Millis = 0;
  #requests = 0;
  #totalMs = 0;
  #wasReached = false;
  #term: Term;
  /** Requests that began earlier are not measured, because they waited for a leader or a disk. */
  #measuredSince: Millis = 0;

  constructor(deps: ConcurrencyLimitDeps, limits: AdmissionLimits) {
    this.#deps = deps;
    this.#limits = limits;
    // With a higher first limit, a node that starts under overload would answer its first requests
    // after their deadlines, and only then lower the limit.
    this.#value = Math.min(limits.inFlightInitial, limits.inFlightMax);
    this.#term = deps.status().term;
  }

  get value(): number {
    return this.#value;
  }

  /** The recent average duration of a request, in ms; at least 1. */
  get serviceMs(): Millis {
    return this.#serviceMs;
  }

  /** Returns how many requests the node can serve within a time, at its recent rate. */
  servedWithin(ms: Millis): number {
    return (this.#value * ms) / this.#serviceMs;
  }

  /** Call this when a request had to wait. */
  reached(): void {
    this.#wasReached = true;
  }

  /** Ignores the duration of the requests that are running now. */
  restart(): void {
    this.#measuredSince = this.#deps.clock.now();
  }

  /** Call this when a request that began at `since` has ended. */
  ended(since: Millis, now: Millis): void {
    if (since < this.#measuredSince) return;
    this.#requests++;
    this.#totalMs += now - since;
    // The effect of the last change can be measured only with requests that began after it.
    const windowMs = Math.max(WINDOW_MS, this.#serviceMs);
    if (this.#requests < WINDOW_REQUESTS || now - this.#windowSince < windowMs) return;
    this.#adapt(now);
    this.#windowSince = now;
    this.#requests = 0;
    this.#totalMs = 0;
    this.#wasReached = false;
  }

  #adapt(now: Millis): void {
    const { term, role } = this.#deps.status();
    if (term !== this.#term) {
      this.#term = term;
      this.#measuredSince = now;
      return;
    }
    this.#serviceMs = Math.max(1, this.#totalMs / this.#requests);
    const { serviceMs, inFlightMin, inFlightMax } = this.#limits;
    const targetMs = role === "leader" ? LEADER_SERVICE_SHARE * serviceMs : serviceMs;
    const timesFaster = targetMs / this.#serviceMs;
    if (timesFaster > 1 && !this.#wasReached) return;
    let next =
      this.#value * (timesFaster > 1 ? GROWTH_FACTOR : Math.max(SHRINK_FACTOR_MIN, timesFaster));
    if (timesFaster < 2) next = Math.min(next, this.#value + GROWTH_STEP);
    this.#value = Math.min(Math.max(Math.ceil(next), inFlightMin), inFlightMax);
  }
}
