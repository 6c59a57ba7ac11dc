import { assert, type ByteString, toByteString } from "@holdfast/base";
import { CHUNK_WORDS, Chunk, type ChunkPool } from "./chunk-pool.ts";
import { type RowKey, wordsOf } from "./row-key.ts";

/**
 * The position of a record in its table: the number of its chunk, then that of its first word in
 * the chunk.
 */
export type RecordId = number;
export const NO_RECORD: RecordId = 0;

const OFFSET_BITS = Math.log2(CHUNK_WORDS);
const CHUNKS_MAX = 2 ** (31 - OFFSET_BITS);

// The words of a record. The key follows them, then the value, each from the start of a word on.
const HASH = 0;
const KEY_LENGTH = 1;
/** -1 for a record without a value. */
const VALUE_LENGTH = 2;
/** The number of words of the record. */
const SIZE = 3;
const FIELDS = 4;
const HEADER_WORDS = 7;

/**
 * One of the three numbers that each record has for the table's owner, who sets them after each
 * {@link RowTable.add}.
 */
export type Field = 0 | 1 | 2;

/**
 * The index consists of 64 parts that grow one by one, so that a table of millions of rows never
 * blocks the event loop.
 */
const PART_BITS = 6;
const SLOTS_INITIAL = 64;

/**
 * The size of a record is a multiple of this many words, so that a free record fits rows of about
 * the same size.
 */
const SIZE_STEP = 16;
/** Larger records are not reused. */
const FREE_SIZE_MAX = 1_024;

/**
 * Copies of values share a buffer of this size, because an allocation for each would cost more than
 * the copy.
 */
const COPIES_WORDS = 4 * 1024;
let copies = new Chunk(COPIES_WORDS);
let copiesUsed = 0;

/**
 * A hash table of rows that is stored in a few large buffers (decision 46). It holds no
 * per-row objects, so the garbage collector has no work with it. The table reuses its memory,
 * so readers get copies of values.
 */
export class RowTable {
  readonly #pool: ChunkPool;
  /** The first chunk is empty, so that no record has the id 0. */
  readonly #chunks: Chunk[] = [new Chunk(0)];
  /** The number of used words in the last chunk. */
  #used = 0;
  /**
   * Each slot has two words: the hash of a key and its record. Collisions use linear probing.
   */
  readonly #parts = new Array<Int32Array | undefined>(1 << PART_BITS).fill(undefined);
  readonly #partSizes = new Int32Array(1 << PART_BITS);
  /** The first free record of each size. The first field of a free record has the next one. */
  readonly #free = new Int32Array(FREE_SIZE_MAX / SIZE_STEP + 1);

  /** The memory of the records, including free ones, in bytes. */
  bytes = 0;

  constructor(pool: ChunkPool) {
    this.#pool = pool;
  }

  /** Returns the last record of a key, or {@link NO_RECORD}. */
  find(key: RowKey): RecordId {
    const slots = this.#parts[key.hash >>> (32 - PART_BITS)];
    return slots === undefined ? NO_RECORD : (slots[this.#slotOf(slots, key) + 1] as RecordId);
  }

  /** Copies a row into a record, which hides earlier records of the key. */
  add(key: RowKey, value: Uint8Array | undefined): RecordId {
    const keyWords = wordsOf(key.length);
    const usedWords = HEADER_WORDS + keyWords + wordsOf(value?.length ?? 0);
    const size = (usedWords + SIZE_STEP - 1) & -SIZE_STEP;
    const record = this.#reuse(size) ?? this.#append(size);
    const { words, bytes } = this.#chunkOf(record);
    const at = offsetOf(record);
    const keyAt = at + HEADER_WORDS;
    words[at + HASH] = key.hash;
    words[at + KEY_LENGTH] = key.length;
    words[at + VALUE_LENGTH] = value === undefined ? -1 : value.length;
    words[at + SIZE] = size;
    for (let word = 0; word < keyWords; word++) words[keyAt + word] = key.words[word] as number;
    if (value !== undefined) bytes.set(value, 4 * (keyAt + keyWords));

    const part = key.hash >>> (32 - PART_BITS);
    const slots = this.#slotsWithRoom(part);
    const slot = this.#slotOf(slots, key);
    if (slots[slot + 1] === NO_RECORD) (this.#partSizes[part] as number)++;
    slots[slot] = key.hash;
    slots[slot + 1] = record;
    return record;
  }

  /**
   * Lets a later row overwrite a record. The record must be hidden, or the next call must
   * {@link add} its key.
   */
  free(record: RecordId): void {
    const size = this.#word(record, SIZE);
    if (size > FREE_SIZE_MAX) return;
    this.setField(record, 0, this.#free[size / SIZE_STEP] as RecordId);
    this.#free[size / SIZE_STEP] = record;
  }

  /** Returns a copy of the value; `undefined` if the record has none. */
  value(record: RecordId): Uint8Array | undefined {
    const { words } = this.#chunkOf(record);
    const at = offsetOf(record);
    const length = words[at + VALUE_LENGTH] as number;
    if (length < 0) return undefined;
    const count = wordsOf(length);
    if (copiesUsed + count > copies.words.length) {
      copies = new Chunk(Math.max(count, COPIES_WORDS));
      copiesUsed = 0;
    }
    const from = valueStart(words, at);
    const to = copiesUsed;
    const copy = copies.words;
    for (let word = 0; word < count; word++) copy[to + word] = words[from + word] as number;
    copiesUsed += count;
    return new Uint8Array(copies.buffer, 4 * to, length);
  }

  isWithoutValue(record: RecordId): boolean {
    return this.#word(record, VALUE_LENGTH) < 0;
  }

  /**
   * Like {@link value}, but returns a view, which is valid until the table changes or is released.
   */
  valueView(record: RecordId): Uint8Array | undefined {
    const { buffer, words } = this.#chunkOf(record);
    const at = offsetOf(record);
    const length = words[at + VALUE_LENGTH] as number;
    return length < 0 ? undefined : new Uint8Array(buffer, 4 * valueStart(words, at), length);
  }

  /** Returns the memory to the pool. A later read of a record throws. */
  release(): void {
    for (const chunk of this.#chunks.splice(0)) this.#pool.give(chunk);
  }

  /** Returns a view of the key. */
  keyBytes(record: RecordId): Uint8Array {
    const { buffer, words } = this.#chunkOf(record);
    const at = offsetOf(record);
    return new Uint8Array(buffer, 4 * (at + HEADER_WORDS), words[at + KEY_LENGTH]);
  }

  key(record: RecordId): ByteString {
    return toByteString(this.keyBytes(record));
  }

  /** Sets `key` to the key of a record. */
  readKey(record: RecordId, key: RowKey): RowKey {
    const { words } = this.#chunkOf(record);
    const at = offsetOf(record);
    key.resize(words[at + KEY_LENGTH] as number);
    key.hash = words[at + HASH] as number;
    const count = wordsOf(key.length);
    for (let word = 0; word < count; word++) {
      key.words[word] = words[at + HEADER_WORDS + word] as number;
    }
    return key;
  }

  /** Whether the key of a record sorts before `bound`. */
  isBelow(record: RecordId, bound: ByteString): boolean {
    const { words, bytes } = this.#chunkOf(record);
    const length = words[offsetOf(record) + KEY_LENGTH] as number;
    const start = 4 * (offsetOf(record) + HEADER_WORDS);
    const shared = Math.min(length, bound.length);
    for (let at = 0; at < shared; at++) {
      const difference = (bytes[start + at] as number) - bound.charCodeAt(at);
      if (difference !== 0) return difference < 0;
    }
    return length < bound.length;
  }

  field(record: RecordId, field: Field): number {
    return this.#word(record, FIELDS + field);
  }

  /** `value` is a signed 32-bit number. */
  setField(record: RecordId, field: Field, value: number): void {
    this.#chunkOf(record).words[offsetOf(record) + FIELDS + field] = value;
  }

  #chunkOf(record: RecordId): Chunk {
    return this.#chunks[record >>> OFFSET_BITS] as Chunk;
  }

  #word(record: RecordId, word: number): number {
    return this.#chunkOf(record).words[offsetOf(record) + word] as number;
  }

  /** Takes a free record of this size, if there is one. */
  #reuse(size: number): RecordId | undefined {
    const record = size > FREE_SIZE_MAX ? NO_RECORD : (this.#free[size / SIZE_STEP] as RecordId);
    if (record === NO_RECORD) return undefined;
    this.#free[size / SIZE_STEP] = this.field(record, 0);
    return record;
  }

  #append(size: number): RecordId {
    if (this.#used + size > (this.#chunks.at(-1) as Chunk).words.length) {
      assert(this.#chunks.length < CHUNKS_MAX, "a row table must not exceed 8 GiB");
      this.#chunks.push(this.#pool.take(size));
      this.#used = 0;
    }
    this.#used += size;
    this.bytes += 4 * size;
    return ((this.#chunks.length - 1) << OFFSET_BITS) | (this.#used - size);
  }

  /** The position of the key's slot, or of the free slot that it would get. */
  #slotOf(slots: Int32Array, key: RowKey): number {
    const mask = slots.length - 2;
    for (let at = firstSlot(key.hash, mask); ; at = (at + 2) & mask) {
      const record = slots[at + 1] as RecordId;
      if (record === NO_RECORD || (slots[at] === key.hash && this.#hasKey(record, key))) return at;
    }
  }

  #hasKey(record: RecordId, key: RowKey): boolean {
    const { words } = this.#chunkOf(record);
    const at = offsetOf(record);
    if (words[at + KEY_LENGTH] !== key.length) return false;
    for (let word = wordsOf(key.length) - 1; word >= 0; word--) {
      if (words[at + HEADER_WORDS + word] !== key.words[word]) return false;
    }
    return true;
  }

  /** Returns the slots of a part. At most half of them are used. */
  #slotsWithRoom(part: number): Int32Array {
    const old = this.#parts[part];
    if (old !== undefined && 4 * (this.#partSizes[part] as number) < old.length) return old;
    const slots = old === undefined ? new Int32Array(2 * SLOTS_INITIAL) : doubled(old);
    this.#parts[part] = slots;
    return slots;
  }
}

function doubled(old: Int32Array): Int32Array {
  const slots = new Int32Array(2 * old.length);
  const mask = slots.length - 2;
  for (let from = 0; from < old.length; from += 2) {
    if (old[from + 1] === NO_RECORD) continue;
    let at = firstSlot(old[from] as number, mask);
    while (slots[at + 1] !== NO_RECORD) at = (at + 2) & mask;
    slots[at] = old[from] as number;
    slots[at + 1] = old[from + 1] as RecordId;
  }
  return slots;
}

/** Omits the lowest bits of the hash, which depend on the fewest bytes of the key. */
function firstSlot(hash: number, mask: number): number {
  return (hash >>> 4) & mask;
}

/** The first word of the value of the record at `at`. */
function valueStart(words: Int32Array, at: number): number {
  return at + HEADER_WORDS + wordsOf(words[at + KEY_LENGTH] as number);
}

function offsetOf(record: RecordId): number {
  return record & (CHUNK_WORDS - 1);
}
