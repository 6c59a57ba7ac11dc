import { setTimeout as pause } from "node:timers/promises";
import { eventually } from "@holdfast/testkit";
import { Experiment } from "../experiment.ts";
import { nodeFault } from "../faults/node-faults.ts";
import { describeOutcome, gapBudget, isCorrect, type Shown } from "../practice.ts";
import { toleranceOf } from "../target.ts";

const GAP_MS_MAX = 500;
const SEEN_MS_MAX = 2000;
const DOWN_MS = 3000;
const LIMIT_MS = 30_000;

/**
 * Kills a node that the cluster says may fail. Then the cluster must say that no other node may
 * fail.
 */
export async function showRedundancy(print: (line: string) => void): Promise<Shown> {
  await using experiment = await Experiment.start();
  const { cluster } = experiment;
  await eventually(async () => (await toleranceOf(cluster)).nodes === 1, {
    within: LIMIT_MS,
    what: "the cluster can tolerate one node failure",
  });
  const leader = await cluster.leader();
  const [victim] = cluster.others(leader);
  if (victim === undefined) throw new Error("there must be three nodes");

  const killedAt = performance.now();
  const observe = async () => {
    const critical = await eventually(
      async () => {
        const { nodes, criticalNodes } = await toleranceOf(cluster);
        return nodes === 0 && criticalNodes.length > 0 ? criticalNodes : undefined;
      },
      { within: LIMIT_MS, what: "the cluster reports that it cannot tolerate another failure" },
    );
    const seenMs = performance.now() - killedAt;
    await pause(DOWN_MS);
    return { critical, seenMs };
  };
  const { critical, seenMs } = await experiment.run([nodeFault("kill", victim)], observe, print);
  const outcome = await experiment.finish();
  return {
    did: `kill one of three nodes, ${victim.id}`,
    found: `now critical: ${critical.join(", ")}; ${describeOutcome(outcome)}`,
    isCorrect: isCorrect(outcome) && outcome.failed === 0 && critical.length === 2,
    budgets: [
      gapBudget(outcome, GAP_MS_MAX),
      { what: "until the cluster reports its critical nodes", ms: seenMs, limitMs: SEEN_MS_MAX },
    ],
    outcomes: [outcome],
  };
}
