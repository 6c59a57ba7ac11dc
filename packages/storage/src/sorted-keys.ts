import type { ByteString } from "@holdfast/base";

/** A larger bucket is split. An insertion moves half a bucket on average. */
const BUCKET_KEYS = 512;

/**
 * A set of keys in bytewise order, stored in buckets. With a hundred thousand keys an insertion or
 * a removal takes about a microsecond; ascending insertions take much less.
 */
export class SortedKeys {
  readonly #buckets: ByteString[][] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Adds a key. It must not be in the set yet. */
  add(key: ByteString): void {
    this.#size++;
    const last = this.#buckets.at(-1);
    if (last === undefined) {
      this.#buckets.push([key]);
      return;
    }
    const at = key > (last[0] as ByteString) ? this.#buckets.length - 1 : this.#bucketOf(key);
    const bucket = this.#buckets[at] as ByteString[];
    if (key > (bucket.at(-1) as ByteString)) bucket.push(key);
    else bucket.splice(firstFrom(bucket, key), 0, key);
    if (bucket.length > BUCKET_KEYS) {
      // The last bucket stays almost full, because keys often arrive in ascending order.
      const keep = at === this.#buckets.length - 1 ? BUCKET_KEYS - 16 : BUCKET_KEYS / 2;
      this.#buckets.splice(at + 1, 0, bucket.splice(keep));
    }
  }

  remove(key: ByteString): void {
    const at = this.#bucketOf(key);
    const bucket = this.#buckets[at];
    if (bucket === undefined) return;
    const place = firstFrom(bucket, key);
    if (bucket[place] !== key) return;
    bucket.splice(place, 1);
    this.#size--;
    if (bucket.length === 0) this.#buckets.splice(at, 1);
  }

  /** Iterates over a range in order. An insertion or a removal invalidates the cursor. */
  cursor(start: {
    readonly from: ByteString;
    readonly to: ByteString;
    readonly reverse: boolean;
  }): KeyCursor {
    return new KeyCursor(this.#buckets, start, this.#place(start.reverse ? start.to : start.from));
  }

  /**
   * The bucket and the index of the first key that is not below `key`. The index may be the
   * bucket's length.
   */
  #place(key: ByteString): { readonly bucket: number; readonly place: number } {
    const bucket = this.#bucketOf(key);
    return { bucket, place: firstFrom(this.#buckets[bucket] ?? [], key) };
  }

  /** The last bucket whose first key is not above `key`, or the first bucket. */
  #bucketOf(key: ByteString): number {
    let low = 0;
    let high = this.#buckets.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (((this.#buckets[middle] as ByteString[])[0] as ByteString) <= key) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }
}

/** Iterates over the keys in `[from, to)`, descending with `reverse`. */
export class KeyCursor {
  readonly #buckets: readonly (readonly ByteString[])[];
  readonly #end: ByteString;
  readonly #reverse: boolean;
  #bucket: number;
  #place: number;
  /** The current key; `undefined` at the end. */
  key: ByteString | undefined;

  constructor(
    buckets: readonly (readonly ByteString[])[],
    range: { readonly from: ByteString; readonly to: ByteString; readonly reverse: boolean },
    start: { readonly bucket: number; readonly place: number },
  ) {
    this.#buckets = buckets;
    this.#reverse = range.reverse;
    this.#end = range.reverse ? range.from : range.to;
    this.#bucket = start.bucket;
    this.#place = range.reverse ? start.place : start.place - 1;
    this.next();
  }

  next(): void {
    const key = this.#reverse ? this.#stepBack() : this.#step();
    const inside = key !== undefined && (this.#reverse ? key >= this.#end : key < this.#end);
    this.key = inside ? key : undefined;
  }

  #step(): ByteString | undefined {
    this.#place++;
    if (this.#place >= (this.#buckets[this.#bucket]?.length ?? 0)) {
      this.#bucket++;
      this.#place = 0;
    }
    return this.#buckets[this.#bucket]?.[this.#place];
  }

  #stepBack(): ByteString | undefined {
    this.#place--;
    if (this.#place < 0) {
      this.#bucket--;
      this.#place = (this.#buckets[this.#bucket]?.length ?? 0) - 1;
    }
    return this.#buckets[this.#bucket]?.[this.#place];
  }
}

function firstFrom(keys: readonly ByteString[], key: ByteString): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((keys[middle] as ByteString) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
