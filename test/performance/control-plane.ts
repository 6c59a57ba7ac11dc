// The case `control-plane` of the benchmark: the workloads of Kubernetes and service discovery.
import { setTimeout } from "node:timers/promises";
import { buildEtcdTools } from "../etcd/etcd-tools.ts";
import { CASES, nameOf, rowsOf } from "./cases.ts";
import { Deployment } from "./deployment.ts";
import { costOf, LOAD } from "./everyday.ts";
import { checkoutOf } from "./gray/testbed.ts";
import { type GoProgram, goProgram, THIS_CHECKOUT } from "./load-process.ts";
import { measure, residentMiB } from "./measure.ts";
import { type BenchFlags, UsageError } from "./options.ts";
import { type Row, show } from "./report.ts";
import { WARM_UP_SECONDS } from "./store.ts";

const RELEASE = "0.3.0";
/** The required ratios to that release. Rows against etcd have no target. */
const TARGETS: Readonly<Record<string, Row["target"]>> = {
  "go:renew:1": { atLeast: 2.5 },
  "go:list:1": { atLeast: 1.5 },
  "go:beside:1000/s": { atMost: 0.5 },
  "go:update:64": { atLeast: 1.4 },
  "go:mutex:16": { atLeast: 1.2 },
};
/** 6 MB of live data. */
const OBJECTS = { keys: 3000, objectBytes: 2048 };
const STEADY_MINUTES = 4;
const SOAK_MINUTES = 30;
const COMPACTION = ["--auto-compaction-mode=periodic", "--auto-compaction-retention=5m"];
const LEASES = 20_000;
const KEEP_ALIVE_SECONDS = 10;

interface Run {
  readonly program: GoProgram;
  readonly baselines: readonly string[];
  readonly rounds: number;
  readonly seconds: number;
}

const PARTS: Readonly<Record<string, (run: Run) => Promise<readonly Row[]>>> = {
  requests: measureRequests,
  "keep-alive": measureKeepAlive,
  steady: measureSteadyState,
  soak: measureSoak,
};

/** Runs all parts except `soak`, unless `--only` selects some. */
export async function measureControlPlane(given: BenchFlags): Promise<readonly Row[]> {
  const { only = ["requests", "keep-alive", "steady"], store: baselines = [RELEASE, "etcd"] } =
    given;
  if (!only.every((name) => Object.hasOwn(PARTS, name)))
    throw new UsageError(`--only takes ${Object.keys(PARTS).join(", ")}`);
  if (baselines.some((name) => name !== RELEASE && name !== "etcd"))
    throw new UsageError(`--store takes ${RELEASE} or etcd`);
  await buildEtcdTools();
  await using program = await goProgram();
  const [rounds, seconds] = [Number(given.rounds ?? 3), Number(given.seconds ?? 5)];
  show(`Node.js ${process.version}; median (lowest–highest) of ${rounds} rounds`);
  const rows: Row[] = [];
  for (const [name, part] of Object.entries(PARTS))
    if (only.includes(name)) rows.push(...(await part({ program, baselines, rounds, seconds })));
  return rows;
}

async function measureRequests({ baselines, rounds, seconds }: Run): Promise<readonly Row[]> {
  const cases = CASES.filter((one) => nameOf(one) in TARGETS);
  const rows: Row[] = [];
  for (const baseline of baselines) {
    const checkout = baseline === "etcd" ? undefined : checkoutOf(baseline);
    const options = { rounds, seconds, warmUpSeconds: WARM_UP_SECONDS, checkout, kills: 0 };
    for (const [one, pairs] of await measure(options, cases))
      for (const row of rowsOf(new Map([[one, pairs]])))
        rows.push(versus(baseline, { ...row, target: TARGETS[nameOf(one)] }));
  }
  return rows.sort((a, b) => a.title.localeCompare(b.title));
}

async function measureKeepAlive({ program, rounds }: Run): Promise<readonly Row[]> {
  const writtenKiB = async (store: string): Promise<number> => {
    await using cluster = await Deployment.start(store, { nodes: 3, tls: false }, program);
    using clients = program.connect(cluster);
    await clients.run(`keepalive:${LEASES}`);
    await setTimeout(1000 * WARM_UP_SECONDS);
    const cost = await costOf(cluster, KEEP_ALIVE_SECONDS);
    // This fails if the program has lost a lease.
    await clients.run("keepalive:0");
    return cost.writtenKiB;
  };
  const [against, measured] = [[] as number[], [] as number[]];
  while (measured.length < rounds) {
    against.push(await writtenKiB(checkoutOf(RELEASE)));
    measured.push(await writtenKiB(THIS_CHECKOUT));
  }
  const title = "20,000 leases kept alive: KiB/s written by a member";
  return [versus(RELEASE, { title, against, measured, target: { atMost: 0.1 } })];
}

/** All stores run at the same time, so that the machine's noise affects them alike. */
async function measureSteadyState({ program, baselines, rounds }: Run): Promise<readonly Row[]> {
  const stores = [
    THIS_CHECKOUT,
    ...baselines.map((one) => (one === "etcd" ? one : checkoutOf(one))),
  ];
  const results: Minute[][][] = [];
  while (results.length < rounds)
    results.push(
      await Promise.all(stores.map((store) => runMinutes(store, program, STEADY_MINUTES))),
    );
  const rows = (title: string, figure: keyof Minute, minute: number, target?: Row["target"]) => {
    const of = (store: number) =>
      results.map((round) => round[store]?.at(minute)?.[figure] ?? Number.NaN);
    return baselines.map((baseline, at) =>
      versus(baseline, {
        title: `60 requests/s, ${title}`,
        measured: of(0),
        against: of(at + 1),
        target,
      }),
    );
  };
  return [
    ...rows("cold (minute 1): CPU ms/s", "cpuMs", 0),
    ...rows("warm (minute 4): CPU ms/s", "cpuMs", -1),
    ...rows("cold: put p50, ms", "p50Ms", 0),
    ...rows("warm: put p50, ms", "p50Ms", -1),
    ...rows("warm: put p99, ms", "p99Ms", -1),
    ...rows("RSS after 4 minutes, MiB", "rssMiB", -1, { atMost: 0.67 }),
  ];
}

async function measureSoak({ program }: Run): Promise<readonly Row[]> {
  const minutes = await runMinutes(THIS_CHECKOUT, program, SOAK_MINUTES, COMPACTION);
  const rss = minutes.map(({ rssMiB }) => rssMiB);
  show(`RSS after each minute, MiB: ${rss.map(Math.round).join(" ")}`);
  const title = "RSS in minutes 21 to 30, vs minutes 11 to 20, MiB";
  return [{ title, measured: rss.slice(20), against: rss.slice(10, 20), target: { atMost: 1.05 } }];
}

/** The figures of the average member. */
type Minute = Record<"cpuMs" | "p50Ms" | "p99Ms" | "rssMiB", number>;

async function runMinutes(
  store: string,
  program: GoProgram,
  count: number,
  flags: readonly string[] = [],
): Promise<Minute[]> {
  await using cluster = await Deployment.start(store, { nodes: 3, tls: true, flags }, program);
  using clients = program.connect(cluster, OBJECTS);
  await clients.run(`objects:${OBJECTS.keys}`);
  const minutes: Minute[] = [];
  while (minutes.length < count) {
    const [{ cpuMs }, { failed, p50Ms, p99Ms }] = await Promise.all([
      costOf(cluster, 60),
      clients.run(LOAD, 60),
    ]);
    if (failed > 0) throw new Error(`${failed} requests to ${store} failed`);
    minutes.push({ cpuMs, p50Ms, p99Ms, rssMiB: await residentMiB(cluster) });
  }
  return minutes;
}

function versus(baseline: string, row: Row): Row {
  const target = baseline === RELEASE ? row.target : undefined;
  return { ...row, title: `${row.title}, vs ${baseline}`, target };
}
