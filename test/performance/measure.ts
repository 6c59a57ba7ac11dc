import { readFile } from "node:fs/promises";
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
  type Pair,
} from "./cases.ts";
import { connectSdk, type GoProgram, goProgram, type LoadProcess } from "./load-process.ts";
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
const ETCD_IN_TURNS = { nodes: NODES, flags: [`--election-timeout=${TURNS_ELECTION_TIMEOUT_MS}`] };

export interface MeasureOptions {
  readonly rounds: number;
  /** The length of each case. */
  readonly seconds: number;
  /** How long a new cluster gets load that does not count. */
  readonly warmUpSeconds: number;
}

export interface MeasureCasesOptions extends MeasureOptions {
  /** How often the leader of each store is killed, at least. The kills are spread over the rounds. */
  readonly kills: number;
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

/** Measures `CASES`, with new clusters in each round. Needs Go, etcd (`etcdTool`) and the built command (`npm run build`). */
export async function measure(options: MeasureCasesOptions): Promise<Measured> {
  await using program = await goProgram();
  const kills = Math.ceil(options.kills / options.rounds);
  const measured = new Map(CASES.map((one) => [one, [] as Pair[]]));
  for (let round = 0; round < options.rounds; round++) {
    for await (const [one, pair] of measureLoads(program, options)) measured.get(one)?.push(pair);
    const failover = await oneAfterTheOther(program, options, (store) =>
      killLeaders(store, program, kills),
    );
    measured.get(FAILOVER)?.push(failover);
  }
  return measured;
}

/** One round of all cases except the failover. */
async function* measureLoads(
  program: GoProgram,
  { seconds, warmUpSeconds }: MeasureOptions,
): AsyncGenerator<[Case, Pair]> {
  await using etcd = await startEtcd(ETCD_IN_TURNS);
  await using holdfast = await startCluster(HOLDFAST_IN_TURNS);
  using etcdClients = program.connect(etcd);
  const sidesWith = (clients: LoadProcess): [Side, Side] => [
    { nodes: etcd.nodes, clients: etcdClients },
    { nodes: holdfast.nodes, clients },
  ];
  const loads = CASES.filter((one) => one !== FAILOVER);
  {
    using clients = program.connect(holdfast);
    await takeTurns(sidesWith(clients), WARM_UP, warmUpSeconds);
    for (const one of loads.filter(({ usesSdk }) => !usesSdk))
      yield [one, await takeTurns(sidesWith(clients), one.load, seconds)];
  }
  using sdk = connectSdk(holdfast);
  await takeTurns(sidesWith(sdk), SDK_WARM_UP, warmUpSeconds);
  for (const one of loads.filter(({ usesSdk }) => usesSdk))
    yield [one, await takeTurns(sidesWith(sdk), one.load, seconds)];
}

/** Measures a new cluster of etcd, and then one of Holdfast, both with their default settings. */
async function oneAfterTheOther(
  program: GoProgram,
  { warmUpSeconds }: MeasureOptions,
  measureStore: (store: Store) => Promise<Figures>,
): Promise<Pair> {
  const figuresOf = async (starting: Promise<Store>): Promise<Figures> => {
    await using store = await starting;
    await program.load(store, WARM_UP, { seconds: warmUpSeconds });
    return await measureStore(store);
  };
  return {
    baseline: await figuresOf(startEtcd({ nodes: NODES })),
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

async function fill(store: Store, program: GoProgram, keys: number): Promise<void> {
  const { failed } = await program.load(store, `fill:${keys}`);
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
