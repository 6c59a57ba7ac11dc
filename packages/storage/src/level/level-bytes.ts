import { CorruptFileError } from "../files/corrupt-file-error.ts";

/** LevelDB appends a sequence number and a type to each key. */
export const KEY_TRAILER_BYTES = 8;
/** The type of a row with a value. The other type is a deletion. */
export const PUT = 1;

/** Takes a key, and its value with the checksum. Both are valid only during the call. */
export type RowVisitor = (key: Uint8Array, stored: Uint8Array) => void;

/**
 * Reads the numbers and strings of LevelDB's file formats. Every method throws at the end of the
 * bytes.
 */
export class LevelBytes {
  readonly #bytes: Uint8Array;
  #at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.#bytes = bytes;
    this.#at = at;
  }

  get at(): number {
    return this.#at;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  get isAtEnd(): boolean {
    return this.#at >= this.#bytes.length;
  }

  byte(): number {
    const byte = this.#bytes[this.#at];
    if (byte === undefined)
      throw new CorruptFileError("truncated", "truncated field in a LevelDB file");
    this.#at++;
    return byte;
  }

  /** A little-endian number of 1 to 4 bytes. */
  fixed(length: number): number {
    let value = 0;
    for (let at = 0; at < length; at++) value |= this.byte() << (8 * at);
    return value >>> 0;
  }

  /** Exact up to 2^53. Sequence numbers and file numbers are lower. */
  varint(): number {
    const first = this.byte();
    // Most numbers have one byte, and V8 inlines only short methods.
    return first < 128 ? first : this.#restOfVarint(first);
  }

  /** Skips `length` bytes, and returns the position of the first one. */
  skip(length: number): number {
    const start = this.#at;
    if (start + length > this.#bytes.length) {
      throw new CorruptFileError("truncated", "truncated field in a LevelDB file");
    }
    this.#at = start + length;
    return start;
  }

  /** A view of the next `length` bytes. */
  take(length: number): Uint8Array {
    const start = this.skip(length);
    return this.#bytes.subarray(start, this.#at);
  }

  /** A string with its length before it. */
  string(): Uint8Array {
    return this.take(this.varint());
  }

  #restOfVarint(first: number): number {
    let value = first & 127;
    for (let scale = 128; scale <= 2 ** 63; scale *= 128) {
      const byte = this.byte();
      value += (byte & 127) * scale;
      if (byte >= 128) continue;
      // LevelDB always uses the shortest encoding.
      if (byte > 0) return value;
      break;
    }
    throw new CorruptFileError("malformed", "a LevelDB file contains an invalid number");
  }
}
