import { type Clock, type Millis, TokenBucket, type TokenRate } from "@holdfast/base";
import { COUNT, type PeerNotification, type Replica } from "@holdfast/replica";

/**
 * A keyspace saves the unused operations of at most this time, in ms, but at least one. Bursts
 * delay other keyspaces.
 */
const SAVED_MS_MAX = 250;
/** The longest time for which earlier operations can delay later ones, in ms. */
const DEBT_MS_MAX = 10_000;
/** A node tells the other replicas about admitted operations after this time, in ms. */
const USAGE_REPORT_MS = 100;
/**
 * The tokens for an operation of another replica. With 1, a difference between two buckets would
 * last as long as a flood, and the clients of the emptier one would get nothing.
 */
const REPORTED_WEIGHT = 0.97;

export const ADMITTED: PeerNotification<number> = { name: "admitted", request: COUNT };

/**
 * The rate limit of a keyspace, for all its replicas together. Each replica has a token bucket with
 * the whole rate, and also takes tokens for the operations that the others report. So the clients
 * of one node can use all that others leave, and no request waits for another node.
 */
export class RateLimit {
  readonly #clock: Clock;
  readonly #replica: Pick<Replica, "requests" | "status">;
  readonly #perSecond: () => number | undefined;
  readonly #bucket = new TokenBucket();
  #unreported = 0;

  /** @param perSecond Returns the current limit in operations per second; `undefined` for none. */
  constructor(
    clock: Clock,
    replica: Pick<Replica, "requests" | "status">,
    perSecond: () => number | undefined,
  ) {
    this.#clock = clock;
    this.#replica = replica;
    this.#perSecond = perSecond;
    replica.requests.listen(ADMITTED, (operations) =>
      this.#takeTokens(REPORTED_WEIGHT * operations),
    );
  }

  get perSecond(): number | undefined {
    return this.#perSecond();
  }

  /** The time until the next request may start, in ms. */
  get waitMs(): Millis {
    const { perSecond } = this;
    if (perSecond === undefined) return 0;
    return this.#bucket.waitMs(1, rateOf(perSecond), this.#clock.now());
  }

  /** Call this when a request starts. It may take more tokens than there are. */
  take(operations: number): void {
    if (this.perSecond === undefined || operations === 0) return;
    this.#takeTokens(operations);
    if (this.#unreported === 0) this.#clock.timer(USAGE_REPORT_MS, () => this.#report());
    this.#unreported += operations;
  }

  #takeTokens(operations: number): void {
    this.#bucket.take(operations, rateOf(this.perSecond), this.#clock.now());
  }

  #report(): void {
    const { memberId, membership } = this.#replica.status();
    for (const { id } of membership.profiles) {
      if (id !== memberId) this.#replica.requests.notify(id, ADMITTED, this.#unreported);
    }
    this.#unreported = 0;
  }
}

function rateOf(perSecond = Number.POSITIVE_INFINITY): TokenRate {
  return { perSecond, savedMs: Math.max(SAVED_MS_MAX, 1000 / perSecond), debtMsMax: DEBT_MS_MAX };
}
