import type { Figures, Pair } from "./cases.ts";
import type { LoadProcess } from "./load-process.ts";
import type { LoadReport } from "./overload/find-peak.ts";
import { median } from "./report.ts";

/**
 * The longest turn. Each turn begins and ends without requests in flight, so it must be much longer
 * than a request takes.
 */
const TURN_SECONDS_MAX = 1;
/**
 * The election timeout of clusters that take turns. It must exceed the turn of the other cluster.
 */
export const TURNS_ELECTION_TIMEOUT_MS = 5_000;

/** A cluster, and the program that loads it. */
export interface Side {
  readonly nodes: readonly { readonly pid: number | undefined }[];
  readonly clients: LoadProcess;
}

/**
 * Loads each of two clusters for `seconds`, in short turns, so that changes in the speed of a
 * shared machine affect both alike. The waiting cluster and its clients are paused (SIGSTOP), so
 * that its background work, such as a compaction, takes time from its own turns only.
 */
export async function takeTurns(
  [baseline, candidate]: readonly [Side, Side],
  load: string,
  seconds: number,
): Promise<Pair> {
  const turns = Math.ceil(seconds / TURN_SECONDS_MAX);
  const runTurn = async (side: Side, waiting: Side): Promise<LoadReport> => {
    signal(waiting, "SIGSTOP");
    try {
      return await side.clients.run(load, seconds / turns);
    } finally {
      signal(waiting, "SIGCONT");
    }
  };
  const ofBaseline: LoadReport[] = [];
  const ofCandidate: LoadReport[] = [];
  for (let turn = 0; turn < turns; turn++) {
    ofBaseline.push(await runTurn(baseline, candidate));
    ofCandidate.push(await runTurn(candidate, baseline));
  }
  return { baseline: total(ofBaseline), candidate: total(ofCandidate) };
}

function signal({ clients, nodes }: Side, name: NodeJS.Signals): void {
  for (const { pid } of [clients, ...nodes]) if (pid !== undefined) process.kill(pid, name);
}

/** The rate of all turns together, and the median of their latencies. */
function total(turns: readonly LoadReport[]): Figures {
  const sum = (of: (turn: LoadReport) => number): number =>
    turns.reduce((before, turn) => before + of(turn), 0);
  return {
    answered: sum(({ answered, seconds }) => answered * seconds) / sum(({ seconds }) => seconds),
    p50Ms: median(turns.map(({ p50Ms }) => p50Ms)),
    p99Ms: median(turns.map(({ p99Ms }) => p99Ms)),
    failed: sum(({ failed }) => failed),
  };
}
