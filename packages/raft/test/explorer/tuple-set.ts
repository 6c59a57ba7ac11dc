const INITIAL_LENGTH = 1024;

/**
 * A hash set that numbers tuples of 32-bit integers from 0, in the order of their insertion. It
 * compares whole tuples, so a hash collision hides no state. A `Set` holds at most 2^24 values.
 */
export class TupleSet {
  size = 0;
  #values = new Int32Array(INITIAL_LENGTH);
  /** Tuple `n` is in `#values`, from `#starts[n]` up to `#starts[n + 1]`. */
  #starts = new Int32Array(INITIAL_LENGTH);
  /** Open addressing: a tuple's number plus one, or 0. At most half of the slots are used. */
  #slots = new Int32Array(INITIAL_LENGTH);

  /** Returns the tuple's number, which is the former `size` if the tuple is new. */
  add(tuple: ArrayLike<number>): number {
    const slot = this.#slotOf(tuple);
    const known = this.#slots[slot] as number;
    if (known > 0) return known - 1;
    const start = this.#starts[this.size] as number;
    this.#values = withRoom(this.#values, start + tuple.length);
    this.#values.set(tuple, start);
    this.size++;
    this.#starts = withRoom(this.#starts, this.size + 1);
    this.#starts[this.size] = start + tuple.length;
    this.#slots[slot] = this.size;
    if (2 * this.size > this.#slots.length) this.#rehash();
    return this.size - 1;
  }

  /** The caller must not change the result. */
  at(number: number): Int32Array {
    return this.#values.subarray(this.#starts[number], this.#starts[number + 1]);
  }

  /** The tuple's slot, or the empty slot where it belongs. */
  #slotOf(tuple: ArrayLike<number>): number {
    let hash = tuple.length;
    for (let at = 0; at < tuple.length; at++) {
      hash = Math.imul(hash ^ (tuple[at] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const mask = this.#slots.length - 1;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const known = this.#slots[slot] as number;
      if (known === 0 || this.#equals(known - 1, tuple)) return slot;
    }
  }

  #equals(number: number, tuple: ArrayLike<number>): boolean {
    const start = this.#starts[number] as number;
    if (this.#starts[number + 1] !== start + tuple.length) return false;
    for (let at = 0; at < tuple.length; at++) {
      if (this.#values[start + at] !== tuple[at]) return false;
    }
    return true;
  }

  #rehash(): void {
    this.#slots = new Int32Array(2 * this.#slots.length);
    for (let number = 0; number < this.size; number++) {
      this.#slots[this.#slotOf(this.at(number))] = number + 1;
    }
  }
}

/** Returns the array, or a longer copy if it has fewer than `length` elements. */
export function withRoom(array: Int32Array<ArrayBuffer>, length: number): Int32Array<ArrayBuffer> {
  if (length <= array.length) return array;
  const longer = new Int32Array(2 * length);
  longer.set(array);
  return longer;
}
