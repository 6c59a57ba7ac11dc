import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { EtcdEndpoint, type NodeUp } from "@holdfast/client";
import { eventually, startCluster, temporaryDirectory } from "@holdfast/testkit";
import { startEtcd } from "../etcd/etcd-cluster.ts";
import type { LoadReport } from "../overload/find-peak.ts";
import {
  CASES,
  FAILOVER,
  FEW_KEYS,
  type Figures,
  MANY_KEYS,
  MEMORY,
  median,
  type Rounds,
} from "./cases.ts";

const GO_MODULE = fileURLToPath(new URL("../overload/clients/", import.meta.url));
const SDK_PROGRAM = fileURLToPath(new URL("./sdk-load.mjs", import.meta.url));
const NODES = 3;
export const WARM_UP = "mixed:256";
/** Long enough for busy machines. */
export const START_WITHIN_MS = 60_000;
const CAUGHT_UP_WITHIN_MS = 60_000;
const STATUS_MS = 1000;

const run = promisify(execFile);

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

export interface Measured {
  readonly etcd: Rounds;
  readonly holdfast: Rounds;
}

/**
 * Loads new clusters of etcd and Holdfast in turn, so that other work on the machine affects both. Needs Go,
 * etcd (`etcdTool`) and the built command (`npm run build`).
 */
export async function measure({
  rounds,
  seconds,
  warmUpSeconds,
  kills,
}: MeasureCasesOptions): Promise<Measured> {
  await using program = await goProgram();
  const failover = (store: Store): Promise<Figures> =>
    killLeaders(store, program, Math.ceil(kills / rounds));
  const goLoads = [...new Set(CASES.map(({ load }) => load))].filter((load) => load !== FAILOVER);
  const sdkLoads = CASES.flatMap(({ holdfast }) => holdfast ?? []);

  const loadStore = async (store: Store): Promise<Map<string, Figures>> => {
    await program.load(store, [WARM_UP], { seconds: warmUpSeconds });
    const reports = await program.load(store, goLoads, { seconds });
    return new Map(goLoads.map((load, at) => [load, reports[at] ?? NOTHING]));
  };
  const etcd: Map<string, Figures>[] = [];
  const holdfast: Map<string, Figures>[] = [];
  for (let round = 0; round < rounds; round++) {
    {
      await using store = await startEtcd({ nodes: NODES });
      const figures = await loadStore(store);
      etcd.push(figures.set(FAILOVER, await failover(store)));
    }
    await using store = await startCluster({ nodes: NODES, within: START_WITHIN_MS });
    const figures = await loadStore(store);
    const reports = await loadWithSdk(store, sdkLoads, { seconds, warmUpSeconds });
    for (const [at, load] of sdkLoads.entries()) figures.set(load, reports[at] ?? NOTHING);
    holdfast.push(figures.set(FAILOVER, await failover(store)));
  }
  return { etcd, holdfast };
}

const NOTHING: Figures = { failed: 0 };

interface GoProgram extends AsyncDisposable {
  /** Runs one load after the other. */
  load(
    store: Pick<Store, "endpoints">,
    loads: readonly string[],
    options: {
      readonly seconds?: number | undefined;
      readonly keys?: number | undefined;
      readonly valueBytes?: number | undefined;
    },
  ): Promise<readonly LoadReport[]>;
}

/** Builds the program that loads a store with etcd's Go client. */
export async function goProgram(): Promise<GoProgram> {
  const directory = await temporaryDirectory();
  const path = join(directory.path, "clients");
  await run("go", ["build", "-mod=readonly", "-o", path, "."], { cwd: GO_MODULE });
  return {
    load: async ({ endpoints }, loads, { seconds = 0, keys = KEYS_FEW, valueBytes = 256 }) =>
      reportsOf(path, [
        `-endpoints=${endpoints.join(",")}`,
        `-runs=${loads.join(",")}`,
        `-duration=${seconds}s`,
        `-keys=${keys}`,
        `-value=${valueBytes}`,
      ]),
    [Symbol.asyncDispose]: () => directory.remove(),
  };
}

function loadWithSdk(
  { endpoints }: Store,
  loads: readonly string[],
  { seconds, warmUpSeconds }: Omit<MeasureOptions, "rounds">,
): Promise<readonly Figures[]> {
  const runs = loads.map((load) => load.replace("sdk-", "")).join(",");
  const times = [String(seconds), String(warmUpSeconds)];
  return reportsOf(process.execPath, [SDK_PROGRAM, endpoints.join(","), runs, ...times]);
}

async function reportsOf(program: string, args: string[]): Promise<readonly LoadReport[]> {
  const { stdout, stderr } = await run(program, args);
  process.stderr.write(stderr);
  return stdout
    .trimEnd()
    .split("\n")
    .map((line): LoadReport => JSON.parse(line));
}

/** Kills the leader several times. Each time, the killed node starts again and catches up. */
async function killLeaders(store: Store, program: GoProgram, kills: number): Promise<Figures> {
  const times: number[] = [];
  while (times.length < kills) {
    const leader = await leaderOfEqualNodes(store);
    const [report] = await program.load(store, [`failover:${leader.pid}`], {});
    times.push(report?.p50Ms ?? Number.NaN);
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

const KEYS_FEW = 10_000;
const LARGE_LOAD = "put:256";

export interface MeasureLargeOptions extends MeasureOptions {
  /** The number of keys for the case about memory. */
  readonly memoryKeys: number;
  /** The number of keys for the case about puts. */
  readonly manyKeys: number;
}

/** Measures stores with many keys, which takes long. */
export async function measureLarge({
  rounds,
  seconds,
  warmUpSeconds,
  memoryKeys,
  manyKeys,
}: MeasureLargeOptions): Promise<Measured> {
  await using program = await goProgram();
  const etcd: Map<string, Figures>[] = [];
  const holdfast: Map<string, Figures>[] = [];
  const fill = async (store: Store, keys: number): Promise<void> => {
    const [report] = await program.load(store, [`fill:${keys}`], {});
    if (report?.failed !== 0) throw new Error(`${report?.failed} transactions failed`);
  };
  const put = async (store: Store, keys: number): Promise<Figures> => {
    const [report] = await program.load(store, [LARGE_LOAD], { seconds, keys });
    return report ?? NOTHING;
  };
  for (let round = 0; round < rounds; round++) {
    const etcdFigures = new Map<string, Figures>();
    {
      await using store = await startEtcd({ nodes: NODES });
      await program.load(store, [WARM_UP], { seconds: warmUpSeconds });
      await fill(store, memoryKeys);
      etcdFigures.set(MEMORY, await residentMemory(store));
    }
    await using store = await startCluster({
      nodes: NODES,
      within: START_WITHIN_MS,
      limits: { quotaBytes: QUOTA_BYTES },
    });
    await program.load(store, [WARM_UP], { seconds: warmUpSeconds });
    const putsWithFewKeys = await put(store, KEYS_FEW);
    await fill(store, memoryKeys);
    const memory = await residentMemory(store);
    await fill(store, manyKeys);
    const putsWithManyKeys = await put(store, manyKeys);
    etcd.push(etcdFigures.set(FEW_KEYS, putsWithFewKeys));
    holdfast.push(
      new Map([
        [MEMORY, memory],
        [MANY_KEYS, putsWithManyKeys],
      ]),
    );
  }
  return { etcd, holdfast };
}

const QUOTA_BYTES = 16 * 1024 ** 3;
const KIB_PER_MIB = 1024;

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
