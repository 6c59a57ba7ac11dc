import {
  type ByteString,
  isFullScan,
  needScan,
  type Revision,
  type Row,
  type RowWriter,
  type Steps,
} from "@holdfast/base";
import { isShortRow } from "../rows/current-row.ts";
import {
  currentBounds,
  isEmptyRange,
  type KeyRange,
  keyOfCurrent,
  type RowLayout,
} from "../rows/row-layout.ts";
import { CountChanges } from "./count-changes.ts";
import type { KeyIndexLimits } from "./key-index-limits.ts";
import { PackedRows } from "./packed-rows.ts";
import { boundBetween, PAGE_BYTES_MAX, Page } from "./page.ts";
import { PageTable } from "./page-table.ts";

/**
 * A read of at most this many keys makes pages load their values at once. A longer one must repeat,
 * because a single export would displace all others.
 */
export const HOT_RANGE_KEYS_MAX = 256;
/**
 * Long reads repeat if they have read this many times the keys of a page. The scans of a single
 * list overlap by a key.
 */
const REPEATED_SHARE = 1.5;
/** A load is abandoned if more keys of its page change meanwhile. */
export const CHANGES_IN_LOAD_MAX = 4096;
const LOAD_SCAN_ROWS = 256;

/** Which keys of a range to read. */
export interface KeyScan {
  /** Fewer keys mean that the range has no more. */
  readonly limit: number;
  readonly reverse: boolean;
  /** Whether the rows must have their inline values. */
  readonly withValues: boolean;
}

/** The caller must add the keys of the `uncounted` parts. */
export interface PartialCount {
  readonly count: number;
  readonly uncounted: readonly KeyRange[];
}

/**
 * The keys in order, divided into pages (decision 52). The index knows the number of keys in each
 * page, and has the `current` rows of the loaded pages. Its methods never wait: where the index
 * cannot respond, the caller reads the rows, and the index requests a load.
 *
 * Invariants: (1) counts and loaded rows include every write, published or not; (2) a read gets
 * rows only from pages that have not changed after its revision; (3) at each commit point, the
 * `page` rows count the `current` rows exactly.
 */
export class KeyIndex {
  readonly #layout: RowLayout;
  readonly #limits: KeyIndexLimits;
  readonly #pages: PageTable;
  #changes: CountChanges;
  /** The pages to load, in order, and whether with values. */
  readonly #requested = new Map<Page, boolean>();
  #onRequest: () => void = () => undefined;
  #uses = 0;
  /** The memory that the rows of all long reads of values would take, in bytes. */
  #listedBytes = 0;

  constructor(rows: RowWriter, layout: RowLayout, limits: KeyIndexLimits) {
    this.#layout = layout;
    this.#limits = limits;
    this.#pages = new PageTable(rows, layout, limits);
    this.#changes = new CountChanges(0, 0);
  }

  /** Reads the counts of the pages, but no keys. Call it once, with the revision of the state. */
  open(revision: Revision): Steps<void> {
    this.#changes = new CountChanges(revision, this.#limits.changesBytesMax);
    return this.#pages.open(revision);
  }

  /** The number of all keys. It visits each page, but loads none. */
  get keyCount(): number {
    return this.#countLatest({ from: "", to: undefined }).count;
  }

  /** The memory of the loaded pages, in bytes. */
  get loadedBytes(): number {
    return this.#pages.loadedBytes;
  }

  /** Replaces `loadedBytesMax`, and unloads the pages that exceed it. */
  limitLoaded(bytesMax: number): void {
    this.#pages.limitLoaded(bytesMax);
  }

  /** See {@link PageTable.evictions}. */
  get evictions(): number {
    return this.#pages.evictions;
  }

  /** Whether {@link loadNext} has work. */
  get hasRequests(): boolean {
    return this.#requested.size > 0;
  }

  /** Sets the listener for requests of loads. It must not call the index. */
  onRequest(listener: () => void): void {
    this.#onRequest = listener;
  }

  /** Records the new `current` row of a key; `undefined` for a deletion. */
  set(key: ByteString, row: Uint8Array | undefined, revision: Revision, existed: boolean): void {
    const growth = Number(row !== undefined) - Number(existed);
    if (growth !== 0) this.#changes.add(key, revision, growth);
    const position = this.#pages.positionOf(key);
    const page = this.#pages.at(position);
    page.changedAt = revision;
    if (row === undefined) page.deletedAt = revision;
    const changes = page.changesInLoad?.set(key, row);
    if (changes !== undefined && changes.size > CHANGES_IN_LOAD_MAX) page.changesInLoad = undefined;
    this.#pages.set(position, key, row, growth);
  }

  /** Writes the changed counts. Call it before each commit point. */
  write(): void {
    this.#pages.write();
  }

  isLoaded(key: ByteString): boolean {
    return this.#pages.at(this.#pages.positionOf(key)).rows !== undefined;
  }

  /**
   * The row of a key at a revision, maybe a short one; `null` if the key did not exist, `undefined`
   * if the index cannot tell.
   */
  get(key: ByteString, revision: Revision): Uint8Array | null | undefined {
    const page = this.#use(this.#pages.positionOf(key));
    if (page.rows === undefined || page.changedAt > revision) return undefined;
    return page.rows.get(key) ?? null;
  }

  /**
   * The first keys of a range that is not empty, with their rows at a revision; `undefined` if the
   * index cannot tell.
   */
  scan(range: KeyRange, revision: Revision, scan: KeyScan): readonly Row[] | undefined {
    const { first, last } = this.#pages.positionsOf(range);
    const found: Row[] = [];
    for (let step = 0; step <= last - first && found.length < scan.limit; step++) {
      const page = this.#use(scan.reverse ? last - step : first + step);
      if (page.rows === undefined || page.changedAt > revision) return undefined;
      if (addRows(page.rows, range, scan, found)) continue;
      const keys = Math.min(scan.limit, this.#countLatest(range).count);
      if (keys <= HOT_RANGE_KEYS_MAX) this.#request(page, true);
      return undefined;
    }
    return found;
  }

  /**
   * Records that a scan with values found these rows in a range. A page loads its values if long
   * scans read them again so soon that they would still be in memory. So a list that is too large
   * to stay in memory loads nothing.
   */
  noteValuesRead(range: KeyRange, rows: readonly Row[], isMiss: boolean): void {
    if (rows.length <= HOT_RANGE_KEYS_MAX) return;
    const { first, last } = this.#pages.positionsOf(range);
    if (isMiss) for (let at = first; at <= last; at++) this.#noteMiss(at, rows);
    this.#listedBytes += PackedRows.memoryOf(rows);
  }

  #noteMiss(position: number, rows: readonly Row[]): void {
    const page = this.#pages.at(position);
    if (page.hasValues) return;
    if (this.#listedBytes - page.listedAt > this.#pages.valueBytesMax) page.listedKeys = 0;
    page.listedAt = this.#listedBytes;
    const { from, to } = this.#pages.rangeOf(position);
    page.listedKeys += countBelow(rows, to) - countBelow(rows, from);
    if (page.listedKeys > REPEATED_SHARE * page.count) this.#request(page, true);
  }

  /** Counts the keys of a range that is not empty, at a revision. */
  count(range: KeyRange, revision: Revision): PartialCount {
    const { counted, count, changedAt } = this.#countLatest(range);
    const growth = changedAt > revision ? this.#changes.growthAfter(revision, counted) : 0;
    if (growth === undefined || isEmptyRange(counted)) return this.#countUnchanged(range, revision);
    const uncounted: KeyRange[] = [{ from: range.from, to: counted.from }];
    if (counted.to !== undefined) uncounted.push({ from: counted.to, to: range.to });
    return { count: count - growth, uncounted: uncounted.filter((part) => !isEmptyRange(part)) };
  }

  /** False if no key of a range that is not empty was deleted after a revision. */
  mayHaveDeletions(range: KeyRange, revision: Revision): boolean {
    const { first, last } = this.#pages.positionsOf(range);
    for (let at = first; at <= last; at++) if (this.#pages.at(at).deletedAt > revision) return true;
    return false;
  }

  /**
   * Loads the next requested page from the published rows at `revision`, while entries are applied.
   * Calls must not overlap. Returns false if all requested pages have unpublished changes: then
   * call again later.
   *
   * @throws CorruptRowError
   */
  *loadNext(revision: Revision): Steps<boolean> {
    for (const [page, withValues] of this.#requested) {
      if (page.changedAt > revision) continue;
      const position = this.#pages.positionOf(page.from);
      // A merge may have removed the page.
      if (this.#pages.at(position) === page) yield* this.#load(position, withValues);
      this.#requested.delete(page);
      return true;
    }
    return false;
  }

  *#load(position: number, withValues: boolean): Steps<void> {
    const page = this.#pages.at(position);
    const changes = new Map<ByteString, Uint8Array | undefined>();
    page.changesInLoad = changes;
    const loaded = new Page(page.from, 0, 0);
    loaded.hasValues = withValues;
    const cut = yield* this.#readPage(this.#pages.rangeOf(position), loaded);
    if (page.changesInLoad !== changes) return;
    page.changesInLoad = undefined;
    const bound = cut && boundBetween(cut.last, cut.next);
    page.isIndivisible = cut !== undefined && bound === undefined;
    if (page.isIndivisible) return;
    for (const [key, row] of changes) if (bound === undefined || key < bound) loaded.set(key, row);
    // The buffer has grown in steps, and its spare room would displace values.
    if (withValues) loaded.rows = loaded.rows?.slice(0, loaded.rows.size);
    this.#pages.load(this.#pages.positionOf(page.from), loaded, bound);
    if (bound !== undefined) this.#use(this.#pages.positionOf(bound));
  }

  /**
   * Reads as many rows as fit into a page. If the range has more, returns the keys between which it
   * stopped.
   */
  *#readPage(
    range: KeyRange,
    into: Page,
  ): Steps<{ readonly last: ByteString; readonly next: ByteString } | undefined> {
    const rows = new PackedRows();
    into.rows = rows;
    for (let { from, to } = currentBounds(this.#layout, range); ;) {
      const scan = { from, to, limit: LOAD_SCAN_ROWS, bytesMax: PAGE_BYTES_MAX };
      const read = yield* needScan(scan);
      for (const row of read) {
        const key = keyOfCurrent(this.#layout, row.key);
        // A page that is slightly too large loads as a whole, so that the table splits it in the
        // middle.
        const isFull = rows.size >= 2 * this.#limits.pageKeysMax || rows.liveBytes > PAGE_BYTES_MAX;
        if (isFull) return { last: rows.keyAt(rows.size - 1), next: key };
        into.set(key, row.value);
      }
      if (!isFullScan(scan, read)) return undefined;
      from = `${read.at(-1)?.key}\0`;
    }
  }

  /**
   * Counts the latest keys of a range, except for an end that is inside of a page that is not
   * loaded.
   */
  #countLatest(range: KeyRange): { counted: KeyRange; count: number; changedAt: Revision } {
    let { first, last } = this.#pages.positionsOf(range);
    let { from, to } = range;
    let count = 0;
    const [firstRange, lastRange] = [this.#pages.rangeOf(first), this.#pages.rangeOf(last)];
    if (to !== undefined && to !== lastRange.to) {
      const { rows } = this.#use(last);
      if (rows === undefined) [to, last] = [lastRange.from, last - 1];
      else count -= rows.size - rows.rank(to);
    }
    if (from !== firstRange.from) {
      const { rows } = this.#use(first);
      if (rows !== undefined) count -= rows.rank(from);
      else if (firstRange.to === undefined) [to, last] = [from, first - 1];
      else [from, first] = [firstRange.to, first + 1];
    }
    let changedAt = 0;
    for (let at = first; at <= last; at++) {
      const page = this.#pages.at(at);
      count += page.count;
      changedAt = Math.max(changedAt, page.changedAt);
    }
    return { counted: { from, to }, count, changedAt };
  }

  /** Counts the inner pages of a range that have not changed after a revision. */
  #countUnchanged(range: KeyRange, revision: Revision): PartialCount {
    const { first, last } = this.#pages.positionsOf(range);
    const uncounted: KeyRange[] = [];
    let { from } = range;
    let count = 0;
    for (let at = first + 1; at < last; at++) {
      const page = this.#pages.at(at);
      if (page.changedAt > revision) continue;
      count += page.count;
      if (from < page.from) uncounted.push({ from, to: page.from });
      from = this.#pages.at(at + 1).from;
    }
    return { count, uncounted: [...uncounted, { from, to: range.to }] };
  }

  #use(position: number): Page {
    const page = this.#pages.at(position);
    page.usedAt = ++this.#uses;
    if (page.rows === undefined) this.#request(page, false);
    return page;
  }

  #request(page: Page, withValues: boolean): void {
    if (page.isIndivisible || (!withValues && this.#requested.has(page))) return;
    const { loadedBytesMax, pageKeysMax } = this.#limits;
    // Only a load can split a page.
    if (loadedBytesMax === 0 && page.count <= pageKeysMax) return;
    this.#requested.set(page, withValues);
    this.#onRequest();
  }
}

/** Counts the keys below a bound among the rows of a scan in either direction. */
function countBelow(rows: readonly Row[], bound: ByteString | undefined): number {
  if (bound === undefined) return rows.length;
  const keyAt = (at: number): ByteString => (rows.at(at) as Row).key;
  const isReverse = keyAt(0) > keyAt(-1);
  let low = 0;
  for (let high = rows.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (keyAt(isReverse ? ~middle : middle) < bound) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Adds the rows of a page that a scan selects. Returns false if one of them lacks a value that the
 * scan needs.
 */
function addRows(rows: PackedRows, range: KeyRange, scan: KeyScan, found: Row[]): boolean {
  const start = rows.rank(range.from);
  const end = range.to === undefined ? rows.size : rows.rank(range.to);
  for (let step = 0; step < end - start && found.length < scan.limit; step++) {
    const at = scan.reverse ? end - 1 - step : start + step;
    const value = rows.rowAt(at);
    if (scan.withValues && isShortRow(value)) return false;
    found.push({ key: rows.keyAt(at), value });
  }
  return true;
}
