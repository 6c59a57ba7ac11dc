import { join } from "node:path";
import { SystemRandom } from "@holdfast/base/node";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { filesOf, flipBytes } from "../faults/flip-bytes.ts";
import type { Shown } from "../practice.ts";
import { toleranceOf } from "../target.ts";

const KEYS = 5000;
const VALUE_BYTES = 200;
/** The node verifies its tables at 4 MiB per second, and pauses for 10 s between two rounds. */
const FOUND_MS_MAX = 20_000;
const LIMIT_MS = 90_000;

/** Damages a table that no client reads. The node must find the damage by itself, and get a new copy of the data. */
export async function showScrubbing(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster();
  await using client = await cluster.connect({ callTimeoutMs: LIMIT_MS });
  const value = "x".repeat(VALUE_BYTES);
  await Promise.all(Array.from({ length: KEYS }, (_, at) => client.put(`archive/${at}`, value)));
  const [victim] = cluster.others(await cluster.leader());
  if (victim === undefined) throw new Error("there must be three nodes");
  // When LevelDB opens a store, it writes the rows of its log to a table.
  await victim.stop();
  await victim.start();
  const canLoseOne = async (): Promise<boolean> => (await toleranceOf(cluster)).nodes === 1;
  await eventually(canLoseOne, { within: LIMIT_MS, what: `${victim.id} votes` });

  let damaged = "";
  let damagedAt = 0;
  await eventually(
    async () => {
      const tables = (await filesOf(victim)).filter((path) => path.endsWith(".ldb"));
      const [table] = tables;
      // LevelDB may have replaced the damaged table before the node verified it.
      if (table !== undefined && !tables.includes(damaged) && !(await hasFoundDamage(victim))) {
        print(`damage ${table} of ${victim.id}`);
        damaged = table;
        damagedAt = performance.now();
        await flipBytes(join(victim.data, table), new SystemRandom());
      }
      return hasFoundDamage(victim);
    },
    { within: LIMIT_MS, what: `${victim.id} finds the damage` },
  );
  const foundMs = performance.now() - damagedAt;
  print(`${victim.id} has found the damage`);
  // LevelDB may have ended the process. A supervisor would start it again.
  await victim.start();
  await eventually(async () => (await victim.status()).kind === "up" && (await canLoseOne()), {
    within: LIMIT_MS,
    what: `${victim.id} votes again`,
  });
  const { entries } = await client.range({ prefix: "archive/" }, { timeoutMs: LIMIT_MS });
  return {
    did: "flip bytes in a table of a running node that no client reads",
    found: `the node found the damage and votes again with a new copy; ${entries.length} of ${KEYS} keys are there`,
    isCorrect: entries.length === KEYS,
    budgets: [{ what: "until the node found the damage", ms: foundMs, limitMs: FOUND_MS_MAX }],
    outcomes: [],
  };
}

async function hasFoundDamage(node: NodeProcess): Promise<boolean> {
  return !node.isRunning || (await node.logs()).includes("so the node stops serving clients");
}
