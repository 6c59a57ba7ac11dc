import type { Clock } from "./clock.ts";
import type { Millis } from "./ids.ts";

/**
 * Limits a rate, such as bytes or operations per second, evenly. Unused capacity does not
 * accumulate.
 */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #perSecond: () => number;
  #freeAt: Millis = 0;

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
    const at = Math.max(now, this.#freeAt);
    this.#freeAt = at + (1000 * amount) / this.#perSecond();
    if (at > now) await new Promise<void>((go) => this.#clock.timer(at - now, go));
  }
}
