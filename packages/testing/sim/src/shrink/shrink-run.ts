import { type RunResult, type RunSettings, runSeed } from "../run-seed.ts";
import type { FoundViolation } from "../violation.ts";
import type { Candidate } from "./plan-file.ts";
import { SIMPLIFICATIONS } from "./simplifications.ts";

export const SHRINK_RUNS_MAX = 3_000;

export interface ShrinkSettings extends Pick<RunSettings, "settle"> {
  /** @default SHRINK_RUNS_MAX */
  readonly runsMax?: number | undefined;
  /** Whether the time limit is reached. */
  readonly isOver?: (() => boolean) | undefined;
  /** Called after each run of a simplified plan. */
  readonly progress?: ((runs: number, smallest: Candidate) => void) | undefined;
}

export interface Shrunk {
  readonly smallest: Candidate;
  readonly run: RunResult;
  readonly violation: FoundViolation;
  readonly runs: number;
  /** The successful simplifications in order, with repetitions. */
  readonly simplifications: readonly string[];
  /** The limit that ended the search, if any. */
  readonly endedBy: "runs" | "time" | undefined;
}

/**
 * How many other seeds are tried with each plan. The next number is used when no plan fails any
 * more with the one before.
 */
const OTHER_SEED_COUNTS = [1, 3, 10] as const;

/**
 * Simplifies the plan of a failing run, step by step, as long as the same invariant fails within
 * the same number of events. The result depends only on the candidate and the settings, unless the
 * time limit ends the search.
 */
export async function shrinkRun(from: Candidate, settings: ShrinkSettings): Promise<Shrunk> {
  const first = await runPlan(from, settings);
  const { violation } = first;
  if (violation === undefined) {
    throw new Error(`nothing to shrink: seed ${from.seed} violates no invariant`);
  }
  return new Shrinking(from, first, violation, settings).run();
}

class Shrinking {
  readonly #settings: ShrinkSettings;
  readonly #applied: string[] = [];
  readonly #eventsMax: number;
  #smallest: Candidate;
  #smallestRun: RunResult;
  #violation: FoundViolation;
  #runs = 1;

  constructor(
    from: Candidate,
    first: RunResult,
    violation: FoundViolation,
    settings: ShrinkSettings,
  ) {
    this.#settings = settings;
    this.#eventsMax = first.events;
    this.#smallest = from;
    this.#smallestRun = first;
    this.#violation = violation;
  }

  async run(): Promise<Shrunk> {
    await this.#dropLaterFaults();
    for (const otherSeeds of OTHER_SEED_COUNTS) {
      // A simplification may make an earlier one possible.
      while (await this.#simplify(otherSeeds));
      if (this.#endedBy() !== undefined) break;
    }
    return {
      smallest: this.#smallest,
      run: this.#smallestRun,
      violation: this.#violation,
      runs: this.#runs,
      simplifications: this.#applied,
      endedBy: this.#endedBy(),
    };
  }

  /**
   * Tries each simplification, and successful ones repeatedly. Returns whether another round may
   * help.
   */
  async #simplify(otherSeeds: number): Promise<boolean> {
    const before = this.#applied.length;
    for (const { name, apply } of SIMPLIFICATIONS) {
      for (let plan = apply(this.#smallest.plan); plan !== undefined;) {
        if (!(await this.#keepIfAnyFails({ ...this.#smallest, plan }, otherSeeds))) break;
        this.#applied.push(name);
        await this.#dropLaterFaults();
        plan = apply(this.#smallest.plan);
      }
    }
    return this.#applied.length > before && this.#endedBy() === undefined;
  }

  #endedBy(): "runs" | "time" | undefined {
    const { runsMax = SHRINK_RUNS_MAX, isOver } = this.#settings;
    if (this.#runs >= runsMax) return "runs";
    return isOver?.() === true ? "time" : undefined;
  }

  /** Keeps the candidate if the same invariant fails with its seed or one of the next ones. */
  async #keepIfAnyFails(candidate: Candidate, otherSeeds: number): Promise<boolean> {
    for (let other = 0; other <= otherSeeds; other++) {
      if (this.#endedBy() !== undefined) return false;
      if (await this.#keepIfFails({ ...candidate, seed: candidate.seed + other })) return true;
    }
    return false;
  }

  async #keepIfFails(candidate: Candidate): Promise<boolean> {
    // A longer run is not simpler, even if it violates the same invariant.
    const run = await runPlan(candidate, this.#settings, this.#eventsMax);
    this.#runs++;
    const { violation } = run;
    const isSame = violation?.invariant === this.#violation.invariant;
    if (isSame) {
      this.#smallest = candidate;
      this.#smallestRun = run;
      this.#violation = violation;
    }
    this.#settings.progress?.(this.#runs, this.#smallest);
    return isSame;
  }

  /** Removes the faults that would follow the violation. */
  async #dropLaterFaults(): Promise<void> {
    const { virtualMs, faultsFrom = virtualMs } = this.#smallestRun;
    const { plan } = this.#smallest;
    const faultsMs = Math.max(0, Math.ceil(virtualMs - faultsFrom));
    if (faultsMs < plan.faultsMs) {
      await this.#keepIfAnyFails({ ...this.#smallest, plan: { ...plan, faultsMs } }, 0);
    }
  }
}

function runPlan(
  { seed, plan }: Candidate,
  { settle }: ShrinkSettings,
  eventsMax?: number,
): Promise<RunResult> {
  return runSeed({ seed, adjust: () => plan, settle, eventsMax });
}
