import { type ByteString, fromByteString, type Revision, toByteString } from "@holdfast/base";

/** Longer keys are grouped by this many bytes, which bounds the size of a result. */
export const PREFIX_BYTES_MAX = 1024;

export interface PrefixQuery {
  /** Shorter than {@link PREFIX_BYTES_MAX}. */
  readonly prefix: ByteString;
  /** The number of levels below the prefix, from 1. */
  readonly depth: number;
  /** The maximum number of entries in the result, from 1. */
  readonly limit: number;
}

/** Bytes are those of keys and values, before compression. */
export interface Size {
  /** The keys that exist. */
  keys: number;
  liveBytes: number;
  /** Replaced versions and deletions that are not compacted. */
  historyBytes: number;
  /** The latest change that counts. */
  modRevision: Revision;
}

export interface PrefixSize extends Size {
  readonly prefix: ByteString;
  readonly depth: number;
  /** Whether this is the single key `prefix`. */
  readonly isKey: boolean;
}

export interface PrefixSizes {
  readonly total: Size;
  /** The largest entries of all levels, in descending order. */
  readonly largest: readonly PrefixSize[];
  /** The number of other entries. */
  readonly omitted: number;
}

/**
 * Where the level of a key that starts at `start` ends: after its slash, or else with the key. A
 * leading slash ends no level, so that the first level of `/registry/pods/a` is `/registry/`.
 */
function levelEnd(key: ByteString, start: number): number {
  return key.indexOf("/", start + 1) + 1 || key.length;
}

/**
 * Adds up sizes by prefix, and keeps the largest. Keys arrive in order, so a prefix is complete
 * when the first key without it arrives. Memory does not grow with the number of prefixes.
 */
export class PrefixTally {
  readonly #query: PrefixQuery;
  readonly #total: Size = { keys: 0, liveBytes: 0, historyBytes: 0, modRevision: 0 };
  /** The entries that contain the last key, one for each level. */
  readonly #open: PrefixSize[] = [];
  /** At most twice the limit. */
  readonly #largest: PrefixSize[] = [];
  /** The last entry within the limit, as of the last sort. */
  #smallest: PrefixSize | undefined;
  #entries = 0;

  constructor(query: PrefixQuery) {
    this.#query = query;
  }

  /** Call this in key order. A key may be repeated. */
  add(wholeKey: ByteString, size: Size): void {
    const key = shortened(wholeKey);
    const open = this.#open;
    while (open.length > 0 && !contains(open.at(-1) as PrefixSize, key)) this.#close();
    let entry = open.at(-1);
    while (entry === undefined || (open.length < this.#query.depth && hasLevels(entry))) {
      const start = (entry ?? this.#query).prefix.length;
      const prefix = key.slice(0, levelEnd(key, start));
      const isFolder = prefix.length > start + 1 && prefix.endsWith("/");
      const isKey = !isFolder && prefix.length < PREFIX_BYTES_MAX;
      const depth = open.length + 1;
      entry = { prefix, depth, isKey, keys: 0, liveBytes: 0, historyBytes: 0, modRevision: 0 };
      open.push(entry);
    }
    addTo(entry, size);
  }

  /** Call this after the last key. */
  finish(): PrefixSizes {
    while (this.#open.length > 0) this.#close();
    this.#trim();
    const largest = this.#largest;
    return { total: this.#total, largest, omitted: this.#entries - largest.length };
  }

  #close(): void {
    const entry = this.#open.pop() as PrefixSize;
    addTo(this.#open.at(-1) ?? this.#total, entry);
    this.#entries++;
    if (this.#smallest !== undefined && largestFirst(entry, this.#smallest) > 0) return;
    if (this.#largest.push(entry) >= 2 * this.#query.limit) this.#trim();
  }

  #trim(): void {
    const { limit } = this.#query;
    this.#largest.sort(largestFirst).splice(limit);
    this.#smallest = this.#largest[limit - 1];
  }
}

/** Copies the start of a long key, because a slice would keep all of it in memory. */
function shortened(key: ByteString): ByteString {
  if (key.length <= PREFIX_BYTES_MAX) return key;
  return toByteString(fromByteString(key.slice(0, PREFIX_BYTES_MAX)));
}

function contains({ prefix, isKey }: PrefixSize, key: ByteString): boolean {
  return isKey ? key === prefix : key.startsWith(prefix);
}

function hasLevels({ prefix, isKey }: PrefixSize): boolean {
  return !isKey && prefix.length < PREFIX_BYTES_MAX;
}

function addTo(sum: Size, size: Size): void {
  sum.keys += size.keys;
  sum.liveBytes += size.liveBytes;
  sum.historyBytes += size.historyBytes;
  sum.modRevision = Math.max(sum.modRevision, size.modRevision);
}

/** An entry comes before those that it contains. */
function largestFirst(a: PrefixSize, b: PrefixSize): number {
  const bySize = b.liveBytes + b.historyBytes - a.liveBytes - a.historyBytes;
  return bySize || a.depth - b.depth || (a.prefix < b.prefix ? -1 : 1);
}
