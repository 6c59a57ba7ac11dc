import {
  BYSTANDER_SITUATIONS,
  GRAY_SITUATIONS,
  KEYSPACE_SITUATIONS,
  LIMIT_SITUATIONS,
  OPERATOR_SITUATIONS,
  QUEUE_SITUATIONS,
  SITUATIONS,
} from "./marks.ts";
import { FAULTS_MS_DEFAULT, type RunResult } from "./run-seed.ts";

/** Totals of many runs, as plain data for other processes. */
export interface RunStats {
  runs: number;
  /** Those of the runs that had named keyspaces. */
  keyspaceRuns: number;
  /** Those that had an operator. They do not count as `keyspaceRuns`. */
  operatorRuns: number;
  /** Those that had limits. They count as neither. */
  limitRuns: number;
  bystanderRuns: number;
  grayRuns: number;
  /** Those that had queues, beside any other mode. */
  queueRuns: number;
  events: number;
  virtualMs: number;
  elections: number;
  committed: number;
  violations: number;
  /** The number of runs that reached each situation. */
  marks: Record<string, number>;
}

export function emptyRunStats(): RunStats {
  return {
    runs: 0,
    keyspaceRuns: 0,
    operatorRuns: 0,
    limitRuns: 0,
    bystanderRuns: 0,
    grayRuns: 0,
    queueRuns: 0,
    events: 0,
    virtualMs: 0,
    elections: 0,
    committed: 0,
    violations: 0,
    marks: {},
  };
}

export function countRun(figures: RunStats, run: RunResult): void {
  addRunStats(figures, {
    runs: 1,
    keyspaceRuns: Number(flagOf(run.plan) === " --keyspaces"),
    operatorRuns: Number(run.plan.procedures !== ""),
    limitRuns: Number(run.plan.writeBytes > 0),
    bystanderRuns: Number(run.plan.pressures !== ""),
    grayRuns: Number(run.plan.grayFault !== ""),
    queueRuns: run.plan.workload.queueWorkers ? 1 : 0,
    events: run.events,
    virtualMs: run.virtualMs,
    elections: run.elections,
    committed: run.committed,
    violations: run.violation === undefined ? 0 : 1,
    marks: Object.fromEntries([...run.marks.keys()].map((situation) => [situation, 1])),
  });
}

export function addRunStats(figures: RunStats, { marks, ...totals }: RunStats): void {
  for (const name of Object.keys(totals) as (keyof typeof totals)[]) figures[name] += totals[name];
  for (const [situation, runs] of Object.entries(marks)) {
    figures.marks[situation] = (figures.marks[situation] ?? 0) + runs;
  }
}

/** Situations that no run reached. */
export function missedSituations(figures: RunStats): readonly string[] {
  return situationsOf(figures).filter((situation) => figures.marks[situation] === undefined);
}

function situationsOf({
  runs,
  keyspaceRuns,
  operatorRuns,
  limitRuns,
  bystanderRuns,
  grayRuns,
  queueRuns,
}: RunStats): readonly string[] {
  return [
    ...(runs === 0 || runs > keyspaceRuns + operatorRuns + limitRuns + bystanderRuns + grayRuns
      ? SITUATIONS
      : []),
    ...(keyspaceRuns > 0 ? KEYSPACE_SITUATIONS : []),
    ...(operatorRuns > 0 ? OPERATOR_SITUATIONS : []),
    ...(limitRuns > 0 ? LIMIT_SITUATIONS : []),
    ...(bystanderRuns > 0 ? BYSTANDER_SITUATIONS : []),
    ...(grayRuns > 0 ? GRAY_SITUATIONS : []),
    ...(queueRuns > 0 ? QUEUE_SITUATIONS : []),
  ];
}

function flagOf({
  keyspaces,
  procedures,
  pressures,
  grayFault,
  writeBytes,
}: RunResult["plan"]): string {
  if (pressures !== "") return " --bystander";
  if (grayFault !== "") return " --gray";
  if (writeBytes > 0) return " --limits";
  if (procedures !== "") return " --operator";
  return keyspaces > 0 ? " --keyspaces" : "";
}

/** The last line of a command's output. */
export function summaryLine(figures: RunStats, seconds: number): string {
  const { runs, events, violations, virtualMs } = figures;
  const situations = situationsOf(figures).length;
  const reached = situations - missedSituations(figures).length;
  const perSecond = (all: number): number => (seconds > 0 ? Math.round(all / seconds) : 0);
  return [
    `${violations === 0 ? "ok" : "FAILED"}: ${count(runs, "seed")}`,
    count(events, "event"),
    `${grouped(perSecond(events))} events/s`,
    `${(virtualMs / 3_600_000).toFixed(2)} simulated hours`,
    `${grouped(perSecond(virtualMs / 1000))} simulated s/s`,
    count(figures.elections, "election"),
    count(figures.committed, "committed entry", "committed entries"),
    count(violations, "violation"),
    `marks ${reached}/${situations}`,
  ].join(", ");
}

const EVENTS_SHOWN = 60;

/** The command that repeats a run. */
export function replayOf({ seed, plan }: RunResult): string {
  const faults = plan.faultsMs === FAULTS_MS_DEFAULT ? "" : ` --faults-ms ${plan.faultsMs}`;
  const values = plan.values === undefined ? "" : " --values";
  const queues = plan.workload.queueWorkers ? " --queues" : "";
  return `npm run sim -- --seed ${seed}${flagOf(plan)}${values}${queues}${faults}`;
}

/** Describes a violation, with the last events and the command that repeats the run. */
export function violationReport(run: RunResult, replay: string = replayOf(run)): string {
  const { violation, seed, plan, events, virtualMs } = run;
  if (violation === undefined) return "";
  return [
    `violation at seed ${seed}, event ${events}, ${virtualMs.toFixed(2)} ms`,
    `  ${violation.message}`,
    `last events:`,
    ...violation.events.slice(-EVENTS_SHOWN).map((line) => `  ${line}`),
    `options: ${JSON.stringify(plan)}`,
    ...(violation.stack === undefined ? [] : [violation.stack]),
    `replay:  ${replay} --verbose`,
    "",
  ].join("\n");
}

function count(number: number, one: string, many = `${one}s`): string {
  return `${grouped(number)} ${number === 1 ? one : many}`;
}

function grouped(number: number): string {
  return number.toString().replace(/\B(?=(\d{3})+$)/g, ",");
}
