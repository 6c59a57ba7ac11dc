/** Longer contents get a buffer of their own. */
const SCRATCH_BYTES = 512;

/**
 * Memory for bytes that are needed only until the next call. Most rows are so short that a new Buffer for each would cost
 * more than LevelDB's copy of it.
 */
export class ScratchBuffer {
  readonly #bytes = Buffer.allocUnsafeSlow(SCRATCH_BYTES);
  /** The first bytes, by their number. */
  readonly #views = new Array<Buffer | undefined>(SCRATCH_BYTES + 1).fill(undefined);

  /** Returns a buffer with arbitrary contents. */
  ofLength(length: number): Buffer {
    if (length > SCRATCH_BYTES) return Buffer.allocUnsafe(length);
    this.#views[length] ??= this.#bytes.subarray(0, length);
    return this.#views[length];
  }

  copyOf(bytes: Uint8Array): Buffer {
    const copy = this.ofLength(bytes.length);
    copy.set(bytes);
    return copy;
  }
}
