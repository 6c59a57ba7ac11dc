import { eventually } from "@holdfast/testkit";
import { Experiment } from "../experiment.ts";
import { nodeFault } from "../faults/node-faults.ts";
import { count, describeOutcome, gapBudget, isCorrect, type Shown } from "../practice.ts";
import { toleranceOf } from "../target.ts";

const DEAD_AFTER_MS = 5000;
/** The standby must have been connected for 10 s, and the leader looks once per second. */
const HEALED_MS_MAX = 20_000;
const GAP_MS_MAX = 1500;
const LIMIT_MS = 90_000;

/**
 * Kills a voter permanently. A standby takes its place, so the cluster survives the loss of a
 * second voter.
 */
export async function showHealing(print: (line: string) => void): Promise<Shown> {
  const healing = { deadAfterMs: DEAD_AFTER_MS };
  await using experiment = await Experiment.start({ nodes: 4, roles: { n4: "standby" }, healing });
  const { cluster } = experiment;
  const voters = cluster.nodes.filter(({ id }) => id !== "n4");
  const leader = await cluster.leader();
  const [first] = voters.filter((node) => node !== leader);
  if (first === undefined) throw new Error("there must be three voters");
  const killedAt = performance.now();
  const killSecond = async (): Promise<number> => {
    // The old voters still count until the change is complete.
    await eventually(async () => (await toleranceOf(cluster)).nodes === 1, {
      within: LIMIT_MS,
      what: "the cluster can tolerate a node failure again",
    });
    const ms = performance.now() - killedAt;
    print("n4 votes");
    await experiment.run(
      [nodeFault("kill", leader)],
      () => experiment.writes.untilMore(100),
      print,
    );
    return ms;
  };
  const healedMs = await experiment.run([nodeFault("kill", first)], killSecond, print);
  const outcome = await experiment.finish();
  return {
    did: `kill two of three voters, the second one after a standby has replaced the first (deadAfterMs: ${count(DEAD_AFTER_MS)})`,
    found: describeOutcome(outcome),
    isCorrect: isCorrect(outcome) && outcome.failed === 0,
    budgets: [
      { what: "until fault tolerance is restored", ms: healedMs, limitMs: HEALED_MS_MAX },
      gapBudget(outcome, GAP_MS_MAX),
    ],
    outcomes: [outcome],
  };
}
