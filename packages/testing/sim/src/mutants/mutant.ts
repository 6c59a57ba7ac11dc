import type { PlanFocus } from "../plan/plan.ts";

/** A mutant: a change in one place of the source. */
export interface Mutant {
  readonly name: string;
  /**
   * Where such a bug, or the rule that it breaks, is described: an issue, a paper or a decision.
   */
  readonly from?: string;
  /** The source file, below `packages`. */
  readonly file: string;
  /** Must occur exactly once. */
  readonly code: string;
  readonly instead: string;
  /** The invariants that may detect it. */
  readonly seenBy: readonly string[];
  /** The simulator must detect it within this many seeds. */
  readonly seeds: number;
  /** Options for bugs that random plans reach too rarely. */
  readonly focus?: PlanFocus;
  /** Whether its runs have named keyspaces. */
  readonly hasKeyspaces?: boolean;
  /** Whether its runs have small memory budgets and small disks. */
  readonly hasLimits?: boolean;
  /** Whether its runs have value files. */
  readonly hasValueFiles?: boolean;
  /** Whether it is detected so quickly that each run of the slow tests can check it. */
  readonly quick?: boolean;
}

/** What a process needs to insert a mutant. */
export type Patch = Pick<Mutant, "name" | "file" | "code" | "instead">;

/** How long faults occur in each run with a mutant, in simulated ms. */
export const MUTANT_FAULTS_MS = 20_000;

export interface MutantResult {
  readonly name: string;
  /**
   * The first violated invariant, even if `seenBy` of the mutant does not contain it; `undefined`
   * if there was no violation.
   */
  readonly seenBy: string | undefined;
  readonly message: string | undefined;
  /** The number of seeds that were run, including the one with the violation. */
  readonly seeds: number;
}

/**
 * Inserts the bug into the source of its file.
 *
 * @throws if the code does not occur exactly once, because the catalogue is outdated.
 */
export function mutated(source: string, { name, file, code, instead }: Patch): string {
  const [before, after, ...more] = source.split(code);
  if (before === undefined || after === undefined || more.length > 0) {
    const found = source.split(code).length - 1;
    throw new Error(`mutant "${name}": "${code}" occurs ${found} times in ${file}, not once`);
  }
  return before + instead + after;
}
