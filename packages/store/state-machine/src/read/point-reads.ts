import { type ByteString, needRows, type Steps } from "@holdfast/base";
import { encodePointResultsSteps } from "@holdfast/protocol/commands";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import { currentKey, type RowLayout } from "../rows/row-layout.ts";
import { loadEvents, valuesInto } from "./load-events.ts";
import type { ResponseBudget } from "./response-budget.ts";
import { type RowSource, type StatePoint, sourceAt } from "./state-point.ts";

/**
 * Reads the latest versions of single keys, which are most reads of clients. Returns the same
 * results as `rangeSteps`, encoded, at a fraction of the cost.
 *
 * @throws ResponseTooLargeError if the results exceed `budget`
 */
export function* pointReadsSteps(
  keys: readonly ByteString[],
  point: StatePoint,
  layout: RowLayout,
  budget: ResponseBudget,
): Steps<Uint8Array> {
  const rows = yield* needRows(keys.map((key) => currentKey(layout, key)));
  const records = rows.map((row) => (row === undefined ? undefined : decodeCurrent(row)));
  const values = yield* valuesOf(records, sourceAt(point, layout, budget));
  const pairs = keys.map((key, at) => {
    const record = records[at];
    const value = values[at];
    if (record === undefined || value === undefined) return undefined;
    budget.spendPair(key.length, record.value?.length ?? 0);
    const { createRevision, modRevision, version, lease } = record;
    return { key, value, createRevision, modRevision, version, lease };
  });
  budget.check();
  return yield* encodePointResultsSteps(point.revision, pairs);
}

/** Loads the values that are not in the rows. */
function* valuesOf(
  records: readonly (CurrentRecord | undefined)[],
  source: RowSource,
): Steps<readonly (Uint8Array | undefined)[]> {
  const distant = records.filter((record) => record !== undefined && record.value === undefined);
  if (distant.length === 0) return records.map((record) => record?.value);
  const { budget } = source;
  const options = { withValues: true, weigh: valuesInto(budget) };
  const events = yield* loadEvents(source, distant as readonly CurrentRecord[], options);
  budget.check();
  let next = 0;
  return records.map((record) =>
    record === undefined ? undefined : (record.value ?? events[next++]?.value),
  );
}
