// What `npm run bench -- publish` measures. The sections are independent of each other.
import { join } from "node:path";
import { temporaryDirectory } from "@holdfast/testkit";
import { CASES, type Measured, nameOf, rowsOf } from "../cases.ts";
import { deployedCases, measureDeployed } from "../deployed-cases.ts";
import { Deployment } from "../deployment.ts";
import { costOf, LOAD, WARM_UP_SECONDS as STEADY_WARM_UP_SECONDS } from "../everyday.ts";
import { percentile } from "../gray/clients.ts";
import { SLOW_LEADER } from "../gray/faults.ts";
import { judged, runTrial } from "../gray/trial.ts";
import { measureStores } from "../large/measure-large.ts";
import { goProgram, THIS_CHECKOUT } from "../load-process.ts";
import { measure, residentMiB } from "../measure.ts";
import type { Row } from "../report.ts";
import { WARM_UP_SECONDS } from "../store.ts";
import { measureNodePeers } from "./node-peers.ts";
import type { PublishedRow } from "./published-row.ts";

interface Sizes {
  readonly rounds: number;
  /** The length of each measurement. */
  readonly seconds: number;
  /** The number of keys in the large store. */
  readonly keys: number;
}

interface Section {
  readonly heading: string;
  /** The README repeats this many rows from the top. */
  readonly readmeRows: number;
  /** The default of `--seconds`. */
  readonly seconds: number;
  /** Describes the workload. It is saved with the figures, so it stays true if the code changes. */
  about(sizes: Sizes): string;
  measure(sizes: Sizes): Promise<readonly PublishedRow[]>;
}

/** The title and unit of each published case, by its name in the case `store`. */
type Titles = Readonly<Record<string, readonly [title: string, unit?: string]>>;

const KILLS_PER_ROUND = 3;
const LOCK_SECONDS = 5;
/** 6 MB. */
const FEW_OBJECTS = { keys: 3000, objectBytes: 2048 };

/** In the order of the documents. */
export const SECTIONS: Readonly<Record<string, Section>> = {
  failover: {
    heading: "Failover",
    readmeRows: 1,
    seconds: 5,
    about: () =>
      `The time from the leader's crash until a put succeeds, with default timeouts. Each round is the median of ${KILLS_PER_ROUND} crashes.`,
    measure: (sizes) =>
      onLoopback(sizes, { "go:failover": ["failover after `kill -9` of the leader", "ms"] }),
  },
  gray: {
    heading: "A slow leader",
    readmeRows: 1,
    seconds: 10,
    about: ({ seconds }) =>
      `Each packet to or from the leader is delayed by 50 ms. A client of the other two members sends 20 puts and 20 gets per second. Its p99 covers ${seconds} s, starting 10 s after the fault begins; until Holdfast has moved leadership, its requests are slow too.`,
    measure: measureSlowLeader,
  },
  throughput: {
    heading: "Throughput",
    readmeRows: 2,
    seconds: 5,
    about: () => "Values have 256 bytes, and the members use no TLS.",
    measure: (sizes) =>
      onLoopback(sizes, {
        "go:put:256": ["puts/s, 256 in flight"],
        "go:get:128": ["linearizable gets/s, 128 in flight"],
      }),
  },
  light: {
    heading: "Light load",
    readmeRows: 4,
    seconds: 15,
    about: ({ seconds }) =>
      `The members use mutual TLS, and store 6 MB. The workload is 20 puts and 40 linearizable gets per second, with 60 sessions and five watches, for ${seconds} s after a ${STEADY_WARM_UP_SECONDS} s warm-up. RSS is read at its end. The locks follow without a warm-up of their own.`,
    measure: measureLightLoad,
  },
  large: {
    heading: "A large store",
    readmeRows: 3,
    seconds: 2,
    about: ({ keys }) =>
      `The members store ${keys.toLocaleString("en")} values of 2 KiB that are half random, and use no TLS. All rounds share one cluster, so the load, the snapshot and the restore run only once. RSS is read after the load; etcd's includes its mapped file. A wiped follower is replaced beside 50 puts/s, and is timed from its start until it is ready; the p99 covers the puts of all rounds. A replacement that takes over a minute is not repeated.`,
    measure: measureLargeStore,
  },
  workloads: {
    heading: "Other workloads",
    readmeRows: 0,
    seconds: 5,
    about: () =>
      "The members use no TLS. In the row for Holdfast's SDK, etcd still gets its load from the Go client.",
    measure: (sizes) =>
      onLoopback(sizes, {
        "go:put:1": ["median put, one at a time", "ms"],
        "sdk:put:1024": ["puts/s, 1,024 in flight, Holdfast's SDK"],
        "go:watch:1000": ["events/s to 1,000 watchers of one key"],
        "go:renew:1": ["lease renewals/s, one at a time"],
        "go:list:1": ["list 100,000 objects in pages, keys/s"],
        "go:count:1": ["count 100,000 objects, calls/s"],
        "go:large:4": ["1 MB puts/s, 4 in flight"],
      }),
  },
  distant: {
    heading: "Distant members",
    readmeRows: 0,
    seconds: 5,
    about: () =>
      "The round-trip time between any two members is 60 ms. They use mutual TLS, and get random bytes without a warm-up.",
    measure: (sizes) =>
      atDistance(sizes, {
        "go:put:1": ["puts/s, one at a time"],
        "go:put:256": ["puts/s, 256 in flight"],
        "go:mutex:16": ["lock handovers/s among 16 sessions"],
        "go:get:128": ["linearizable gets/s, 128 in flight"],
      }),
  },
  node: {
    heading: "Other stores, from Node.js",
    readmeRows: 2,
    // Each case has its own length.
    seconds: 0,
    about: () =>
      "Each store has three replicas, and gets its load from its usual Node client. The cells are calls per second. In a purchase, each of 64 callers takes one item from a stock and writes an order; with a hot key, all buy the same item.",
    measure: ({ rounds }) => measureNodePeers(rounds),
  },
};

async function onLoopback({ rounds, seconds }: Sizes, titles: Titles) {
  const kills = KILLS_PER_ROUND * rounds;
  const options = { rounds, seconds, kills, warmUpSeconds: WARM_UP_SECONDS };
  const cases = CASES.filter((one) => nameOf(one) in titles);
  return withTitles(await measure(options, cases), titles);
}

async function atDistance({ rounds, seconds }: Sizes, titles: Titles) {
  const links = { rttMs: [60], jitterMs: 0, mbits: 0 };
  const options = {
    rounds,
    seconds,
    links,
    baseline: "etcd",
    nodes: 3,
    tls: true,
    warmUpSeconds: 0,
  };
  const cases = deployedCases(options).filter((one) => nameOf(one) in titles);
  return withTitles(await measureDeployed(options, cases), titles);
}

function withTitles(measured: Measured, titles: Titles): readonly PublishedRow[] {
  const rows = rowsOf(measured, false);
  const names = [...measured.keys()].map(nameOf);
  return Object.entries(titles).map(([name, [title, unit]]) => {
    const { against = [], ...row } = rows[names.indexOf(name)] as Row;
    return { ...row, title, unit, against };
  });
}

async function measureSlowLeader({ rounds, seconds }: Sizes): Promise<readonly PublishedRow[]> {
  await using program = await goProgram();
  const rowOf = await alternate(rounds, async (store) => {
    await using logs = await temporaryDirectory();
    const directory = join(logs.path, store);
    const trial = await runTrial(SLOW_LEADER, program, { store, seconds, directory });
    return { p99Ms: percentile(judged(trial, trial.healthy.requests), 0.99) };
  });
  return [rowOf("p99Ms", "leader delayed by 50 ms: p99 at the other members", "ms")];
}

async function measureLightLoad({ rounds, seconds }: Sizes): Promise<readonly PublishedRow[]> {
  await using program = await goProgram();
  const rowOf = await alternate(rounds, async (name) => {
    const store = name === "etcd" ? name : THIS_CHECKOUT;
    await using cluster = await Deployment.start(store, { nodes: 3, tls: true }, program);
    using clients = program.connect(cluster, FEW_OBJECTS);
    const run = async (load: string, forSeconds?: number) => {
      const report = await clients.run(load, forSeconds);
      if (report.failed > 0) throw new Error(`${report.failed} requests of ${load} failed`);
      return report;
    };
    await run(`objects:${FEW_OBJECTS.keys}`);
    await run(LOAD, STEADY_WARM_UP_SECONDS);
    const [{ cpuMs }, { p50Ms }] = await Promise.all([
      costOf(cluster, seconds),
      run(LOAD, seconds),
    ]);
    const mib = await residentMiB(cluster);
    const { answered: handovers } = await run("mutex:16", LOCK_SECONDS);
    return { cpuMs, p50Ms, mib, handovers };
  });
  return [
    rowOf("handovers", "lock handovers/s among 16 sessions"),
    rowOf("p50Ms", "60 requests/s: median put", "ms"),
    rowOf("cpuMs", "60 requests/s: CPU per member", "ms/s"),
    rowOf("mib", "6 MB of data: RSS per member", "MiB"),
  ];
}

async function measureLargeStore({
  rounds,
  seconds,
  keys,
}: Sizes): Promise<readonly PublishedRow[]> {
  const lines = [
    ["rss", "RSS per member", "MiB"],
    ["restart", "restart after `kill -9`", "s"],
    ["replace", "replace a member", "s"],
    ["p99During", "p99 of puts during a replacement", "ms"],
    ["load", "load in transactions of 100 puts", "s"],
    ["save", "`etcdctl snapshot save`", "s"],
    ["restore", "restore one member until it serves", "s"],
  ] as const;
  const only = lines.map(([name]) => name);
  const options = { only, keys, rounds, baselineSeconds: seconds, tls: false };
  const stores = await measureStores(["holdfast", "etcd"], options);
  const gigabytes = Number(((keys * 2048) / 1e9).toPrecision(2));
  return lines.map(([name, title, unit]) => ({
    title: `${gigabytes} GB of data: ${title}`,
    unit,
    measured: stores.get("holdfast")?.of(name) ?? [],
    against: stores.get("etcd")?.of(name) ?? [],
  }));
}

/** Measures the stores in turn. Resolves with a function that makes a row of one figure. */
async function alternate<Name extends string>(
  rounds: number,
  measureStore: (store: "etcd" | "holdfast") => Promise<Record<Name, number>>,
): Promise<(name: Name, title: string, unit?: string) => PublishedRow> {
  const theirs: Record<Name, number>[] = [];
  const ours: Record<Name, number>[] = [];
  while (ours.length < rounds) {
    theirs.push(await measureStore("etcd"));
    ours.push(await measureStore("holdfast"));
  }
  return (name, title, unit) => ({
    title,
    unit,
    measured: ours.map((figures) => figures[name]),
    against: theirs.map((figures) => figures[name]),
  });
}
