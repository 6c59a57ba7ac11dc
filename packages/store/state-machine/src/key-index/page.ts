import type { ByteString, Revision } from "@holdfast/base";
import { shortCurrentRow } from "../rows/current-row.ts";
import { PackedRows } from "./packed-rows.ts";

/** The index splits a loaded page with more bytes. */
export const PAGE_BYTES_MAX: number = 512 * 1024;
/**
 * The lower bounds of all pages stay in memory, so the index does not split a page where it would
 * need a longer one.
 */
export const BOUND_BYTES_MAX = 1024;

/** A range of keys, which ends where the next page begins. */
export class Page {
  readonly from: ByteString;
  /** The number of its keys, loaded or not. */
  count: number;
  /** No key of the page has changed after this revision. */
  changedAt: Revision;
  /** No key of the page was deleted after this revision. */
  deletedAt: Revision;
  /** The `current` rows of all its keys; `undefined` if the page is not loaded. */
  rows: PackedRows | undefined;
  /** Whether {@link rows} have their inline values. */
  hasValues = false;
  /**
   * The changes since the running load of the page began; `undefined` as a row means a deletion.
   */
  changesInLoad: Map<ByteString, Uint8Array | undefined> | undefined;
  /**
   * Whether the page is too large, and {@link BOUND_BYTES_MAX} has prevented its split. The index
   * does not load it.
   */
  isIndivisible = false;
  /** A higher number means a later use. */
  usedAt = 0;
  /** The bytes that all long reads of values had passed when one last missed this page. */
  listedAt = 0;
  /** The keys of the page that such reads have recently taken from the rows. */
  listedKeys = 0;

  constructor(from: ByteString, count: number, revision: Revision) {
    this.from = from;
    this.count = count;
    this.changedAt = revision;
    this.deletedAt = revision;
  }

  /** Changes a loaded row. `undefined` deletes it. */
  set(key: ByteString, row: Uint8Array | undefined): void {
    if (row === undefined) this.rows?.delete(key);
    else this.rows?.set(key, this.hasValues ? row : shortCurrentRow(row));
  }

  /** Returns a page for the keys from `bound` on, which are all but the first `count`. */
  splitOff(bound: ByteString, count: number): Page {
    const { rows } = this;
    const upper = new Page(bound, this.count - count, this.changedAt);
    upper.deletedAt = this.deletedAt;
    upper.usedAt = this.usedAt;
    // A load may have ended at the bound.
    if (rows?.size === this.count) {
      upper.rows = rows.slice(count, rows.size);
      upper.hasValues = this.hasValues;
      this.rows = rows.slice(0, count);
    }
    this.count = count;
    this.changesInLoad = undefined;
    return upper;
  }

  /** Takes over the keys of the next page. */
  merge(next: Page): void {
    const filled = [this, next].filter(({ count }) => count > 0);
    this.count += next.count;
    this.changedAt = Math.max(this.changedAt, next.changedAt);
    this.deletedAt = Math.max(this.deletedAt, next.deletedAt);
    this.usedAt = Math.max(this.usedAt, next.usedAt);
    this.isIndivisible = false;
    this.changesInLoad = undefined;
    next.changesInLoad = undefined;
    this.hasValues &&= next.hasValues;
    const parts = filled.map(({ rows }) => rows);
    if (parts.every((rows) => rows !== undefined)) this.#copyRows(parts);
    else this.unload();
  }

  dropValues(): void {
    this.hasValues = false;
    if (this.rows !== undefined) this.#copyRows([this.rows]);
  }

  unload(): void {
    this.rows = undefined;
    this.hasValues = false;
  }

  #copyRows(parts: readonly PackedRows[]): void {
    this.rows = new PackedRows();
    for (const rows of parts) {
      for (let at = 0; at < rows.size; at++) this.set(rows.keyAt(at), rows.rowAt(at));
    }
  }
}

/**
 * The bounds of all keys that share their first {@link BOUND_BYTES_MAX} with a key. There is no
 * bound after the highest ones.
 */
export function boundsAround(key: ByteString): readonly ByteString[] {
  const bytes = Array.from(key.slice(0, BOUND_BYTES_MAX), (byte) => byte.charCodeAt(0));
  const lower = String.fromCharCode(...bytes);
  while (bytes.at(-1) === 0xff) bytes.pop();
  const last = bytes.pop();
  return last === undefined ? [lower] : [lower, String.fromCharCode(...bytes, last + 1)];
}

/**
 * The shortest bound above `lower` and not above `upper`; `undefined` if it exceeds
 * {@link BOUND_BYTES_MAX}.
 */
export function boundBetween(lower: ByteString, upper: ByteString): ByteString | undefined {
  // Not `slice`, whose result can keep the whole key in memory.
  const bytes: number[] = [];
  for (let at = 0; at < BOUND_BYTES_MAX; at++) {
    bytes.push(upper.charCodeAt(at));
    if (lower[at] !== upper[at]) return String.fromCharCode(...bytes);
  }
  return undefined;
}
