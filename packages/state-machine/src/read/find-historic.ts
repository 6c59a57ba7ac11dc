import { type ByteString, pause, type Revision, type Steps } from "@holdfast/base";
import type { BlockEvent } from "../rows/block.ts";
import type { KeyRange } from "../rows/row-layout.ts";
import { isEnough } from "./find-latest.ts";
import { loadEvents, type Weigh } from "./load-events.ts";
import type { FoundKey, FoundKeys, RangePlan } from "./range-plan.ts";
import { keepFirst } from "./sort-steps.ts";
import type { RowSource } from "./state-point.ts";
import { type VersionAt, VersionsAt, versionAt } from "./versions-at.ts";

type HistoricPlan = RangePlan & { readonly revision: Revision };

/** Finds the keys of a range at an earlier revision, in key order, page by page. */
export function* findHistoric(
  source: RowSource,
  range: KeyRange,
  plan: HistoricPlan,
): Steps<FoundKeys> {
  if (range.to === `${range.from}\0`) return yield* findOneHistoric(source, range.from, plan);
  const versions = new VersionsAt(source.layout, range, plan.revision);
  const found: FoundKey[] = [];
  let count = 0;
  while (true) {
    const live = yield* versions.next();
    count += live.length;
    if (plan.take > 0) yield* takeLive(source, live, plan, found);
    yield* keepFirst(found, plan);
    if (versions.isAtEnd || (!isLimitedDescending(plan) && isEnough(plan, found))) break;
    if (source.budget.isExceeded) return { found: [], count };
    yield* pause();
  }
  if (isLimitedDescending(plan)) source.budget.spendPairs(found, false);
  if (plan.descendingKeys) found.reverse();
  return { found, count };
}

/**
 * A limited read in descending key order must scan the whole range, because the rows of a key
 * ascend by revision. It keeps the last keys.
 */
function isLimitedDescending({ descendingKeys, take }: RangePlan): boolean {
  return descendingKeys && take !== Number.POSITIVE_INFINITY;
}

function* findOneHistoric(
  source: RowSource,
  key: ByteString,
  plan: HistoricPlan,
): Steps<FoundKeys> {
  const version = yield* versionAt(source.layout, key, plan.revision);
  const live = version === undefined ? [] : [version];
  const found: FoundKey[] = [];
  if (plan.take > 0) yield* takeLive(source, live, plan, found);
  if (isLimitedDescending(plan)) source.budget.spendPairs(found, false);
  return { found, count: live.length };
}

/** Loads the events of those `live` keys that may be in the result, and adds them. */
function* takeLive(
  source: RowSource,
  live: readonly VersionAt[],
  plan: HistoricPlan,
  found: FoundKey[],
): Steps<void> {
  if (found.length >= plan.take && !isLimitedDescending(plan)) return;
  const wanted = candidatesOf(live, plan, found.length);
  const loaded = returnsAllLoaded(plan)
    ? yield* loadWithValues(source, wanted, plan)
    : yield* loadMatching(source, wanted, plan, found.length);
  for (const one of loaded) found.push(one);
  const tooMany = Math.max(0, found.length - plan.take);
  found.splice(isLimitedDescending(plan) ? 0 : plan.take, tooMany);
}

/** Whether every loaded key is in the result. Then its value is loaded with it. */
function returnsAllLoaded(plan: RangePlan): boolean {
  return plan.keepsAllFound && plan.matches === undefined && !isLimitedDescending(plan);
}

function* loadWithValues(
  source: RowSource,
  wanted: readonly VersionAt[],
  plan: HistoricPlan,
): Steps<readonly FoundKey[]> {
  const withValues = plan.withValues || plan.sort?.target === "value";
  const weigh: Weigh = ({ key, value }) => source.budget.spendPair(key.length, value.length);
  const events = yield* loadEvents(source, wanted, { withValues, weigh });
  return events.map((event, at) => toFoundKey(wanted[at] as VersionAt, event, event.value));
}

/** Loads keys without values, which are loaded later, for the result or to sort by them. */
function* loadMatching(
  source: RowSource,
  wanted: readonly VersionAt[],
  plan: HistoricPlan,
  taken: number,
): Steps<readonly FoundKey[]> {
  const events = yield* loadEvents(source, wanted, { withValues: false });
  const all = events.map((event, at) => toFoundKey(wanted[at] as VersionAt, event, undefined));
  const { matches } = plan;
  const matching = matches === undefined ? all : all.filter((one) => matches(one));
  if (plan.keepsAllFound && !isLimitedDescending(plan)) {
    // Pages differ between members, so keys beyond the limit must not count.
    source.budget.spendPairs(matching.slice(0, plan.take - taken), false);
  }
  return matching;
}

function toFoundKey(
  { key, blockRevision, blockSub, ordinal }: VersionAt,
  { createRevision, modRevision, version, lease }: BlockEvent,
  value: Uint8Array | undefined,
): FoundKey {
  const record = { createRevision, modRevision, version, lease, value, earlier: undefined };
  return { key, ...record, blockRevision, blockSub, ordinal };
}

/** The keys that may still be in the result, which has `taken` keys already. */
function candidatesOf(
  live: readonly VersionAt[],
  plan: HistoricPlan,
  taken: number,
): readonly VersionAt[] {
  if (plan.matches !== undefined) return live;
  return isLimitedDescending(plan) ? live.slice(-plan.take) : live.slice(0, plan.take - taken);
}
