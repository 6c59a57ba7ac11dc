import {
  type ByteString,
  needRows,
  needScan,
  type Revision,
  type Row,
  type Steps,
} from "@holdfast/base";
import { decodeCurrent } from "../rows/current-row.ts";
import { earlierVersionAt } from "../rows/earlier-versions.ts";
import { decodeHistory } from "../rows/history-row.ts";
import {
  currentBounds,
  currentKey,
  type EventReference,
  historyBounds,
  historyKey,
  type KeyRange,
  keyOfCurrent,
  partsOfHistory,
  type RowLayout,
} from "../rows/row-layout.ts";
import { PAGE_ROWS } from "./range-plan.ts";

/** The version of a key that existed at the revision that is read. */
export interface VersionAt extends EventReference {
  readonly key: ByteString;
}

/** Finds the version of one key at a revision; `undefined` if the key did not exist. */
export function* versionAt(
  layout: RowLayout,
  key: ByteString,
  revision: Revision,
): Steps<VersionAt | undefined> {
  const [current] = yield* needRows([currentKey(layout, key)]);
  const recent = current && inCurrent(current, revision);
  if (recent !== undefined) return located(key, recent);
  const { from, to } = historyBounds(layout, { from: key, to: `${key}\0` });
  const after = historyKey(layout, key, revision + 1);
  // The version is in the list of the first later row, or else in the last row up to the revision.
  for (const scan of [
    { from: after, to, limit: 1 },
    { from, to: after, limit: 1, reverse: true },
  ]) {
    const [row] = yield* needScan(scan);
    const found = row && inHistory(row.value, partsOfHistory(layout, row.key).revision, revision);
    if (found !== undefined) return found === DELETED ? undefined : located(key, found);
  }
  return undefined;
}

/** Finds the versions of the keys of a range at a revision, in key order. It merges the `current` and the `history` rows. */
export class VersionsAt {
  readonly #layout: RowLayout;
  readonly #revision: Revision;
  readonly #current: PagedRows;
  readonly #history: PagedRows;

  constructor(layout: RowLayout, range: KeyRange, revision: Revision) {
    this.#layout = layout;
    this.#revision = revision;
    this.#current = new PagedRows(currentBounds(layout, range));
    this.#history = new PagedRows(historyBounds(layout, range));
  }

  /** Whether {@link next} has returned all versions. */
  get isAtEnd(): boolean {
    return this.#current.isAtEnd && this.#history.isAtEnd;
  }

  /** Reads one page of rows. Returns the versions that later rows cannot change, which may be none. */
  *next(): Steps<readonly VersionAt[]> {
    const [current, history] = [this.#current, this.#history];
    if (current.isBehind(history)) {
      for (const row of yield* current.page()) this.#addCurrent(row);
    } else {
      for (const row of yield* history.page()) this.#addHistory(row);
    }
    const below = (current.isBehind(history) ? current : history).completeBelow;
    return merged(current.take(below), history.take(below));
  }

  #addCurrent(row: Row): void {
    const key = keyOfCurrent(this.#layout, row.key);
    this.#current.add(key, inCurrent(row.value, this.#revision));
  }

  #addHistory(row: Row): void {
    const { key, revision } = partsOfHistory(this.#layout, row.key);
    this.#history.add(key, inHistory(row.value, revision, this.#revision));
  }
}

const DELETED = "deleted";
/** A row's version at the revision that is read; `undefined` if all its versions are later. */
type Found = EventReference | typeof DELETED | undefined;

interface KeyFound {
  readonly key: ByteString;
  readonly found: NonNullable<Found>;
}

function inCurrent(row: Uint8Array, revision: Revision): EventReference | undefined {
  const record = decodeCurrent(row);
  if (record.modRevision <= revision) return record;
  return record.earlier && earlierVersionAt(record.earlier, revision);
}

function inHistory(row: Uint8Array, rowRevision: Revision, revision: Revision): Found {
  const { event, earlier } = decodeHistory(row, rowRevision);
  if (rowRevision > revision) return earlierVersionAt(earlier, revision);
  // Without an event, a later row has the version.
  return event?.tombstone === true ? DELETED : event;
}

function located(key: ByteString, event: EventReference): VersionAt {
  const { blockRevision, blockSub, ordinal } = event;
  return { key, blockRevision, blockSub, ordinal };
}

/** Merges two lists in key order. For a key in both, the `current` row has the later version. */
function merged(current: readonly KeyFound[], history: readonly KeyFound[]): VersionAt[] {
  const versions: VersionAt[] = [];
  const add = ({ key, found }: KeyFound): void => {
    if (found !== DELETED) versions.push(located(key, found));
  };
  let at = 0;
  for (const recent of current) {
    for (let old = history[at]; old !== undefined && old.key <= recent.key; old = history[++at]) {
      if (old.key < recent.key) add(old);
    }
    add(recent);
  }
  for (const old of history.slice(at)) add(old);
  return versions;
}

/** Scans one kind of rows, and keeps the versions that the caller has not taken yet. */
class PagedRows {
  #from: ByteString;
  readonly #to: ByteString;
  #isAtEnd = false;
  #lastKey: ByteString = "";
  readonly #keys: KeyFound[] = [];

  constructor(bounds: { readonly from: ByteString; readonly to: ByteString }) {
    this.#from = bounds.from;
    this.#to = bounds.to;
  }

  get isAtEnd(): boolean {
    return this.#isAtEnd;
  }

  /** No further row has a key below this one; `undefined` at the end. */
  get completeBelow(): ByteString | undefined {
    return this.#isAtEnd ? undefined : this.#lastKey;
  }

  /** Whether this scan must continue before the other one. */
  isBehind(other: PagedRows): boolean {
    return !this.#isAtEnd && (other.#isAtEnd || this.#lastKey <= other.#lastKey);
  }

  *page(): Steps<readonly Row[]> {
    const rows = yield* needScan({ from: this.#from, to: this.#to, limit: PAGE_ROWS });
    this.#from = `${rows.at(-1)?.key}\0`;
    this.#isAtEnd = rows.length < PAGE_ROWS;
    return rows;
  }

  /** Call this for each row, in order. A later row of the same key has later versions. */
  add(key: ByteString, found: Found): void {
    this.#lastKey = key;
    if (found === undefined) return;
    if (this.#keys.at(-1)?.key === key) this.#keys.pop();
    this.#keys.push({ key, found });
  }

  /** Removes and returns the keys below a key, or all. */
  take(below: ByteString | undefined): readonly KeyFound[] {
    const end = below === undefined ? -1 : this.#keys.findIndex(({ key }) => key >= below);
    return this.#keys.splice(0, end < 0 ? this.#keys.length : end);
  }
}
