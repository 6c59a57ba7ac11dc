import { setTimeout as pause } from "node:timers/promises";
import { type Cluster, eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { UniqueWrites } from "../load/unique-writes.ts";
import { median } from "../percentiles.ts";
import { count, type Shown } from "../practice.ts";
import { holdfast } from "./backup.ts";

const ROUND_TRIP_MS = 60;
const WRITES_PER_SECOND = 1_000;
const WRITERS = 64;
/** Near and far take turns, so that a change in the machine's speed affects both. */
const TURNS = 6;
const TURN_MS = 1_000;
const WARM_UP_MS = 5_000;
const RATIO_MAX = 1.2;
const LOSS_MS_MAX = 1_000;
const LIMIT_MS = 60_000;

/** Measures what a distant region costs a write, then destroys the voting region under load. */
export async function showRegions(print: (line: string) => void): Promise<Shown> {
  await using cluster = await startCluster({
    nodes: 6,
    regions: ["east", "east", "east", "west", "west", "west"],
    roles: { n4: "standby", n5: "standby", n6: "standby" },
    enableFaults: true,
  });
  const [east, west] = [cluster.nodes.slice(0, 3), cluster.nodes.slice(3)];
  await createKeyspace(cluster);
  await using writes = new UniqueWrites("orders/", { perSecond: WRITES_PER_SECOND });
  await writes.addSdk(cluster, WRITERS, { keyspace: "shop" });
  print(`write with the standbys alternately nearby and ${ROUND_TRIP_MS} ms away`);
  const { nearMs, farMs, perSecond } = await measure(writes, east, west);

  print("kill the voting region while clients write");
  const lostAt = performance.now();
  await Promise.all(east.map((node) => node.kill()));
  const stopped = writes.stop();
  print("holdfast cluster recover --lost n1,n2,n3");
  const endpoints = west.map(({ client }) => client).join(",");
  await holdfast(
    cluster.node("n4"),
    "cluster",
    "recover",
    "--lost",
    "n1,n2,n3",
    "--yes",
    "--endpoints",
    endpoints,
  );
  await using client = await cluster.connect({ keyspace: "shop", callTimeoutMs: LIMIT_MS });
  await client.put("recovered", "yes");
  const backMs = performance.now() - lostAt;
  await stopped;
  const missing = new Set(await writes.lost(client));
  const lost = writes.acknowledged.filter(({ key }) => missing.has(key));
  const lossMs = lost.reduce((most, { startedAt }) => Math.max(most, lostAt - startedAt), 0);
  const firstLossAt = lost.reduce((first, one) => Math.min(first, one.acknowledgedAt), lostAt);
  // A log has no gaps: no later write of the old region may have survived a lost one.
  const hasGap = writes.acknowledged.some(
    ({ key, startedAt, acknowledgedAt }) =>
      !missing.has(key) && startedAt > firstLossAt && acknowledgedAt < lostAt,
  );
  return {
    did: `write to a keyspace with standbys ${ROUND_TRIP_MS} ms away, kill the voting region, and recover`,
    found: `at ${count(perSecond)} puts per second the median is ${farMs.toFixed(2)} ms, ${(farMs / nearMs).toFixed(2)} times that with the standbys nearby; the last ${(lossMs / 1000).toFixed(3)} s of writes are lost (${count(missing.size)} of ${count(writes.acknowledged.length)}), and writes continue after ${count(backMs)} ms`,
    isCorrect: missing.size < writes.acknowledged.length && !hasGap,
    budgets: [
      { what: "median put", ms: farMs, limitMs: RATIO_MAX * nearMs },
      { what: "age of the oldest lost write", ms: lossMs, limitMs: LOSS_MS_MAX },
    ],
    outcomes: [],
  };
}

async function createKeyspace(cluster: Cluster): Promise<void> {
  await using client = await cluster.connect();
  await client.keyspaces.create("shop");
  const hasStandbys = async (): Promise<boolean> => {
    const { members } = await client.keyspaces.describe("shop");
    return members.filter(({ role }) => role === "standby").length === 3;
  };
  await eventually(hasStandbys, { within: LIMIT_MS, what: "three standbys of the keyspace" });
}

/** Returns the median times of a put. The regions stay apart afterwards. */
async function measure(
  writes: UniqueWrites,
  east: readonly NodeProcess[],
  west: readonly NodeProcess[],
) {
  const timesAt = async (delayMs: number): Promise<readonly number[]> => {
    const links = Object.fromEntries(
      west.map(({ id }) => [id, { send: { delayMs }, receive: { delayMs } }]),
    );
    // The voters hold the delayed bytes, so these are lost with them.
    await Promise.all(east.map((node) => node.injectFaults({ links })));
    const from = writes.acknowledged.length;
    await pause(TURN_MS);
    return writes.acknowledged
      .slice(from)
      .map(({ startedAt, acknowledgedAt }) => acknowledgedAt - startedAt);
  };
  // V8 compiles the path of a write meanwhile.
  await pause(WARM_UP_MS);
  const near: number[] = [];
  const far: number[] = [];
  const [since, before] = [performance.now(), writes.acknowledged.length];
  for (let turn = 0; turn < TURNS; turn++) {
    near.push(...(await timesAt(0)));
    far.push(...(await timesAt(ROUND_TRIP_MS / 2)));
  }
  const perSecond = (1000 * (writes.acknowledged.length - before)) / (performance.now() - since);
  return { nearMs: median(near), farMs: median(far), perSecond };
}
