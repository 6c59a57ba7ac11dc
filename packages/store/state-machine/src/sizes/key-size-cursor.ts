import {
  type ByteString,
  isFullScan,
  needScan,
  pauseIfDue,
  type Revision,
  type Row,
  type Steps,
} from "@holdfast/base";
import { decodeCurrent } from "../rows/current-row.ts";
import { decodeEarlierVersions } from "../rows/earlier-versions.ts";
import { decodeHistory } from "../rows/history-row.ts";
import {
  currentBounds,
  type EventReference,
  historyBounds,
  KEY_SCAN_BYTES,
  type KeyRange,
  keyOfCurrent,
  partsOfHistory,
  type RowLayout,
} from "../rows/row-layout.ts";
import type { Size } from "./prefix-tally.ts";
import type { StoredVersion, ValueSizes } from "./value-sizes.ts";

/** Rows in one page. A `history` row usually lists several versions. */
const PAGE_ROWS = { current: 512, history: 128 } as const;

/** What one row adds to the size of its key. */
export interface KeySize extends Size {
  readonly key: ByteString;
}

interface CountedVersion extends StoredVersion {
  readonly size: KeySize;
  readonly isLive: boolean;
}

interface Page {
  readonly compactRevision: Revision;
  /** The versions whose values must still be measured. */
  readonly versions: CountedVersion[];
}

/** Reads the `current` or the `history` rows of a range in pages, and turns them into sizes. */
export class KeySizeCursor {
  readonly #layout: RowLayout;
  readonly #kind: keyof typeof PAGE_ROWS;
  readonly #values: ValueSizes;
  readonly #to: ByteString;
  #from: ByteString | undefined;
  #sizes: readonly KeySize[] = [];
  #at = 0;
  /** The put in the previous `history` row. It is live unless the key has another such row. */
  #lastPut: StoredVersion | undefined;

  constructor(
    layout: RowLayout,
    kind: keyof typeof PAGE_ROWS,
    range: KeyRange,
    values: ValueSizes,
  ) {
    this.#layout = layout;
    this.#kind = kind;
    this.#values = values;
    const { from, to } = (kind === "current" ? currentBounds : historyBounds)(layout, range);
    this.#from = from;
    this.#to = to;
  }

  /** The next size in key order; `undefined` at the end of a page. */
  get next(): KeySize | undefined {
    return this.#sizes[this.#at];
  }

  get needsPage(): boolean {
    return this.next === undefined && this.#from !== undefined;
  }

  skip(): void {
    this.#at++;
  }

  /** Changes the position only at its end, so a failed call can be repeated. */
  *readPage(compactRevision: Revision): Steps<void> {
    if (this.#from === undefined) return;
    const limit = PAGE_ROWS[this.#kind];
    const scan = { from: this.#from, to: this.#to, limit, bytesMax: KEY_SCAN_BYTES };
    const rows = yield* needScan(scan);
    const page: Page = { compactRevision, versions: [] };
    const walk = { lastPut: this.#lastPut };
    const sizes = rows.map((row) =>
      this.#kind === "current" ? this.#ofCurrent(row, page) : this.#ofHistory(row, page, walk),
    );
    yield* pauseIfDue();
    yield* this.#values.measure(page.versions);
    for (const { key, size, isLive, valueBytes = 0 } of page.versions) {
      if (isLive) size.liveBytes += key.length + valueBytes;
      else size.historyBytes += key.length + valueBytes;
    }
    this.#sizes = sizes.filter((size) => size.keys > 0 || size.historyBytes > 0);
    this.#at = 0;
    this.#lastPut = walk.lastPut;
    this.#from = isFullScan(scan, rows) ? `${rows.at(-1)?.key}\0` : undefined;
  }

  #ofCurrent(row: Row, page: Page): KeySize {
    const key = keyOfCurrent(this.#layout, row.key);
    const current = decodeCurrent(row.value);
    const { value, earlier, modRevision } = current;
    const liveBytes = value === undefined ? 0 : key.length + value.length;
    const size = { key, keys: 1, liveBytes, historyBytes: 0, modRevision };
    if (earlier !== undefined) addListed(page, size, earlier);
    if (value === undefined) page.versions.push({ key, event: current, size, isLive: true });
    return size;
  }

  #ofHistory(row: Row, page: Page, walk: { lastPut: StoredVersion | undefined }): KeySize {
    const { key, revision } = partsOfHistory(this.#layout, row.key);
    const { event, earlier } = decodeHistory(row.value, revision);
    const size = { key, keys: 0, liveBytes: 0, historyBytes: 0, modRevision: revision };
    if (walk.lastPut?.key === key) addReplaced(page, size, walk.lastPut.event, revision);
    walk.lastPut = event?.tombstone === false ? { key, event } : undefined;
    addListed(page, size, earlier);
    if (event?.tombstone && revision >= page.compactRevision) size.historyBytes += key.length;
    return size;
  }
}

/** Adds the versions of a row's list. The row's own change replaced the last one. */
function addListed(page: Page, size: KeySize, list: Uint8Array): void {
  if (list.length === 0 || size.modRevision <= page.compactRevision) return;
  const versions = decodeEarlierVersions(list);
  for (const [at, version] of versions.entries())
    addReplaced(page, size, version, versions[at + 1]?.modRevision ?? size.modRevision);
}

function addReplaced(page: Page, size: KeySize, event: EventReference, replacedAt: Revision): void {
  if (replacedAt > page.compactRevision)
    page.versions.push({ key: size.key, event, size, isLive: false });
}
