import { compareBytes, emptyBytes, pause, type Steps } from "@holdfast/base";
import { KEY_SCAN_BYTES } from "../rows/row-layout.ts";
import type { FoundKey, RangePlan } from "./range-plan.ts";

/** Items sorted or merged between two pauses, in about a millisecond. */
const ITEMS_PER_SLICE = 2000;

/** A stable sort that pauses regularly, so that it does not block the event loop (decision 4). */
export function* sortSteps<Item>(
  items: readonly Item[],
  compare: (a: Item, b: Item) => number,
): Steps<Item[]> {
  let runs: Item[][] = [];
  for (let at = 0; at < items.length; at += ITEMS_PER_SLICE) {
    runs.push(items.slice(at, at + ITEMS_PER_SLICE).sort(compare));
    if (at + ITEMS_PER_SLICE < items.length) yield* pause();
  }
  while (runs.length > 1) {
    const merged: Item[][] = [];
    for (let at = 0; at < runs.length; at += 2) {
      const left = runs[at] ?? [];
      const right = runs[at + 1];
      merged.push(right === undefined ? left : yield* mergeSteps(left, right, compare));
    }
    runs = merged;
  }
  return runs[0] ?? [];
}

function* mergeSteps<Item>(
  left: readonly Item[],
  right: readonly Item[],
  compare: (a: Item, b: Item) => number,
): Steps<Item[]> {
  const merged: Item[] = [];
  let fromLeft = 0;
  let fromRight = 0;
  while (fromLeft < left.length || fromRight < right.length) {
    if (merged.length % ITEMS_PER_SLICE === ITEMS_PER_SLICE - 1) yield* pause();
    const a = left[fromLeft];
    const b = right[fromRight];
    if (b === undefined || (a !== undefined && compare(a, b) <= 0)) {
      merged.push(a as Item);
      fromLeft += 1;
    } else {
      merged.push(b);
      fromRight += 1;
    }
  }
  return merged;
}

/** The search reduces its results only from this many keys on, or if the keys are long. */
const WORTH_CUTTING = 8_000;
const NO_BYTES: Uint8Array = emptyBytes();

/** The order of a result that is not sorted by key. */
export function orderOf({ sort }: RangePlan): ((a: FoundKey, b: FoundKey) => number) | undefined {
  if (sort === undefined) return undefined;
  const sign = sort.descending ? -1 : 1;
  switch (sort.target) {
    case "version":
      return (a, b) => sign * (a.version - b.version);
    case "create":
      return (a, b) => sign * (a.createRevision - b.createRevision);
    case "mod":
      return (a, b) => sign * (a.modRevision - b.modRevision);
    case "value":
      return (a, b) => sign * compareBytes(a.value ?? NO_BYTES, b.value ?? NO_BYTES);
  }
}

/**
 * Drops found keys that can no longer be in a limited result, to save memory. Sorting is stable, so
 * the result is the same as if all keys were sorted at the end.
 */
export function* keepFirst(found: FoundKey[], plan: RangePlan): Steps<void> {
  const { limit, take, sort } = plan;
  // With a finite `take` the keys are already selected by key order. Values may not be loaded yet.
  if (limit === 0 || take !== Number.POSITIVE_INFINITY || sort?.target === "value") return;
  const order = orderOf(plan);
  if (order === undefined || found.length < 2 * limit) return;
  const keyBytes = found.reduce((sum, { key }) => sum + key.length, 0);
  if (found.length < WORTH_CUTTING && keyBytes < KEY_SCAN_BYTES) return;
  const first = (yield* sortSteps(found, order)).slice(0, limit + 1);
  found.length = 0;
  for (const one of first) found.push(one);
}
