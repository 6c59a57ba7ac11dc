import { type ByteString, needScan, type Revision, type Steps } from "@holdfast/base";
import { type HistoryGarbage, historyGarbage } from "../collect/garbage.ts";
import { sortSteps } from "../read/sort-steps.ts";
import type { CollectionState } from "../rows/collection-row.ts";
import { garbageKey, type RowLayout } from "../rows/row-layout.ts";

/**
 * The most keys of dead events that a hash keeps in memory, about 16 MiB. For more, it scans the
 * rows again.
 */
export const DEAD_EVENT_KEYS_MAX = 131_072;

const PAGE_ROWS = 1000;

/**
 * Events that a compaction released but the collection has not removed yet, as sorted keys of
 * `garbage` rows.
 */
export interface DeadEventKeys {
  readonly keys: readonly ByteString[];
  /** More events may follow from this key on; `undefined` if these are all. */
  readonly more: ByteString | undefined;
}

interface Progress {
  readonly compactRevision: Revision;
  readonly collection: CollectionState;
}

/**
 * Finds the first dead events from the garbage key `from` on, in order. The collection may have
 * written `garbage` rows for some of them.
 */
export function* deadEventKeys(
  layout: RowLayout,
  from: ByteString,
  bounds: Progress & { readonly max: number },
): Steps<DeadEventKeys> {
  const smallest = new SmallestKeys(from, bounds.max);
  yield* addGarbageRows(layout, from, smallest);
  yield* addDeadHistory(layout, bounds, smallest);
  return yield* smallest.finish();
}

function* addGarbageRows(layout: RowLayout, from: ByteString, into: SmallestKeys): Steps<void> {
  let next = from;
  while (true) {
    const scan = { from: next, to: layout.garbageEnd, limit: PAGE_ROWS, keysOnly: true };
    const rows = yield* needScan(scan);
    for (const { key } of rows) into.add(key);
    if (rows.length < PAGE_ROWS || into.hasSurplus) return;
    next = `${rows.at(-1)?.key}\0`;
  }
}

function* addDeadHistory(layout: RowLayout, progress: Progress, into: SmallestKeys): Steps<void> {
  let from = firstUnmarkedRow(layout, progress);
  while (from !== undefined) {
    const { events, resume }: HistoryGarbage = yield* historyGarbage(layout, from, {
      compactRevision: progress.compactRevision,
      collected: progress.collection.collected,
    });
    for (const event of events) into.add(garbageKey(layout, event));
    yield* into.shrink();
    from = resume;
  }
}

/**
 * The first row whose dead events may lack `garbage` rows; `undefined` if the collection has passed
 * all rows.
 */
function firstUnmarkedRow(
  layout: RowLayout,
  { compactRevision, collection }: Progress,
): ByteString | undefined {
  if (collection.target !== compactRevision) return layout.currentPrefix;
  return collection.phase === "history" ? collection.resume : undefined;
}

/** Keeps the `max` smallest of all added keys, in bounded memory. */
class SmallestKeys {
  readonly #from: ByteString;
  readonly #max: number;
  #keys: ByteString[] = [];
  /** Keys from here on were dropped. */
  #below: ByteString | undefined;

  constructor(from: ByteString, max: number) {
    this.#from = from;
    this.#max = max;
  }

  get hasSurplus(): boolean {
    return this.#keys.length > this.#max;
  }

  add(key: ByteString): void {
    if (key < this.#from || (this.#below !== undefined && key >= this.#below)) return;
    this.#keys.push(key);
  }

  /** Drops the surplus once there are twice as many keys as needed. */
  *shrink(): Steps<void> {
    if (this.#keys.length >= 2 * this.#max) yield* this.#cut();
  }

  *finish(): Steps<DeadEventKeys> {
    yield* this.#cut();
    return { keys: this.#keys, more: this.#below };
  }

  *#cut(): Steps<void> {
    const sorted = yield* sortSteps(this.#keys, (a, b) => (a < b ? -1 : 1));
    // A list still names a version that has a `garbage` row.
    this.#keys = sorted.filter((key, at) => key !== sorted[at + 1]);
    if (this.#keys.length <= this.#max) return;
    this.#below = this.#keys[this.#max];
    this.#keys = this.#keys.slice(0, this.#max);
  }
}
