import type { Outcome } from "./outcome.ts";

/** A practice of fault tolerance or resilience, with the run that shows it. */
export interface Practice {
  /** For `--only`. */
  readonly id: string;
  readonly name: string;
  readonly run: (print: (line: string) => void) => Promise<Shown>;
}

/** What a practice's run has shown. */
export interface Shown {
  /** What was done to the cluster. */
  readonly did: string;
  /** What the checks have found. */
  readonly found: string;
  /**
   * Whether no write was lost, no response was wrong, and no request failed that should have
   * succeeded.
   */
  readonly isCorrect: boolean;
  /** Limits on times, which depend on the speed of the machine, and on rates, which must not. */
  readonly budgets: readonly Budget[];
  /** The runs under load, for the charts of the page. */
  readonly outcomes: readonly Outcome[];
}

/** A measured time or rate, and its limit. */
export type Budget = { readonly what: string } & (
  | { readonly ms: number; readonly limitMs: number }
  | { readonly perSecond: number; readonly limitPerSecond: number }
);

export type Verdict = "PASS" | "FAIL";

/** The result of one practice. */
export interface PracticeLine {
  readonly id: string;
  readonly practice: string;
  readonly verdict: Verdict;
  readonly seconds: number;
  readonly shown: Shown | undefined;
  /** Why the run itself failed. */
  readonly failure: string | undefined;
}

/**
 * Runs a practice or a scenario, and judges it. `print` receives each step.
 * Rejects if the run itself fails.
 */
export async function runPractice(
  { id, name, run }: Practice,
  print: (line: string) => void,
): Promise<PracticeLine> {
  const startedAt = performance.now();
  const shown = await run(print);
  const seconds = Math.round((performance.now() - startedAt) / 1000);
  const verdict = hasPassed(shown) ? "PASS" : "FAIL";
  return { id, practice: name, verdict, seconds, shown, failure: undefined };
}

/** Whether the result was correct and within every budget. */
function hasPassed({ isCorrect, budgets }: Shown): boolean {
  return (
    isCorrect &&
    budgets.every((budget) => {
      const { value, limit } = valuesOf(budget);
      return value <= limit;
    })
  );
}

export function describeBudget(budget: Budget): string {
  const { value, limit, unit } = valuesOf(budget);
  return `${budget.what}: ${count(value)} ${unit} of at most ${count(limit)} ${unit}`;
}

function valuesOf(budget: Budget) {
  if ("ms" in budget) return { value: budget.ms, limit: budget.limitMs, unit: "ms" };
  return { value: budget.perSecond, limit: budget.limitPerSecond, unit: "per second" };
}

/** An integer with separators. */
export function count(value: number): string {
  return Math.round(value).toLocaleString("en");
}

/** Whether nothing was lost and every response was right. */
export function isCorrect({ lost, violation }: Outcome): boolean {
  return lost === 0 && violation === undefined;
}

export function gapBudget({ longestGapMs }: Outcome, limitMs: number): Budget {
  return { what: "longest write outage", ms: longestGapMs, limitMs };
}

export function describeOutcome(outcome: Outcome): string {
  const { acknowledged, failed, lost, violation, checked } = outcome;
  const verdict = violation?.split("\n")[0] ?? `${count(checked)} calls are linearizable`;
  return `${count(acknowledged)} writes, ${count(failed)} failed, ${count(lost)} lost; ${verdict}`;
}
