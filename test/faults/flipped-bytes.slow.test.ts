import { dirname, join } from "node:path";
import { below, SeededRandom } from "@holdfast/base";
import { filesOf, flipBytes, kindOf, UniqueWrites } from "@holdfast/chaos";
import { LevelManifest } from "@holdfast/storage";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { beforeAll, expect, test } from "vitest";
import { untilVoter } from "../operations/operator.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";
import { KnownKeys } from "./known-keys.ts";

/**
 * `npm run test:release` corrupts a file of each kind, in all cases. CI corrupts one random file.
 */
const IS_RELEASE = process.env["TESTS"] === "release";
const SEED = Number(process.env["SEED"] ?? 1);
const TABLE_OF_STATE = /^state\.\d+\/\d+\.ldb$/;
const READS = 20;
const ANSWERS_WITHIN_MS = 30_000;
/** The node verifies its tables at 4 MiB per second, and pauses for 10 s between two rounds. */
const FOUND_WITHIN_MS = 30_000;
const cluster = sharedCluster({ expectsErrors: true });
const random = new SeededRandom(SEED);
// The readers have their own random numbers: how many reads there are depends on the machine.
const known = new KnownKeys(new SeededRandom(SEED));

beforeAll(async () => {
  await using client = await cluster().connect({ callTimeoutMs: 60_000 });
  await known.write(client);
  // When LevelDB opens a store, it writes the rows of its log to tables.
  for (const node of cluster().nodes) {
    await untilAllCaughtUp(cluster());
    await node.stop();
    await node.start();
  }
  await untilAllCaughtUp(cluster());
});

const CASES = [
  { role: "leader", state: "running" },
  { role: "follower", state: "stopped" },
  { role: "leader", state: "stopped" },
  { role: "follower", state: "running" },
] as const;

test.for(IS_RELEASE ? CASES : CASES.slice(0, 1))(
  "20 flipped bytes in a file of a $state $role cause no wrong response and no rejected write, and the node votes again",
  { timeout: IS_RELEASE ? 1_200_000 : 120_000 },
  async ({ role, state }) => {
    await using writes = new UniqueWrites(`${state} ${role}/`, { perSecond: 50 });
    await writes.addSdk(cluster(), 2);
    await using _readers = known.keepReading(cluster().nodes);
    const corrupted = new Set<string>();
    for (;;) {
      const leader = await cluster().leader();
      const node = role === "leader" ? leader : pickRandom(cluster().others(leader));
      if (state === "stopped") await node.stop();
      const left = (await filesOf(node)).filter((found) => !corrupted.has(kindOf(found)));
      const path = left.length === 0 ? undefined : pickRandom(left);
      if (path !== undefined) {
        corrupted.add(kindOf(path));
        if (state === "running") await corruptRunning(node, path);
        else await flipBytes(join(node.data, path), random);
      }
      await node.start();

      // Continue only when this node votes again: two of three nodes must always run.
      await untilVoter(cluster(), node);
      // A node finds a corrupted value only when it reads it, and the hash reads all.
      await holdfast(["cluster", "hash", `--endpoints=${cluster().endpoints}`]);
      await answersCorrectly(node);
      await untilVoter(cluster(), node);
      expect(known.wrong, `after ${path} of ${node.id} was corrupted`).toEqual([]);
      if (path === undefined || !IS_RELEASE) break;
    }
    await writes.stop();
    expect(writes.failed).toEqual([]);
    await using client = await cluster().connect();
    expect(await writes.lost(client)).toEqual([]);
  },
);

/**
 * Corrupts a file that the node has open. The node reads it while it runs, or when it starts again.
 */
async function corruptRunning(node: NodeProcess, path: string): Promise<void> {
  const file = join(node.data, path);
  if (TABLE_OF_STATE.test(path)) {
    // A corrupted key hides its row until the node verifies the table (decision 21).
    using _hidden = known.allowMissingKeys(node);
    const found = await corruptionCount(node);
    await flipBytes(file, random);
    let table = path;
    const isFound = async (): Promise<boolean> => {
      const tables = await tablesInUse(node, dirname(path));
      // LevelDB ends the process if it reads a key that is too short. The next start then finds the
      // corruption.
      if (!node.isRunning || (await corruptionCount(node)) > found) return true;
      if (tables.includes(table)) return false;
      // A compaction has replaced the table. Its file may stay until the next one, but LevelDB does
      // not read it.
      table = pickRandom(tables);
      await flipBytes(join(node.data, table), random);
      return false;
    };
    await eventually(isFound, {
      within: FOUND_WITHIN_MS,
      what: `${node.id} finds the corruption in ${path}`,
    });
    return;
  }
  await flipBytes(file, random);
  await answersCorrectly(node);
  if (below(random, 2) === 0) await node.kill();
  else await node.stop();
}

async function tablesInUse(node: NodeProcess, state: string): Promise<readonly string[]> {
  const manifest = await LevelManifest.read(join(node.data, state));
  const numbers = [...(manifest?.tables.keys() ?? [])];
  return numbers.map((number) => `${state}/${String(number).padStart(6, "0")}.ldb`);
}

/** How many times the node has stopped serving clients because of a corrupted store. */
async function corruptionCount(node: NodeProcess): Promise<number> {
  return (await node.logged({ code: "store-corrupt" })).length;
}

async function answersCorrectly(node: NodeProcess): Promise<void> {
  const goal = known.right(node) + READS;
  const isDone = async (): Promise<boolean> => {
    if (known.right(node) >= goal) return true;
    const indexes = await Promise.all(cluster().nodes.map((one) => indexesOf(one)));
    const what = `${goal - known.right(node)} are missing; ${indexes.join("; ")}`;
    throw new Error(what, { cause: known.lastFailure(node) });
  };
  await eventually(isDone, {
    within: ANSWERS_WITHIN_MS,
    what: `${READS} correct responses of ${node.id}`,
  });
}

async function indexesOf(node: NodeProcess): Promise<string> {
  const status = await node.status();
  if (status.kind === "down") return `${node.id} is down`;
  return `${node.id} has applied ${status.raftAppliedIndex} of ${status.raftIndex} entries`;
}

function pickRandom<Item>(items: readonly Item[]): Item {
  const item = items[below(random, items.length)];
  if (item === undefined) throw new Error("there is nothing to draw from");
  return item;
}
