import { pauseIfDue, type Revision, type Steps } from "@holdfast/base";
import type { KeyRange, RowLayout } from "../rows/row-layout.ts";
import { KeySizeCursor } from "./key-size-cursor.ts";
import { type PrefixQuery, type PrefixSizes, PrefixTally } from "./prefix-tally.ts";
import { ValueSizes } from "./value-sizes.ts";

/**
 * Measures keys by prefix. Each page may come from another view of the state, so a long scan keeps
 * no obsolete files on disk. A key that changes meanwhile may miss some versions, or count them
 * twice.
 */
export class PrefixScan {
  readonly #layout: RowLayout;
  readonly #tally: PrefixTally;
  readonly #values: ValueSizes;

  /** @param exactBytesMax The bytes of small values to read before sampling. Default: 64 MiB. */
  constructor(layout: RowLayout, query: PrefixQuery, exactBytesMax?: number) {
    this.#layout = layout;
    this.#tally = new PrefixTally(query);
    this.#values = new ValueSizes(layout, exactBytesMax);
  }

  /**
   * Yields one read for each page of a range within the prefix. Run each to its end before you take
   * the next one. Call this with ranges in key order.
   */
  *pages(range: KeyRange): Generator<(compactRevision: Revision) => Steps<void>, void> {
    const current = new KeySizeCursor(this.#layout, "current", range, this.#values);
    const history = new KeySizeCursor(this.#layout, "history", range, this.#values);
    const tally = this.#tally;
    while (current.needsPage || history.needsPage) {
      const cursor = current.needsPage ? current : history;
      yield function* (compactRevision) {
        if (cursor.needsPage) yield* cursor.readPage(compactRevision);
        yield* pauseIfDue();
        merge(current, history, tally);
      };
    }
  }

  finish(): PrefixSizes & { readonly isEstimated: boolean } {
    return { ...this.#tally.finish(), isEstimated: this.#values.isEstimated };
  }
}

/** Passes sizes on in key order, until a cursor needs its next page or both have ended. */
function merge(a: KeySizeCursor, b: KeySizeCursor, tally: PrefixTally): void {
  while (!a.needsPage && !b.needsPage) {
    const first =
      b.next === undefined || (a.next !== undefined && a.next.key <= b.next.key) ? a : b;
    const size = first.next;
    if (size === undefined) return;
    tally.add(size.key, size);
    first.skip();
  }
}
