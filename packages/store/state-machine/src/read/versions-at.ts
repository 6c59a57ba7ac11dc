import {
  type ByteString,
  isFullScan,
  needScan,
  pauseIfDue,
  type Revision,
  type Steps,
} from "@holdfast/base";
import type { KeyScan } from "../key-index/key-index.ts";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import { earlierVersionAt } from "../rows/earlier-versions.ts";
import { decodeHistory } from "../rows/history-row.ts";
import {
  type EventReference,
  historyBounds,
  historyKey,
  isEmptyRange,
  KEY_SCAN_BYTES,
  type KeyRange,
  partsOfHistory,
  type RowLayout,
} from "../rows/row-layout.ts";
import { partBefore, rangeAfter, readCurrent, scanCurrent } from "./current-rows.ts";
import { PAGE_ROWS } from "./range-plan.ts";
import type { RowSource } from "./state-point.ts";

/**
 * A key that existed at the revision that is read: with its latest version, or with the event of an
 * earlier one.
 */
export interface VersionAt {
  readonly key: ByteString;
  readonly version: CurrentRecord | EventReference;
}

export interface VersionsPage {
  /** In the order of the scan. There may be fewer than its limit, or up to twice as many. */
  readonly versions: readonly VersionAt[];
  /** The part of the range that may have more keys. */
  readonly rest: KeyRange | undefined;
}

/**
 * Finds the first keys that a range had at a revision. It reads `history` rows only where the
 * `current` rows may not suffice.
 */
export function* versionsAt(
  source: RowSource,
  range: KeyRange,
  revision: Revision,
  scan: KeyScan,
): Steps<VersionsPage> {
  if (range.to === `${range.from}\0`) {
    const version = yield* versionAt(source, range.from, revision);
    return { versions: version ? [{ key: range.from, version }] : [], rest: undefined };
  }
  const { rows, rest } = yield* scanCurrent(source, range, scan);
  const versions: VersionAt[] = [];
  let lacksVersions = false;
  for (const { key, value } of rows) {
    const record = decodeCurrent(value);
    const version = inCurrent(record, revision);
    if (version !== undefined) versions.push({ key, version });
    else lacksVersions ||= record.createRevision <= revision;
  }
  if (revision === source.revision) return { versions, rest };
  const read = partBefore(rest, range, scan);
  if (!lacksVersions && !source.keyIndex.mayHaveDeletions(read, revision))
    return { versions, rest };
  const history = yield* readHistory(source.layout, read, revision, scan);
  const { last } = history;
  return {
    versions: merged(versions, history, scan),
    rest: last === undefined ? rest : rangeAfter(range, last, scan.reverse),
  };
}

/** Counts the keys that a range had at a revision. */
export function* countKeys(source: RowSource, range: KeyRange, revision: Revision): Steps<number> {
  if (isEmptyRange(range)) return 0;
  let { count, uncounted } = source.keyIndex.count(range, revision);
  yield* pauseIfDue();
  const scan = { limit: PAGE_ROWS, reverse: false, withValues: false };
  for (const part of uncounted) {
    for (let rest: KeyRange | undefined = part; rest !== undefined;) {
      const page: VersionsPage = yield* versionsAt(source, rest, revision, scan);
      count += page.versions.length;
      rest = page.rest;
    }
  }
  return count;
}

/** Finds the version of one key at a revision; `undefined` if the key did not exist. */
function* versionAt(
  source: RowSource,
  key: ByteString,
  revision: Revision,
): Steps<VersionAt["version"] | undefined> {
  const { layout } = source;
  const current = yield* readCurrent(source, key);
  const recent = current && inCurrent(current, revision);
  if (recent !== undefined || revision === source.revision) return recent;
  const { from, to } = historyBounds(layout, { from: key, to: `${key}\0` });
  const after = historyKey(layout, key, revision + 1);
  // The version is in the list of the first later row, or else in the last row up to the revision.
  for (const scan of [
    { from: after, to, limit: 1 },
    { from, to: after, limit: 1, reverse: true },
  ]) {
    const [row] = yield* needScan(scan);
    const found = row && inHistory(row.value, partsOfHistory(layout, row.key).revision, revision);
    if (found !== undefined) return found === DELETED ? undefined : found;
  }
  return undefined;
}

/**
 * The versions that `history` rows have at a revision, and the last key if the limit was reached.
 */
interface History {
  readonly versions: Map<ByteString, EventReference>;
  last: ByteString | undefined;
}

function* readHistory(
  layout: RowLayout,
  range: KeyRange,
  revision: Revision,
  scan: KeyScan,
): Steps<History> {
  const { reverse } = scan;
  const history = new HistoryBuilder(scan);
  for (let { from, to } = historyBounds(layout, range); ;) {
    const page = { from, to, limit: PAGE_ROWS, reverse, bytesMax: KEY_SCAN_BYTES };
    const rows = yield* needScan(page);
    for (const row of rows) {
      const parts = partsOfHistory(layout, row.key);
      if (!history.add(parts.key, inHistory(row.value, parts.revision, revision))) return history;
    }
    const last = rows.at(-1);
    if (last === undefined || !isFullScan(page, rows)) return history;
    if (reverse) to = last.key;
    else from = `${last.key}\0`;
  }
}

/**
 * Takes `history` rows in the order of a scan. Of the rows of a key, the latest one with a version
 * counts.
 */
class HistoryBuilder implements History {
  readonly versions = new Map<ByteString, EventReference>();
  last: ByteString | undefined;
  readonly #scan: KeyScan;
  #key: ByteString | undefined;
  #keyBytes = 0;

  constructor(scan: KeyScan) {
    this.#scan = scan;
  }

  /** Returns false if the row is beyond the limit. */
  add(key: ByteString, found: Found): boolean {
    if (found === undefined || (key === this.#key && this.#scan.reverse)) return true;
    if (key !== this.#key) {
      if (this.versions.size >= this.#scan.limit || this.#keyBytes >= KEY_SCAN_BYTES) {
        this.last = this.#key;
        return false;
      }
      this.#keyBytes += key.length;
    }
    this.#key = key;
    if (found === DELETED) this.versions.delete(key);
    else this.versions.set(key, found);
    return true;
  }
}

/** For a key in both, the `current` row has the later version. */
function merged(
  current: readonly VersionAt[],
  { versions, last }: History,
  { reverse }: KeyScan,
): readonly VersionAt[] {
  const isBefore = (a: ByteString, b: ByteString): boolean => (reverse ? a > b : a < b);
  const all = current.filter(({ key }) => last === undefined || !isBefore(last, key));
  for (const { key } of all) versions.delete(key);
  for (const [key, version] of versions) all.push({ key, version });
  return all.sort((a, b) => (isBefore(a.key, b.key) ? -1 : 1));
}

const DELETED = "deleted";
/** A row's version at the revision that is read; `undefined` if all its versions are later. */
type Found = EventReference | typeof DELETED | undefined;

function inCurrent(record: CurrentRecord, revision: Revision): VersionAt["version"] | undefined {
  if (record.modRevision <= revision) return record;
  return record.earlier && earlierVersionAt(record.earlier, revision);
}

function inHistory(row: Uint8Array, rowRevision: Revision, revision: Revision): Found {
  const { event, earlier } = decodeHistory(row, rowRevision);
  if (rowRevision > revision) return earlierVersionAt(earlier, revision);
  // Without an event, a later row has the version.
  return event?.tombstone === true ? DELETED : event;
}
