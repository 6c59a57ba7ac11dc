/** A cache or a buffer whose limit can change, so that several of them can share one budget. */
export interface MemoryUser {
  readonly memoryBytes: number;
  /**
   * Replaces the limit. A cache frees the excess at once; a buffer takes no more until it is below
   * the limit.
   */
  limitMemory(bytesMax: number): void;
}
