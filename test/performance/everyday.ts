// The case `everyday` of the benchmark: what a store costs at a few dozen requests a second.
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { eventually, temporaryDirectory } from "@holdfast/testkit";
import { startProgram } from "../embedded/run-program.ts";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { Deployment } from "./deployment.ts";
import { type GoProgram, goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { cpuMs, residentMiB } from "./measure.ts";
import type { BenchFlags } from "./options.ts";
import type { Row } from "./report.ts";
import type { Side } from "./take-turns.ts";

const OBJECTS = { keys: 50_000, objectBytes: 2048 };
/** With twice as many gets, 60 sessions and five watches. */
export const LOAD = "everyday:20";
export const WARM_UP_SECONDS = 20;
const LOCK_SECONDS = 5;
/** The time in which a store finishes the background work of its start and its writes, in ms. */
const SETTLE_MS = 15_000;
const IDLE_STORE = `import { createRequire } from "node:module";
  const { open } = createRequire(process.argv[1])("holdfast");
  const store = await open({ data: process.argv[2] });
  await store.put("key", "value");
  console.log("idle");
  setInterval(() => undefined, 2 ** 30);`;

type Processes = Pick<Side, "nodes">;
type Figures = Awaited<ReturnType<typeof measureCluster>>;

interface Case {
  readonly title: string;
  readonly of: (figures: Figures) => number;
  readonly toEtcd?: Row["target"];
  /** The ratio to version 0.2.0. */
  readonly toCheckout?: Row["target"];
}

const CASES: readonly Case[] = [
  { title: "idle: CPU ms/s", of: ({ idle }) => idle.cpuMs, toEtcd: { atMost: 1 } },
  { title: "idle: KiB/s read", of: ({ idle }) => idle.readKiB, toCheckout: { atMost: 0.1 } },
  { title: "steady state: CPU ms/s", of: ({ day }) => day.cpuMs, toEtcd: { atMost: 1.1 } },
  { title: "steady state: median put, ms", of: ({ putMs }) => putMs, toEtcd: { atMost: 1.1 } },
  { title: "steady state: RSS, MiB", of: ({ mib }) => mib, toEtcd: { atMost: 1.4 } },
  {
    title: "steady state: KiB/s written",
    of: ({ day }) => day.writtenKiB,
    toCheckout: { atMost: 1 },
  },
  {
    title: "lock handovers/s among 16 sessions, without a warm-up",
    of: ({ handovers }) => handovers,
    toEtcd: { atLeast: 0.8 },
  },
];

/** The figures are those of the average member. Each round has new clusters. */
export async function measureEveryday(given: BenchFlags): Promise<readonly Row[]> {
  const baseline = given.vs === undefined || given.vs === "etcd" ? "etcd" : resolve(given.vs);
  const [rounds, seconds] = [Number(given.rounds ?? 3), Number(given.seconds ?? 20)];
  await buildEtcdTools();
  await using program = await goProgram();
  const theirs: Figures[] = [];
  const ours: Figures[] = [];
  while (ours.length < rounds) {
    theirs.push(await measureCluster(baseline, program, seconds));
    ours.push(await measureCluster(THIS_CHECKOUT, program, seconds));
  }
  const rows = CASES.map(({ title, of, toEtcd, toCheckout }) => ({
    title,
    measured: ours.map(of),
    against: theirs.map(of),
    target: baseline === "etcd" ? toEtcd : toCheckout,
  }));
  if (baseline === "etcd") return rows;
  const embedded = (checkout: string) =>
    Promise.all(ours.map(() => idleEmbeddedMs(checkout, seconds)));
  const [against, measured] = await Promise.all([embedded(baseline), embedded(THIS_CHECKOUT)]);
  const title = "idle `open({ data })` with one key: CPU ms/s";
  return [...rows, { title, against, measured, target: { atMost: 0.25 } }];
}

async function measureCluster(store: string, program: GoProgram, seconds: number) {
  await using cluster = await Deployment.start(store, { nodes: 3, tls: true }, program);
  using clients = program.connect(cluster, OBJECTS);
  const run = async (load: string, forSeconds?: number) => {
    const report = await clients.run(load, forSeconds);
    if (report.failed > 0) throw new Error(`${report.failed} requests of ${load} failed`);
    return report;
  };
  await run(`objects:${OBJECTS.keys}`);
  await setTimeout(SETTLE_MS);
  const idle = await costOf(cluster, seconds);
  await run(LOAD, WARM_UP_SECONDS);
  const [day, { p50Ms: putMs }] = await Promise.all([costOf(cluster, seconds), run(LOAD, seconds)]);
  const mib = await residentMiB(cluster);
  const { answered: handovers } = await run("mutex:16", LOCK_SECONDS);
  return { idle, day, putMs, mib, handovers };
}

async function idleEmbeddedMs(checkout: string, seconds: number): Promise<number> {
  await using data = await temporaryDirectory();
  await using application = startProgram(IDLE_STORE, join(checkout, "package.json"), data.path);
  await eventually(() => application.stdout.includes("idle"), { within: 60_000, what: "a put" });
  await setTimeout(2 * SETTLE_MS);
  return (await costOf({ nodes: [application] }, seconds)).cpuMs;
}

/** What the average process uses in each of the next seconds. Linux only. */
export async function costOf(
  processes: Processes,
  seconds: number,
): Promise<Record<"cpuMs" | "readKiB" | "writtenKiB", number>> {
  const before = await totalsOf(processes);
  await setTimeout(1000 * seconds);
  const after = await totalsOf(processes);
  const rate = (name: keyof typeof after) =>
    (after[name] - before[name]) / seconds / processes.nodes.length;
  return { cpuMs: rate("cpuMs"), readKiB: rate("read") / 1024, writtenKiB: rate("written") / 1024 };
}

async function totalsOf(processes: Processes) {
  const totals = { cpuMs: await cpuMs(processes), read: 0, written: 0 };
  for (const { pid } of processes.nodes) {
    const io = await readFile(`/proc/${pid}/io`, "utf8");
    totals.read += Number(/^rchar: (\d+)/m.exec(io)?.[1]);
    totals.written += Number(/^write_bytes: (\d+)/m.exec(io)?.[1]);
  }
  return totals;
}
