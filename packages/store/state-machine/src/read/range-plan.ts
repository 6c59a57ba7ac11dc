import type { ByteString } from "@holdfast/base";
import type { RangeQuery, SortTarget } from "@holdfast/protocol/commands";
import type { CurrentRecord } from "../rows/current-row.ts";

/** How to read a range, derived from the options of a {@link RangeQuery}. */
export interface RangePlan {
  /**
   * Stop collecting after this many keys and only count the others. One more than the limit, to
   * know whether there are more; infinite without a limit, or if the limit applies after sorting.
   */
  readonly take: number;
  /** 0: no limit. */
  readonly limit: number;
  readonly descendingKeys: boolean;
  /** Set if the result is not sorted by key. */
  readonly sort:
    | { readonly target: Exclude<SortTarget, "key">; readonly descending: boolean }
    | undefined;
  /** Filters by the revision bounds; `undefined`: no bounds. */
  readonly matches:
    | ((record: Pick<CurrentRecord, "createRevision" | "modRevision">) => boolean)
    | undefined;
  readonly withValues: boolean;
  /** Every found key is in the result, so the size of the result is known during the search. */
  readonly keepsAllFound: boolean;
  /** Continue after enough keys are found, to count the rest of the range. */
  readonly countsAll: boolean;
}

/**
 * Plans a range as in etcd. A sort by a field other than the key applies to all matching keys,
 * before the limit. But without a sort order and without bounds, the first limit + 1 keys *by key*
 * are taken, and then sorted.
 */
export function planRange(query: RangeQuery): RangePlan {
  const limit = Math.max(0, query.limit);
  const matches = boundsOf(query);
  const byKey = query.sortTarget === "key";
  const cutsEarly = byKey || (query.sortOrder === "none" && matches === undefined);
  const descending = query.sortOrder === "descend";
  return {
    take: takeOf(query, limit, cutsEarly),
    limit,
    descendingKeys: byKey && descending,
    sort: query.sortTarget === "key" ? undefined : { target: query.sortTarget, descending },
    matches,
    withValues: !query.keysOnly,
    keepsAllFound: byKey || limit === 0,
    countsAll: query.skipsCount !== true,
  };
}

function takeOf(query: RangeQuery, limit: number, cutsEarly: boolean): number {
  if (query.countOnly) return 0;
  return limit > 0 && cutsEarly ? limit + 1 : Number.POSITIVE_INFINITY;
}

/** Returns a filter for the query's revision bounds; `undefined` if it has none. */
export function boundsOf(query: RangeQuery): RangePlan["matches"] {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = query;
  const hasBounds =
    minModRevision !== 0 ||
    maxModRevision !== 0 ||
    minCreateRevision !== 0 ||
    maxCreateRevision !== 0;
  if (!hasBounds) return undefined;
  return ({ modRevision, createRevision }) =>
    (maxModRevision === 0 || modRevision <= maxModRevision) &&
    (minModRevision === 0 || modRevision >= minModRevision) &&
    (maxCreateRevision === 0 || createRevision <= maxCreateRevision) &&
    (minCreateRevision === 0 || createRevision >= minCreateRevision);
}

/** A key of the range at the revision that is read. */
export interface FoundKey extends CurrentRecord {
  readonly key: ByteString;
}

export interface FoundKeys {
  readonly found: FoundKey[];
  /** All keys of the range, regardless of filter and limit; 0 without `countsAll`. */
  readonly count: number;
}

/** The most keys that one step of a read handles. */
export const PAGE_ROWS = 1000;
