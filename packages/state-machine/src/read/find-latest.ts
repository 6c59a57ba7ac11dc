import { type ByteString, needRows, needScan, pause, type Row, type Steps } from "@holdfast/base";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import {
  currentBounds,
  currentKey,
  type KeyRange,
  keyOfCurrent,
  type RowLayout,
} from "../rows/row-layout.ts";
import {
  COUNT_PAGE_ROWS,
  type FoundKey,
  type FoundKeys,
  PAGE_ROWS,
  type RangePlan,
} from "./range-plan.ts";
import { keepFirst } from "./sort-steps.ts";
import type { RowSource } from "./state-point.ts";

/** Finds the latest versions of the keys in a range, in key order, page by page. */
export function* findLatest(source: RowSource, range: KeyRange, plan: RangePlan): Steps<FoundKeys> {
  if (range.to === `${range.from}\0`) return yield* findOneLatest(source, range.from, plan);
  const found: FoundKey[] = [];
  let { from, to } = currentBounds(source.layout, range);
  let count = 0;
  while (true) {
    const keysOnly = found.length >= plan.take;
    const limit = keysOnly ? COUNT_PAGE_ROWS : pageRows(plan, found.length);
    const rows = yield* needScan({ from, to, limit, keysOnly, reverse: plan.descendingKeys });
    count += rows.length;
    if (!keysOnly) takeRows(source, rows, plan, found);
    yield* keepFirst(found, plan);
    const last = rows.at(-1);
    if (last === undefined || rows.length < limit || isEnough(plan, found)) return { found, count };
    if (source.budget.isExceeded) return { found: [], count };
    if (plan.descendingKeys) to = last.key;
    else from = `${last.key}\0`;
    yield* pause();
  }
}

/** Uses a point read, which can be answered in the same event-loop iteration. A scan cannot. */
function* findOneLatest(source: RowSource, key: ByteString, plan: RangePlan): Steps<FoundKeys> {
  const rowKey = currentKey(source.layout, key);
  const [value] = yield* needRows([rowKey]);
  const rows = value === undefined ? [] : [{ key: rowKey, value }];
  const found: FoundKey[] = [];
  takeRows(source, rows, plan, found);
  return { found, count: rows.length };
}

/** Whether enough keys are found and the others need not be counted. */
export function isEnough(plan: RangePlan, found: readonly FoundKey[]): boolean {
  return !plan.countsAll && found.length >= plan.take;
}

function pageRows(plan: RangePlan, taken: number): number {
  return plan.matches === undefined ? Math.min(PAGE_ROWS, plan.take - taken) : PAGE_ROWS;
}

function takeRows(
  source: RowSource,
  rows: readonly Row[],
  plan: RangePlan,
  found: FoundKey[],
): void {
  for (const row of rows) {
    if (found.length >= plan.take) return;
    const record = decodeCurrent(row.value);
    if (plan.matches !== undefined && !plan.matches(record)) continue;
    const key = keyOfCurrent(source.layout, row.key);
    // The list of earlier versions would keep its buffer in memory.
    found.push({ ...record, earlier: undefined, key });
    weigh(source, plan, { keyBytes: key.length, valueBytes: record.value?.length ?? 0, found });
  }
}

/**
 * Counts an inline value as if it were loaded from a block. So the size of a response does not
 * depend on which values are inline, which may differ between members.
 */
function weigh(
  source: RowSource,
  plan: RangePlan,
  last: {
    readonly keyBytes: number;
    readonly valueBytes: number;
    readonly found: readonly FoundKey[];
  },
): void {
  const { keyBytes, valueBytes, found } = last;
  const sortsValues = plan.sort?.target === "value";
  // The key after the limit only shows that there are more.
  const isBeyond = plan.limit > 0 && found.length > plan.limit;
  const isLoaded = sortsValues || (plan.withValues && !isBeyond);
  if (plan.keepsAllFound) source.budget.spendPair(keyBytes, isLoaded ? valueBytes : 0);
  else if (sortsValues) source.budget.spendValue(valueBytes);
}

/** Rows that are read together. Reading and decoding them fits into one slice. */
const KEYS_PER_READ = 1000;

/** Reads the latest versions of keys; `undefined` for a missing key. With `mayBeShort`, small values may be missing too. */
export function* fetchRecords(
  keys: Iterable<ByteString>,
  layout: RowLayout,
  mayBeShort = false,
): Steps<Map<ByteString, CurrentRecord | undefined>> {
  const records = new Map<ByteString, CurrentRecord | undefined>();
  const list = [...keys];
  for (let at = 0; at < list.length; at += KEYS_PER_READ) {
    if (at > 0) yield* pause();
    const page = list.slice(at, at + KEYS_PER_READ);
    const rows = yield* needRows(
      page.map((key) => currentKey(layout, key)),
      mayBeShort,
    );
    let position = 0;
    for (const key of page) {
      const row = rows[position++];
      records.set(key, row === undefined ? undefined : decodeCurrent(row));
    }
  }
  return records;
}
