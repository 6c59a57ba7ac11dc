// npm run bench:keyspaces: measures the isolation, the scaling and the idle cost of keyspaces.
import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Semaphore } from "@holdfast/base";
import { median, Tenants, untilBalanced } from "@holdfast/chaos";
import { type Cluster, startCluster } from "@holdfast/testkit";
import { prepareEtcd } from "../etcd/etcd-cluster.ts";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { goProgram } from "./load-process.ts";
import { cpuMs } from "./measure.ts";

/** A goal above its `must` means that more is better. A row without limits only informs. */
interface Row {
  readonly name: string;
  readonly measured: number;
  readonly against: number;
  readonly limits?: readonly [must: number, goal: number];
}

const CASES: Readonly<Record<string, () => Promise<readonly Row[]>>> = { isolation, scaling, idle };
const RATE_LIMIT = 1000;
const QUIET_LOAD = "put:200/s";
/** The puts in flight for each node of a cluster. */
const IN_FLIGHT = 512;
const IDLE_STORES = 30;
const CALL = { callTimeoutMs: 60_000 };

/** Resolves with 1 if a figure misses its `must`. */
export async function main(args: string[]): Promise<number> {
  const { values } = parseArgs({
    args,
    options: { only: { type: "string", multiple: true }, help: { type: "boolean" } },
  });
  const names = values.only ?? Object.keys(CASES);
  if (values.help || names.some((name) => !Object.hasOwn(CASES, name))) {
    print(
      `npm run bench:keyspaces [-- --only ${Object.keys(CASES).join("|")}]\nNeeds Linux, Go and the built command.`,
    );
    return values.help ? 0 : 64;
  }
  const shown = (figure: number) => figure.toLocaleString("en", { maximumSignificantDigits: 3 });
  let status = 0;
  print("case", "measured", "against", "ratio", "must", "goal");
  for (const chosen of names) {
    for (const { name, measured, against, limits } of (await CASES[chosen]?.()) ?? []) {
      const ratio = measured / against;
      const isMoreBetter = limits !== undefined && limits[1] > limits[0];
      const meets = (limit: number) => (isMoreBetter ? ratio >= limit : ratio <= limit);
      const verdicts = limits?.map(
        (limit) => `${isMoreBetter ? "≥" : "≤"} ${limit} ${meets(limit) ? "PASS" : "MISS"}`,
      );
      print(name, shown(measured), shown(against), `${shown(ratio)} ×`, ...(verdicts ?? []));
      if (limits !== undefined && !meets(limits[0])) status = 1;
    }
  }
  return status;
}

function print(name: string, ...cells: readonly string[]): void {
  process.stdout.write(`${name.padEnd(56)}${cells.map((cell) => cell.padStart(12)).join("")}\n`);
}

/**
 * A quiet keyspace alone and beside a flood, in turns. Both send at random times, whether or not
 * they get answers.
 */
async function isolation(): Promise<readonly Row[]> {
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
      name: "p99 beside a flood against alone, ms",
      measured: median(rounds.map(({ beside }) => beside.p99Ms)),
      against: median(rounds.map(({ alone }) => alone.p99Ms)),
      limits: [3, 1.5],
    },
    {
      name: "  offered puts/s of the flood against its limit",
      measured: median(rounds.map(({ flooded }) => flooded.offered)),
      against: RATE_LIMIT,
    },
  ];
}

/**
 * All nodes share this machine, so the CPU time of the busiest node shows what nodes with equal
 * CPUs could do.
 */
async function scaling(): Promise<readonly Row[]> {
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
  const against = median(rounds.map((round) => round.small));
  const measured = median(rounds.map((round) => round.large));
  return [
    {
      name: "puts per CPU-second, 6 keyspaces on 6 nodes, 1 on 3",
      measured,
      against,
      limits: [1.5, 1.9],
    },
  ];
}

async function idle(): Promise<readonly Row[]> {
  await buildEtcdTools();
  const [ours, theirs] = [await idleKeyspaces(), await idleEtcd()];
  const row = (name: string, of: keyof typeof ours) => ({
    name,
    measured: ours[of],
    against: theirs[of],
  });
  const limits = [0.25, 0.1] as const;
  return [
    { ...row("idle CPU, 30 keyspaces against 30 etcd clusters, %", "cpuPercent"), limits },
    { ...row("their resident memory, MiB", "resident"), limits },
    row("  with shared pages counted once (PSS), MiB", "proportional"),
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
  // Each cluster listens for the exit of this process.
  process.setMaxListeners(2 * IDLE_STORES);
  try {
    // One process has too few ports for all members, so each cluster gets an address of its own.
    for (let number = 1; number <= IDLE_STORES; number++) {
      clusters.push(await prepareEtcd({ nodes: 3, ip: `127.0.1.${number}` }));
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
