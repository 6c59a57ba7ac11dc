import { KEY_TRAILER_BYTES, LevelBytes } from "./level-bytes.ts";
import { type BlockHandle, entriesEnd, placeIn, RESTART_BYTES } from "./level-table.ts";

/** A search reads at most this many entries, one after the other. */
const GROUP_ENTRIES = 16;

/**
 * The index block of a table. It has one entry for each data block, with a key at or above the
 * block's last one. No entry shares bytes with another.
 *
 * The indexes of a large state do not fit in the CPU caches, so each step of a binary
 * search would wait for memory. This class searches a small copy of the last key of each group of
 * entries, and then reads one group.
 */
export class BlockIndex {
  readonly #entries: Uint8Array;
  /** The last keys of the groups, one after the other. */
  readonly #keys: Uint8Array;
  /**
   * Two numbers for each group and for the end: its start in `#keys`, and its start in `#entries`.
   */
  readonly #starts: Int32Array;

  /** Copies what it needs of the block. */
  constructor(block: Uint8Array) {
    const end = entriesEnd(block);
    // An empty block has one restart point.
    const count = end === 0 ? 0 : (block.length - end) / RESTART_BYTES - 1;
    const startOf = (entry: number): number =>
      new LevelBytes(block, end + RESTART_BYTES * entry).fixed(RESTART_BYTES);
    const keys: Uint8Array[] = [];
    const starts = [0, 0];
    let keyBytes = 0;
    for (let first = 0; first < count; first += GROUP_ENTRIES) {
      const last = new LevelBytes(block, startOf(Math.min(first + GROUP_ENTRIES, count) - 1));
      last.varint();
      const length = last.varint();
      const valueBytes = last.varint();
      keys.push(last.take(length));
      last.skip(valueBytes);
      keyBytes += length;
      starts.push(keyBytes, last.at);
    }
    this.#entries = new Uint8Array(block.subarray(0, end));
    this.#keys = new Uint8Array(Buffer.concat(keys));
    this.#starts = Int32Array.from(starts);
  }

  /** The memory of this index. */
  get bytes(): number {
    return this.#entries.length + this.#keys.length + this.#starts.byteLength;
  }

  /**
   * The only data block that can have the newest version of a key; `undefined` if the key is above
   * all.
   */
  placeOf(key: Uint8Array): BlockHandle | undefined {
    const entries = new LevelBytes(this.#entries, this.#starts[2 * this.#groupOf(key) + 1]);
    while (!entries.isAtEnd) {
      entries.varint();
      const keyBytes = entries.varint();
      const valueBytes = entries.varint();
      const order = compareKey(this.#entries, entries.skip(keyBytes), keyBytes, key);
      if (order >= 0) return placeIn(entries);
      entries.skip(valueBytes);
    }
    return undefined;
  }

  /** The first group whose last key is not below `key`, or the number of groups. */
  #groupOf(key: Uint8Array): number {
    const starts = this.#starts;
    let low = 0;
    let high = (starts.length >>> 1) - 1;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const start = starts[2 * middle] as number;
      const keyBytes = (starts[2 * middle + 2] as number) - start;
      if (compareKey(this.#keys, start, keyBytes, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Compares the key of an entry, without its trailer, with `key`. */
export function compareKey(
  bytes: Uint8Array,
  start: number,
  keyBytes: number,
  key: Uint8Array,
): number {
  const length = keyBytes - KEY_TRAILER_BYTES;
  const shared = Math.min(length, key.length);
  for (let at = 0; at < shared; at++) {
    const difference = (bytes[start + at] as number) - (key[at] as number);
    if (difference !== 0) return difference;
  }
  return length - key.length;
}
