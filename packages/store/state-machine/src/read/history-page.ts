import {
  type ByteString,
  isFullScan,
  needScan,
  pause,
  type Revision,
  type Row,
  type Steps,
} from "@holdfast/base";
import { compactedRejection, type ReadRejection } from "@holdfast/protocol/commands";
import { BLOCK_SCAN, type BlockEvent, BlockTable, readBlockEvent } from "../rows/block.ts";
import { blockKey, blockOf, type RowLayout } from "../rows/row-layout.ts";
import type { StatePoint } from "./state-point.ts";

/** The changes since some revision. */
export interface HistoryPage {
  readonly kind: "history";
  /**
   * All changes from the requested revision up to, but not including, {@link next}, in order. Those
   * that the garbage collection has removed are missing.
   */
  readonly events: readonly BlockEvent[];
  /** The first revision that was not read. */
  readonly next: Revision;
}

/** A page ends with the revision that reaches one of these limits. */
export interface HistoryPageLimits {
  readonly events: number;
  /** The size of keys and values. */
  readonly bytes: number;
}

/** Reading this many events takes about a millisecond. */
const EVENTS_PER_SLICE = 1000;
const FIRST_BLOCKS = 4;

/**
 * Reads the changes from revision `from` on. It reads whole revisions, at least one, until a limit
 * is reached. `from` must not be above the revision of `point`.
 */
export function* historyPageSteps(
  from: Revision,
  point: StatePoint,
  { layout, limits }: { readonly layout: RowLayout; readonly limits: HistoryPageLimits },
): Steps<HistoryPage | ReadRejection> {
  if (from < point.compactRevision) return compactedRejection(point.compactRevision);
  const builder = new HistoryPageBuilder(from, limits);
  let at = yield* blockKeyWith(from, layout);
  // A few blocks of small events already fill a page.
  for (let limit = FIRST_BLOCKS; ; limit = Math.min(2 * limit, BLOCK_SCAN.limit)) {
    const scan = { from: at, to: layout.blockEnd, ...BLOCK_SCAN, limit };
    const rows = yield* needScan(scan);
    for (const row of rows) {
      if (yield* builder.take(row, layout)) return builder.page(point);
    }
    if (!isFullScan(scan, rows)) return builder.page(point);
    at = `${rows.at(-1)?.key}\0`;
  }
}

/** The key of the block in which a revision starts. */
function* blockKeyWith(revision: Revision, layout: RowLayout): Steps<ByteString> {
  const [row] = yield* needScan({
    from: layout.blockPrefix,
    to: blockKey(layout, { blockRevision: revision, blockSub: 1 }),
    limit: 1,
    reverse: true,
    keysOnly: true,
  });
  return row?.key ?? layout.blockPrefix;
}

/** Collects the events of a page. */
class HistoryPageBuilder {
  readonly #from: Revision;
  readonly #limits: HistoryPageLimits;
  readonly #events: BlockEvent[] = [];
  #bytes = 0;
  /** The last revision of the page, once a limit is reached. */
  #last: Revision | undefined;

  constructor(from: Revision, limits: HistoryPageLimits) {
    this.#from = from;
    this.#limits = limits;
  }

  /** Adds the events of a block; returns true when the page is complete. */
  *take({ key, value: block }: Row, layout: RowLayout): Steps<boolean> {
    const id = blockOf(layout, key);
    const table = new BlockTable(block);
    for (let ordinal = 0; ordinal < table.count; ordinal++) {
      if (table.isGarbageCollected(ordinal)) continue;
      const event = readBlockEvent(id, block, ordinal);
      if (event.modRevision < this.#from) continue;
      if (this.#last !== undefined && event.modRevision > this.#last) return true;
      this.#add(event);
      if (this.#events.length % EVENTS_PER_SLICE === 0) yield* pause();
    }
    return false;
  }

  page(point: StatePoint): HistoryPage {
    const next = (this.#last ?? point.revision) + 1;
    return { kind: "history", events: this.#events, next };
  }

  #add(event: BlockEvent): void {
    this.#events.push(event);
    this.#bytes += event.key.length + event.value.length;
    const isFull = this.#events.length >= this.#limits.events || this.#bytes >= this.#limits.bytes;
    if (isFull) this.#last = event.modRevision;
  }
}
