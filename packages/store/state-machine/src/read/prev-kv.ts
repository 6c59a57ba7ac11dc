import type { Revision, Steps } from "@holdfast/base";
import { type KeyValue, pointQuery } from "@holdfast/protocol/commands";
import type { AppliedEvent } from "../apply/publication.ts";
import type { BlockEvent } from "../rows/block.ts";
import type { RowLayout } from "../rows/row-layout.ts";
import { loadPair } from "./load-events.ts";
import { rangeSteps } from "./range-steps.ts";
import { ResponseBudget } from "./response-budget.ts";
import { type StatePoint, sourceAt } from "./state-point.ts";

/** A change, maybe with the version before it. */
export type EventWithPrevious = BlockEvent & Partial<Pick<AppliedEvent, "before">>;

/** Whether the change created the key. Then there is no previous version. */
export function createsKey(event: BlockEvent): boolean {
  return event.kind === "put" && event.version === 1;
}

/**
 * The previous version of the key of each change; `undefined` if it did not exist or is compacted.
 * Stops when the values exceed `bytesMax`, but returns at least one result.
 */
export function* prevKvSteps(
  events: readonly EventWithPrevious[],
  point: StatePoint,
  { layout, bytesMax }: { readonly layout: RowLayout; readonly bytesMax: number },
): Steps<readonly (KeyValue | undefined)[]> {
  const pairs: (KeyValue | undefined)[] = [];
  let bytes = 0;
  for (const event of events) {
    if (bytes > bytesMax) break;
    const pair = yield* previousPair(event, point, layout);
    bytes += pair?.value.length ?? 0;
    pairs.push(pair);
  }
  return pairs;
}

function* previousPair(
  event: EventWithPrevious,
  point: StatePoint,
  layout: RowLayout,
): Steps<KeyValue | undefined> {
  const revision: Revision = event.modRevision - 1;
  if (createsKey(event) || revision < Math.max(1, point.compactRevision)) return undefined;
  // An earlier change in the same revision does not count, because no read could see it.
  if (event.before !== undefined && event.before.modRevision <= revision)
    return yield* loadPair(event.key, event.before, sourceAt(point, layout, new ResponseBudget()));
  const query = { ...pointQuery(event.key), revision };
  const found = yield* rangeSteps(query, point, layout);
  return "kind" in found ? undefined : found.kvs[0];
}
