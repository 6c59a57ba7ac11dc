import type { Revision, Steps } from "@holdfast/base";
import type { BlockEvent } from "../rows/block.ts";
import type { CurrentRecord } from "../rows/current-row.ts";
import type { KeyRange } from "../rows/row-layout.ts";
import { EventReader } from "./load-events.ts";
import { type FoundKey, type FoundKeys, PAGE_ROWS, type RangePlan } from "./range-plan.ts";
import type { ResponseBudget } from "./response-budget.ts";
import { keepFirst } from "./sort-steps.ts";
import type { RowSource } from "./state-point.ts";
import { countKeys, type VersionAt, type VersionsPage, versionsAt } from "./versions-at.ts";

/** Finds the keys that a range had at a revision, in key order, page by page. */
export function* findKeys(
  source: RowSource,
  range: KeyRange,
  revision: Revision,
  plan: RangePlan,
): Steps<FoundKeys> {
  const found: FoundKey[] = [];
  const withValues = wantsAllValues(plan);
  let rest: KeyRange | undefined = range;
  let count = 0;
  for (let growth = 1; rest !== undefined && found.length < plan.take;) {
    const limit = pageRows((plan.take - found.length) * growth);
    const expected = found.length + limit;
    const scan = { limit, reverse: plan.descendingKeys, withValues };
    const page: VersionsPage = yield* versionsAt(source, rest, revision, scan);
    count += page.versions.length;
    rest = page.rest;
    yield* take(source, page.versions, plan, found);
    // Filters and later creations leave pages short, so further pages grow.
    if (found.length < expected) growth *= 4;
    yield* keepFirst(found, plan);
    if (source.budget.isExceeded) return { found: [], count };
  }
  // The number of keys that the pages had differs between members.
  if (!plan.countsAll) return { found, count: 0 };
  if (rest !== undefined) count += yield* countKeys(source, rest, revision);
  return { found, count };
}

/**
 * The size of the next page when this many rows are wanted. The pages are equal, because the key
 * index would load values for a short last page, and for rows that the next read scans again. The
 * key after a round limit is not worth a scan of its own.
 */
function pageRows(wanted: number): number {
  const rowsMax = PAGE_ROWS + 1;
  if (wanted > Number.MAX_SAFE_INTEGER) return rowsMax;
  return Math.ceil(wanted / Math.ceil(wanted / rowsMax));
}

/**
 * Whether the read needs the value of each found key. Otherwise it loads those of its result at the
 * end.
 */
function wantsAllValues({ withValues, keepsAllFound, sort }: RangePlan): boolean {
  return (withValues && keepsAllFound) || sort?.target === "value";
}

function* take(
  source: RowSource,
  versions: readonly VersionAt[],
  plan: RangePlan,
  found: FoundKey[],
): Steps<void> {
  const withValues = wantsAllValues(plan);
  const earlier = versions.map(({ version }) => version).filter((version) => !isLatest(version));
  const events = new EventReader(source, earlier, withValues);
  for (const at of versions) {
    if (found.length >= plan.take || source.budget.isExceeded) return;
    const record = isLatest(at.version) ? at.version : yield* events.next();
    const one = toFoundKey(at, record, withValues || record === at.version);
    if (plan.matches?.(one) !== false) weigh(source, plan, one, found.push(one));
  }
}

function isLatest(version: VersionAt["version"]): version is CurrentRecord {
  return "createRevision" in version;
}

function toFoundKey(
  { key, version: { blockRevision, blockSub, ordinal } }: VersionAt,
  { createRevision, modRevision, version, lease, value }: CurrentRecord | BlockEvent,
  withValue: boolean,
): FoundKey {
  return {
    key,
    createRevision,
    modRevision,
    version,
    lease,
    value: withValue ? value : undefined,
    // The list of earlier versions would keep its buffer in memory.
    earlier: undefined,
    blockRevision,
    blockSub,
    ordinal,
  };
}

/**
 * Counts a value that is known already as if it were loaded at the end. So the size of a response
 * does not depend on which values are inline, which may differ between members.
 */
function weigh({ budget }: RowSource, plan: RangePlan, one: FoundKey, number: number): void {
  const valueBytes = wantsAllValues(plan) ? (one.value?.length ?? 0) : 0;
  // The key after the limit only shows that there are more.
  const isBeyond = plan.limit > 0 && number > plan.limit;
  const ofKey = isBeyond ? budget.search : budget;
  if (!isBeyond || plan.sort?.target === "value") ofKey.holdKey();
  if (plan.keepsAllFound) ofKey.spendPair(one.key.length, 0);
  if (!plan.keepsAllFound || !isBeyond) budgetOfValues(budget, plan).spendValue(valueBytes);
}

/** Where the values of found keys count, before the read has selected its result. */
export function budgetOfValues(budget: ResponseBudget, plan: RangePlan): ResponseBudget {
  return plan.keepsAllFound && plan.withValues ? budget : budget.search;
}
