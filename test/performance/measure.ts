import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { EtcdEndpoint, type NodeUp } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import {
  CASES,
  type Case,
  FAILOVER,
  type Figures,
  MANY_KEYS,
  MEMORY,
  type Measured,
  median,
  PATTERNS,
  type Pair,
} from "./cases.ts";
import { connectSdk, type GoProgram, goProgram } from "./load-process.ts";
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

const HOLDFAST = { nodes: NODES, within: START_WITHIN_MS };
const HOLDFAST_IN_TURNS = { ...HOLDFAST, electionTimeoutMs: TURNS_ELECTION_TIMEOUT_MS };

export interface MeasureOptions {
  readonly rounds: number;
  /** The length of each case. */
  readonly seconds: number;
  /** How long a new cluster gets load that does not count. */
  readonly warmUpSeconds: number;
  /** The path of a built checkout of Holdfast that is the baseline. Default: etcd is the baseline. */
  readonly checkout?: string | undefined;
}

export interface MeasureCasesOptions extends MeasureOptions {
  /** How often the leader of each store is killed, at least. The kills are spread over the rounds. */
  readonly kills: number;
  /** The number of objects for `PATTERNS`, and of small keys beside them. A multiple of 10. */
  readonly objects: number;
}

/** A cluster of etcd or Holdfast. */
interface Store extends AsyncDisposable {
  readonly endpoints: readonly string[];
  readonly nodes: readonly StoreNode[];
}

interface StoreNode {
  readonly client: string;
  readonly pid: number | undefined;
  start(): Promise<void>;
  exited(): Promise<unknown>;
}

/** Measures each case, with new clusters in each round. Needs Go, etcd (`etcdTool`) and the built command (`npm run build`). */
export async function measure(options: MeasureCasesOptions, cases = CASES): Promise<Measured> {
  await using program = await goProgram();
  const kills = Math.ceil(options.kills / options.rounds);
  const measured = new Map(cases.map((one) => [one, [] as Pair[]]));
  const loads = cases.filter((one) => one !== FAILOVER && !PATTERNS.includes(one));
  const patterns = cases.filter((one) => PATTERNS.includes(one));
  for (let round = 0; round < options.rounds; round++) {
    for await (const [one, pair] of measureLoads(program, options, loads))
      measured.get(one)?.push(pair);
    for await (const [one, pair] of measureLoads(program, options, patterns, options.objects))
      measured.get(one)?.push(pair);
    if (!measured.has(FAILOVER)) continue;
    const failover = await oneAfterTheOther(program, options, (store) =>
      killLeaders(store, program, kills),
    );
    measured.get(FAILOVER)?.push(failover);
  }
  return measured;
}

/** One round of the cases in which the stores take turns. With `keys`, both first get as many objects and small keys. */
async function* measureLoads(
  program: GoProgram,
  { seconds, warmUpSeconds, checkout }: MeasureOptions,
  loads: readonly Case[],
  keys?: number,
): AsyncGenerator<[Case, Pair]> {
  if (loads.length === 0) return;
  await using baseline = await startBaseline(checkout, TURNS_ELECTION_TIMEOUT_MS);
  await using holdfast = await startCluster(HOLDFAST_IN_TURNS);
  if (keys !== undefined) await fillForPatterns([baseline, holdfast], program, keys);
  for (const usesSdk of new Set(loads.map((one) => one.usesSdk))) {
    using baselineClients =
      usesSdk && checkout !== undefined
        ? connectSdk(baseline, checkout)
        : program.connect(baseline, { keys });
    using clients = usesSdk ? connectSdk(holdfast) : program.connect(holdfast, { keys });
    const sides: [Side, Side] = [
      { nodes: baseline.nodes, clients: baselineClients },
      { nodes: holdfast.nodes, clients },
    ];
    await takeTurns(sides, usesSdk ? SDK_WARM_UP : WARM_UP, warmUpSeconds);
    for (const one of loads)
      if (one.usesSdk === usesSdk) yield [one, await takeTurns(sides, one.load, seconds)];
  }
}

/** Starts the Holdfast of `checkout`, or else etcd. */
async function startBaseline(checkout?: string, electionTimeoutMs?: number): Promise<Store> {
  if (checkout === undefined) {
    const flags = electionTimeoutMs ? [`--election-timeout=${electionTimeoutMs}`] : [];
    return startEtcd({ nodes: NODES, flags });
  }
  const timeout = electionTimeoutMs ? { electionTimeoutMs } : {};
  const cluster = await startCluster({ ...HOLDFAST, ...timeout, start: [] });
  for (const node of cluster.nodes) node.command = join(checkout, "packages/cli/bin/holdfast.mjs");
  try {
    await cluster.start();
    await leaderOfEqualNodes(cluster);
    return cluster;
  } catch (failure) {
    await cluster[Symbol.asyncDispose]();
    throw failure;
  }
}

/** Measures a new cluster of the baseline, and then one of Holdfast, both with their default settings. */
async function oneAfterTheOther(
  program: GoProgram,
  { warmUpSeconds, checkout }: MeasureOptions,
  measureStore: (store: Store) => Promise<Figures>,
): Promise<Pair> {
  const figuresOf = async (starting: Promise<Store>): Promise<Figures> => {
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
async function killLeaders(store: Store, program: GoProgram, kills: number): Promise<Figures> {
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
function leaderOfEqualNodes({ nodes }: Store): Promise<StoreNode> {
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
  /** The number of keys for the case about memory. */
  readonly memoryKeys: number;
  /** The number of keys for the case about puts. */
  readonly manyKeys: number;
}

/** Measures `LARGE_CASES`, which takes long. */
export async function measureLarge(options: MeasureLargeOptions): Promise<Measured> {
  await using program = await goProgram();
  const memory: Pair[] = [];
  while (memory.length < options.rounds) {
    const pair = await oneAfterTheOther(program, options, async (store) => {
      await fill(store, program, options.memoryKeys);
      return residentMemory(store);
    });
    memory.push(pair);
  }
  return new Map([
    [MEMORY, memory],
    [MANY_KEYS, await measureManyKeys(program, options)],
  ]);
}

/** A cluster with few keys and one with many keys take turns. All rounds use these two, because loading the keys takes minutes. */
async function measureManyKeys(
  program: GoProgram,
  { rounds, seconds, warmUpSeconds, manyKeys }: MeasureLargeOptions,
): Promise<Pair[]> {
  const cluster = { ...HOLDFAST_IN_TURNS, limits: { quotaBytes: QUOTA_BYTES } };
  await using small = await startCluster(cluster);
  await using large = await startCluster(cluster);
  await fill(large, program, manyKeys);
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

async function fillForPatterns(stores: Store[], program: GoProgram, keys: number): Promise<void> {
  for (const store of stores) {
    await fill(store, program, keys, "objects");
    await fill(store, program, keys);
  }
}

async function fill(store: Store, program: GoProgram, keys: number, kind = "fill"): Promise<void> {
  const { failed } = await program.load(store, `${kind}:${keys}`);
  if (failed > 0) throw new Error(`${failed} transactions failed while loading ${keys} keys`);
}

/** Linux only. */
async function residentMemory({ nodes }: Store): Promise<Figures> {
  const sizes = await Promise.all(
    nodes.map(async ({ pid }) => {
      const status = await readFile(`/proc/${pid}/status`, "utf8");
      return Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]) / KIB_PER_MIB;
    }),
  );
  return { residentMiB: sizes.reduce((sum, size) => sum + size, 0) / sizes.length, failed: 0 };
}
