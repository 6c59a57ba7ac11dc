/** A round is fast if it takes less than this much longer than a single key does, in ms. */
const FAST_ROUND_MS = 500;

/**
 * Chooses how many keys an import has in flight. All requests of a round must pass a rate limit
 * within one timeout. So the size starts at one, doubles after a fast round, and halves after a
 * slow one.
 */
export class RoundSize {
  readonly #keysMax: number;
  #keys = 1;
  /** The latency that no smaller round would avoid, as on a slow link, in ms. */
  #singleKeyMs = 0;

  constructor(keysMax: number) {
    this.#keysMax = keysMax;
  }

  /** The limit for the next round. */
  get keys(): number {
    return this.#keys;
  }

  /** Call this after each round. */
  record(sentKeys: number, elapsedMs: number): void {
    this.#singleKeyMs = sentKeys === 1 ? elapsedMs : Math.min(this.#singleKeyMs, elapsedMs);
    // A round that ended early, such as before a repeated key, says nothing about a full one.
    const grown = Math.min(this.#keysMax, Math.max(this.#keys, 2 * sentKeys));
    this.#keys = elapsedMs - this.#singleKeyMs < FAST_ROUND_MS ? grown : Math.ceil(this.#keys / 2);
  }
}
