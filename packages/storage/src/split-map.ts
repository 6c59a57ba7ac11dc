import type { ByteString } from "@holdfast/base";

/** A `Map` of this size takes some milliseconds to grow, and each further growth takes twice as long. */
const FIRST_MAX = 65_536;
const PARTS = 64;
/** The hash that selects a part covers this many bytes at the end of the key. */
const HASHED_BYTES = 24;

/**
 * A map for millions of entries that never blocks the event loop while it grows. V8 moves all
 * entries when a `Map` doubles, which takes a third of a second for a million entries. The first
 * 65,536 entries are in one `Map`, and later keys are in one of 64 others.
 */
export class SplitMap<Value> {
  readonly #first = new Map<ByteString, Value>();
  /** Empty until the first map is full. */
  #parts: readonly Map<ByteString, Value>[] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: ByteString): Value | undefined {
    const found = this.#first.get(key);
    if (found !== undefined || this.#parts.length === 0) return found;
    return this.#part(key)?.get(key);
  }

  set(key: ByteString, value: Value): void {
    const home = this.#homeOf(key);
    const before = home.size;
    home.set(key, value);
    this.#size += home.size - before;
  }

  delete(key: ByteString): boolean {
    const isGone = this.#first.delete(key) || this.#part(key)?.delete(key) === true;
    if (isGone) this.#size--;
    return isGone;
  }

  /** Unordered. May miss values that are added during the iteration. */
  values(): IterableIterator<Value> {
    return this.#parts.length === 0 ? this.#first.values() : this.#valuesOfAll();
  }

  *#valuesOfAll(): IterableIterator<Value> {
    yield* this.#first.values();
    for (const part of this.#parts) yield* part.values();
  }

  #homeOf(key: ByteString): Map<ByteString, Value> {
    if (this.#parts.length === 0) {
      if (this.#first.size < FIRST_MAX) return this.#first;
      this.#parts = Array.from({ length: PARTS }, () => new Map());
    }
    const part = this.#part(key);
    return part === undefined || this.#first.has(key) ? this.#first : part;
  }

  #part(key: ByteString): Map<ByteString, Value> | undefined {
    return this.#parts.length === 0 ? undefined : this.#parts[partOf(key)];
  }
}

/** FNV-1a of the key's last bytes, mixed so that the low bits differ. */
export function partOf(key: ByteString): number {
  let value = 0x81_1c_9d_c5 ^ key.length;
  for (let at = Math.max(0, key.length - HASHED_BYTES); at < key.length; at++) {
    value = Math.imul(value ^ key.charCodeAt(at), 0x01_00_01_93);
  }
  return ((value ^ (value >>> 15)) >>> 0) % PARTS;
}
