// The case `large` of the benchmark: the operations whose duration grows with the store.
import { setTimeout } from "node:timers/promises";
import type { NodeProcess } from "@holdfast/testkit";
import { buildEtcdTools } from "../../etcd/etcd-tools.ts";
import { Deployment } from "../deployment.ts";
import { checkoutOf } from "../gray/testbed.ts";
import { type GoProgram, goProgram } from "../load-process.ts";
import { residentMiB } from "../measure.ts";
import { type BenchFlags, UsageError } from "../options.ts";
import { median, type Row, show, summary, tableOf } from "../report.ts";
import {
  BASELINE_SECONDS,
  besidePuts,
  connectWithout,
  describePuts,
  PUTS_PER_SECOND,
  type Puts,
  p99Of,
  runBulk,
  settle,
  syncDisks,
  warmUp,
} from "./steps.ts";

const STORES = ["holdfast", "0.5.0", "0.4.0", "etcd"];
const CASES = ["replace", "replace-idle", "restore", "save", "load", "restart", "rss"];
const KEYS_DEFAULT = 1_000_000;
const VALUES = { valueBytes: 2048, isHalfRandom: true };
const SMALL_VALUES = { valueBytes: 100, isHalfRandom: true };
/** The data set with small values has this many times the keys. */
const SMALL_KEYS_FACTOR = 3;
/** A longer replacement is not repeated: it varies little, and it would dominate the run. */
const REPEATED_SECONDS_MAX = 60;
/** Each probe costs the new member some CPU time. */
const REPLACEMENT_PROBES = { pauseMsMax: 100 };
const P99_MS_MAX = 50;

/** For each store, the least factor by which Holdfast's figure must be lower. */
type Factors = Readonly<Record<string, number>>;

interface Line {
  readonly title: string;
  readonly required?: Factors;
  /** They do not affect the exit status. */
  readonly goals?: Factors;
}

const LINES = {
  replace: {
    title: `replace a member beside ${PUTS_PER_SECOND} puts/s, s`,
    required: { "0.5.0": 1.5, "0.4.0": 10 },
    goals: { "0.4.0": 25, etcd: 1 },
  },
  p99Before: { title: "put p99 before the replacement, ms" },
  p99During: { title: "put p99 during the replacement, ms" },
  replaceIdle: {
    title: "replace a member while idle, small values, s",
    required: { "0.4.0": 4 },
    goals: { "0.4.0": 8 },
  },
  restore: { title: "restore until serving, s", required: { "0.4.0": 2 }, goals: { etcd: 1 } },
  save: { title: "`etcdctl snapshot save`, s", required: { "0.4.0": 1.3 }, goals: { etcd: 1 } },
  load: {
    title: "load in transactions of 100 puts, s",
    required: { "0.4.0": 1.3 },
    goals: { etcd: 1 },
  },
  loadSmall: { title: "load in transactions of 100 puts, small values, s" },
  restart: { title: "restart after `kill -9`, s", required: { "0.4.0": 1 } },
  rss: { title: "RSS after the load, MiB", required: { "0.4.0": 1 } },
} as const satisfies Record<string, Line>;

const IDLE_REPLACEMENT_MS_MAX = 180_000;

type LineName = keyof typeof LINES;

/** The figures of one store: for each line, one per round. */
class Results {
  readonly #figures = new Map<LineName, number[]>();
  failedPuts = 0;

  add(name: LineName, figure: number): void {
    show(`  ${LINES[name].title}: ${summary([figure])}`);
    this.#figures.set(name, [...(this.of(name) ?? []), figure]);
  }

  of(name: LineName): readonly number[] | undefined {
    return this.#figures.get(name);
  }
}

interface Run {
  /** `etcd`, or the path of a built checkout. */
  readonly store: string;
  readonly program: GoProgram;
  readonly only: readonly string[];
  readonly keys: number;
  readonly rounds: number;
  readonly baselineSeconds: number;
  readonly tls: boolean;
  readonly results: Results;
}

/** Prints all stores side by side, and returns the rows that have a required figure. */
export async function measureLargeStores(given: BenchFlags): Promise<readonly Row[]> {
  const { only = CASES, store: stores = STORES, tls = false } = given;
  if (only.some((name) => !CASES.includes(name)))
    throw new UsageError(`--only takes ${CASES.join(", ")}`);
  if (stores.some((name) => !STORES.includes(name)))
    throw new UsageError(`--store takes ${STORES.join(", ")}`);
  const [keys, rounds] = [Number(given.keys ?? KEYS_DEFAULT), Number(given.rounds ?? 3)];
  const baselineSeconds = Number(given.seconds ?? BASELINE_SECONDS);
  await buildEtcdTools();
  show(`Node.js ${process.version}, three members, ${tls ? "mutual" : "no"} TLS
${keys} values of 2 KiB, or ${SMALL_KEYS_FACTOR * keys} small values of 100 bytes; half of each is random
restarts and replacements: median (lowest–highest) of up to ${rounds} rounds`);
  const all = await measureStores(stores, { only, keys, rounds, baselineSeconds, tls });
  show(`\n${sideBySide(all)}`);
  return requiredRows(all);
}

/** Measures one store after the other. Resolves with their figures by name. */
export async function measureStores(
  stores: readonly string[],
  options: Omit<Run, "store" | "program" | "results">,
): Promise<ReadonlyMap<string, Results>> {
  const { only } = options;
  await using program = await goProgram();
  const all = new Map<string, Results>();
  for (const name of stores) {
    show(name);
    const [store, results] = [name === "etcd" ? name : checkoutOf(name), new Results()];
    const run = { ...options, store, program, results };
    if (only.some((one) => one !== "replace-idle")) await measureValues(run);
    if (only.includes("replace-idle")) await measureSmallValues(run);
    all.set(name, results);
  }
  return all;
}

async function measureValues(run: Run): Promise<void> {
  const { store, program, only, keys, tls, results } = run;
  await using cluster = await Deployment.start(store, { nodes: 3, tls }, program);
  results.add("load", await runBulk(cluster, program, `fill:${keys}`, VALUES));
  await settle(cluster);
  if (only.includes("rss")) results.add("rss", await residentMiB(cluster));
  for (let round = 0; only.includes("restart") && round < run.rounds; round++) {
    const ms = await cluster.restart();
    await settle(cluster);
    results.add("restart", ms / 1000);
  }
  if (only.includes("replace")) await replaceBesidePuts(cluster, run);
  if (!only.includes("save") && !only.includes("restore")) return;
  await settle(cluster);
  results.add("save", (await cluster.saveSnapshot()) / 1000);
  if (only.includes("restore")) await restore(cluster, run);
}

async function measureSmallValues(run: Run): Promise<void> {
  const { store, program, keys, tls, results } = run;
  await using cluster = await Deployment.start(store, { nodes: 3, tls }, program);
  const load = `fill:${SMALL_KEYS_FACTOR * keys}`;
  results.add("loadSmall", await runBulk(cluster, program, load, SMALL_VALUES));
  for (let round = 0; round < run.rounds; round++) {
    await settle(cluster);
    const follower = await cluster.follower();
    await cluster.wipe(follower);
    await syncDisks();
    const seconds = await secondsUntilVoting(cluster, follower, IDLE_REPLACEMENT_MS_MAX).catch(
      (error: unknown) => {
        // A new member of etcd 3.7.4 has been seen to stay unready. The other figures still count.
        if (store !== "etcd") throw error;
        show(`  the new member was not ready within ${IDLE_REPLACEMENT_MS_MAX / 1000} s`);
      },
    );
    if (seconds === undefined) break;
    results.add("replaceIdle", seconds);
    if (seconds > REPEATED_SECONDS_MAX) break;
  }
}

async function replaceBesidePuts(cluster: Deployment, run: Run): Promise<void> {
  const { program, baselineSeconds, results } = run;
  const [before, during] = [[] as Puts[], [] as Puts[]];
  for (let round = 0; round < run.rounds; round++) {
    const follower = await cluster.follower();
    using clients = connectWithout(follower, cluster, program, VALUES);
    await warmUp(clients, baselineSeconds);
    await settle(cluster);
    const baseline = await besidePuts(clients, () => setTimeout(1000 * baselineSeconds));
    await cluster.wipe(follower);
    await syncDisks();
    const replacement = await besidePuts(clients, () => secondsUntilVoting(cluster, follower));
    results.add("replace", replacement.result);
    show(`    before: ${describePuts(baseline)}; during: ${describePuts(replacement)}`);
    results.failedPuts += baseline.failed + replacement.failed;
    before.push(baseline);
    during.push(replacement);
    if (replacement.result > REPEATED_SECONDS_MAX) break;
  }
  results.add("p99Before", p99Of(before));
  results.add("p99During", p99Of(during));
}

async function secondsUntilVoting(
  cluster: Deployment,
  wiped: NodeProcess,
  within?: number,
): Promise<number> {
  const ms = await cluster.startUntilReady(wiped, {
    ...REPLACEMENT_PROBES,
    ...(within && { within }),
  });
  await cluster.checkRunning("a replacement");
  return ms / 1000;
}

/** Restores one member. In a real cluster, each member does the same work on its own machine. */
async function restore(source: Deployment, run: Run): Promise<void> {
  const { store, program, keys, tls, results } = run;
  await using restored = await Deployment.start(store, { nodes: 1, tls }, program);
  await settle(source);
  const ms = await restored.restore(source.snapshotPath);
  await restored.checkRunning("a restore");
  const count = ["get", "load/", "--prefix", "--limit=1", "--command-timeout=60s", "-w", "json"];
  const found = JSON.parse(String((await restored.etcdctl(...count)).stdout)).count;
  if (!(found >= keys)) throw new Error(`the restored member has ${found} of ${keys} keys`);
  results.add("restore", ms / 1000);
}

function sideBySide(all: ReadonlyMap<string, Results>): string {
  const stores = [...all.keys()];
  const others = stores.filter((store) => store !== "holdfast");
  const body = linesOf(all).map(([name, { title, required = {}, goals = {} }]) => {
    const factorTo = (store: string): number | undefined => {
      const [ours, theirs] = [all.get("holdfast")?.of(name), all.get(store)?.of(name)];
      return ours && theirs && median(theirs) / median(ours);
    };
    const judge = ([store, least]: readonly [string, number]): readonly string[] => {
      const factor = factorTo(store);
      if (factor === undefined) return [];
      return [`${least}× vs ${store}: ${factor >= least ? "met" : "missed"}`];
    };
    return [
      title,
      ...stores.map((store) => summary(all.get(store)?.of(name))),
      ...others.map((store) => factorTo(store)?.toFixed(2).concat("×") ?? ""),
      ...[required, goals].map((factors) => Object.entries(factors).flatMap(judge).join("; ")),
    ];
  });
  const factors = others.map((store) => `${store} / holdfast`);
  return tableOf(["case", ...stores, ...factors, "required", "goal"], body);
}

function requiredRows(all: ReadonlyMap<string, Results>): readonly Row[] {
  const ours = all.get("holdfast");
  return linesOf(all).flatMap(([name, { title, required = {} }]): Row[] => {
    const measured = ours?.of(name);
    if (ours === undefined || measured === undefined) return [];
    if (name === "p99During") {
      const failed = { measured: ours.failedPuts };
      return [{ title, measured, failed, target: { atMost: P99_MS_MAX } }];
    }
    return Object.entries(required).flatMap(([store, factor]) => {
      const against = all.get(store)?.of(name);
      if (against === undefined) return [];
      // The stores run one after the other, so their rounds do not form pairs.
      const medians = { measured: [median(measured)], against: [median(against)] };
      const target = { atMost: Number((1 / factor).toFixed(3)) };
      return [{ title: `${title}, versus ${store}`, ...medians, target }];
    });
  });
}

/** The lines that have a figure of any store. */
function linesOf(all: ReadonlyMap<string, Results>): readonly (readonly [LineName, Line])[] {
  const lines = Object.entries(LINES) as [LineName, Line][];
  return lines.filter(([name]) => [...all.values()].some((results) => results.of(name)));
}
