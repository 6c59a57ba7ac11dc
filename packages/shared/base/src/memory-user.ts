import { HoldfastError } from "./error.ts";

/** A cache or a buffer whose limit can change, so that several of them can share one budget. */
export interface MemoryUser {
  readonly memoryBytes: number;
  /**
   * Replaces the limit. A cache frees the excess at once; a buffer takes no more until it is below
   * the limit.
   */
  limitMemory(bytesMax: number): void;
}

/** The memory budget of a node is too small for its settings or its data (decision 79). */
export class TooLittleMemoryError extends HoldfastError {
  readonly code = "TOO_LITTLE_MEMORY";
  readonly outcome = "not-applied";

  #what = "its work";

  /** @param what Completes "the node has enough memory for". */
  static beyond(what: string): TooLittleMemoryError {
    const failure = new TooLittleMemoryError(
      `the node has enough memory for ${what}: raise its container limit or limits.memoryBytes`,
    );
    failure.#what = what;
    return failure;
  }

  /** The same failure in a restore, which may run without a node. */
  ofRestore(): TooLittleMemoryError {
    return new TooLittleMemoryError(
      `the restore has enough memory for ${this.#what}: retry with more memory`,
    );
  }
}
