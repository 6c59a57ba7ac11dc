import { setTimeout as pause } from "node:timers/promises";
import { below } from "@holdfast/base";
import { SystemRandom } from "@holdfast/base/node";
import { ConfigError } from "@holdfast/config";
import { Experiment } from "./experiment.ts";
import { nodeFault } from "./faults/node-faults.ts";
import type { Outcome } from "./outcome.ts";
import { describeOutcome, gapBudget, isCorrect, type Shown } from "./practice.ts";
import { RunningCluster } from "./running-cluster.ts";
import type { FaultStep, Scenario } from "./scenario.ts";
import type { Target, TargetNode } from "./target.ts";

type Print = (line: string) => void;

/**
 * How often a run on an existing cluster compares the results of its clients with the budgets, in
 * ms.
 */
const WATCH_MS = 50;

/** Runs a scenario on a new cluster on this machine. `print` receives each step. */
export async function runScenario(scenario: Scenario, print: Print): Promise<Shown> {
  const { nodes, zones, writesPerSecond } = scenario;
  await using experiment = await Experiment.start({
    nodes,
    writesPerSecond,
    outageMs: scenario.budgets.gapMs,
    ...(zones && { zones }),
    enableFaults: scenario.steps.some((step) => step.do === "faults"),
  });
  for (const step of stepsOf(scenario)) {
    if (step.do === "wait") await pause(step.forMs);
    else await runFault(experiment, step, print);
  }
  return shownBy(scenario, await experiment.finish());
}

export interface StagingOptions {
  readonly endpoints: readonly string[];
  /**
   * How many nodes may have a fault at the same time. Default: as many voters as the cluster can
   * lose.
   */
  readonly nodesMax?: number | undefined;
}

/**
 * Runs a scenario on a cluster that runs already, and whose nodes have the fault service. Ends all
 * faults and stops as soon as a budget is exceeded. Deletes its keys at the end.
 *
 * @throws ConfigError before the first fault if a step would affect too many nodes, or stop a
 * process
 */
export async function runOnRunningCluster(
  scenario: Scenario,
  options: StagingOptions,
  print: Print,
): Promise<Shown> {
  const cluster = await RunningCluster.find(options.endpoints);
  await checkSteps(scenario, cluster, options.nodesMax);
  const prefix = `holdfast-chaos/${Date.now()}/`;
  const { writesPerSecond } = scenario;
  await using experiment = await Experiment.on(cluster, { writesPerSecond, prefix });
  let hasExceeded = false;
  for (const step of stepsOf(scenario)) {
    const wait = async (): Promise<void> => {
      hasExceeded = await waitWithinBudgets(experiment, step.forMs, scenario);
    };
    if (step.do === "wait") await wait();
    else await runFault(experiment, step, print, wait);
    if (!hasExceeded) continue;
    print("budget exceeded: all faults were cleared, and the rest of the scenario was skipped");
    break;
  }
  const shown = shownBy(scenario, await experiment.finish());
  await using client = await cluster.connect();
  await client.delete({ prefix });
  return shown;
}

/** Causes a fault, ends it after `wait`, and waits until the nodes have caught up. */
async function runFault(
  experiment: Experiment<Target>,
  step: FaultStep,
  print: Print,
  wait: () => Promise<void> = () => pause(step.forMs),
): Promise<void> {
  const nodes = await targetsOf(experiment.cluster, step.on);
  const fault = nodeFault(step.do === "faults" ? step : step.do, ...nodes);
  await experiment.run([fault], wait, print);
  await experiment.settled(nodes);
}

async function targetsOf(cluster: Target, target: string): Promise<readonly TargetNode[]> {
  const { nodes } = cluster;
  if (target === "all") return nodes;
  if (target === "leader" || target === "follower") {
    const leader = await cluster.leader();
    if (target === "leader") return [leader];
    const followers = nodes.filter((node) => node !== leader);
    return followers.slice(below(new SystemRandom(), followers.length)).slice(0, 1);
  }
  const zone = target.startsWith("zone:") ? target.slice("zone:".length) : undefined;
  const chosen = nodes.filter((node) =>
    zone === undefined ? node.id === target : node.zone === zone,
  );
  if (chosen.length === 0)
    throw new Error(`the cluster has no ${zone === undefined ? "node" : "zone"} ${zone ?? target}`);
  return chosen;
}

function* stepsOf({ steps, repeat }: Scenario): Generator<Scenario["steps"][number]> {
  for (let round = 1; round <= repeat; round++) yield* steps;
}

async function checkSteps(
  { steps }: Scenario,
  cluster: RunningCluster,
  nodesMax = Math.floor((cluster.nodes.length - 1) / 2),
): Promise<void> {
  const problems = [];
  for (const [at, step] of steps.entries()) {
    if (step.do === "wait") continue;
    const path = `steps.${at}`;
    if (step.do !== "faults")
      problems.push({
        path,
        line: undefined,
        expected: "faults or wait on a running cluster",
        found: step.do,
      });
    const affected = (await targetsOf(cluster, step.on)).length;
    if (affected > nodesMax)
      problems.push({
        path,
        line: undefined,
        expected: `no more faulty nodes than --max-nodes, which is ${nodesMax}`,
        found: String(affected),
      });
  }
  if (problems.length > 0) throw new ConfigError("scenario", problems);
}

/** Waits for `ms`, or until a budget is exceeded. Returns whether one is. */
async function waitWithinBudgets(
  { writes }: Experiment<Target>,
  ms: number,
  { budgets: { gapMs = Number.POSITIVE_INFINITY, failedWrites } }: Scenario,
): Promise<boolean> {
  const endsAt = performance.now() + ms;
  for (;;) {
    const now = performance.now();
    const lastAt = writes.acknowledged.at(-1)?.acknowledgedAt ?? now;
    if (now - lastAt > gapMs || writes.failed.length > failedWrites) return true;
    if (now >= endsAt) return false;
    await pause(Math.min(WATCH_MS, endsAt - now));
  }
}

function shownBy({ what, budgets }: Scenario, outcome: Outcome): Shown {
  const { gapMs, p50Ms, p99Ms, failedWrites } = budgets;
  return {
    did: what,
    found: describeOutcome(outcome),
    isCorrect: isCorrect(outcome) && outcome.failed <= failedWrites,
    budgets: [
      ...(gapMs === undefined ? [] : [gapBudget(outcome, gapMs)]),
      ...(p50Ms === undefined
        ? []
        : [{ what: "the median write", ms: outcome.p50Ms, limitMs: p50Ms }]),
      ...(p99Ms === undefined ? [] : [{ what: "write p99", ms: outcome.p99Ms, limitMs: p99Ms }]),
    ],
    outcomes: [outcome],
  };
}
