import {
  type ByteString,
  needScan,
  type Revision,
  type Row,
  type RowScan,
  type RowWriter,
  type Steps,
} from "@holdfast/base";
import { decodePage, encodePage } from "../rows/page-row.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import type { KeyRange, RowLayout } from "../rows/row-layout.ts";
import type { KeyIndexLimits } from "./key-index-limits.ts";
import { PackedRows } from "./packed-rows.ts";
import { boundBetween, boundsAround, PAGE_BYTES_MAX, Page } from "./page.ts";

const SCAN_ROWS = 1000;
/** Two neighbours become one page if together they have at most this share of a full page. */
const MERGED_SHARE = 0.25;

/**
 * The pages of the key index in order. It splits and merges them, limits their memory, and stores
 * their counts.
 */
export class PageTable {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  #limits: KeyIndexLimits;
  readonly #encoder = new RowEncoder();
  /** The first page begins at the empty key. */
  readonly #pages: Page[] = [];
  /**
   * The counts that differ from the `page` rows, by lower bound; `undefined` if the page is gone.
   */
  readonly #unwritten = new Map<ByteString, number | undefined>();
  /** The last result of {@link positionOf}. A write usually follows a read of its key. */
  #lastKey: ByteString | undefined;
  #lastPosition = 0;
  #valueBytes = 0;
  /** The memory of the loaded pages. */
  loadedBytes = 0;
  /** How often a page has lost its rows or its values for lack of memory. */
  evictions = 0;

  constructor(rows: RowWriter, layout: RowLayout, limits: KeyIndexLimits) {
    this.#rows = rows;
    this.#layout = layout;
    this.#limits = limits;
  }

  /**
   * Reads the `page` rows. A state without them is usually empty, and gets one page for all its
   * keys.
   */
  *open(revision: Revision): Steps<void> {
    const { pagePrefix, pageEnd, currentPrefix, currentEnd } = this.#layout;
    yield* eachRow({ from: pagePrefix, to: pageEnd }, ({ key, value }) => {
      this.#pages.push(new Page(key.slice(pagePrefix.length), decodePage(value), revision));
    });
    if (this.#pages.length > 0) {
      if (this.at(0).from !== "") throw new CorruptRowError("the first page row is missing");
      return;
    }
    const page = new Page("", 0, revision);
    yield* eachRow({ from: currentPrefix, to: currentEnd, keysOnly: true }, () => page.count++);
    if (page.count === 0) page.rows = new PackedRows();
    this.#pages.push(page);
  }

  /** Writes the changed counts. They must become durable together with the `current` rows. */
  write(): void {
    if (this.#unwritten.size === 0) return;
    for (const [from, count] of this.#unwritten) {
      const key = this.#layout.pagePrefix + from;
      if (count === undefined) this.#rows.delete(key);
      else this.#rows.put(key, encodePage(this.#encoder, count));
    }
    this.#unwritten.clear();
  }

  at(position: number): Page {
    return this.#pages[position] as Page;
  }

  /** The position of the page whose range has the key. */
  positionOf(key: ByteString): number {
    if (key === this.#lastKey) return this.#lastPosition;
    let low = 0;
    let high = this.#pages.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.at(middle).from <= key) low = middle;
      else high = middle - 1;
    }
    this.#lastKey = key;
    this.#lastPosition = low;
    return low;
  }

  /** The positions of the first and the last page of a range that is not empty. */
  positionsOf({ from, to }: KeyRange): { readonly first: number; readonly last: number } {
    const last = to === undefined ? this.#pages.length - 1 : this.positionOf(to);
    return { first: this.positionOf(from), last: this.at(last).from === to ? last - 1 : last };
  }

  rangeOf(position: number): KeyRange {
    return { from: this.at(position).from, to: this.#pages[position + 1]?.from };
  }

  /** Changes the row of a key in its page, which then has `growth` more keys. */
  set(position: number, key: ByteString, row: Uint8Array | undefined, growth: number): void {
    const page = this.at(position);
    this.#addMemory(page, -1);
    page.set(key, row);
    this.#addMemory(page, 1);
    page.count += growth;
    if (growth !== 0) this.#unwritten.set(page.from, page.count);
    if (growth >= 0) this.#splitIfLarge(position);
    else if (!this.#mergeIfSmall(position - 1)) this.#mergeIfSmall(position);
    this.#limitMemory();
  }

  /**
   * Gives a page the rows of its keys. With `bound`, the keys from there on become a page that is
   * not loaded.
   *
   * @throws CorruptRowError if the stored count contradicts the rows
   */
  load(position: number, loaded: Page, bound: ByteString | undefined): void {
    const page = this.at(position);
    const count = loaded.rows?.size ?? 0;
    if (bound === undefined ? count !== page.count : count > page.count) {
      throw new CorruptRowError(`a page row counts ${page.count} keys, but ${count} exist`);
    }
    this.#addMemory(page, -1);
    page.rows = loaded.rows;
    page.hasValues = loaded.hasValues;
    this.#addMemory(page, 1);
    if (bound !== undefined) this.#split(position, bound, count);
    this.#splitIfLarge(position);
    this.#limitMemory();
  }

  #splitIfLarge(position: number): void {
    const page = this.at(position);
    const { rows } = page;
    if (rows === undefined || rows.size < 2) return;
    if (rows.size <= this.#limits.pageKeysMax && rows.liveBytes <= PAGE_BYTES_MAX) return;
    const half = rows.size >>> 1;
    const { from, to } = this.rangeOf(position);
    const isInside = (key: ByteString): boolean => key > from && (to === undefined || key < to);
    // Keys that cannot be divided get a page of their own.
    const bound =
      boundBetween(rows.keyAt(half - 1), rows.keyAt(half)) ??
      boundsAround(rows.keyAt(half)).find(isInside);
    if (bound === undefined) {
      page.isIndivisible = true;
      return this.#unload(page);
    }
    this.#split(position, bound, rows.rank(bound));
    this.#splitIfLarge(position + 1);
    this.#splitIfLarge(position);
  }

  #split(position: number, bound: ByteString, count: number): void {
    const lower = this.at(position);
    this.#addMemory(lower, -1);
    const upper = lower.splitOff(bound, count);
    this.#lastKey = undefined;
    this.#pages.splice(position + 1, 0, upper);
    for (const page of [lower, upper]) {
      this.#addMemory(page, 1);
      this.#unwritten.set(page.from, page.count);
    }
  }

  /** Merges a page with the next one. Returns false if both stay. */
  #mergeIfSmall(position: number): boolean {
    if (position < 0 || position + 1 >= this.#pages.length) return false;
    const lower = this.at(position);
    const upper = this.at(position + 1);
    const bytes = (lower.rows?.liveBytes ?? 0) + (upper.rows?.liveBytes ?? 0);
    const isSmall =
      lower.count + upper.count <= MERGED_SHARE * this.#limits.pageKeysMax &&
      bytes <= MERGED_SHARE * PAGE_BYTES_MAX;
    if (!isSmall && lower.count > 0 && upper.count > 0) return false;
    if ([lower, upper].some((page) => page.isIndivisible && page.count > 0)) return false;
    this.#addMemory(lower, -1);
    this.#addMemory(upper, -1);
    lower.merge(upper);
    this.#addMemory(lower, 1);
    this.#lastKey = undefined;
    this.#pages.splice(position + 1, 1);
    this.#unwritten.set(lower.from, lower.count).set(upper.from, undefined);
    return true;
  }

  /** The most memory that pages with values can have, in bytes. */
  get valueBytesMax(): number {
    return Math.min(this.#limits.valueBytesMax, this.#limits.loadedBytesMax);
  }

  /** Replaces `loadedBytesMax`. */
  limitLoaded(loadedBytesMax: number): void {
    this.#limits = { ...this.#limits, loadedBytesMax };
    if (this.loadedBytes <= loadedBytesMax) return;
    // Thousands of pages may have to go, so this sorts them once.
    const loaded = this.#pages.filter(({ rows }) => rows !== undefined);
    for (const page of loaded.sort((a, b) => a.usedAt - b.usedAt)) {
      if (this.loadedBytes > loadedBytesMax) this.#unload(page);
    }
  }

  #limitMemory(): void {
    while (this.#valueBytes > this.#limits.valueBytesMax) {
      const page = this.#chooseForEviction(({ hasValues }) => hasValues);
      this.#addMemory(page, -1);
      page.dropValues();
      this.#addMemory(page, 1);
    }
    while (this.loadedBytes > this.#limits.loadedBytesMax) {
      this.#unload(this.#chooseForEviction(({ rows }) => rows !== undefined));
    }
  }

  /** Returns the least recently used candidate. */
  #chooseForEviction(isCandidate: (page: Page) => boolean): Page {
    this.evictions++;
    return this.#pages.filter(isCandidate).reduce((a, b) => (b.usedAt < a.usedAt ? b : a));
  }

  #unload(page: Page): void {
    this.#addMemory(page, -1);
    page.unload();
  }

  /** Call this with -1 before each change of a page's rows, and with 1 after it. */
  #addMemory({ rows, hasValues }: Page, sign: 1 | -1): void {
    if (rows === undefined) return;
    this.loadedBytes += sign * rows.memory;
    if (hasValues) this.#valueBytes += sign * rows.memory;
  }
}

function* eachRow(scan: Omit<RowScan, "limit">, visit: (row: Row) => void): Steps<void> {
  for (let { from } = scan; ;) {
    const rows = yield* needScan({ ...scan, from, limit: SCAN_ROWS });
    for (const row of rows) visit(row);
    if (rows.length < SCAN_ROWS) return;
    from = `${rows.at(-1)?.key}\0`;
  }
}
