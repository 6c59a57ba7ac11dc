import {
  deadlineOf,
  isDeadlineId,
  type KeyValue,
  type RangeQuery,
  type RangeResult,
} from "@holdfast/protocol/commands";
import { type Millis, type Revision, toByteString } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import type { CallOptions } from "../calls/call-options.ts";
import { FIRST_PAGE_KEYS, Snapshot, type SnapshotSource } from "../keys/snapshot.ts";

/** A cache ignores further results, in bytes. A function then reads them from the cluster. */
const CACHE_BYTES_MAX: number = 4 * 1024 * 1024;
const PAIR_OVERHEAD_BYTES = 256;
/** How many queries of one run are fetched ahead of the next. */
const QUERIES_MAX = 128;

/** Queries by {@link idOf}. */
export type Queries = ReadonlyMap<string, RangeQuery>;

/** The results of queries at one revision. */
export class ReadCache {
  /** 0 until the first read. */
  revision: Revision = 0;
  /** The connection's `lastClusterChange` at that read. */
  clusterChange: RequestError | undefined;
  /** The revision may contain expired keys with deadlines up to this time; infinite if unknown. */
  overdueMs: number = Number.POSITIVE_INFINITY;
  bytes = 0;
  readonly #results = new Map<string, RangeResult>();

  find(id: string): RangeResult | undefined {
    return this.#results.get(id);
  }

  /** Returns false if the result is not kept. */
  add(id: string, range: RangeResult): boolean {
    if (this.#results.has(id) || range.kvs.length > FIRST_PAGE_KEYS) return false;
    const bytes = range.kvs.reduce(
      (sum, { key, value }) => sum + key.length + value.length + PAIR_OVERHEAD_BYTES,
      id.length + PAIR_OVERHEAD_BYTES,
    );
    if (this.bytes + bytes > CACHE_BYTES_MAX) return false;
    this.bytes += bytes;
    this.#results.set(id, range);
    return true;
  }

  /** Adds the results of another cache, if it has the same revision. */
  absorb(other: ReadCache): void {
    if (other === this || other.revision !== this.revision) return;
    if (other.clusterChange !== this.clusterChange) return;
    for (const [id, range] of other.#results) this.add(id, range);
  }
}

/** A snapshot that reads through a cache, and records its queries. */
export class CachedSnapshot extends Snapshot {
  readonly cache: ReadCache;
  readonly queries: Map<string, RangeQuery> = new Map();
  /** The time during which reads were waiting for the cluster. */
  waitedMs: Millis = 0;
  /** The size of the keys and values that were read. */
  bytes = 0;
  #waitedUntil: Millis = 0;
  /** Set if the revision contains an expired key that was read. */
  expiry: RequestError | undefined;
  readonly #source: SnapshotSource;
  readonly #options: () => CallOptions;

  constructor(source: SnapshotSource, options: () => CallOptions, cache: ReadCache) {
    super(source, options, cache.revision);
    this.#source = source;
    this.#options = options;
    this.cache = cache;
  }

  override get loss(): RequestError | undefined {
    return super.loss ?? this.expiry;
  }

  /** Records a query that the next run will probably need, and returns its ID. */
  expect(query: RangeQuery): string {
    const id = idOf(query);
    if (query.limit <= FIRST_PAGE_KEYS && this.queries.size < QUERIES_MAX)
      this.queries.set(id, query);
    return id;
  }

  override async read(query: RangeQuery): Promise<RangeResult> {
    const id = this.expect(query);
    const known = this.cache.find(id);
    if (known !== undefined) return this.#counted(copyOf(known));
    const { clock } = this.#source.connection.deps;
    const askedAt = clock.now();
    const isPinned = this.revision > 0;
    const range = await super.read(query);
    if (this.cache.revision === 0) this.cache.overdueMs = range.overdueMs ?? 0;
    if (isPinned && this.cache.overdueMs > 0) await this.#rejectExpired(query, range);
    const now = clock.now();
    this.waitedMs += now - Math.max(askedAt, this.#waitedUntil);
    this.#waitedUntil = now;
    this.cache.revision = this.revision;
    this.cache.clusterChange = this.#source.connection.lastClusterChange;
    return this.#counted(this.cache.add(id, range) ? copyOf(range) : range);
  }

  /**
   * A node deletes the overdue keys of a read first, but cannot delete them from an earlier
   * revision. So this repeats the read at the latest one, and gives up the snapshot if such a key
   * is gone.
   */
  async #rejectExpired(query: RangeQuery, { kvs }: RangeResult): Promise<void> {
    const overdue = kvs.filter(
      ({ lease }) => isDeadlineId(lease) && deadlineOf(lease) <= this.cache.overdueMs,
    );
    if (overdue.length === 0) return;
    const latest = { ...query, keysOnly: true };
    const current = await this.#source.connection.read(latest, this.#options(), same);
    const leases = new Set(current.kvs.map(({ lease }) => lease));
    if (overdue.every(({ lease }) => leases.has(lease))) return;
    const message = "a key in its snapshot had expired before the cluster could delete it";
    this.expiry = new RequestError(rejected("CONFLICT", message));
    throw this.expiry;
  }

  #counted(range: RangeResult): RangeResult {
    for (const { key, value } of range.kvs) this.bytes += key.length + value.length;
    return range;
  }
}

/** The queries of a transaction differ only in these fields. */
export function idOf({ key, rangeEnd, limit, sortOrder }: RangeQuery): string {
  if (rangeEnd.length === 0) return `=${toByteString(key)}`;
  return `${sortOrder} ${limit} ${key.length} ${toByteString(key)}${toByteString(rangeEnd)}`;
}

/** A function may change the bytes that it has read, and other functions must not see that. */
function copyOf(range: RangeResult): RangeResult {
  const copy = (kv: KeyValue) => ({ ...kv, key: copyBytes(kv.key), value: copyBytes(kv.value) });
  return { ...range, kvs: range.kvs.map(copy) };
}

/** The copy of a `Buffer` is a `Buffer`, but its own `slice` would share the memory. */
function copyBytes(bytes: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytes);
}
