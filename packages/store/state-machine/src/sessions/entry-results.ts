import { type OperationResult, resultBytes } from "@holdfast/protocol/commands";

/**
 * Limit for the results of one entry together, in bytes. Every member that applies the entry holds
 * them in memory.
 */
export const ENTRY_RESULTS_BYTES_MAX: number = 256 * 1024 * 1024;

/**
 * The results of the operations of one entry. Above the limit, large results are replaced by their
 * revision. Sessions do not store large results (decision 29), so the limit does not affect the
 * replicated state.
 */
export class EntryResults {
  readonly #bytesMax: number;
  readonly #all: OperationResult[] = [];
  #bytes = 0;

  constructor(bytesMax: number = ENTRY_RESULTS_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  /** In the order of the operations. */
  get all(): readonly OperationResult[] {
    return this.#all;
  }

  add(result: OperationResult): void {
    const bytes = resultBytes(result);
    const isGone = bytes > STORED_RESULT_BYTES_MAX && this.#bytes + bytes > this.#bytesMax;
    if (!isGone) this.#bytes += bytes;
    this.#all.push(isGone ? { kind: "answer-gone", revision: result.revision } : result);
  }
}

/** Sessions store results up to this size, for retries (decision 29). */
export const STORED_RESULT_BYTES_MAX = 1024;

/** What a session stores of a result: all of it, or only its revision. */
export function storedResult(result: OperationResult): OperationResult {
  return resultBytes(result) <= STORED_RESULT_BYTES_MAX
    ? result
    : { kind: "answer-gone", revision: result.revision };
}
