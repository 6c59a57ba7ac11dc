import { type ByteString, fromByteString } from "@holdfast/base";

/**
 * Clients cannot choose keys with equal hashes if they do not know the seed. No result or order
 * depends on it.
 */
const SEED = (Math.random() * 2 ** 32) | 0;
const BYTES_INITIAL = 256;
/**
 * Hashing a whole key of a megabyte would block the event loop. V8 limits the hashes of strings in
 * the same way.
 */
const HASHED_BYTES_MAX = 16 * 1024;

/**
 * A key in the form in which a `RowTable` finds it. One object is reused for successive keys.
 */
export class RowKey {
  /** The key's bytes, followed by zeros up to a whole word. */
  bytes: Uint8Array = new Uint8Array(BYTES_INITIAL);
  words: Int32Array = new Int32Array(this.bytes.buffer);
  length = 0;
  hash = 0;

  set(key: ByteString): this {
    const { length } = key;
    this.resize(length);
    const { bytes } = this;
    let hash = SEED ^ length;
    if (length > HASHED_BYTES_MAX) bytes.set(fromByteString(key));
    const hashed = Math.min(length, HASHED_BYTES_MAX);
    for (let at = 0; at < hashed; at++) {
      const byte = key.charCodeAt(at);
      bytes[at] = byte;
      hash = Math.imul(hash ^ byte, 0x9e37_79b1);
      hash ^= hash >>> 15;
    }
    this.hash = Math.imul(hash, 0x85eb_ca6b);
    return this;
  }

  /** Makes room for a key of this length. The caller then writes its bytes and its hash. */
  resize(length: number): void {
    const words = wordsOf(length);
    if (words >= this.words.length) {
      this.words = new Int32Array(2 * words);
      this.bytes = new Uint8Array(this.words.buffer);
    }
    this.words[length >>> 2] = 0;
    this.length = length;
  }

  startsWith(prefix: ByteString): boolean {
    if (this.length < prefix.length) return false;
    for (let at = 0; at < prefix.length; at++) {
      if (this.bytes[at] !== prefix.charCodeAt(at)) return false;
    }
    return true;
  }
}

/** The number of 32-bit words that hold this many bytes. */
export function wordsOf(bytes: number): number {
  return (bytes + 3) >>> 2;
}
