import type { Part } from "./parts.ts";
import type { Results, Run } from "./results.ts";

const PART_MINUTES_MAX = 30;
const COMMIT_DIGITS = 12;

/** What some parts have shown for the current commit. */
export interface Status {
  readonly hasPassed: boolean;
  /** The parts without a result. A failed part has one. */
  readonly missing: readonly Part[];
  /** A line with the totals, and one for each part. */
  readonly text: string;
}

export function statusOf(title: string, parts: readonly Part[], results: Results): Status {
  const [head, runs] = [results.head(), results.runs()];
  const latest = parts.flatMap(({ name }) => runs.get(name)?.at(-1) ?? []);
  const missing = parts.filter(({ name }) => !runs.has(name));
  const passed = latest.filter(({ hasPassed }) => hasPassed).length;
  const counts = `${passed} passed, ${latest.length - passed} failed, ${missing.length} missing`;
  const seconds = latest.reduce((sum, run) => sum + run.seconds, 0);
  const lines = [
    `${title} at ${head.slice(0, COMMIT_DIGITS)}: ${counts}; ${minutes(seconds)} recorded`,
    ...parts.map((part) => `  ${lineOf(part, runs.get(part.name) ?? [], head)}`),
  ];
  return { hasPassed: passed === parts.length, missing, text: lines.join("\n") };
}

function lineOf({ name, estimatedMinutes }: Part, runs: readonly Run[], head: string): string {
  const run = runs.at(-1);
  if (run === undefined)
    return `missing: ${name}${estimatedMinutes ? `, estimated at ${estimatedMinutes} min` : ""}`;
  const failures = runs.slice(0, -1).filter(({ hasPassed }) => !hasPassed).length;
  return [
    outcomeOf(run),
    ...(run.commit === head ? [] : [`inherited from ${run.commit.slice(0, COMMIT_DIGITS)}`]),
    ...(failures === 0 ? [] : [`other failed runs: ${failures}`]),
    ...(run.seconds > 60 * PART_MINUTES_MAX ? ["split this part"] : []),
  ].join("; ");
}

export function outcomeOf({ part, hasPassed, seconds }: Run): string {
  return `${hasPassed ? "passed" : "failed"}: ${part}, ${minutes(seconds)}`;
}

function minutes(seconds: number): string {
  return `${(seconds / 60).toFixed(1)} min`;
}
