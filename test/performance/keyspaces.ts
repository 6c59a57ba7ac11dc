// Benchmarks of the isolation, the scaling and the idle cost of keyspaces.
import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { Semaphore } from "@holdfast/base";
import { Tenants, untilBalanced } from "@holdfast/chaos";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { goProgram } from "./load-process.ts";
import { cpuMs } from "./measure.ts";
import type { Row } from "./report.ts";

const RATE_LIMIT = 1000;
const QUIET_LOAD = "put:200/s";
/** The puts in flight for each node of a cluster. */
const IN_FLIGHT = 512;
const IDLE_STORES = 30;
const CALL = { callTimeoutMs: 60_000 };

/**
 * A quiet keyspace alone and beside a flood, in turns. Both send at random times, whether or not
 * they get answers.
 */
export async function measureIsolation(): Promise<readonly Row[]> {
  await using program = await goProgram();
  await using cluster = await startCluster();
  await using store = await cluster.connect(CALL);
  await store.keyspaces.create("quiet");
  await store.keyspaces.create("noisy", { requestsPerSecond: RATE_LIMIT });
  using quiet = program.connect(cluster, { keyspace: "quiet" });
  using noisy = program.connect(cluster, { keyspace: "noisy" });
  const flood = `put:${5 * RATE_LIMIT}/s`;
  // V8 compiles code at the start.
  await Promise.all([quiet.run("put:8", 12), noisy.run(flood, 12)]);
  const rounds = [];
  for (let round = 0; round < 5; round++) {
    const alone = await quiet.run(QUIET_LOAD, 4);
    const [beside, flooded] = await Promise.all([quiet.run(QUIET_LOAD, 4), noisy.run(flood, 4)]);
    if (alone.failed + beside.failed > 0) throw new Error("a put of the quiet keyspace failed");
    rounds.push({ alone, beside, flooded });
  }
  return [
    {
      title: "put p99 during a flood: ms",
      measured: rounds.map(({ beside }) => beside.p99Ms),
      against: rounds.map(({ alone }) => alone.p99Ms),
      target: { atMost: 3 },
    },
    {
      title: `offered puts/s of the flood, with a limit of ${RATE_LIMIT}`,
      measured: rounds.map(({ flooded }) => flooded.offered),
    },
  ];
}

/**
 * All nodes share this machine, so the CPU time of the busiest node shows what nodes with equal
 * CPUs could do.
 */
export async function measureScaling(): Promise<readonly Row[]> {
  await using program = await goProgram();
  await using three = await startCluster({ nodes: 3 });
  await using six = await startCluster({ nodes: 6 });
  const loaded = async (cluster: Cluster, count: number) => {
    const { nodes } = cluster;
    const loads = (await createKeyspaces(cluster, count)).map((keyspace) => {
      const endpoints = keyspace.nodes.map((node) => cluster.node(node).client);
      return program.connect({ endpoints }, { keyspace: keyspace.name });
    });
    const usedMs = () => Promise.all(nodes.map((node) => cpuMs({ nodes: [node] })));
    return {
      putsPerCpuSecond: async (secondsPerNode: number): Promise<number> => {
        const before = await usedMs();
        const puts = `put:${(IN_FLIGHT * nodes.length) / count}`;
        const reports = await Promise.all(
          loads.map((load) => load.run(puts, secondsPerNode * nodes.length)),
        );
        const busiestMs = Math.max(...(await usedMs()).map((ms, at) => ms - (before[at] ?? 0)));
        return (1000 * sum(reports.map(({ answered, seconds }) => answered * seconds))) / busiestMs;
      },
      [Symbol.dispose]: () => {
        for (const load of loads) load[Symbol.dispose]();
      },
    };
  };
  using small = await loaded(three, 1);
  using large = await loaded(six, 6);
  // V8 compiles code at the start. Then the clusters take turns, because a shared machine changes
  // its speed.
  for (const side of [small, large]) await side.putsPerCpuSecond(4);
  const rounds = [];
  for (let round = 0; round < 5; round++) {
    rounds.push({ small: await small.putsPerCpuSecond(1), large: await large.putsPerCpuSecond(1) });
  }
  return [
    {
      title: "puts per second of the busiest node's CPU time",
      measured: rounds.map((round) => round.large),
      against: rounds.map((round) => round.small),
      target: { atLeast: 1.5 },
    },
  ];
}

export async function measureIdleKeyspaces(): Promise<readonly Row[]> {
  await buildEtcdTools();
  const [ours, theirs] = [await idleKeyspaces(), await idleEtcd()];
  const row = (title: string, of: keyof typeof ours): Row => ({
    title,
    measured: [ours[of]],
    against: [theirs[of]],
  });
  const target = { atMost: 0.25 };
  return [
    { ...row("CPU: % of a core", "cpuPercent"), target },
    { ...row("resident memory: MiB", "resident"), target },
    row("with shared pages counted once (PSS): MiB", "proportional"),
  ];
}

async function idleKeyspaces() {
  await using cluster = await startCluster();
  for (const { name } of await createKeyspaces(cluster, IDLE_STORES)) {
    await using client = await cluster.connect({ ...CALL, keyspace: name });
    await client.put("key", "value");
  }
  return await idleCost(cluster.nodes);
}

async function idleEtcd() {
  const clusters = [];
  // Each start of a cluster listens for the exit of this process.
  process.setMaxListeners(3 * IDLE_STORES);
  try {
    // One process has too few ports for all members, so each cluster gets its own address.
    for (let number = 1; number <= IDLE_STORES; number++) {
      const hosts = Array(3).fill({ ip: `127.0.1.${number}`, enter: [] });
      clusters.push(await startEtcd({ nodes: 3, hosts, start: [] }));
    }
    const starts = new Semaphore(3);
    // Each start must have ended before the clusters stop.
    const started = clusters.map((cluster) => starts.run(() => cluster.start()));
    await Promise.allSettled(started);
    await Promise.all(started);
    return await idleCost(clusters.flatMap(({ nodes }) => nodes));
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

/** The sums of all processes. */
async function idleCost(nodes: readonly { readonly pid: number | undefined }[]) {
  // Compilers and garbage collectors are still busy after the start.
  await pause(25_000);
  const [since, before] = [performance.now(), await cpuMs({ nodes })];
  await pause(10_000);
  const [until, after] = [performance.now(), await cpuMs({ nodes })];
  const maps = await Promise.all(
    nodes.map(({ pid }) => readFile(`/proc/${pid}/smaps_rollup`, "utf8")),
  );
  const mebibytes = (line: RegExp) => sum(maps.map((text) => Number(line.exec(text)?.[1]))) / 1024;
  return {
    cpuPercent: (100 * (after - before)) / (until - since),
    resident: mebibytes(/^Rss: +(\d+)/m),
    proportional: mebibytes(/^Pss: +(\d+)/m),
  };
}

async function createKeyspaces(cluster: Cluster, count: number) {
  await using store = await cluster.connect(CALL);
  const tenants = new Tenants(cluster, "keyspaces");
  await Promise.all(Array.from({ length: count }, (_, at) => tenants.add(`tenant-${at + 1}`)));
  await untilBalanced(cluster);
  return await store.keyspaces.list();
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
