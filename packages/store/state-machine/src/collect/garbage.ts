import {
  type ByteString,
  isFullScan,
  needScan,
  type Revision,
  type Row,
  type Steps,
  toByteString,
} from "@holdfast/base";
import { type BlockEvent, BlockTable, readBlockEvent } from "../rows/block.ts";
import { decodeCurrent } from "../rows/current-row.ts";
import { decodeEarlierVersions } from "../rows/earlier-versions.ts";
import { decodeHistory } from "../rows/history-row.ts";
import {
  type BlockId,
  type EventReference,
  KEY_SCAN_BYTES,
  partsOfHistory,
  type RowLayout,
} from "../rows/row-layout.ts";

/** A page ends early after about this many dead events, because one row may list many. */
const PAGE_EVENTS_MAX = 2000;
/** `current` and `history` rows in one page. */
const HISTORY_ROWS = 1000;

/** The garbage of one page. */
export interface HistoryGarbage {
  /** The events that no read can reach. */
  readonly events: EventReference[];
  /** For each event, the lowest compact revision that releases it. */
  readonly releasedAt: Revision[];
  /** The current versions of the page's keys. */
  readonly live: EventReference[];
  /** The `history` rows that refer to no other events. */
  readonly rowKeys: ByteString[];
  /** Where the next page starts; `undefined` after the last page. */
  resume: ByteString | undefined;
}

interface Compactions {
  readonly compactRevision: Revision;
  /** The garbage of compactions up to this revision is removed already. */
  readonly collected: Revision;
}

/**
 * Finds what a compaction at `compactRevision` released in a page of `current` and `history` rows.
 * Of a key's versions up to that revision, only the last one stays. If that is a deletion, it stays
 * only if it is at exactly that revision, for watches that start there.
 *
 * @param from `layout.currentPrefix`, or `resume` of the previous page
 */
export function* historyGarbage(
  layout: RowLayout,
  from: ByteString,
  bounds: Compactions,
): Steps<HistoryGarbage> {
  const scan = { from, to: layout.historyEnd, limit: HISTORY_ROWS, bytesMax: KEY_SCAN_BYTES };
  let rows = yield* needScan(scan);
  const mayHaveMore = isFullScan(scan, rows);
  // The next page starts with the last row of this one.
  if (mayHaveMore && rows.length === 1) rows = yield* needScan({ from, to: scan.to, limit: 2 });
  const garbage: HistoryGarbage = {
    events: [],
    releasedAt: [],
    live: [],
    rowKeys: [],
    resume: undefined,
  };
  for (const [at, row] of rows.entries()) {
    // The next row decides whether the version of a `history` row is dead.
    const needsNextPage = mayHaveMore && at > 0 && at === rows.length - 1;
    if (needsNextPage || garbage.events.length >= PAGE_EVENTS_MAX) {
      garbage.resume = row.key;
      break;
    }
    if (row.key >= layout.historyPrefix) {
      addHistory(garbage, { layout, row, next: rows[at + 1] }, bounds);
      continue;
    }
    const current = decodeCurrent(row.value);
    const { earlier, modRevision } = current;
    garbage.live.push(current);
    if (earlier !== undefined) addListed(garbage, { earlier, until: modRevision }, bounds);
  }
  return garbage;
}

function addHistory(
  garbage: HistoryGarbage,
  found: { readonly layout: RowLayout; readonly row: Row; readonly next: Row | undefined },
  compactions: Compactions,
): void {
  const { layout, row, next } = found;
  const { compactRevision } = compactions;
  const { key, revision } = partsOfHistory(layout, row.key);
  const { event, earlier } = decodeHistory(row.value, revision);
  addListed(garbage, { earlier, until: revision }, compactions);
  if (revision > compactRevision) return;
  if (event !== undefined) {
    const later = next && partsOfHistory(layout, next.key);
    const isSuperseded = later?.key === key && later.revision <= compactRevision;
    const isOldDeletion = event.tombstone && revision < compactRevision;
    if (!isSuperseded && !isOldDeletion) return;
    garbage.events.push(event);
    garbage.releasedAt.push(isSuperseded && !isOldDeletion ? later.revision : revision + 1);
  }
  garbage.rowKeys.push(row.key);
}

/**
 * Adds the dead versions of a list, whose last version was replaced at `until`. The collection does
 * not change lists, so they also name versions that it has removed before.
 */
function addListed(
  garbage: HistoryGarbage,
  { earlier, until }: { readonly earlier: Uint8Array; readonly until: Revision },
  { compactRevision, collected }: Compactions,
): void {
  if (until <= collected || earlier.length === 0) return;
  const versions = decodeEarlierVersions(earlier);
  for (const [at, version] of versions.entries()) {
    const replacedAt = versions[at + 1]?.modRevision ?? until;
    if (replacedAt <= collected || replacedAt > compactRevision) continue;
    garbage.events.push(version);
    garbage.releasedAt.push(replacedAt);
  }
}

/**
 * All dead events of a block: the `marked` ones, and earlier changes of the same key in the same
 * revision, to which no row refers. The garbage collection and the hash both use this rule.
 *
 * @throws CorruptRowError
 */
export function deadEvents(
  id: BlockId,
  block: Uint8Array,
  marked: ReadonlySet<number>,
): ReadonlySet<number> {
  const table = new BlockTable(block);
  const { count } = table;
  const keys = new Set<string>();
  let here = 0;
  for (const ordinal of marked) {
    if (ordinal >= count) continue;
    here += 1;
    if (table.isGarbageCollected(ordinal)) continue;
    const event = readBlockEvent(id, block, ordinal);
    if (event.sub > 0) keys.add(nameOf(event));
  }
  if (keys.size === 0 || here === count) return marked;
  const dead = new Set(marked);
  for (let ordinal = 0; ordinal < count; ordinal++) {
    if (dead.has(ordinal) || table.isGarbageCollected(ordinal)) continue;
    if (keys.has(nameOf(readBlockEvent(id, block, ordinal)))) dead.add(ordinal);
  }
  return dead;
}

function nameOf({ modRevision, key }: BlockEvent): string {
  return `${modRevision}/${toByteString(key)}`;
}
