import { readFileSync, writeFileSync } from "node:fs";
import {
  describeCluster,
  FAULT_KINDS,
  focused,
  MUTANT_FAULTS_MS,
  MUTANTS,
  machinesIn,
  type Plan,
  parsePlanFile,
  planFile,
  type RunResult,
  replayOf,
  runSeed,
  type Shrunk,
  shrinkRun,
  violationReport,
} from "../index.ts";
import { settle } from "./settle.ts";
import { UsageError } from "./usage.ts";

export interface Examination {
  /** `undefined` if `plan` names a plan file. */
  readonly seed: number | undefined;
  readonly plan: string | undefined;
  /** The mutant of this process, if any. */
  readonly mutant: string | undefined;
  readonly faultsMs: number | undefined;
  readonly hasKeyspaces: boolean;
  readonly hasOperator: boolean;
  readonly hasLimits: boolean;
  readonly hasBystander: boolean;
  readonly hasGrayFailure: boolean;
  readonly hasValueFiles: boolean;
  readonly hasQueues: boolean;
  readonly isVerbose: boolean;
  /** The file for the plan of a simpler run. */
  readonly shrink: string | undefined;
  readonly shrinkSeconds: number;
}

const PROGRESS_MS = 10_000;
const FAULTS_PRINTED = 60;

/**
 * Runs one seed or plan, and simplifies it if requested. Returns whether it violated no invariant.
 */
export async function examineRun(examination: Examination): Promise<boolean> {
  const { plan, shrink, mutant } = examination;
  const withMutant = mutant === undefined ? "" : ` --mutant ${mutant}`;
  const first = await runFirst(examination);
  const { violation, events, virtualMs, hash } = first;
  const replay =
    plan === undefined
      ? `${replayOf(first)}${withMutant}`
      : `npm run sim -- --plan ${plan}${withMutant}`;
  if (violation === undefined) {
    const seconds = (virtualMs / 1000).toFixed(1);
    print(`ok: no violation in ${events} events, ${seconds} simulated s, trace ${hash}`);
  } else print(violationReport(first, replay));
  if (shrink !== undefined) {
    if (violation === undefined) throw new UsageError("--shrink needs a run with a violation");
    const shrunk = await shrinkFor(examination.shrinkSeconds, first);
    writeFileSync(shrink, planFile(shrunk.smallest));
    printShrunk(first, shrunk);
    print(`replay:  npm run sim -- --plan ${shrink}${withMutant}`);
  }
  return violation === undefined;
}

function runFirst({
  seed,
  plan: path,
  mutant,
  faultsMs,
  hasKeyspaces,
  hasOperator,
  hasLimits,
  hasBystander,
  hasGrayFailure,
  hasValueFiles,
  hasQueues,
  isVerbose,
}: Examination) {
  const settings = { settle, listener: isVerbose ? print : undefined };
  if (path !== undefined) {
    const { seed, plan } = parsePlanFile(readFileSync(path, "utf8"));
    return runSeed({ ...settings, seed, adjust: () => plan });
  }
  const planted = MUTANTS.find(({ name }) => name === mutant);
  const focus = planted?.focus;
  return runSeed({
    ...settings,
    seed: seed ?? 0,
    hasKeyspaces: hasKeyspaces || planted?.hasKeyspaces,
    hasLimits: hasLimits || planted?.hasLimits,
    hasValueFiles: hasValueFiles || planted?.hasValueFiles,
    hasQueues,
    hasOperator: hasOperator || focus?.procedures !== undefined,
    hasBystander: hasBystander || focus?.pressures !== undefined,
    hasGrayFailure: hasGrayFailure || focus?.grayFault !== undefined,
    faultsMs: faultsMs ?? (mutant === undefined ? undefined : MUTANT_FAULTS_MS),
    adjust: focus && ((drawn: Plan) => focused(drawn, focus)),
  });
}

function shrinkFor(seconds: number, run: RunResult): Promise<Shrunk> {
  const end = performance.now() + seconds * 1000;
  let printedAt = performance.now();
  return shrinkRun(run, {
    settle,
    isOver: () => performance.now() >= end,
    progress: (runs, { plan }) => {
      if (performance.now() - printedAt < PROGRESS_MS) return;
      printedAt = performance.now();
      print(`${runs} runs: ${describeCluster(plan)}, ${countKinds(plan)} kinds of faults`);
    },
  });
}

function printShrunk(before: RunResult, { run: after, ...shrunk }: Shrunk): void {
  const [old, plan] = [before.plan, after.plan];
  const row = (name: string, from: number, to: number): string =>
    `  ${name.padEnd(18)} ${from.toFixed(0).padStart(7)} → ${to.toFixed(0)}`;
  const limit = shrunk.endedBy === undefined ? "" : ` (stopped by the limit for ${shrunk.endedBy})`;
  const { faults } = after;
  const more = faults.length - FAULTS_PRINTED;
  print(
    [
      `simplified in ${shrunk.runs} runs${limit}`,
      row("nodes", machinesIn(old), machinesIn(plan)),
      row("kinds of faults", countKinds(old), countKinds(plan)),
      row("faults", before.faults.length, faults.length),
      row("events", before.events, after.events),
      row("simulated ms", before.virtualMs, after.virtualMs),
      faults.length === 0 ? "no faults" : "faults:",
      ...faults
        .slice(0, FAULTS_PRINTED)
        .map(({ at, text }) => `  ${at.toFixed(1).padStart(9)} ms  ${text}`),
      ...(more > 0 ? [`  and ${more} more`] : []),
      `violation: ${shrunk.violation.message}`,
    ].join("\n"),
  );
}

function countKinds({ faults }: Plan): number {
  return FAULT_KINDS.filter((kind) => faults[kind] !== undefined).length;
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
