/**
 * A Map and a Set for entries that come and go quickly, such as calls in flight (decision 44).
 *
 * When V8 rehashes a Map or a Set, the old table keeps its entries and refers to the new one. So
 * once a table is in the old generation, it keeps all later tables and their entries alive until
 * the next full garbage collection. To prevent that, these collections copy their entries into a
 * new Map or Set from time to time.
 *
 * An iteration skips deleted entries as usual, but may miss entries that are added meanwhile.
 */

/**
 * The additions between two copies. Their number grows with the size, so that a copy costs little
 * for each.
 */
function additionsAfterCopy(size: number): number {
  return 32 + 8 * size;
}

export class RenewedMap<Key, Value> {
  #map = new Map<Key, Value>();
  #additionsLeft = additionsAfterCopy(0);

  get size(): number {
    return this.#map.size;
  }

  get(key: Key): Value | undefined {
    return this.#map.get(key);
  }

  set(key: Key, value: Value): void {
    this.#map.set(key, value);
    if (--this.#additionsLeft > 0) return;
    this.#map = new Map(this.#map);
    this.#additionsLeft = additionsAfterCopy(this.size);
  }

  delete(key: Key): boolean {
    return this.#map.delete(key);
  }

  clear(): void {
    this.#map.clear();
  }

  *values(): IterableIterator<Value> {
    for (const [, value] of this) yield value;
  }

  *[Symbol.iterator](): IterableIterator<readonly [Key, Value]> {
    const map = this.#map;
    for (const entry of map) {
      if (map === this.#map || this.#map.get(entry[0]) === entry[1]) yield entry;
    }
  }
}

export class RenewedSet<Value> {
  #set: Set<Value>;
  #additionsLeft = additionsAfterCopy(0);

  constructor(values: Iterable<Value> = []) {
    this.#set = new Set(values);
  }

  get size(): number {
    return this.#set.size;
  }

  has(value: Value): boolean {
    return this.#set.has(value);
  }

  add(value: Value): void {
    this.#set.add(value);
    if (--this.#additionsLeft > 0) return;
    this.#set = new Set(this.#set);
    this.#additionsLeft = additionsAfterCopy(this.size);
  }

  delete(value: Value): boolean {
    return this.#set.delete(value);
  }

  *[Symbol.iterator](): IterableIterator<Value> {
    const set = this.#set;
    for (const value of set) if (set === this.#set || this.#set.has(value)) yield value;
  }
}
