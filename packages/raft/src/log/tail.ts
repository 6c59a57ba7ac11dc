import { assert, type LogIndex } from "@holdfast/base";
import { type Entry, entryBytes } from "../types/entry.ts";

/**
 * Removes evicted slots from the array only when there are more than this many, or no other slots.
 */
const TRIM_AT = 1024;
/**
 * Unneeded entries stay in memory up to this size, in bytes. More of them would live long
 * enough to cause full garbage collections (decision 46).
 */
export const UNNEEDED_BYTES_MAX: number = 1024 * 1024;
/** Small payloads are packed into slabs of this size. */
const SLAB_BYTES = 32 * 1024;

/**
 * The end of the log in memory: all entries that are not durable yet, and as many earlier ones as
 * the limits allow. Contiguous; may be empty.
 */
export class Tail {
  bytesMax: number;
  #entries: (Entry | undefined)[] = [];
  /** Number of evicted slots at the start of `#entries`. */
  #head = 0;
  #bytes = 0;
  readonly #trailingEntries: number;
  #slab = new Uint8Array(0);
  #slabUsed = 0;

  constructor(bytesMax: number, trailingEntries: number) {
    this.bytesMax = bytesMax;
    this.#trailingEntries = trailingEntries;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Index of the first entry in memory; `Infinity` if there is none. */
  get first(): LogIndex {
    return this.#entries[this.#head]?.index ?? Number.POSITIVE_INFINITY;
  }

  push(entry: Entry): void {
    const last = this.#entries.at(-1);
    assert(last === undefined || last.index + 1 === entry.index, "the tail has no gap");
    this.#entries.push(this.#packed(entry));
    this.#bytes += entryBytes(entry);
  }

  truncate(from: LogIndex): void {
    while ((this.#entries.at(-1)?.index ?? 0) >= from && this.#entries.length > this.#head) {
      const entry = this.#entries.pop();
      if (entry !== undefined) this.#bytes -= entryBytes(entry);
    }
    this.#trim();
  }

  clear(): void {
    this.#entries = [];
    this.#head = 0;
    this.#bytes = 0;
  }

  /** Drops the oldest durable entries while the tail exceeds its limit. */
  evict(durable: LogIndex): void {
    this.#drop(durable, this.bytesMax);
  }

  /**
   * Drops the oldest entries up to `unneeded`, which are durable, while the tail exceeds
   * {@link UNNEEDED_BYTES_MAX}. Entries stay if they are so small that memory holds more of them
   * than the WAL does, because a late backup needs them.
   */
  release(unneeded: LogIndex): void {
    const count = this.#entries.length - this.#head;
    if (this.#bytes * this.#trailingEntries >= count * this.bytesMax)
      this.#drop(unneeded, UNNEEDED_BYTES_MAX);
  }

  /**
   * A small payload is usually a view of a much larger network buffer. The tail, and the watch
   * events that are decoded from it, would pin that buffer without counting it.
   */
  #packed(entry: Entry): Entry {
    const { length, buffer } = entry.payload;
    if (length > SLAB_BYTES / 2 || buffer.byteLength <= 2 * length) return entry;
    if (this.#slabUsed + length > this.#slab.length) {
      this.#slab = new Uint8Array(SLAB_BYTES);
      this.#slabUsed = 0;
    }
    const payload = this.#slab.subarray(this.#slabUsed, this.#slabUsed + length);
    payload.set(entry.payload);
    this.#slabUsed += length;
    return { ...entry, payload };
  }

  #drop(upTo: LogIndex, bytesMax: number): void {
    while (this.#bytes > bytesMax && this.first <= upTo) {
      const entry = this.#entries[this.#head];
      if (entry === undefined) break;
      this.#bytes -= entryBytes(entry);
      // The array is trimmed later; release the payload now.
      this.#entries[this.#head] = undefined;
      this.#head++;
    }
    this.#trim();
  }

  /**
   * Entries from `from` to `to`, at least one, up to `bytesMax`; `undefined` if `from` is not in
   * memory.
   */
  slice(from: LogIndex, to: LogIndex, bytesMax: number): readonly Entry[] | undefined {
    if (from > to) return [];
    if (from < this.first) return undefined;
    const start = this.#head + (from - this.first);
    const slice: Entry[] = [];
    let bytes = 0;
    for (let at = start; at < this.#entries.length; at++) {
      const entry = this.#entries[at];
      if (entry === undefined || entry.index > to) break;
      bytes += entryBytes(entry);
      if (at > start && bytes > bytesMax) break;
      slice.push(entry);
    }
    return slice;
  }

  /** Trimming copies the rest of the array, so it waits until at least half can go. */
  #trim(): void {
    const { length } = this.#entries;
    if (this.#head === length || (this.#head > TRIM_AT && this.#head * 2 > length)) {
      this.#entries = this.#entries.slice(this.#head);
      this.#head = 0;
    }
  }
}
