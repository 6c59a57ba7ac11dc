import { join } from "node:path";
import type { Cell } from "./cells.ts";
import { type CellOptions, type RunResult, runCell } from "./run-cell.ts";
import { type Pair, pairsOf, putRegressions, streamRegressions } from "./verdict.ts";

export interface CellResult {
  readonly cell: string;
  /** The outcomes that count. */
  readonly pairs: readonly Pair[];
  readonly runs: readonly RunResult[];
}

const RUNS_MAX = 3;

/**
 * Runs a cell, and repeats it while only the puts are worse than on etcd. Each store's election
 * takes a random time, which alone changes the count by up to five. A client's puts are worse if
 * they are so in every run. A lost stream counts in any run.
 */
export async function judgeCell(cell: Cell, options: CellOptions): Promise<CellResult> {
  const runs: RunResult[] = [];
  let pairs: readonly Pair[] = [];
  const has = (isWorse: (pair: Pair) => boolean) => judgedPairs(cell, pairs).some(isWorse);
  do {
    const name = `${cell.name.replaceAll("/", "-")}-${runs.length + 1}`;
    const run = await runCell(cell, { ...options, directory: join(options.directory, name) });
    runs.push(run);
    pairs = pairsOf(run.outcomes).map((pair, at) => {
      const earlier = pairs[at];
      return earlier === undefined || hasWorsePuts(earlier) || hasWorseStreams(pair)
        ? pair
        : earlier;
    });
  } while (runs.length < RUNS_MAX && has(hasWorsePuts) && !has(hasWorseStreams));
  return { cell: cell.name, pairs, runs };
}

export function judgedPairs({ fault }: Cell, pairs: readonly Pair[]): readonly Pair[] {
  return pairs.filter(({ holdfast }) => fault.judges?.(holdfast) ?? true);
}

const hasWorsePuts = (pair: Pair): boolean => putRegressions(pair).length > 0;
const hasWorseStreams = (pair: Pair): boolean => streamRegressions(pair).length > 0;
