import { emptyBytes, FIRST_GROUP, fromByteString } from "@holdfast/base";
import type { QueueQueryResult } from "@holdfast/protocol/commands";
import type { ReplayedState } from "@holdfast/replica";
import { queueQuerySteps, ResponseBudget, rowLayout } from "@holdfast/state-machine";
import { JOB_KEYS } from "./job-plan.ts";

/**
 * A restored state must have each job of `orders` whose `add` it has, and whose `finish` it lacks.
 * Returns the difference, if any.
 */
export async function jobsDifference(
  state: ReplayedState,
  keys: readonly string[],
): Promise<string | undefined> {
  const count = (prefix: string): number => keys.filter((key) => key.startsWith(prefix)).length;
  if (count(JOB_KEYS.all) === 0) return undefined;
  const range = { key: fromByteString("orders"), rangeEnd: emptyBytes() };
  const context = { layout: rowLayout(FIRST_GROUP), budget: new ResponseBudget(), nowMs: () => 0 };
  const { queues } = (await state.read(() =>
    queueQuerySteps({ kind: "queue-query", of: "queues", ...range }, context),
  )) as QueueQueryResult<"queues">;
  const found = queues.reduce((sum, q) => sum + q.ready + q.delayed + q.running + q.dead, 0);
  const expected = count(JOB_KEYS.added) - count(JOB_KEYS.finished);
  return found === expected ? undefined : `it has ${found} jobs, not ${expected}`;
}
