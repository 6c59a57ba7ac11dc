import { type ByteString, compareBytes, type Steps, toByteString } from "@holdfast/base";
import { type Compare, type CompareResult, integerOf } from "@holdfast/protocol/commands";
import { type CurrentRecord, decodeCurrent } from "../rows/current-row.ts";
import { keyRange } from "../rows/row-layout.ts";
import { type FetchedRecords, fetchedRecord, scanCurrent } from "./current-rows.ts";
import { loadValue } from "./load-events.ts";
import { PAGE_ROWS } from "./range-plan.ts";
import type { RowSource } from "./state-point.ts";
import { countKeys } from "./versions-at.ts";

/** A comparison that each key must match. */
type KeyCompare = Exclude<Compare, { readonly target: "count" }>;

/** Whether comparisons hold, or why that has no answer. */
export type CompareOutcome = boolean | "not-an-integer";

/** Adds the single keys that {@link compareSteps} will look up. */
export function addCompareKeys(compares: readonly Compare[], keys: Set<ByteString>): void {
  for (const compare of compares) {
    if (compare.rangeEnd.length === 0) keys.add(toByteString(compare.key));
  }
}

/** Whether all comparisons hold on the latest state. Stops at the first that fails. */
export function* compareSteps(
  compares: readonly Compare[],
  records: FetchedRecords,
  source: RowSource,
): Steps<CompareOutcome> {
  for (const compare of compares) {
    let holds: CompareOutcome;
    if (compare.target === "count") holds = yield* holdsForCount(compare, source);
    else if (compare.rangeEnd.length === 0) holds = yield* holdsForKey(compare, records, source);
    else holds = yield* holdsForRange(compare, source);
    if (holds !== true) return holds;
  }
  return true;
}

function* holdsForCount(compare: Exclude<Compare, KeyCompare>, source: RowSource): Steps<boolean> {
  const count = yield* countKeys(source, keyRange(compare), source.revision);
  return matches(compare.result, order(BigInt(count), compare.operand));
}

function* holdsForKey(
  compare: KeyCompare,
  records: FetchedRecords,
  source: RowSource,
): Steps<CompareOutcome> {
  const key = toByteString(compare.key);
  const record = fetchedRecord(records, key);
  return record === undefined
    ? holdsForMissing(compare)
    : yield* holdsForRecord(compare, record, source);
}

function* holdsForRange(compare: KeyCompare, source: RowSource): Steps<CompareOutcome> {
  const withValues = compare.target === "value" || compare.target === "integer";
  const scan = { limit: PAGE_ROWS, reverse: false, withValues };
  let page = yield* scanCurrent(source, keyRange(compare), scan);
  if (page.rows.length === 0) return holdsForMissing(compare);
  while (true) {
    for (const { value } of page.rows) {
      const holds = yield* holdsForRecord(compare, decodeCurrent(value), source);
      if (holds !== true) return holds;
    }
    if (page.rest === undefined) return true;
    page = yield* scanCurrent(source, page.rest, scan);
  }
}

/**
 * A missing key has 0 as version, create revision, mod revision, lease and integer. Comparisons of
 * its bytes always fail.
 */
function holdsForMissing(compare: Compare): boolean {
  return compare.target === "value" ? false : matches(compare.result, order(0n, compare.operand));
}

function* holdsForRecord(
  compare: KeyCompare,
  record: CurrentRecord,
  source: RowSource,
): Steps<CompareOutcome> {
  if (compare.target === "integer") {
    const integer = integerOf(yield* loadValue(record, source));
    if (integer === undefined) return "not-an-integer";
    return matches(compare.result, order(BigInt(integer), compare.operand));
  }
  if (compare.target !== "value") {
    return matches(compare.result, order(numberOf(compare.target, record), compare.operand));
  }
  const value = yield* loadValue(record, source);
  return matches(compare.result, compareBytes(value, compare.operand));
}

function numberOf(target: "version" | "create" | "mod" | "lease", record: CurrentRecord): bigint {
  switch (target) {
    case "version":
      return BigInt(record.version);
    case "create":
      return BigInt(record.createRevision);
    case "mod":
      return BigInt(record.modRevision);
    case "lease":
      return record.lease;
  }
}

function order(a: bigint, b: bigint): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function matches(result: CompareResult, difference: number): boolean {
  switch (result) {
    case "equal":
      return difference === 0;
    case "greater":
      return difference > 0;
    case "less":
      return difference < 0;
    case "not-equal":
      return difference !== 0;
  }
}
