// LevelDB's Bloom filters (its hash.cc, bloom.cc and filter_block.cc).
const SEED = 0xbc9f1d34;
const FACTOR = 0xc6a4a793;
/** LevelDB reserves higher numbers of probes for other kinds of filters. */
const PROBES_MAX = 30;
const OFFSET_BYTES = 4;

/** The name of the filter block in a table's meta index. */
export const BLOOM_FILTER_NAME = "filter.leveldb.BuiltinBloomFilter2";

/** The hash of a key in LevelDB's filters, as a signed 32-bit number. */
export function bloomHash(key: Uint8Array): number {
  let hash = SEED ^ Math.imul(key.length, FACTOR);
  for (let at = 0; at < key.length; at += 4) {
    const count = Math.min(4, key.length - at);
    let word = 0;
    for (let byte = 0; byte < count; byte++) word |= (key[at + byte] as number) << (8 * byte);
    hash = Math.imul(hash + word, FACTOR);
    hash ^= hash >>> (count === 4 ? 16 : 24);
  }
  return hash;
}

/**
 * The filter block of a table. It has one filter for the data blocks that begin in each part of the
 * file.
 */
export class BloomFilters {
  readonly #block: Buffer;
  /** The position of the filters' offsets. One more offset follows them, which is this number. */
  readonly #offsetsAt: number;
  readonly #partBytes: number;

  constructor(block: Buffer) {
    this.#block = block;
    this.#offsetsAt = block.readUInt32LE(block.length - 1 - OFFSET_BYTES);
    this.#partBytes = 2 ** block.readUInt8(block.length - 1);
  }

  /** Returns false only if the data block at `blockOffset` has no key with this hash. */
  mayContain(blockOffset: number, hash: number): boolean {
    const block = this.#block;
    const at = this.#offsetsAt + OFFSET_BYTES * Math.floor(blockOffset / this.#partBytes);
    const start = block.readUInt32LE(at);
    // The last byte of a filter is its number of probes.
    const end = block.readUInt32LE(at + OFFSET_BYTES) - 1;
    const probes = block[end] as number;
    if (end <= start || probes > PROBES_MAX) return true;
    const step = (hash >>> 17) | (hash << 15);
    for (let probe = 0; probe < probes; probe++) {
      const bit = ((hash + Math.imul(probe, step)) >>> 0) % (8 * (end - start));
      if (((block[start + (bit >>> 3)] as number) & (1 << (bit & 7))) === 0) return false;
    }
    return true;
  }
}
