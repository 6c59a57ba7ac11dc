import type { Clock } from "./clock.ts";
import { TokenBucket } from "./token-bucket.ts";

/**
 * Limits a rate, such as bytes or operations per second, evenly. Unused capacity does not
 * accumulate.
 */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #perSecond: () => number;
  readonly #bucket = new TokenBucket();

  /**
   * @param perSecond The limit, or a function that returns the current one; `Infinity` for none.
   */
  constructor(clock: Clock, perSecond: number | (() => number)) {
    this.#clock = clock;
    this.#perSecond = typeof perSecond === "number" ? () => perSecond : perSecond;
  }

  /** Reserves time for `amount`. Resolves when the time of all earlier amounts has passed. */
  async pass(amount: number): Promise<void> {
    const now = this.#clock.now();
    const rate = { perSecond: this.#perSecond(), savedMs: 0 };
    const waitMs = this.#bucket.waitMs(0, rate, now);
    this.#bucket.take(amount, rate, now);
    if (waitMs > 0) await new Promise<void>((go) => this.#clock.timer(waitMs, go));
  }
}
