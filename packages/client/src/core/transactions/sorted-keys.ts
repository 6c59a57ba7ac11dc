import type { ByteString } from "@holdfast/protocol/runtime";
import type { KeySpan } from "../calls/key-selector.ts";

/** Returns the length of the leading part of `items` for which `isBefore` is true. */
function partition<Item>(items: readonly Item[], isBefore: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Keys in byte order, so that finding those of a span needs no scan. */
export class SortedKeys {
  readonly #keys: ByteString[] = [];

  get all(): readonly ByteString[] {
    return this.#keys;
  }

  add(key: ByteString): void {
    const at = this.#positionOf(key);
    if (this.#keys[at] !== key) this.#keys.splice(at, 0, key);
  }

  overlaps({ from, to }: KeySpan): boolean {
    const first = this.#keys[this.#positionOf(from)];
    return first !== undefined && first < to;
  }

  within({ from, to }: KeySpan): ByteString[] {
    return this.#keys.slice(this.#positionOf(from), this.#positionOf(to));
  }

  /** Returns the deleted keys. */
  delete({ from, to }: KeySpan): ByteString[] {
    const start = this.#positionOf(from);
    return this.#keys.splice(start, this.#positionOf(to) - start);
  }

  #positionOf(key: ByteString): number {
    return partition(this.#keys, (other) => other < key);
  }
}

/** The union of some spans, as disjoint spans in byte order. */
export class SortedSpans {
  readonly #spans: KeySpan[] = [];

  get all(): readonly KeySpan[] {
    return this.#spans;
  }

  add(span: KeySpan): void {
    const [start, end] = this.#positionsOf(span);
    let { from, to } = span;
    for (const merged of this.#spans.slice(start, end)) {
      if (merged.from < from) from = merged.from;
      if (merged.to > to) to = merged.to;
    }
    this.#spans.splice(start, end - start, { from, to });
  }

  overlaps(span: KeySpan): boolean {
    const [start, end] = this.#positionsOf(span);
    return start < end;
  }

  /** The spans that overlap this one. */
  within(span: KeySpan): KeySpan[] {
    return this.#spans.slice(...this.#positionsOf(span));
  }

  #positionsOf({ from, to }: KeySpan): [start: number, end: number] {
    return [
      partition(this.#spans, (other) => other.to <= from),
      partition(this.#spans, (other) => other.from < to),
    ];
  }
}
