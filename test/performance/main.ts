import { measureCommandStart, START_BASELINE } from "./command-start.ts";
import { measureControlPlane } from "./control-plane.ts";
import { measureEmbedded } from "./embedded.ts";
import { measureEveryday } from "./everyday.ts";
import { measureGray } from "./gray/measure-gray.ts";
import { measureGrowth } from "./growth.ts";
import { measureIdleKeyspaces, measureIsolation, measureScaling } from "./keyspaces.ts";
import { measureDu } from "./large/measure-du.ts";
import { measureLargeStores } from "./large/measure-large.ts";
import { measureSizing } from "./large/measure-sizing.ts";
import { measureLargeData } from "./large-data.ts";
import { measureCore, measureHostileClients, measureLimits } from "./limits.ts";
import { measureJobEndurance } from "./node/job-endurance.ts";
import { measureNode } from "./node/measure-node.ts";
import { type BenchFlags, checkNumbers, OPTIONS, parse, UsageError } from "./options.ts";
import { measureOverload } from "./overload/measure-overload.ts";
import { measureResumes } from "./pauses/pause-nodes.ts";
import { measureRequests } from "./pauses/request-pauses.ts";
import { publish } from "./publish/publish.ts";
import { type Row, report, show } from "./report.ts";
import { measureSharedReads } from "./shared-reads.ts";
import { baselineOf, measureStore, WARM_UP_SECONDS } from "./store.ts";
import { measureSustainedLoad } from "./sustained-load.ts";
import { measureTracking, UNTRACKED_RELEASE } from "./tracking.ts";
import { CATCH_UP_BASELINE, measureCatchUp } from "./watch-catch-up.ts";
import { measureWatchResume } from "./watch-resume.ts";

interface Benchmark {
  readonly about: string;
  readonly options?: readonly (keyof BenchFlags)[];
  /** The title of the column with the figures that Holdfast is compared with. */
  baseline?(given: BenchFlags): string;
  run(given: BenchFlags): Promise<readonly Row[]>;
}

const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  store: {
    about:
      "throughput and latency with etcd's Go client, versus etcd or another checkout (default)",
    options: [
      ...(["vs", "only", "rounds", "seconds", "large"] as const),
      ...(["tls", "cold", "rtt", "jitter", "mbits", "nodes", "memory"] as const),
    ],
    baseline: baselineOf,
    run: measureStore,
  },
  everyday: {
    about: "resource use when idle and at a steady 60 requests/s, versus etcd or 0.2.0",
    options: ["vs", "rounds", "seconds"],
    baseline: ({ vs = "etcd" }) => vs,
    run: measureEveryday,
  },
  "control-plane": {
    about: "lease renewals, lists, updates, locks and memory, versus 0.3.0 and etcd",
    options: ["only", "store", "rounds", "seconds"],
    baseline: () => "baseline",
    run: measureControlPlane,
  },
  publish: {
    about: "the figures of the README and the performance page; --only selects sections",
    options: ["only", "rounds", "seconds", "keys"],
    baseline: () => "etcd",
    run: publish,
  },
  data: {
    about: "large values, restarts and disk space, versus a 0.2.0 checkout and etcd",
    options: ["vs", "only", "rounds", "seconds", "without-etcd"],
    baseline: baselineOf,
    run: measureLargeData,
  },
  large: {
    about: "replace, restart, save, restore and load a store of 2 GB, versus 0.5.0, 0.4.0 and etcd",
    options: ["only", "store", "keys", "rounds", "seconds", "tls"],
    baseline: () => "baseline",
    run: measureLargeStores,
  },
  sizing: {
    about: "checks that a store of 10 GB works in cgroups of 1 GiB; needs root and 62 GB of disk",
    options: ["megabytes", "keys", "memory", "seconds"],
    run: measureSizing,
  },
  du: {
    about: "the duration of holdfast kv du on a million keys, and the put latency meanwhile",
    options: ["keys", "rounds", "seconds"],
    baseline: () => "puts alone",
    run: measureDu,
  },
  "catch-up": {
    about: "the CPU time for 1,000 watches that resume in a long history, versus 0.4.0 or etcd",
    options: ["vs", "rounds"],
    baseline: ({ vs = CATCH_UP_BASELINE }) => vs,
    run: measureCatchUp,
  },
  "many-watches": {
    about: "the time and memory for one client to resume 100,000 watches, versus 10,000",
    options: ["rounds"],
    baseline: () => "10,000 watches",
    run: measureWatchResume,
  },
  start: {
    about: "the CPU time of holdfast get, versus 0.6.0 or another checkout",
    options: ["vs", "rounds"],
    baseline: ({ vs = START_BASELINE }) => vs,
    run: measureCommandStart,
  },
  growth: {
    about: "how the cost grows with values, keys, watchers and nodes",
    options: ["seconds"],
    run: ({ seconds = 5 }) =>
      measureGrowth(
        { seconds: Number(seconds), warmUpSeconds: WARM_UP_SECONDS },
        [10_000, 100_000, 1_000_000],
      ),
  },
  sustained: {
    about: "event-loop delay and memory in a minute with 1,024 puts in flight",
    options: ["seconds"],
    run: measureSustainedLoad,
  },
  transactions: {
    about: "the latency of the SDK's transactions that share a read, versus a plain retry loop",
    options: ["seconds"],
    baseline: () => "retry loop",
    run: measureSharedReads,
  },
  node: {
    about:
      "each feature and interface from Node, versus 0.6.0 and other stores; try --only targets",
    options: ["only", "store", "rounds", "seconds"],
    baseline: () => "baseline",
    run: measureNode,
  },
  jobs: {
    about: "the rate, disk use and memory during 20 minutes of jobs at the full rate",
    options: ["seconds"],
    baseline: () => "second quarter",
    run: measureJobEndurance,
  },
  tracking: {
    about: "what it costs the SDK to track transaction and lock functions, versus 0.5.0",
    options: ["rounds", "node"],
    baseline: () => UNTRACKED_RELEASE,
    run: measureTracking,
  },
  core: {
    about: "commit throughput of three Raft cores, without disk or network",
    run: measureCore,
  },
  embedded: {
    about: "embedded store startup, counters and gets",
    options: ["rounds"],
    baseline: () => "etcd",
    run: ({ rounds = 3 }) => measureEmbedded(Number(rounds)),
  },
  isolation: {
    about: "a quiet keyspace's latency while another is flooded",
    baseline: () => "alone",
    run: measureIsolation,
  },
  scaling: {
    about: "six keyspaces on six nodes",
    baseline: () => "one on three nodes",
    run: measureScaling,
  },
  idle: {
    about: "the cost of 30 idle keyspaces",
    baseline: () => "30 etcd clusters",
    run: measureIdleKeyspaces,
  },
  overload: {
    about: "goodput at several times the cluster's capacity; needs two cores",
    options: ["times", "clients", "seconds"],
    baseline: () => "capacity",
    run: ({ times = 5, clients = 200, seconds = 15 }) =>
      measureOverload({ times: Number(times), clients: Number(clients), seconds: Number(seconds) }),
  },
  gray: {
    about:
      "one slow or half-connected node, versus etcd; needs root, and takes 75 minutes without --only",
    options: ["only", "store", "seconds", "rounds"],
    run: measureGray,
  },
  pauses: {
    about: "how long each kind of large request blocks the event loop",
    options: ["node"],
    run: ({ node = process.execPath }) => measureRequests(node),
  },
  resume: {
    about: "recovery time after random pauses of 2 to 35 s",
    options: ["seconds", "nodes", "node", "seed"],
    run: measureResumes,
  },
  hostile: {
    about: "a node's memory and a bystander's latency while connections misbehave",
    options: ["only", "seconds", "tls", "without-auth"],
    run: measureHostileClients,
  },
  limits: {
    about: "the figures of all tests that call reportFigure, one file at a time",
    options: ["only"],
    run: ({ only }) => measureLimits(only),
  },
};

const USAGE_ERROR = 64;

/** Runs `npm run bench`. Resolves with the exit status: 1 if a row misses its target. */
async function main(args: readonly string[]): Promise<number> {
  try {
    const { values: given, positionals } = parse(args);
    if (given.help || args.length === 0) {
      show(usage());
      return 0;
    }
    const benchmark = choose(positionals.join(" ") || "store", given);
    const { table, misses } = report(await benchmark.run(given), benchmark.baseline?.(given) ?? "");
    show(`\n${table}`);
    return misses === 0 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    show(`${error.message}\nnext: npm run bench -- --help`);
    return USAGE_ERROR;
  }
}

function choose(name: string, given: BenchFlags): Benchmark {
  const benchmark = Object.hasOwn(BENCHMARKS, name) ? BENCHMARKS[name] : undefined;
  if (benchmark === undefined) throw new UsageError(`there is no case "${name}"`);
  const other = Object.keys(given).find(
    (one) => !benchmark.options?.includes(one as keyof BenchFlags),
  );
  if (other !== undefined) throw new UsageError(`the case ${name} has no option --${other}`);
  checkNumbers(given);
  return benchmark;
}

function usage(): string {
  const cases = Object.entries(BENCHMARKS).flatMap(([name, { about, options }]) => [
    `  ${name.padEnd(15)}${about}`,
    ...(options ? [`${"".padEnd(17)}${options.map((one) => `--${one}`).join(" ")}`] : []),
  ]);
  const options = Object.entries(OPTIONS).map(([name, option]) => {
    const written = `--${name} ${"value" in option ? option.value : ""}`;
    return `  ${written.padEnd(17)}${option.help}`;
  });
  return `npm run bench -- [CASE] [OPTIONS]

Prints a table, and exits with status 1 if a row misses its target. Needs Linux and Go.

Cases:
${cases.join("\n")}

Options:
${options.join("\n")}

With --tls, --cold, --rtt, --nodes or --memory, both stores start with etcd's flags and get random
bytes. The rows then are those for distant members, or else large values, snapshots and restarts.`;
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
