const FIRST_VALUE = 1;
const SAFE_HIGH_WORD = 0x1f_ffff;

/**
 * Reads the most frequent messages value by value, several times faster than `decodeMessage`. If a value has another form
 * than the caller expects, the caller must use `decodeMessage`, which accepts all forms and describes errors.
 */
export class MessageReader {
  readonly #bytes: Uint8Array;
  #at = FIRST_VALUE;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** Skips one byte. Returns whether it was `byte`. */
  skip(byte: number): boolean {
    return this.#bytes[this.#at++] === byte;
  }

  /** The length of the array that starts here; -1 for anything else. */
  array(): number {
    const head = this.#byte();
    if (head >= 0x90 && head <= 0x9f) return head & 0x0f;
    if (head === 0xdc) return this.#uint16();
    return head === 0xdd ? this.#uint32() : -1;
  }

  /** A whole number from 0 to 2^53 - 1; -1 for anything else. */
  whole(): number {
    const head = this.#byte();
    if (head < 0x80) return head;
    if (head === 0xcc) return this.#byte();
    if (head === 0xcd) return this.#uint16();
    if (head === 0xce) return this.#uint32();
    if (head !== 0xcf && head !== 0xd3) return -1;
    const high = this.#uint32();
    const low = this.#uint32();
    return high <= SAFE_HIGH_WORD ? high * 0x1_0000_0000 + low : -1;
  }

  /** A view of the byte string that starts here; `undefined` for anything else. */
  bytes(): Uint8Array | undefined {
    const head = this.#byte();
    const length =
      head === 0xc4
        ? this.#byte()
        : head === 0xc5
          ? this.#uint16()
          : head === 0xc6
            ? this.#uint32()
            : -1;
    const start = this.#at;
    this.#at = start + length;
    const { buffer, byteOffset, length: end } = this.#bytes;
    if (length < 0 || this.#at > end) return undefined;
    // Faster than `subarray`, which also looks up the constructor (`Symbol.species`).
    return new Uint8Array(buffer, byteOffset + start, length);
  }

  /** Returns 0 after the end. {@link isAtEnd} is false from then on, so callers notice. */
  #byte(): number {
    return this.#bytes[this.#at++] ?? 0;
  }

  #uint16(): number {
    return (this.#byte() << 8) | this.#byte();
  }

  #uint32(): number {
    return this.#uint16() * 0x1_0000 + this.#uint16();
  }
}
