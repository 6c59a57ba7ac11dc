/** Longer contents get a buffer of their own. Enough for a block with the largest usual value. */
const SCRATCH_BYTES = 2 * 1024 * 1024;
/**
 * Views up to this length are kept. Most rows are so short that a new view would cost more than
 * their copy.
 */
export const KEPT_VIEW_BYTES_MAX = 1024;

/** Scratch memory, valid only until the next call. */
export class ScratchBuffer {
  readonly #bytes = Buffer.allocUnsafeSlow(SCRATCH_BYTES);
  /** The first bytes, by their number. */
  readonly #views = new Array<Buffer | undefined>(KEPT_VIEW_BYTES_MAX + 1).fill(undefined);

  /**
   * Returns a buffer with arbitrary contents. All buffers up to {@link KEPT_VIEW_BYTES_MAX} begin
   * with the same memory.
   */
  ofLength(length: number): Buffer {
    if (length > SCRATCH_BYTES) return Buffer.allocUnsafe(length);
    if (length > KEPT_VIEW_BYTES_MAX) return this.#bytes.subarray(0, length);
    this.#views[length] ??= this.#bytes.subarray(0, length);
    return this.#views[length];
  }
}
