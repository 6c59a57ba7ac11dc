import type { RowKey } from "./row-key.ts";

/** The cache consists of parts that grow one by one, so that growing never blocks the event loop for long. */
const PART_BITS = 10;
const PARTS = 1 << PART_BITS;
const BUCKET_BYTES = 1024;
/** A part grows when this share of it is used. Few buckets are full before that. */
const LOAD_MAX = 0.65;
const GROWTH = 1.4;

/** A bucket begins with the number of bytes of its entries, which follow without gaps, the oldest first. */
const FIRST_ENTRY = 2;
// The bytes of an entry. The key follows them, then the row.
const SIZE = 0;
/** Two bytes of the key's hash, which select the bucket. */
const TAG = 1;
const KEY_LENGTH = 3;
const HEADER_BYTES = 4;
/** The cache does not keep a longer key and row, because the size of an entry has one byte. */
export const CACHED_BYTES_MAX = 251;
const NO_ENTRY = -1;

/** Copies of rows share a buffer of this size, because an allocation for each would cost more than the copy. */
const COPIES_BYTES = 8 * 1024;

/**
 * Short rows of millions of keys, so that a put need not read its key from the engine (decision 52). An entry has 4 bytes in
 * addition to its key and its row. A full bucket drops its oldest entries.
 */
export class KeyCache {
  readonly #prefixBytes: number;
  readonly #parts: readonly Part[];
  #copies = new ArrayBuffer(COPIES_BYTES);
  #copiesUsed = 0;

  /** All keys begin with the same `prefixBytes`, which the cache does not store. It needs 1 MiB, even if `bytesMax` is less. */
  constructor(prefixBytes: number, bytesMax: number) {
    this.#prefixBytes = prefixBytes;
    const bucketsMax = Math.max(1, Math.floor(bytesMax / PARTS / BUCKET_BYTES));
    // Parts of different sizes do not all grow at the same time.
    this.#parts = Array.from(
      { length: PARTS },
      (_, at) => new Part(GROWTH ** (at / PARTS), bucketsMax),
    );
  }

  /** The memory of the buckets. */
  get bytes(): number {
    return this.#parts.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  /** Returns a copy of the key's row; `undefined` if the cache does not have it. */
  find(key: RowKey): Uint8Array | undefined {
    const part = this.#partOf(key);
    const entry = this.#entryOf(part, key);
    if (entry === NO_ENTRY) return undefined;
    const { bytes } = part;
    const start = entry + HEADER_BYTES + (bytes[entry + KEY_LENGTH] as number);
    const row = this.#allocate(entry + (bytes[entry + SIZE] as number) - start);
    for (let at = 0; at < row.length; at++) row[at] = bytes[start + at] as number;
    return row;
  }

  /** Copies the key's new row. Without a row, it removes the key. */
  set(key: RowKey, row: Uint8Array | undefined): void {
    const part = this.#partOf(key);
    const tag = tagOf(key);
    const old = this.#entryOf(part, key);
    if (old !== NO_ENTRY) part.remove(part.bucketOf(tag), old);
    const prefixBytes = this.#prefixBytes;
    const keyLength = key.length - prefixBytes;
    if (row === undefined || keyLength + row.length > CACHED_BYTES_MAX) return;
    part.growIfLoaded();
    const entry = part.append(tag, HEADER_BYTES + keyLength + row.length);
    const { bytes } = part;
    bytes[entry + KEY_LENGTH] = keyLength;
    const keyAt = entry + HEADER_BYTES;
    for (let at = 0; at < keyLength; at++)
      bytes[keyAt + at] = key.bytes[prefixBytes + at] as number;
    bytes.set(row, keyAt + keyLength);
  }

  #partOf(key: RowKey): Part {
    return this.#parts[key.hash >>> (32 - PART_BITS)] as Part;
  }

  #entryOf(part: Part, key: RowKey): number {
    const { bytes } = part;
    const tag = tagOf(key);
    const bucket = part.bucketOf(tag);
    const end = endOf(bytes, bucket);
    for (let entry = bucket + FIRST_ENTRY; entry < end; entry += bytes[entry + SIZE] as number) {
      if (uint16At(bytes, entry + TAG) === tag && this.#hasKey(bytes, entry, key)) return entry;
    }
    return NO_ENTRY;
  }

  #hasKey(bytes: Uint8Array, entry: number, key: RowKey): boolean {
    const prefixBytes = this.#prefixBytes;
    const length = key.length - prefixBytes;
    if (bytes[entry + KEY_LENGTH] !== length) return false;
    for (let at = 0; at < length; at++) {
      if (bytes[entry + HEADER_BYTES + at] !== key.bytes[prefixBytes + at]) return false;
    }
    return true;
  }

  #allocate(length: number): Uint8Array {
    if (this.#copiesUsed + length > COPIES_BYTES) {
      this.#copies = new ArrayBuffer(COPIES_BYTES);
      this.#copiesUsed = 0;
    }
    this.#copiesUsed += length;
    return new Uint8Array(this.#copies, this.#copiesUsed - length, length);
  }
}

/** The buckets of the keys whose hashes begin with the same bits. Buckets and entries are positions in {@link bytes}. */
class Part {
  bytes: Uint8Array = new Uint8Array(BUCKET_BYTES);
  readonly #bucketsMax: number;
  /** The number of buckets before it is rounded down. */
  #buckets: number;
  /** The bytes of all entries. */
  #used = 0;

  /** `buckets` is at least 1 and less than 2. */
  constructor(buckets: number, bucketsMax: number) {
    this.#buckets = buckets;
    this.#bucketsMax = bucketsMax;
  }

  bucketOf(tag: number): number {
    return BUCKET_BYTES * ((tag * (this.bytes.length / BUCKET_BYTES)) >>> 16);
  }

  /** Adds an entry with a size and a tag, and returns it. The caller writes its other bytes. */
  append(tag: number, size: number): number {
    const { bytes } = this;
    const bucket = this.bucketOf(tag);
    while (endOf(bytes, bucket) + size > bucket + BUCKET_BYTES) {
      this.remove(bucket, bucket + FIRST_ENTRY);
    }
    const entry = endOf(bytes, bucket);
    bytes[entry + SIZE] = size;
    setUint16(bytes, entry + TAG, tag);
    this.#resize(bucket, size);
    return entry;
  }

  remove(bucket: number, entry: number): void {
    const { bytes } = this;
    const size = bytes[entry + SIZE] as number;
    bytes.copyWithin(entry, entry + size, endOf(bytes, bucket));
    this.#resize(bucket, -size);
  }

  growIfLoaded(): void {
    const old = this.bytes;
    if (this.#used < LOAD_MAX * old.length || this.#buckets >= this.#bucketsMax) return;
    this.#buckets = Math.min(GROWTH * this.#buckets, this.#bucketsMax);
    const bytes = new Uint8Array(BUCKET_BYTES * Math.floor(this.#buckets));
    this.bytes = bytes;
    this.#used = 0;
    for (let bucket = 0; bucket < old.length; bucket += BUCKET_BYTES) {
      for (let from = bucket + FIRST_ENTRY; from < endOf(old, bucket); ) {
        const size = old[from + SIZE] as number;
        const to = this.append(uint16At(old, from + TAG), size);
        for (let at = KEY_LENGTH; at < size; at++) bytes[to + at] = old[from + at] as number;
        from += size;
      }
    }
  }

  #resize(bucket: number, by: number): void {
    setUint16(this.bytes, bucket, uint16At(this.bytes, bucket) + by);
    this.#used += by;
  }
}

/** The bits of the hash that follow those of the part. */
function tagOf(key: RowKey): number {
  return (key.hash >>> (16 - PART_BITS)) & 0xffff;
}

/** The end of a bucket's last entry. */
function endOf(bytes: Uint8Array, bucket: number): number {
  return bucket + FIRST_ENTRY + uint16At(bytes, bucket);
}

function uint16At(bytes: Uint8Array, at: number): number {
  return (bytes[at] as number) | ((bytes[at + 1] as number) << 8);
}

function setUint16(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
}
