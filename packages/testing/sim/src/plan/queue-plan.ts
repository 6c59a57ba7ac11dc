import type { Dice } from "../dice.ts";
import { focused, type Plan } from "./plan.ts";

/** Gives a plan producers and workers. */
export function withQueues(plan: Plan, dice: Dice): Plan {
  // Small members allow few sessions, and those of killed workers would use them up.
  if (plan.writeBytes > 0)
    return focused(plan, { sessionIdleMs: 2_000, workload: { queueWorkers: 1 } });
  return focused(plan, { workload: { queueWorkers: dice.between(1, 3) } });
}
