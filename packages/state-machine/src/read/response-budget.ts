import { HoldfastError } from "@holdfast/base";

/**
 * Limit for the keys and values of one response, in bytes, with {@link PAIR_OVERHEAD_BYTES} for
 * each pair. A node must hold a response in memory, so a larger read fails while it collects the
 * pairs.
 */
export const REPLY_BYTES_MAX: number = 64 * 1024 * 1024;

/** Added to the key and value of each pair. */
const PAIR_OVERHEAD_BYTES = 32;

/** The read was stopped, because its response would exceed the limit. */
export class AnswerTooLargeError extends HoldfastError {
  readonly code = "ANSWER_TOO_LARGE";
  readonly outcome = "not-applied";

  constructor(bytesMax: number) {
    super(
      `grpc: trying to send message larger than max (above ${bytesMax} vs. ${bytesMax}); set a limit and continue after the last key`,
    );
  }
}

/** Counts the size of a response while it is collected. */
export class ResponseBudget {
  readonly bytesMax: number;
  #spent = 0;

  constructor(bytesMax: number = REPLY_BYTES_MAX) {
    this.bytesMax = bytesMax;
  }

  /** The size of the response so far, in bytes. */
  get spent(): number {
    return this.#spent;
  }

  /** The response is too large, so the read can stop. */
  get isExceeded(): boolean {
    return this.#spent > this.bytesMax;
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
  }

  /** @throws AnswerTooLargeError */
  check(): void {
    if (this.isExceeded) throw new AnswerTooLargeError(this.bytesMax);
  }
}
