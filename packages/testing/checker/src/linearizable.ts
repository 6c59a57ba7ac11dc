import { type Counterexample, counterexampleOf } from "./counterexample.ts";
import type { History, Model } from "./model.ts";
import { PartitionSearch } from "./partition-search.ts";
import { partitionsOf } from "./sorted-partition.ts";

/** Limits for one check. */
export interface SearchBudget {
  /** Calls of the model's `step`, over all partitions. */
  readonly stepsMax: number;
  /** The approximate memory of all running searches. */
  readonly memoryBytesMax: number;
}

/** Enough for a few seconds of search, within Node's default heap. */
export const SEARCH_BUDGET: SearchBudget = Object.freeze({
  stepsMax: 20_000_000,
  memoryBytesMax: 512 * 1024 * 1024,
});

export type Verdict = (LegalVerdict | IllegalVerdict | UndecidedVerdict) & {
  readonly operations: number;
  readonly partitions: number;
  /** Calls of the model's `step`. */
  readonly steps: number;
};

interface LegalVerdict {
  readonly kind: "legal";
}

interface IllegalVerdict {
  readonly kind: "illegal";
  /** The counterexample of one partition. Other partitions may be illegal too. */
  readonly counterexample: Counterexample;
}

/**
 * The check reached a limit. A test should treat this as a failure, because the history is too hard
 * to check.
 */
interface UndecidedVerdict {
  readonly kind: "unknown";
  readonly exhausted: keyof SearchBudget;
  /** Partitions without a verdict. */
  readonly undecided: readonly string[];
}

/** Steps for each partition in the first round. Each round doubles them. */
const FIRST_TURN_STEPS = 2000;

/**
 * Checks whether a history is linearizable: the operations could have taken effect one by one, each
 * between its call and its return, as the model defines (Herlihy and Wing 1990).
 *
 * Each round gives all partitions some steps, and the first illegal partition ends the check. An
 * illegal partition is often found quickly, while a legal one may be too hard to finish. If the
 * memory limit is reached, the check drops the largest search and continues with the others.
 */
export function checkLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  budget: Partial<SearchBudget> = {},
): Verdict {
  const { stepsMax, memoryBytesMax } = { ...SEARCH_BUDGET, ...budget };
  const partitions = partitionsOf(model, history);
  const inFlight = new Set(partitions.map((partition) => new PartitionSearch(model, partition)));
  const givenUp: string[] = [];
  let steps = 0;
  const figures = () => ({ operations: history.length, partitions: partitions.length, steps });
  for (let turn = FIRST_TURN_STEPS; inFlight.size > 0; turn *= 2) {
    for (const search of inFlight) {
      if (steps >= stepsMax) {
        const undecided = [...givenUp, ...[...inFlight].map(nameOf)];
        return { kind: "unknown", exhausted: "stepsMax", undecided, ...figures() };
      }
      const before = search.steps;
      search.run(Math.min(turn, stepsMax - steps));
      steps += search.steps - before;
      if (search.verdict === "illegal") {
        return { kind: "illegal", counterexample: counterexampleOf(model, search), ...figures() };
      }
      if (search.verdict === "legal") inFlight.delete(search);
      givenUp.push(...giveUpLargest(inFlight, memoryBytesMax));
    }
  }
  return givenUp.length === 0
    ? { kind: "legal", ...figures() }
    : { kind: "unknown", exhausted: "memoryBytesMax", undecided: givenUp, ...figures() };
}

type AnySearch = Pick<PartitionSearch<unknown, unknown, unknown>, "bytes" | "partition">;

/**
 * Drops searches until the rest fit into the limit. Returns the names of the dropped partitions.
 */
function giveUpLargest<Search extends AnySearch>(
  inFlight: Set<Search>,
  bytesMax: number,
): readonly string[] {
  const dropped: string[] = [];
  let bytes = 0;
  for (const search of inFlight) bytes += search.bytes;
  while (bytes > bytesMax) {
    const [largest] = [...inFlight].sort((a, b) => b.bytes - a.bytes);
    if (largest === undefined) break;
    bytes -= largest.bytes;
    inFlight.delete(largest);
    dropped.push(nameOf(largest));
  }
  return dropped;
}

function nameOf({ partition }: AnySearch): string {
  return partition.name;
}
