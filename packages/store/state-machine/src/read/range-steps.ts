import {
  emptyBytes,
  fromByteString,
  pause,
  pauseIfDue,
  type Steps,
  toByteString,
} from "@holdfast/base";
import type { KeyValue, RangeQuery, RangeResult, ReadRejection } from "@holdfast/protocol/commands";
import { isEmptyRange, keyRange, type RowLayout } from "../rows/row-layout.ts";
import { readCurrent } from "./current-rows.ts";
import { budgetOfValues, findKeys } from "./find-keys.ts";
import { loadEvents, valuesInto, type Weigh } from "./load-events.ts";
import { boundsOf, type FoundKey, PAGE_ROWS, planRange, type RangePlan } from "./range-plan.ts";
import { ResponseBudget } from "./response-budget.ts";
import { orderOf, sortSteps } from "./sort-steps.ts";
import { type RowSource, revisionRejection, type StatePoint, sourceAt } from "./state-point.ts";

const NO_BYTES: Uint8Array = emptyBytes();
/** A read of this many values from their blocks lets other requests go first (decision 4). */
const LONG_READ_VALUES = 64;

/**
 * Reads a range as in etcd. All rows must come from one view, created in the same event-loop
 * iteration as `point`.
 *
 * @throws ResponseTooLargeError if the result exceeds `budget`
 */
export function* rangeSteps(
  query: RangeQuery,
  point: StatePoint,
  layout: RowLayout,
  budget: ResponseBudget = new ResponseBudget(),
): Steps<RangeResult | ReadRejection> {
  const source = sourceAt(point, layout, budget);
  const range = wantsOneLatest(query)
    ? yield* readOneLatest(query.key, point, source)
    : yield* readRange(query, point, source);
  budget.check();
  return range;
}

/** Whether the result is the latest pair of one key, as for most reads of clients. */
function wantsOneLatest(query: RangeQuery): boolean {
  const isPlain = !query.keysOnly && !query.countOnly && boundsOf(query) === undefined;
  return isPlain && query.rangeEnd.length === 0 && query.revision <= 0;
}

/** Returns the same as {@link readRange}, in a third of the time. */
function* readOneLatest(
  key: Uint8Array,
  { revision }: StatePoint,
  source: RowSource,
): Steps<RangeResult> {
  const record = yield* readCurrent(source, toByteString(key));
  if (record === undefined) return { revision, kvs: [], more: false, count: 0 };
  let { value } = record;
  source.budget.spendPair(key.length, value?.length ?? 0);
  if (value === undefined) {
    const options = { withValues: true, weigh: valuesInto(source.budget) };
    value = (yield* loadEvents(source, [record], options))[0]?.value ?? NO_BYTES;
  }
  const { createRevision, modRevision, version, lease } = record;
  const pair = { key, value, createRevision, modRevision, version, lease };
  return { revision, kvs: [pair], more: false, count: 1 };
}

/**
 * Like {@link rangeSteps}, but also reads events that are not written yet. If `budget` is exceeded,
 * the result is incomplete, and the caller must not use it.
 */
export function* readRange(
  query: RangeQuery,
  { compactRevision }: Pick<StatePoint, "compactRevision">,
  source: RowSource,
  plan: RangePlan = planRange(query),
): Steps<RangeResult | ReadRejection> {
  const { revision } = source;
  const rejection = revisionRejection(query, { revision, compactRevision });
  if (rejection !== undefined) return rejection;
  const range = keyRange(query);
  if (isEmptyRange(range)) return { revision, kvs: [], more: false, count: 0 };
  const at = query.revision <= 0 ? revision : query.revision;
  const { found, count } = yield* findKeys(source, range, at, plan);
  const sorted = yield* inOrder(source, found, plan);
  const more = plan.limit > 0 && sorted.length > plan.limit;
  const kept = more ? sorted.slice(0, plan.limit) : sorted;
  return { revision, kvs: yield* pairsOf(source, kept, plan), more, count };
}

function* inOrder(
  source: RowSource,
  found: readonly FoundKey[],
  plan: RangePlan,
): Steps<readonly FoundKey[]> {
  const order = orderOf(plan);
  if (order === undefined) return found;
  if (plan.sort?.target !== "value") return yield* sortSteps(found, order);
  const weigh = valuesInto(budgetOfValues(source.budget, plan));
  return yield* sortSteps(yield* withValues(source, found, weigh), order);
}

function* pairsOf(
  source: RowSource,
  found: readonly FoundKey[],
  plan: RangePlan,
): Steps<readonly KeyValue[]> {
  const { keepsAllFound, withValues: wantsValues } = plan;
  const pairs: KeyValue[] = [];
  for (let at = 0; at < found.length && !source.budget.isExceeded; at += PAGE_ROWS) {
    if (at > 0) yield* pauseIfDue();
    const page = found.slice(at, at + PAGE_ROWS);
    if (!keepsAllFound) source.budget.spendPairs(page, wantsValues);
    const full = wantsValues ? yield* withValues(source, page, valuesInto(source.budget)) : page;
    for (const one of full)
      pairs.push(toPair(one, wantsValues ? (one.value ?? NO_BYTES) : NO_BYTES));
  }
  return pairs;
}

export function toPair(found: FoundKey, value: Uint8Array): KeyValue {
  const { createRevision, modRevision, version, lease } = found;
  return {
    key: fromByteString(found.key),
    value,
    createRevision,
    modRevision,
    version,
    lease,
  };
}

/**
 * Loads the missing values of keys. With `weigh`, the loaded values are counted, and loading stops
 * when the response is too large.
 */
export function* withValues(
  source: RowSource,
  found: readonly FoundKey[],
  weigh?: Weigh,
): Steps<readonly FoundKey[]> {
  const missing = found.filter((one) => one.value === undefined);
  if (missing.length === 0) return found;
  if (missing.length >= LONG_READ_VALUES) yield* pause();
  const full: FoundKey[] = [];
  let at = 0;
  while (at < found.length) {
    const page = found.slice(at, at + PAGE_ROWS);
    const wanted = page.filter((one) => one.value === undefined);
    const events = yield* loadEvents(source, wanted, { withValues: true, weigh });
    let next = 0;
    for (const one of page) {
      full.push(one.value === undefined ? { ...one, value: events[next++]?.value } : one);
    }
    at += PAGE_ROWS;
    if (at < found.length) yield* pauseIfDue();
  }
  return full;
}

/**
 * Reads one page of a range, up to the query's limit. Unlike {@link rangeSteps} it does not count
 * the rest of the range, so reading all pages costs no more than one large read.
 *
 * @throws ResponseTooLargeError if the page exceeds `budget`
 */
export function* rangePageSteps(
  query: RangeQuery,
  point: StatePoint,
  layout: RowLayout,
  budget: ResponseBudget,
): Steps<Omit<RangeResult, "count"> | ReadRejection> {
  const plan = { ...planRange(query), countsAll: false };
  const page = yield* readRange(query, point, sourceAt(point, layout, budget), plan);
  budget.check();
  return page;
}
