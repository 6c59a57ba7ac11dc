import { existsSync } from "node:fs";
import { parseArgs } from "node:util";
import { SeededRandom } from "@holdfast/base";
import { startCluster } from "@holdfast/testkit";
import { pauseNodes } from "./pause-nodes.ts";
import { measureRequests, PAUSE_MS_MAX } from "./request-pauses.ts";

const USAGE = `npm run pauses -- [--node PATH]
npm run pauses -- --minutes N [--node PATH] [--nodes N] [--shortest MS] [--longest MS] [--within MS] [--seed S]

Without --minutes: checks that large requests hold the event loop for at most ${PAUSE_MS_MAX} ms of CPU time. Needs Linux.
With --minutes: pauses random nodes of a cluster, and checks that every node answers soon after it continues.
Ends with status 1 if a check fails. Needs the built command (npm run build).

  --minutes N    duration of the run
  --node PATH    the Node.js that runs the nodes (default: the one that runs this)
  --nodes N      nodes of the cluster (default 3)
  --shortest MS  the shortest pause (default 2000)
  --longest MS   the longest pause (default 35000)
  --within MS    how soon each node must answer (default 5000)
  --seed S       seed of the random numbers (default: from the clock; printed)`;

const USAGE_ERROR = 64;
/** Long enough for busy machines. */
const START_WITHIN_MS = 60_000;

/** Runs `npm run pauses`. Resolves with the exit status. */
export async function main(args: readonly string[]): Promise<number> {
  const { values: given } = parseArgs({
    args: [...args],
    options: {
      minutes: { type: "string" },
      node: { type: "string", default: process.execPath },
      nodes: { type: "string", default: "3" },
      shortest: { type: "string", default: "2000" },
      longest: { type: "string", default: "35000" },
      within: { type: "string", default: "5000" },
      seed: { type: "string", default: String(Date.now() % 2 ** 31) },
      help: { type: "boolean", default: false },
    },
  });
  const [minutes = 0, ...counts] = [
    given.minutes,
    given.nodes,
    given.shortest,
    given.longest,
    given.within,
    given.seed,
  ].map(Number);
  const [nodes = 0, shortestMs = 0, longestMs = 0, answerWithinMs = 0, seed = 0] = counts;
  const isUsable =
    (given.minutes === undefined || minutes > 0) &&
    counts.every((value) => Number.isSafeInteger(value) && value >= 0) &&
    nodes > 0 &&
    shortestMs <= longestMs &&
    existsSync(given.node);
  if (given.help || !isUsable) {
    print(USAGE);
    return given.help ? 0 : USAGE_ERROR;
  }
  if (given.minutes === undefined) return (await measureRequests(given.node, print)) ? 0 : 1;
  print(`seed ${seed}, nodes run ${given.node}`);
  await using cluster = await startCluster({ nodes, program: given.node, within: START_WITHIN_MS });
  const report = await pauseNodes(cluster, {
    forMs: minutes * 60_000,
    shortestMs,
    longestMs,
    answerWithinMs,
    random: new SeededRandom(seed),
    onPause: ({ nodes: paused, pausedMs, answeredMs, failures }) => {
      print(
        `${paused.join(" ").padEnd(12)} paused ${String(pausedMs).padStart(5)} ms, ${failures.length === 0 ? `all answered after ${answeredMs} ms` : "not all answered in time"}`,
      );
      for (const failure of failures) print(`FAILED ${failure}`);
    },
  });
  const { pauses, puts, worstMs, failures } = report;
  print(
    `${pauses} pauses, ${puts} puts in the meantime, slowest answer after ${worstMs} ms, ${failures.length} failures`,
  );
  if (failures.length > 0) print(await cluster.lastLogLines());
  return failures.length === 0 ? 0 : 1;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
