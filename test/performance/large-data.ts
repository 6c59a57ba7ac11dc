// The case `data` of the benchmark: stores that are larger than their caches (decision 84).
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { Deployment } from "./deployment.ts";
import { type GoProgram, goProgram, type LoadProcess, THIS_CHECKOUT } from "./load-process.ts";
import { WARM_UP } from "./measure.ts";
import { type Given, UsageError } from "./options.ts";
import { type Row, report, show } from "./report.ts";
import { WARM_UP_SECONDS } from "./store.ts";

const KIB = 1024;
const REWRITTEN_BYTES = 16 * KIB;
/** The time that a store gets to return the space of deleted data, in ms. */
const REST_MS = 60_000;

interface Run {
  readonly cluster: Deployment;
  readonly clients: LoadProcess;
  readonly seconds: number;
}

/** Cases that share a cluster. */
interface Trial {
  /** The objects that the cluster gets first. */
  readonly objects?: { readonly keys: number; readonly objectBytes: number };
  readonly memoryMiB?: number;
  /** Whether etcd can do this without an operator, and within the memory. */
  readonly suitsEtcd: boolean;
  /** The targets are ratios to version 0.2.0. */
  readonly rows: readonly Pick<Row, "title" | "target">[];
  /** Returns one figure for each row. */
  measure(run: Run): Promise<readonly number[]>;
}

const TRIALS: Readonly<Record<string, Trial>> = {
  puts: {
    suitsEtcd: true,
    rows: [
      { title: "puts/s of 1 MB, 4 in flight", target: { atLeast: 1.7 } },
      { title: "puts/s of 64 KiB, 16 in flight", target: { atLeast: 1.7 } },
    ],
    measure: async (run) => [await warmRateOf(run, "large:4"), await warmRateOf(run, "medium:16")],
  },
  rewrites: {
    objects: { keys: 1_000, objectBytes: REWRITTEN_BYTES },
    suitsEtcd: true,
    rows: [
      {
        title: "rewrites/s of 1,000 objects of 16 KiB, with compactions",
        target: { atLeast: 1.5 },
      },
      { title: "bytes that a member writes for each byte of those", target: { atMost: 0.65 } },
    ],
    measure: async (run) => {
      await rateOf(run, "rewrite:16");
      const before = await writtenBytes(run.cluster);
      const rate = await rateOf(run, "rewrite:16");
      const written = (await writtenBytes(run.cluster)) - before;
      return [rate, written / (rate * run.seconds * REWRITTEN_BYTES)];
    },
  },
  gets: {
    objects: { keys: 50_000, objectBytes: 2 * KIB },
    suitsEtcd: true,
    rows: [
      {
        title: "random gets/s among 50,000 objects of 2 KiB, 128 in flight",
        target: { atLeast: 1.7 },
      },
    ],
    measure: async (run) => [await warmRateOf(run, "getobject:128")],
  },
  disk: {
    objects: { keys: 12_000, objectBytes: 64 * KIB },
    suitsEtcd: true,
    rows: [
      {
        title: "seconds from the start after `kill -9` to ready, with 750 MiB",
        target: { atMost: 0.5 },
      },
      {
        title: "MiB on disk, a minute after all keys and their history are gone",
        target: { atMost: 0.3 },
      },
    ],
    measure: async ({ cluster }) => {
      const readyMs = await cluster.restart();
      const { stdout } = await cluster.etcdctl("del", "", "--from-key", "-w", "json");
      // The last deletions stay in the history until a later revision is compacted.
      await cluster.etcdctl("put", "last", "");
      await cluster.etcdctl("compact", String(JSON.parse(String(stdout)).header.revision + 1));
      await setTimeout(REST_MS);
      return [readyMs / 1000, await diskMiB(cluster)];
    },
  },
  emptied: {
    objects: { keys: 100_000, objectBytes: 2 * KIB },
    suitsEtcd: false,
    rows: [
      { title: "seconds until an emptied member with 200 MiB answers", target: { atMost: 0.6 } },
    ],
    measure: async ({ cluster }) => [
      (await cluster.restart({ emptied: true, path: "/readyz/linearizable_read" })) / 1000,
    ],
  },
  list: {
    objects: { keys: 500_000, objectBytes: 2 * KIB },
    memoryMiB: 256,
    suitsEtcd: false,
    rows: [{ title: "keys/s of a list of 1 GiB, in cgroups of 256 MiB", target: { atLeast: 5 } }],
    measure: async (run) => [await rateOf({ ...run, seconds: 0 }, "list:1")],
  },
};

/** Prints the comparison with etcd, and returns the one with the checkout. */
export async function measureLargeData(given: Given): Promise<readonly Row[]> {
  const { vs, only = Object.keys(TRIALS) } = given;
  if (vs === undefined || vs === "etcd") throw new UsageError("--vs needs a built checkout");
  if (only.some((name) => !Object.hasOwn(TRIALS, name)))
    throw new UsageError(`--only takes ${Object.keys(TRIALS).join(", ")}`);
  await buildEtcdTools();
  await using program = await goProgram();
  const rows = { etcd: [] as Row[], checkout: [] as Row[] };
  for (const trial of only.map((name) => TRIALS[name] as Trial)) {
    const hasEtcd = trial.suitsEtcd && given["without-etcd"] !== true;
    const stores = [THIS_CHECKOUT, resolve(vs), ...(hasEtcd ? ["etcd"] : [])];
    const figures = await measureRounds(trial, stores, program, given);
    for (const [at, row] of trial.rows.entries()) {
      const [measured = [], checkout = [], etcd] = figures.map((all) =>
        all.map((round) => round[at] as number),
      );
      rows.checkout.push({ ...row, measured, against: checkout });
      if (etcd !== undefined) rows.etcd.push({ title: row.title, measured, against: etcd });
    }
  }
  if (rows.etcd.length > 0) show(report(rows.etcd, "etcd").table);
  return rows.checkout;
}

/** For each store, the figures of each round. */
async function measureRounds(
  trial: Trial,
  stores: readonly string[],
  program: GoProgram,
  { rounds, seconds }: Given,
) {
  const figures = stores.map(() => [] as (readonly number[])[]);
  for (let round = 0; round < Number(rounds ?? 1); round++)
    for (const [at, store] of stores.entries())
      figures[at]?.push(await measureTrial(trial, store, program, Number(seconds ?? 10)));
  return figures;
}

async function measureTrial(trial: Trial, store: string, program: GoProgram, seconds: number) {
  const { objects, memoryMiB } = trial;
  await using cluster = await Deployment.start(store, { nodes: 3, tls: true, memoryMiB }, program);
  using clients = program.connect(cluster, { ...objects, isRandom: true });
  const run = { cluster, clients, seconds };
  await rateOf({ ...run, seconds: WARM_UP_SECONDS }, WARM_UP);
  if (objects !== undefined) await rateOf(run, `objects:${objects.keys}`);
  const figures = await trial.measure(run);
  await cluster.checkRunning(trial.rows[0]?.title ?? "");
  return figures;
}

async function rateOf({ clients, seconds }: Run, load: string): Promise<number> {
  const { answered, failed } = await clients.run(load, seconds);
  if (failed > 0) throw new Error(`${failed} requests of ${load} failed`);
  return answered;
}

/** The first warm-up does not run the code of this load. */
async function warmRateOf(run: Run, load: string): Promise<number> {
  await rateOf({ ...run, seconds: WARM_UP_SECONDS }, load);
  return rateOf(run, load);
}

/** The average of the members. Linux only. */
async function writtenBytes({ nodes }: Deployment): Promise<number> {
  let bytes = 0;
  for (const { pid } of nodes)
    bytes += Number(/^write_bytes: (\d+)/m.exec(await readFile(`/proc/${pid}/io`, "utf8"))?.[1]);
  return bytes / nodes.length;
}

/** The average of the members, with their logs and their reserved space. */
async function diskMiB({ nodes }: Deployment): Promise<number> {
  const { stdout } = await promisify(execFile)("du", ["-smc", ...nodes.map(({ data }) => data)]);
  return Number(/(\d+)\s+total/.exec(stdout)?.[1]) / nodes.length;
}
