import { assert } from "@holdfast/base";

const SLOTS_AT_FIRST = 64;
const WORDS_AT_FIRST = 256;
const EMPTY = -1;

/**
 * A set of search configurations, stored as sequences of 32-bit words in one array. Each has a
 * *head* and a fixed number of words with one bit per open operation, set if the operation was
 * *used*. Configuration A covers B if both have the same head and B has used all that A has used.
 *
 * The first word of a head must determine its length. A search stores millions of configurations,
 * for which JavaScript's own sets would need five times the memory.
 */
export class ConfigurationSet {
  readonly #usedWords: number;
  /**
   * The start of each sequence in the arena. An open-addressing hash table; its size is a power of
   * two.
   */
  #slots: Int32Array = new Int32Array(SLOTS_AT_FIRST).fill(EMPTY);
  /**
   * The hash of the sequence in each slot, so that the table can grow without reading the
   * sequences.
   */
  #hashes: Int32Array = new Int32Array(SLOTS_AT_FIRST);
  #arena: Int32Array = new Int32Array(WORDS_AT_FIRST);
  #arenaWords = 0;
  #size = 0;

  constructor(usedWords: number) {
    this.#usedWords = usedWords;
  }

  get size(): number {
    return this.#size;
  }

  /** The memory in use, in bytes. */
  get bytes(): number {
    return this.#slots.byteLength + this.#hashes.byteLength + this.#arena.byteLength;
  }

  /** Adds the first `length` words. Returns false if a configuration in the set covers them. */
  add(words: Int32Array, length: number): boolean {
    const head = length - this.#usedWords;
    const hash = hashOf(words, head);
    const mask = this.#slots.length - 1;
    let slot = hash & mask;
    for (;;) {
      const start = this.#slots[slot] ?? EMPTY;
      if (start === EMPTY) break;
      if (this.#hashes[slot] === hash && this.#isCoveredBy(start, words, head)) return false;
      slot = (slot + 1) & mask;
    }
    this.#slots[slot] = this.#append(words, length);
    this.#hashes[slot] = hash;
    this.#size += 1;
    if (this.#size * 2 > this.#slots.length) this.#growSlots();
    return true;
  }

  #isCoveredBy(start: number, words: Int32Array, head: number): boolean {
    for (let at = 0; at < head; at++) {
      if (this.#arena[start + at] !== words[at]) return false;
    }
    for (let at = head; at < head + this.#usedWords; at++) {
      if (((this.#arena[start + at] ?? 0) & ~(words[at] ?? 0)) !== 0) return false;
    }
    return true;
  }

  #append(words: Int32Array, length: number): number {
    const start = this.#arenaWords;
    if (start + length > this.#arena.length) {
      const larger = new Int32Array(Math.max(this.#arena.length * 2, start + length));
      larger.set(this.#arena);
      this.#arena = larger;
    }
    for (let at = 0; at < length; at++) this.#arena[start + at] = words[at] ?? 0;
    this.#arenaWords += length;
    assert(this.#arenaWords < 2 ** 31, "slots can address all configurations");
    return start;
  }

  #growSlots(): void {
    const { length } = this.#slots;
    const slots = new Int32Array(length * 2).fill(EMPTY);
    const hashes = new Int32Array(length * 2);
    const mask = length * 2 - 1;
    for (let from = 0; from < length; from++) {
      const start = this.#slots[from] ?? EMPTY;
      if (start === EMPTY) continue;
      const hash = this.#hashes[from] ?? 0;
      let slot = hash & mask;
      while (slots[slot] !== EMPTY) slot = (slot + 1) & mask;
      slots[slot] = start;
      hashes[slot] = hash;
    }
    this.#slots = slots;
    this.#hashes = hashes;
  }
}

/** MurmurHash3 without the step for trailing bytes. */
function hashOf(words: Int32Array, length: number): number {
  let hash = length;
  for (let at = 0; at < length; at++) {
    let word = Math.imul(words[at] ?? 0, 0xcc9e2d51);
    word = Math.imul((word << 15) | (word >>> 17), 0x1b873593);
    hash ^= word;
    hash = Math.imul((hash << 13) | (hash >>> 19), 5) + 0xe6546b64;
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) | 0;
}
