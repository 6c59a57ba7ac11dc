import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { EtcdEndpoint, type NodeUp } from "@holdfast/client";
import { type Cluster, eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import {
  CASES,
  type Case,
  EXPIRY,
  FAILOVER,
  type Figures,
  type Fill,
  IDLE,
  LARGE_CASES,
  LONG_LIST,
  MANY_KEYS,
  MEMORY,
  type Measured,
  type Pair,
} from "./cases.ts";
import { connectSdk, type Data, type GoProgram, goProgram } from "./load-process.ts";
import { median } from "./report.ts";
import { type Side, TURNS_ELECTION_TIMEOUT_MS, takeTurns } from "./take-turns.ts";

const NODES = 3;
export const WARM_UP = "mixed:256";
const SDK_WARM_UP = "mixed:1024";
/** Long enough for busy machines. */
export const START_WITHIN_MS = 60_000;
const CAUGHT_UP_WITHIN_MS = 60_000;
const STATUS_MS = 1000;
const QUOTA_BYTES = 16 * 1024 ** 3;
const KIB_PER_MIB = 1024;
const NS_PER_MS = 1e6;

const HOLDFAST = { nodes: NODES, within: START_WITHIN_MS };
const HOLDFAST_IN_TURNS = { ...HOLDFAST, electionTimeoutMs: TURNS_ELECTION_TIMEOUT_MS };

export interface MeasureOptions {
  readonly rounds: number;
  /** The length of each case. */
  readonly seconds: number;
  /** How long a new cluster gets load that does not count. */
  readonly warmUpSeconds: number;
  /**
   * The path of a built checkout of Holdfast that is the baseline. Default: etcd is the baseline.
   */
  readonly checkout?: string | undefined;
}

export interface MeasureCasesOptions extends MeasureOptions {
  /**
   * How often the leader of each store is killed, at least. The kills are spread over the rounds.
   */
  readonly kills: number;
  /** Limits the keys of each fill, for a short run. A multiple of 10. */
  readonly keysMax?: number;
}

/**
 * Measures each case, with new clusters in each round. Needs Go, etcd (`etcdTool`) and the built
 * command (`npm run build`).
 */
export async function measure(options: MeasureCasesOptions, cases = CASES): Promise<Measured> {
  await using program = await goProgram();
  const kills = Math.ceil(options.kills / options.rounds);
  const measured = new Map(cases.map((one) => [one, [] as Pair[]]));
  const withDefaults = new Map<Case, () => Promise<Pair>>([
    [
      FAILOVER,
      () => oneAfterTheOther(program, options, (store) => killLeaders(store, program, kills)),
    ],
    [EXPIRY, () => oneAfterTheOther(program, options, (store) => program.load(store, EXPIRY.load))],
    [IDLE, () => measureIdle(options)],
  ]);
  const inTurns = cases.filter((one) => !withDefaults.has(one));
  for (let round = 0; round < options.rounds; round++) {
    for (const fill of new Set(inTurns.map((one) => one.fill))) {
      const loads = inTurns.filter((one) => one.fill === fill);
      for await (const [one, pair] of measureLoads(program, options, loads, round))
        measured.get(one)?.push(pair);
    }
    for (const [one, run] of withDefaults) measured.get(one)?.push(await run());
  }
  return measured;
}

/**
 * One round of cases that have the same fill. Each round has another `shape` of objects and lists.
 */
async function* measureLoads(
  program: GoProgram,
  { seconds, warmUpSeconds, checkout, keysMax = Number.POSITIVE_INFINITY }: MeasureCasesOptions,
  loads: readonly Case[],
  shape: number,
): AsyncGenerator<[Case, Pair]> {
  await using baseline = await startBaseline(checkout, TURNS_ELECTION_TIMEOUT_MS);
  await using holdfast = await startCluster(HOLDFAST_IN_TURNS);
  const first = loads[0]?.fill;
  const data = { shape, keys: first && Math.min(first.keys, keysMax) };
  // Holdfast is first, so that its compactions have ended when etcd lists.
  for (const store of first ? [holdfast, baseline] : [])
    await fill(store, program, data, first?.kind);
  for (const usesSdk of new Set(loads.map((one) => one.usesSdk))) {
    using baselineClients =
      usesSdk && checkout !== undefined
        ? connectSdk(baseline, checkout)
        : program.connect(baseline, data);
    using clients = usesSdk ? connectSdk(holdfast) : program.connect(holdfast, data);
    const sides: [Side, Side] = [
      { nodes: baseline.nodes, clients: baselineClients },
      { nodes: holdfast.nodes, clients },
    ];
    await takeTurns(sides, usesSdk ? SDK_WARM_UP : WARM_UP, warmUpSeconds);
    yield* measureSides(
      sides,
      loads.filter((one) => one.usesSdk === usesSdk),
      seconds,
      // The puts and gets of the first warm-up do not run the code of these cases.
      first ? warmUpSeconds : 0,
    );
  }
}

/** Cases with the same load share one run. */
async function* measureSides(
  sides: [Side, Side],
  cases: readonly Case[],
  seconds: number,
  warmUpSeconds: number,
): AsyncGenerator<[Case, Pair]> {
  for (const load of new Set(cases.map((one) => one.load))) {
    const run = load.includes("list:") ? measureLists : takeTurns;
    if (warmUpSeconds > 0) await run(sides, load, warmUpSeconds);
    const pair = await run(sides, load, seconds);
    for (const one of cases) if (one.load === load) yield [one, pair];
  }
}

/** A whole list may take longer than the other cluster can pause, so that one is only idle. */
async function measureLists(
  [baseline, candidate]: [Side, Side],
  load: string,
  seconds: number,
): Promise<Pair> {
  const figuresOf = async (side: Side): Promise<Figures> => ({
    ...(await side.clients.run(load, seconds)),
    residentMiB: await residentMiB(side),
  });
  return { baseline: await figuresOf(baseline), candidate: await figuresOf(candidate) };
}

/**
 * Measures two new clusters with their default settings at the same time, when the work of their
 * start is over.
 */
async function measureIdle({ seconds, warmUpSeconds, checkout }: MeasureOptions): Promise<Pair> {
  await using other = await startBaseline(checkout);
  await using holdfast = await startCluster(HOLDFAST);
  await setTimeout(3 * warmUpSeconds * 1000);
  const figuresOf = async (store: Cluster): Promise<Figures> => {
    const before = await cpuMs(store);
    await setTimeout(2 * seconds * 1000);
    return { cpuMs: ((await cpuMs(store)) - before) / (2 * seconds), failed: 0 };
  };
  const [baseline, candidate] = await Promise.all([figuresOf(other), figuresOf(holdfast)]);
  return { baseline, candidate };
}

/** Starts the Holdfast of `checkout`, or else etcd. */
async function startBaseline(checkout?: string, electionTimeoutMs?: number): Promise<Cluster> {
  if (checkout === undefined) {
    const flags = electionTimeoutMs ? [`--election-timeout=${electionTimeoutMs}`] : [];
    return startEtcd({ nodes: NODES, flags });
  }
  const timeout = electionTimeoutMs ? { electionTimeoutMs } : {};
  const cluster = await startCluster({ ...HOLDFAST, ...timeout, start: [] });
  // This link also exists in checkouts that have the package in another folder.
  const command = join(checkout, "node_modules/holdfast/bin/holdfast.mjs");
  for (const node of cluster.nodes) node.command = command;
  try {
    // The other build may have other limits, and uses its own defaults.
    const file = await readFile(cluster.configPath, "utf8");
    await writeFile(cluster.configPath, file.replace(/^limits:\n( .*\n)*/m, ""));
    await Promise.all(cluster.nodes.map((node) => node.start()));
    await leaderOfEqualNodes(cluster);
    return cluster;
  } catch (error) {
    await cluster[Symbol.asyncDispose]();
    throw error;
  }
}

/**
 * Measures a new cluster of the baseline, and then one of Holdfast, both with their default
 * settings.
 */
async function oneAfterTheOther(
  program: GoProgram,
  { warmUpSeconds, checkout }: MeasureOptions,
  measureStore: (store: Cluster) => Promise<Figures>,
): Promise<Pair> {
  const figuresOf = async (starting: Promise<Cluster>): Promise<Figures> => {
    await using store = await starting;
    await program.load(store, WARM_UP, { seconds: warmUpSeconds });
    return await measureStore(store);
  };
  return {
    baseline: await figuresOf(startBaseline(checkout)),
    candidate: await figuresOf(startCluster(HOLDFAST)),
  };
}

/** Kills the leader several times. Each time, the killed node starts again and catches up. */
async function killLeaders(store: Cluster, program: GoProgram, kills: number): Promise<Figures> {
  const times: number[] = [];
  while (times.length < kills) {
    const leader = await leaderOfEqualNodes(store);
    const { p50Ms } = await program.load(store, `${FAILOVER.load}:${leader.pid}`);
    times.push(p50Ms);
    await leader.exited();
    await leader.start();
  }
  return { p50Ms: median(times), failed: 0 };
}

/** Waits until all nodes know the same leader and have applied the same entries. */
function leaderOfEqualNodes({ nodes }: Cluster): Promise<NodeProcess> {
  return eventually(
    async () => {
      const statuses = await Promise.all(nodes.map(({ client }) => statusOf(client)));
      const [first] = statuses;
      const isEqual = statuses.every(
        (status) =>
          status.leaderId === first?.leaderId && status.raftAppliedIndex === first.raftAppliedIndex,
      );
      return isEqual ? nodes[statuses.findIndex((status) => status.isLeader)] : undefined;
    },
    { within: CAUGHT_UP_WITHIN_MS, what: "the same leader and applied entries on all nodes" },
  );
}

async function statusOf(client: string): Promise<NodeUp> {
  const endpoint = new EtcdEndpoint(client);
  try {
    const status = await endpoint.status({ timeoutMs: STATUS_MS });
    if (status.kind === "down") throw new Error(`${client}: ${status.reason}`);
    return status;
  } finally {
    endpoint.close();
  }
}

export interface MeasureLargeOptions extends MeasureOptions {
  /**
   * The number of keys for the case about memory, and of objects in the long list. A multiple
   * of 100.
   */
  readonly memoryKeys: number;
  /** The number of keys for the case about puts. */
  readonly manyKeys: number;
}

/** Measures `LARGE_CASES`, which takes long. */
export async function measureLarge(
  options: MeasureLargeOptions,
  cases = LARGE_CASES,
): Promise<Measured> {
  await using program = await goProgram();
  const measured = new Map(cases.map((one) => [one, [] as Pair[]]));
  const memoryOf = async (store: Cluster): Promise<Figures> => {
    await fill(store, program, { keys: options.memoryKeys });
    return { residentMiB: await residentMiB(store), failed: 0 };
  };
  for (let round = 0; round < options.rounds; round++) {
    measured.get(MEMORY)?.push(await oneAfterTheOther(program, options, memoryOf));
    measured.get(LONG_LIST)?.push(await measureLongList(program, options, round));
  }
  measured.get(MANY_KEYS)?.push(...(await measureManyKeys(program, options)));
  return measured;
}

async function measureLongList(
  program: GoProgram,
  { seconds, warmUpSeconds, memoryKeys }: MeasureLargeOptions,
  shape: number,
): Promise<Pair> {
  const figuresOf = async (keys: number): Promise<Figures> => {
    const data = { keys, shape, objectBytes: 256 };
    await using cluster = await startCluster(HOLDFAST);
    await fill(cluster, program, data, "objects");
    await program.load(cluster, WARM_UP, { seconds: warmUpSeconds });
    return await program.load(cluster, LONG_LIST.load, { ...data, seconds });
  };
  return { baseline: await figuresOf(memoryKeys / 10), candidate: await figuresOf(memoryKeys) };
}

/**
 * A cluster with few keys and one with many keys take turns. All rounds use these two, because
 * loading the keys takes minutes.
 */
async function measureManyKeys(
  program: GoProgram,
  { rounds, seconds, warmUpSeconds, manyKeys }: MeasureLargeOptions,
): Promise<Pair[]> {
  const cluster = { ...HOLDFAST_IN_TURNS, limits: { quotaBytes: QUOTA_BYTES } };
  await using small = await startCluster(cluster);
  await using large = await startCluster(cluster);
  await fill(large, program, { keys: manyKeys });
  using smallClients = program.connect(small);
  using largeClients = program.connect(large, { keys: manyKeys });
  const sides: [Side, Side] = [
    { nodes: small.nodes, clients: smallClients },
    { nodes: large.nodes, clients: largeClients },
  ];
  await takeTurns(sides, WARM_UP, warmUpSeconds);
  const pairs: Pair[] = [];
  while (pairs.length < rounds) pairs.push(await takeTurns(sides, MANY_KEYS.load, seconds));
  return pairs;
}

async function fill(
  store: Cluster,
  program: GoProgram,
  data: Data,
  kind: Fill["kind"] = "fill",
): Promise<void> {
  const { failed } = await program.load(store, `${kind}:${data.keys}`, data);
  if (failed > 0) throw new Error(`${failed} transactions failed while loading ${data.keys} keys`);
}

/**
 * The CPU time of all threads of all nodes. Linux only. `/proc/PID/stat` counts in steps of 10 ms,
 * which is too coarse.
 */
export async function cpuMs({
  nodes,
}: {
  readonly nodes: readonly { readonly pid: number | undefined }[];
}): Promise<number> {
  let ns = 0;
  for (const { pid } of nodes)
    for (const thread of await readdir(`/proc/${pid}/task`))
      ns += Number.parseInt(await readFile(`/proc/${pid}/task/${thread}/schedstat`, "utf8"), 10);
  return ns / NS_PER_MS;
}

/** The average of the nodes. Linux only. */
export async function residentMiB({ nodes }: Pick<Side, "nodes">): Promise<number> {
  const sizes = await Promise.all(
    nodes.map(async ({ pid }) => {
      const status = await readFile(`/proc/${pid}/status`, "utf8");
      return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]) / KIB_PER_MIB;
    }),
  );
  return sizes.reduce((sum, size) => sum + size, 0) / sizes.length;
}
