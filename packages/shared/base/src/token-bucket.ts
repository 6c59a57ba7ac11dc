import type { Millis } from "./ids.ts";

/** How a {@link TokenBucket} fills. */
export interface TokenRate {
  /** `Infinity` for no limit. */
  readonly perSecond: number;
  /** The size of the bucket: it saves the unused tokens of at most this time, in ms. */
  readonly savedMs: Millis;
  /** The longest time for which taken tokens can delay later ones, in ms. Default: no limit. */
  readonly debtMsMax?: Millis;
}

/**
 * A token bucket that starts full. Each call brings the time and the rate, so the bucket needs no
 * clock, and its rate may change.
 */
export class TokenBucket {
  /** When the bucket had, or will have, exactly no tokens. */
  #emptyAt: Millis = Number.NEGATIVE_INFINITY;

  /** The time until the bucket has this many tokens, in ms. With 0, until it has no debt. */
  waitMs(tokens: number, { perSecond }: TokenRate, now: Millis): Millis {
    return Math.max(0, this.#emptyAt + (1000 * tokens) / perSecond - now);
  }

  /** Takes tokens, even if the bucket has fewer. It then has a debt. */
  take(tokens: number, rate: TokenRate, now: Millis): void {
    const { perSecond, savedMs, debtMsMax = Number.POSITIVE_INFINITY } = rate;
    const from = Math.max(this.#emptyAt, now - savedMs);
    this.#emptyAt = Math.min(from + (1000 * tokens) / perSecond, now + debtMsMax);
  }
}
