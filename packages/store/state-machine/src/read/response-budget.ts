import { HoldfastError } from "@holdfast/base";

/**
 * Limit for the keys and values of one response, in bytes, with {@link PAIR_OVERHEAD_BYTES} for
 * each pair. A node must hold a response in memory, so a larger read fails while it collects the
 * pairs.
 */
export const REPLY_BYTES_MAX: number = 64 * 1024 * 1024;

/** Added to the key and value of each pair. */
const PAIR_OVERHEAD_BYTES = 32;
/**
 * A found key takes more memory than its bytes in the response. So a limit below the default allows
 * one key per this many bytes, but at least {@link KEYS_MIN}.
 */
const BYTES_PER_KEY = 256;
const KEYS_MIN = 32_768;

/** The read was stopped, because its response would exceed the limit. */
export class ResponseTooLargeError extends HoldfastError {
  readonly code = "ANSWER_TOO_LARGE";
  readonly outcome = "not-applied";

  constructor(bytesMax: number, keysMax?: number) {
    const excess = keysMax === undefined ? `${bytesMax} vs. ${bytesMax}` : `${keysMax} keys`;
    super(
      `grpc: trying to send message larger than max (above ${excess}); set a limit and continue after the last key`,
    );
  }
}

/** Counts the size of a response while it is collected. */
export class ResponseBudget {
  readonly bytesMax: number;
  readonly #keysMax: number;
  #spent = 0;
  #keys = 0;

  constructor(bytesMax: number = REPLY_BYTES_MAX) {
    this.bytesMax = bytesMax;
    this.#keysMax =
      bytesMax < REPLY_BYTES_MAX
        ? Math.max(KEYS_MIN, Math.floor(bytesMax / BYTES_PER_KEY))
        : Number.POSITIVE_INFINITY;
  }

  /** The size of the response so far, in bytes. */
  get spent(): number {
    return this.#spent;
  }

  /** The response is too large, so the read can stop. */
  get isExceeded(): boolean {
    return this.#spent > this.bytesMax || this.#keys > this.#keysMax;
  }

  /** Whether the read holds no more than a response of this size, in bytes. */
  isWithin(bytes: number): boolean {
    return this.#spent <= bytes && this.#keys * PAIR_OVERHEAD_BYTES <= bytes;
  }

  /** Counts what a read holds to find its result, such as sorted values, but does not return. */
  get search(): ResponseBudget {
    return this;
  }

  /** Counts a key that stays in memory until the read ends. */
  holdKey(): void {
    this.#keys++;
  }

  /** Adds a pair. `valueBytes` is 0 if the value is not loaded yet. */
  spendPair(keyBytes: number, valueBytes: number): void {
    this.#spent += PAIR_OVERHEAD_BYTES + keyBytes + valueBytes;
  }

  /** Adds pairs, and with `withValues` also their values, if loaded. */
  spendPairs(
    pairs: readonly { readonly key: string; readonly value: Uint8Array | undefined }[],
    withValues: boolean,
  ): void {
    for (const { key, value } of pairs) {
      this.spendPair(key.length, withValues ? (value?.length ?? 0) : 0);
    }
  }

  /** Adds the value of a pair that was counted without it. */
  spendValue(bytes: number): void {
    this.#spent += bytes;
  }

  /** Starts the next response. */
  reset(): void {
    this.#spent = 0;
    this.#keys = 0;
  }

  /** @throws ResponseTooLargeError */
  check(): void {
    if (this.#keys > this.#keysMax) throw new ResponseTooLargeError(this.bytesMax, this.#keysMax);
    if (this.isExceeded) throw new ResponseTooLargeError(this.bytesMax);
  }
}

/**
 * The budget for the result of a write. Sessions store small results, so all members must drop the
 * same ones. The search therefore counts only against replicated limits, and never against the
 * member's own.
 */
export class ResultBudget extends ResponseBudget {
  readonly #searchBytesMax: () => number;
  #search: ResponseBudget | undefined;

  /** @param searchBytesMax Returns the current limit for the search. All members must agree. */
  constructor(bytesMax: number | undefined, searchBytesMax: () => number) {
    super(bytesMax);
    this.#searchBytesMax = searchBytesMax;
  }

  override get search(): ResponseBudget {
    this.#search ??= new ResponseBudget(Math.min(REPLY_BYTES_MAX, this.#searchBytesMax()));
    return this.#search;
  }

  override get isExceeded(): boolean {
    const { spent = 0, isExceeded = false } = this.#search ?? {};
    return super.isExceeded || isExceeded || this.spent + spent > REPLY_BYTES_MAX;
  }

  override reset(): void {
    super.reset();
    this.#search = undefined;
  }
}
