import { join } from "node:path";
import { SystemRandom } from "@holdfast/base/node";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { filesOf, flipBytes } from "../faults/flip-bytes.ts";
import type { Shown } from "../practice.ts";
import { toleranceOf, untilCaughtUp } from "../target.ts";

const KEYS = 5000;
const VALUE_BYTES = 200;
/** The node verifies its tables at 4 MiB per second, and pauses for 10 s between two rounds. */
const FOUND_MS_MAX = 20_000;
const LIMIT_MS = 90_000;
const TABLE_OF_STATE = /^state\.\d+\/\d+\.ldb$/;

/**
 * Corrupts a table that no client reads. The node must find the corruption by itself, and get a new
 * copy of the data.
 */
export async function showScrubbing(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using client = await cluster.connect({ callTimeoutMs: LIMIT_MS });
  const value = "x".repeat(VALUE_BYTES);
  await Promise.all(Array.from({ length: KEYS }, (_, at) => client.put(`archive/${at}`, value)));
  const [victim] = cluster.others(await cluster.leader());
  if (victim === undefined) throw new Error("there must be three nodes");
  await untilCaughtUp(victim, cluster, LIMIT_MS);
  // When LevelDB opens a store, it writes the rows of its log to a table.
  await victim.stop();
  await victim.start();
  await untilCaughtUp(victim, cluster, LIMIT_MS);

  const corrupted = new Set<string>();
  let corruptedAt = 0;
  await eventually(
    async () => {
      // A compaction may replace a corrupted table before the node verifies it, and the old file
      // may stay.
      const tables = (await filesOf(victim)).filter((path) => TABLE_OF_STATE.test(path));
      if (await hasFoundCorruption(victim)) return true;
      for (const table of tables.filter((path) => !corrupted.has(path))) {
        const flipped = await flipBytes(join(victim.data, table), new SystemRandom());
        if (flipped.length === 0) continue;
        print(`corrupt ${table} on ${victim.id}`);
        corrupted.add(table);
        corruptedAt = performance.now();
      }
      return false;
    },
    { within: LIMIT_MS, what: `${victim.id} finds the corruption` },
  );
  const foundMs = performance.now() - corruptedAt;
  print(`${victim.id} has found the corruption`);
  // LevelDB may have ended the process. A supervisor would start it again.
  await victim.start();
  await untilCaughtUp(victim, cluster, LIMIT_MS);
  await eventually(async () => (await toleranceOf(cluster)).nodes === 1, {
    within: LIMIT_MS,
    what: `${victim.id} votes again`,
  });
  const { entries } = await client.range({ prefix: "archive/" }, { timeoutMs: LIMIT_MS });
  return {
    did: "flip bytes in a table of a running node that no client reads",
    found: `the node detected the corruption and rejoined as a voter with a new copy; ${entries.length} of ${KEYS} keys are present`,
    isCorrect: entries.length === KEYS,
    budgets: [{ what: "until the corruption was detected", ms: foundMs, limitMs: FOUND_MS_MAX }],
    outcomes: [],
  };
}

async function hasFoundCorruption(node: NodeProcess): Promise<boolean> {
  return !node.isRunning || (await node.logged({ code: "store-corrupt" })).length > 0;
}
