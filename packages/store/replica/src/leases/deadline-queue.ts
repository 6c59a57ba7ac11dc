import type { Millis } from "@holdfast/base";

interface Item {
  readonly id: bigint;
  at: Millis;
  /** Its position in the heap. */
  position: number;
}

/**
 * Ids ordered by their deadlines: a binary heap that knows the position of each id, so that
 * deadlines can change.
 */
export class DeadlineQueue {
  readonly #byId = new Map<bigint, Item>();
  readonly #heap: Item[] = [];

  get size(): number {
    return this.#heap.length;
  }

  has(id: bigint): boolean {
    return this.#byId.has(id);
  }

  /** The deadline of an id; `undefined` if the queue does not contain it. */
  at(id: bigint): Millis | undefined {
    return this.#byId.get(id)?.at;
  }

  set(id: bigint, at: Millis): void {
    const known = this.#byId.get(id);
    if (known === undefined) {
      const item = { id, at, position: this.#heap.length };
      this.#byId.set(id, item);
      this.#heap.push(item);
      this.#rise(item);
      return;
    }
    known.at = at;
    this.#rise(known);
    this.#sink(known);
  }

  delete(id: bigint): void {
    const item = this.#byId.get(id);
    if (item === undefined) return;
    this.#byId.delete(id);
    const last = this.#heap.pop() as Item;
    if (last === item) return;
    this.#put(last, item.position);
    this.#rise(last);
    this.#sink(last);
  }

  /** Removes and returns the id with the earliest deadline, if that is not after `now`. */
  takeDue(now: Millis): bigint | undefined {
    const first = this.#heap[0];
    if (first === undefined || first.at > now) return undefined;
    this.delete(first.id);
    return first.id;
  }

  clear(): void {
    this.#byId.clear();
    this.#heap.length = 0;
  }

  #rise(item: Item): void {
    while (item.position > 0) {
      const parent = this.#heap[(item.position - 1) >>> 1] as Item;
      if (parent.at <= item.at) return;
      this.#swap(item, parent);
    }
  }

  #sink(item: Item): void {
    while (true) {
      const left = this.#heap[2 * item.position + 1];
      const right = this.#heap[2 * item.position + 2];
      const first = right !== undefined && left !== undefined && right.at < left.at ? right : left;
      if (first === undefined || first.at >= item.at) return;
      this.#swap(first, item);
    }
  }

  #swap(one: Item, other: Item): void {
    const { position } = one;
    this.#put(one, other.position);
    this.#put(other, position);
  }

  #put(item: Item, position: number): void {
    item.position = position;
    this.#heap[position] = item;
  }
}
