// The case `data` of the benchmark: stores that are larger than their caches (decision 84).
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import type { Figures } from "./cases.ts";
import { type Conditions, Deployment } from "./deployment.ts";
import { type GoProgram, goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { WARM_UP } from "./measure.ts";
import { type BenchFlags, UsageError } from "./options.ts";
import { median, type Row, report, show } from "./report.ts";
import { WARM_UP_SECONDS } from "./store.ts";
import { type Side, TURNS_ELECTION_TIMEOUT_MS, takeTurns } from "./take-turns.ts";

const KIB = 1024;
const REWRITTEN_BYTES = 16 * KIB;
/** The time that a store gets to return the space of deleted data, in ms. */
const REST_MS = 60_000;
/** The median of this many restarts counts. */
const RESTARTS = 3;

interface Store extends Side {
  readonly cluster: Deployment;
}

/** Of the baseline, and of this checkout. */
type Both<Value> = readonly [Value, Value];

/** Cases that share a cluster. */
interface Trial {
  /** The objects that the cluster gets first. */
  readonly objects?: { readonly keys: number; readonly objectBytes: number };
  readonly conditions?: Partial<Conditions>;
  /** Whether etcd can do this without an operator, and within the memory. */
  readonly suitsEtcd: boolean;
  /** The targets are ratios to version 0.2.0. */
  readonly rows: readonly Pick<Row, "title" | "target">[];
  /** Returns the figures of each row. */
  measure(stores: Both<Store>, seconds: number): Promise<readonly Both<number>[]>;
}

const IN_TURNS = { flags: [`--election-timeout=${TURNS_ELECTION_TIMEOUT_MS}`] };

const TRIALS: Readonly<Record<string, Trial>> = {
  puts: {
    conditions: IN_TURNS,
    suitsEtcd: true,
    rows: [
      { title: "1 MB puts/s, 4 in flight", target: { atLeast: 1.7 } },
      { title: "64 KiB puts/s, 16 in flight", target: { atLeast: 1.7 } },
    ],
    measure: async (stores, seconds) => [
      await warmRates(stores, "large:4", seconds),
      await warmRates(stores, "medium:16", seconds),
    ],
  },
  rewrites: {
    conditions: IN_TURNS,
    objects: { keys: 1_000, objectBytes: REWRITTEN_BYTES },
    suitsEtcd: true,
    rows: [
      {
        title: "rewrites/s of 1,000 objects of 16 KiB, with compactions",
        target: { atLeast: 1.5 },
      },
      { title: "write amplification per member", target: { atMost: 0.65 } },
    ],
    measure: async (stores, seconds) => {
      await rates(stores, "rewrite:16", seconds);
      const before = await each(stores, writesOf);
      const rewrites = await rates(stores, "rewrite:16", seconds);
      const written = await each(stores, async (store, at) => {
        const { bytes, revision } = await writesOf(store);
        return (bytes - before[at].bytes) / ((revision - before[at].revision) * REWRITTEN_BYTES);
      });
      return [rewrites, written];
    },
  },
  gets: {
    conditions: IN_TURNS,
    objects: { keys: 50_000, objectBytes: 2 * KIB },
    suitsEtcd: true,
    rows: [
      {
        title: "random gets/s among 50,000 objects of 2 KiB, 128 in flight",
        target: { atLeast: 1.7 },
      },
    ],
    measure: async (stores, seconds) => [await warmRates(stores, "getobject:128", seconds)],
  },
  disk: {
    objects: { keys: 14_400, objectBytes: 64 * KIB },
    suitsEtcd: true,
    rows: [
      {
        title: "restart after `kill -9` with 900 MiB: seconds until ready",
        target: { atMost: 0.5 },
      },
      {
        title: "MiB on disk, a minute after all keys and their history are gone",
        target: { atMost: 0.3 },
      },
    ],
    measure: async (stores) => {
      const ready = await restartSeconds(stores);
      const sizes = await Promise.all([mibAfterDeletion(stores[0]), mibAfterDeletion(stores[1])]);
      return [ready, sizes];
    },
  },
  emptied: {
    objects: { keys: 100_000, objectBytes: 2 * KIB },
    suitsEtcd: false,
    rows: [{ title: "rebuild of a wiped member with 200 MiB: seconds", target: { atMost: 0.6 } }],
    measure: async (stores) => [
      await restartSeconds(stores, { emptied: true, path: "/readyz/linearizable_read" }),
    ],
  },
  list: {
    objects: { keys: 500_000, objectBytes: 2 * KIB },
    conditions: { memoryMiB: 256 },
    suitsEtcd: false,
    rows: [{ title: "keys/s of a list of 1 GiB, in cgroups of 256 MiB", target: { atLeast: 5 } }],
    measure: async ([theirs, ours]) => [
      // Version 0.2.0 needs a quarter of an hour for all keys, so it lists a fifth of them.
      [rateOf(await theirs.clients.run("grouplist:1")), rateOf(await ours.clients.run("list:1"))],
    ],
  },
};

/** Prints the comparison with etcd, and returns the one with the checkout. */
export async function measureLargeData(given: BenchFlags): Promise<readonly Row[]> {
  const { vs, only = Object.keys(TRIALS) } = given;
  if (vs === undefined || vs === "etcd") throw new UsageError("--vs needs a built checkout");
  if (only.some((name) => !Object.hasOwn(TRIALS, name)))
    throw new UsageError(`--only takes ${Object.keys(TRIALS).join(", ")}`);
  await buildEtcdTools();
  await using program = await goProgram();
  const rows = { etcd: [] as Row[], checkout: [] as Row[] };
  for (const trial of only.map((name) => TRIALS[name] as Trial)) {
    rows.checkout.push(...(await measureRounds(trial, resolve(vs), program, given)));
    if (!trial.suitsEtcd || given["without-etcd"]) continue;
    for (const row of await measureRounds(trial, "etcd", program, given))
      rows.etcd.push({ ...row, target: undefined });
  }
  if (rows.etcd.length > 0) show(report(rows.etcd, "etcd").table);
  return rows.checkout;
}

async function measureRounds(
  trial: Trial,
  baseline: string,
  program: GoProgram,
  { rounds, seconds }: BenchFlags,
): Promise<readonly Row[]> {
  const figures: (readonly Both<number>[])[] = [];
  while (figures.length < Number(rounds ?? 1))
    figures.push(await measureTrial(trial, baseline, program, Number(seconds ?? 10)));
  return trial.rows.map((row, at) => ({
    ...row,
    against: figures.map((round) => round[at]?.[0] as number),
    measured: figures.map((round) => round[at]?.[1] as number),
  }));
}

async function measureTrial(trial: Trial, baseline: string, program: GoProgram, seconds: number) {
  const { objects } = trial;
  const conditions = { nodes: 3, tls: true, ...trial.conditions };
  await using theirs = await Deployment.start(baseline, conditions, program);
  await using ours = await Deployment.start(THIS_CHECKOUT, conditions, program);
  using theirClients = program.connect(theirs, { ...objects, isRandom: true });
  using ourClients = program.connect(ours, { ...objects, isRandom: true });
  const stores = [
    { cluster: theirs, nodes: theirs.nodes, clients: theirClients },
    { cluster: ours, nodes: ours.nodes, clients: ourClients },
  ] as const;
  for (const { clients } of stores) {
    rateOf(await clients.run(WARM_UP, WARM_UP_SECONDS));
    if (objects !== undefined) rateOf(await clients.run(`objects:${objects.keys}`));
  }
  const figures = await trial.measure(stores, seconds);
  for (const { cluster } of stores) await cluster.checkRunning(trial.rows[0]?.title ?? "");
  return figures;
}

async function each<Value>(
  stores: Both<Store>,
  measure: (store: Store, at: 0 | 1) => Promise<Value>,
): Promise<Both<Value>> {
  return [await measure(stores[0], 0), await measure(stores[1], 1)];
}

function rateOf({ answered = 0, failed }: Figures): number {
  if (failed > 0) throw new Error(`${failed} requests failed`);
  return answered;
}

async function rates(stores: Both<Store>, load: string, seconds: number): Promise<Both<number>> {
  const { baseline, candidate } = await takeTurns(stores, load, seconds);
  return [rateOf(baseline), rateOf(candidate)];
}

/** The first warm-up does not run the code of this load. */
async function warmRates(stores: Both<Store>, load: string, seconds: number) {
  await rates(stores, load, WARM_UP_SECONDS);
  return rates(stores, load, seconds);
}

async function restartSeconds(
  stores: Both<Store>,
  options?: Parameters<Deployment["restart"]>[0],
): Promise<Both<number>> {
  const times: Both<number>[] = [];
  while (times.length < RESTARTS)
    times.push(await each(stores, ({ cluster }) => cluster.restart(options)));
  return each(stores, async (_, at) => median(times.map((ms) => ms[at])) / 1000);
}

/** The revision, and the bytes that the average member has written. Linux only. */
async function writesOf({ cluster, nodes }: Store) {
  let bytes = 0;
  for (const { pid } of nodes)
    bytes += Number(/^write_bytes: (\d+)/m.exec(await readFile(`/proc/${pid}/io`, "utf8"))?.[1]);
  return { bytes: bytes / nodes.length, revision: await cluster.revisionAfter("get", "none") };
}

async function mibAfterDeletion({ cluster }: Store): Promise<number> {
  await cluster.etcdctl("del", "", "--from-key");
  // The last deletions stay in the history until a later revision is compacted.
  await cluster.etcdctl("compact", String(await cluster.revisionAfter("put", "last", "")));
  await setTimeout(REST_MS);
  return cluster.diskMiB();
}
