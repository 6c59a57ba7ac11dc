import { measureControlPlane } from "./control-plane.ts";
import { measureEmbedded } from "./embedded.ts";
import { measureEveryday } from "./everyday.ts";
import { measureGray } from "./gray/measure-gray.ts";
import { measureGrowth } from "./growth.ts";
import { measureIdleKeyspaces, measureIsolation, measureScaling } from "./keyspaces.ts";
import { measureLargeData } from "./large-data.ts";
import { measureCore, measureHostileClients, measureLimits } from "./limits.ts";
import { checkNumbers, type Given, OPTIONS, parse, UsageError } from "./options.ts";
import { measureOverload } from "./overload/measure-overload.ts";
import { measureResumes } from "./pauses/pause-nodes.ts";
import { measureRequests } from "./pauses/request-pauses.ts";
import { publish } from "./publish.ts";
import { type Row, report, show } from "./report.ts";
import { baselineOf, measureStore, WARM_UP_SECONDS } from "./store.ts";

interface Benchmark {
  readonly about: string;
  readonly options?: readonly (keyof Given)[];
  /** The title of the column with the figures that Holdfast is compared with. */
  baseline?(given: Given): string;
  run(given: Given): Promise<readonly Row[]>;
}

const BENCHMARKS: Readonly<Record<string, Benchmark>> = {
  store: {
    about: "requests of etcd's Go client, against etcd or another checkout; the default case",
    options: [
      ...(["vs", "only", "rounds", "seconds", "large"] as const),
      ...(["tls", "cold", "rtt", "jitter", "mbits", "nodes", "memory"] as const),
    ],
    baseline: baselineOf,
    run: measureStore,
  },
  everyday: {
    about: "the cost of an idle cluster and of 60 requests a second, against etcd or 0.2.0",
    options: ["vs", "rounds", "seconds"],
    baseline: ({ vs = "etcd" }) => vs,
    run: measureEveryday,
  },
  "control-plane": {
    about: "lease renewals, lists, updates, locks and memory, against 0.3.0 and etcd",
    options: ["only", "store", "rounds", "seconds"],
    baseline: () => "baseline",
    run: measureControlPlane,
  },
  publish: {
    about: "everyday and store against etcd; writes the figures of the README and of its page",
    options: ["rounds", "seconds"],
    baseline: () => "etcd",
    run: publish,
  },
  data: {
    about: "large values, restarts and disk space, against a checkout of 0.2.0 and etcd",
    options: ["vs", "only", "rounds", "seconds", "without-etcd"],
    baseline: baselineOf,
    run: measureLargeData,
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
  core: { about: "commits of three Raft cores, without disk and network", run: measureCore },
  embedded: {
    about: "the start, counters and gets of an embedded store",
    options: ["rounds"],
    baseline: () => "etcd",
    run: ({ rounds = 3 }) => measureEmbedded(Number(rounds)),
  },
  isolation: {
    about: "the latency of a quiet keyspace beside a flooded one",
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
    baseline: () => "30 clusters of etcd",
    run: measureIdleKeyspaces,
  },
  overload: {
    about: "what a cluster answers under several times its capacity; needs two cores",
    options: ["times", "clients", "seconds"],
    baseline: () => "capacity",
    run: ({ times = 5, clients = 200, seconds = 15 }) =>
      measureOverload({ times: Number(times), clients: Number(clients), seconds: Number(seconds) }),
  },
  gray: {
    about:
      "one slow or half-connected node, beside etcd; needs root, and 75 minutes without --only",
    options: ["only", "store", "seconds", "rounds"],
    run: measureGray,
  },
  pauses: {
    about: "how long each kind of large request holds the event loop",
    options: ["node"],
    run: ({ node = process.execPath }) => measureRequests(node),
  },
  resume: {
    about: "how soon nodes answer after random pauses of 2 to 35 s",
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
export async function main(args: readonly string[]): Promise<number> {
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

function choose(name: string, given: Given): Benchmark {
  const benchmark = Object.hasOwn(BENCHMARKS, name) ? BENCHMARKS[name] : undefined;
  if (benchmark === undefined) throw new UsageError(`there is no case "${name}"`);
  const other = Object.keys(given).find((one) => !benchmark.options?.includes(one as keyof Given));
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

Prints a table, and ends with status 1 if a row misses its target. Needs Linux, Go and npm run build.

Cases:
${cases.join("\n")}

Options:
${options.join("\n")}

With --tls, --cold, --rtt, --nodes or --memory, both stores start with etcd's flags and get random
bytes. The rows then are those for distant members, or else large values, snapshots and restarts.`;
}
