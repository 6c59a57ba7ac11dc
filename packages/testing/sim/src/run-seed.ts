import type { Millis } from "@holdfast/base";
import { RandomStreams } from "./dice.ts";
import { runProcedures } from "./operator/procedures.ts";
import { runPhases } from "./phases.ts";
import { withBystander } from "./plan/bystander-plan.ts";
import { withGrayFailure } from "./plan/gray-plan.ts";
import { withKeyspaces } from "./plan/keyspace-plan.ts";
import { withLimits } from "./plan/limits-plan.ts";
import { withOperator } from "./plan/operator-plan.ts";
import { drawPlan, type Plan } from "./plan/plan.ts";
import { withQueues } from "./plan/queue-plan.ts";
import { withValueFiles } from "./plan/values-plan.ts";
import type { Settle } from "./settling.ts";
import { type RecordedFault, SimulatedCluster } from "./simulated-cluster.ts";
import { type FoundViolation, foundViolation } from "./violation.ts";

/** How long faults occur, in simulated ms. */
export const FAULTS_MS_DEFAULT: Millis = 40_000;

export interface RunSettings {
  readonly seed: number;
  /**
   * How long faults occur, in simulated ms.
   *
   * @default 40000
   */
  readonly faultsMs?: Millis | undefined;
  /** Runs all promise callbacks between two events. */
  readonly settle: Settle;
  /** Whether the cluster has named keyspaces. */
  readonly hasKeyspaces?: boolean | undefined;
  /** Whether an operator works on the cluster. It then has named keyspaces too. */
  readonly hasOperator?: boolean | undefined;
  /** Whether the machines have little memory and small disks, which clients use up. */
  readonly hasLimits?: boolean | undefined;
  /** Whether a client within its limits runs beside slow background work and filling disks. */
  readonly hasBystander?: boolean | undefined;
  /** Whether one node is slow or half-connected, instead of random faults. */
  readonly hasGrayFailure?: boolean | undefined;
  /** Whether the states keep values in value files. It combines with the other settings. */
  readonly hasValueFiles?: boolean | undefined;
  /** Whether clients add and run jobs. Runs with a bystander or a gray failure ignore it. */
  readonly hasQueues?: boolean | undefined;
  /** Changes the plan of the seed. */
  readonly adjust?: ((plan: Plan) => Plan) | undefined;
  /** Receives each event as text. */
  readonly listener?: ((line: string) => void) | undefined;
  /**
   * The run fails after this many events.
   *
   * @default Infinity
   */
  readonly eventsMax?: number | undefined;
}

export interface RunResult {
  readonly seed: number;
  readonly plan: Plan;
  /** Equal for runs with the same seed, settings and code. */
  readonly hash: string;
  readonly events: number;
  readonly virtualMs: Millis;
  readonly elections: number;
  readonly committed: number;
  readonly uniqueWrites: number;
  /** The number of answered calls for shared keys. */
  readonly sharedCalls: number;
  readonly marks: ReadonlyMap<string, number>;
  readonly faults: readonly RecordedFault[];
  /** When the faults began; `undefined` if the run ended before. */
  readonly faultsFrom: Millis | undefined;
  readonly violation: FoundViolation | undefined;
}

/** Returns the options that a seed determines. */
export function planOf(
  seed: number,
  faultsMs: Millis = FAULTS_MS_DEFAULT,
  kind: Pick<
    RunSettings,
    | "hasKeyspaces"
    | "hasOperator"
    | "hasLimits"
    | "hasBystander"
    | "hasGrayFailure"
    | "hasValueFiles"
    | "hasQueues"
  > = {},
): Plan {
  const streams = new RandomStreams(seed);
  const dice = streams.stream("plan");
  const base = drawPlan(dice, faultsMs);
  // Its own stream, so that a seed keeps its other options.
  const isAppendOnly = streams.stream("append-only").chance(0.25);
  const drawn = { ...base, backup: { ...base.backup, isAppendOnly } };
  const plan = kind.hasValueFiles ? withValueFiles(drawn, streams.stream("values")) : drawn;
  if (kind.hasBystander) return withBystander(plan, dice);
  if (kind.hasGrayFailure) return withGrayFailure(plan, dice);
  const finish = (whole: Plan): Plan => (kind.hasQueues ? withQueues(whole, dice) : whole);
  if (kind.hasLimits) return finish(withLimits(plan, dice));
  if (kind.hasOperator) return finish(withOperator(plan, dice));
  return finish(kind.hasKeyspaces ? withKeyspaces(plan, dice) : plan);
}

/** Simulates one cluster. The seed and the settings determine the whole run. */
export async function runSeed(settings: RunSettings): Promise<RunResult> {
  const { seed, faultsMs = FAULTS_MS_DEFAULT, settle, listener } = settings;
  const { eventsMax = Number.POSITIVE_INFINITY } = settings;
  const drawn = planOf(seed, faultsMs, settings);
  const plan = settings.adjust?.(drawn) ?? drawn;
  const cluster = new SimulatedCluster({ seed, plan, settle, listener, eventsMax });
  const violation = await runUntilViolation(cluster);
  const { timeline, trace, marks, clients } = cluster;
  const agreement = cluster.hasOperator ? cluster.generations : cluster.agreement;
  const { uniqueWrites, history } = clients;
  return {
    seed,
    plan,
    hash: trace.hash,
    events: timeline.events,
    virtualMs: timeline.now,
    elections: agreement.elections,
    committed: agreement.applied,
    uniqueWrites: uniqueWrites.size,
    sharedCalls: history.answered,
    marks: marks.counts,
    faults: cluster.faults,
    faultsFrom: cluster.faultsFrom,
    violation,
  };
}

async function runUntilViolation(cluster: SimulatedCluster): Promise<FoundViolation | undefined> {
  try {
    await (cluster.hasOperator ? runProcedures : runPhases)(cluster);
    return undefined;
  } catch (error) {
    return foundViolation(error, cluster.trace);
  }
}
