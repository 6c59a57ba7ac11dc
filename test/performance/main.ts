import { execFileSync, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { buildEtcdTools, etcdTool } from "../etcd/etcd-tools.ts";
import { CASES, compare, cpuTable, LARGE_CASES, nameOf } from "./cases.ts";
import { chartPage } from "./chart.ts";
import { type DeployedOptions, deployedCases, measureDeployed } from "./deployed-cases.ts";
import { measureGrowth } from "./growth.ts";
import { THIS_CHECKOUT } from "./load-process.ts";
import { measure, measureLarge } from "./measure.ts";
import { tryMemoryLimit } from "./memory-trial.ts";

const USAGE = `npm run bench [-- --growth | --vs etcd|DIR [--large] [--only CASE] [--rounds N] [--seconds S] [--html FILE]]

Without arguments: measures how many entries three Raft cores commit per second, without disk and network.

  --growth     measure how the cost of Holdfast's work grows with the size of values, and the numbers of keys, watchers and nodes.
               Needs Go and the built command.
  --vs etcd    load three nodes of etcd and three of Holdfast in short turns with etcd's Go client, and compare.
               Ends with status 1 if a case misses its target. Needs Linux, Go and the built command (npm run build).
  --vs DIR     the same against another built checkout of Holdfast, to see what a change costs. There are no targets.
  --only CASE  measure only this case, such as go:put:256 or sdk:get:1024. May be repeated.
  --large      compare the memory for 1 M keys, Holdfast's puts with 10 k and 10 M keys, and its lists of 100 k and
               1 M objects, instead of the other cases. Needs about 20 GB of memory, and much time.
  --rounds N   how often each store is loaded (default 5). Each round has other keys, values, pages and churn.
  --seconds S  length of each case (default 5)
  --html FILE  also write a page that shows the latency of both stores over their throughput

With the following options, both stores start with etcd's flags, get random bytes, and have other cases: those for
distant members with --rtt, and otherwise large values, snapshots and restarts.

--tls        mutual TLS for clients and peers
--cold       no warm-up
--rtt MS     the round trip between members. A list, such as 2,30,150, gives each pair its own.
--jitter MS  with --rtt: each direction takes up to this much longer, at random
--mbits N    with --rtt: the rate of each link, in Mbit/s
--nodes N    the number of members (default 3)
--memory MIB instead of --vs: compare Holdfast in cgroups of this size with Holdfast without a limit. Then run all
             loads, a restart and snapshot transfers with 1 GiB of data and ten keyspaces. Needs root and 15 minutes.`;

const WARM_UP_SECONDS = 5;
const KILLS = 20;
const LARGE = { memoryKeys: 1_000_000, manyKeys: 10_000_000 };
const KEY_COUNTS = [10_000, 100_000, 1_000_000];
const USAGE_ERROR = 64;
const CORE_BENCH = fileURLToPath(
  new URL("../../packages/raft/dist/bench/main.js", import.meta.url),
);

/** Runs `npm run bench`. Resolves with the exit status. */
export async function main(args: readonly string[]): Promise<number> {
  if (args.length === 0)
    return spawnSync(process.execPath, [CORE_BENCH], { stdio: "inherit" }).status ?? 1;
  const given = parse(args);
  const deployed = deployedOptions(given);
  const problem = whyNotDeployable(given, deployed !== undefined) ?? whyUnusable(given, deployed);
  if (given.help || problem !== undefined) {
    show(given.help ? USAGE : `${problem}\n\n${USAGE}`);
    return given.help ? 0 : USAGE_ERROR;
  }

  return deployed === undefined ? runOnLoopback(given) : runDeployed(deployed, given.only);
}

async function runOnLoopback(given: Given): Promise<number> {
  const [rounds, seconds] = [Number(given.rounds), Number(given.seconds)];
  if (given.vs === undefined) {
    show(await measureGrowth({ seconds, warmUpSeconds: WARM_UP_SECONDS }, KEY_COUNTS));
    return 0;
  }
  const checkout = given.vs === "etcd" ? undefined : resolve(given.vs);
  const version = checkout ?? (await buildEtcd());
  const notes = [
    `${version}, Node.js ${process.version}, ${availableParallelism()} cores`,
    `median (lowest–highest) of ${rounds} rounds, ${seconds} s for each case and store, in turns`,
    `Each new cluster first gets ${WARM_UP_SECONDS} s of puts and gets that do not count, because V8 compiles code at the start.`,
    "Lists, counts, updates, queues, locks and large puts also get that time with their own load.",
  ];
  show(`${notes.join("\n")}\n`);
  const options = { rounds, seconds, warmUpSeconds: WARM_UP_SECONDS, checkout };
  const cases = (given.large ? LARGE_CASES : CASES).filter(
    (one) => given.only?.includes(nameOf(one)) ?? true,
  );
  const measured = await (given.large
    ? measureLarge({ ...options, ...LARGE }, cases)
    : measure({ ...options, kills: KILLS }, cases));
  const { table, misses } = compare(measured, given.vs);
  show(table);
  if (given.html !== undefined) await writeFile(given.html, chartPage(measured, { notes }));
  return misses === 0 ? 0 : 1;
}

async function runDeployed(options: DeployedOptions, only?: readonly string[]): Promise<number> {
  const { baseline, rounds, seconds, memoryMiB } = options;
  show(`${await buildEtcd()}, Node.js ${process.version}, ${availableParallelism()} cores`);
  show(`median (lowest–highest) of ${rounds} rounds, ${seconds} s for each case and store\n`);
  const cases = deployedCases(options).filter((one) => only?.includes(nameOf(one)) ?? true);
  const measured = await measureDeployed(options, cases);
  const name = memoryMiB === undefined ? baseline : "without a limit";
  const { table, misses } = compare(measured, name, baseline === "etcd" || memoryMiB !== undefined);
  show(`${table}\n\n${cpuTable(measured, name)}`);
  if (memoryMiB !== undefined && only === undefined) {
    show("\n| step | s | anonymous memory: MiB | failed requests |\n| --- | --- | --- | --- |");
    for await (const step of tryMemoryLimit({
      ...options,
      values: 500_000,
      objects: 20_000,
      keyspaces: 10,
    }))
      show(
        `| ${step.name} | ${step.seconds.toFixed(1)} | ${step.peakMiB.toFixed(0)} | ${step.failed} |`,
      );
    show(`\nno member was killed within ${memoryMiB} MiB: PASS`);
  }
  return misses === 0 ? 0 : 1;
}

type Given = ReturnType<typeof parse>;

function deployedOptions(given: Given): DeployedOptions | undefined {
  const { tls, cold, rtt, memory, nodes, jitter = 0, mbits = 0, vs = THIS_CHECKOUT } = given;
  if (!(tls || cold || rtt || memory || nodes)) return undefined;
  return {
    tls,
    nodes: Number(nodes ?? 3),
    baseline: vs === "etcd" ? vs : resolve(vs),
    links:
      rtt === undefined
        ? undefined
        : { rttMs: rtt.split(",").map(Number), jitterMs: Number(jitter), mbits: Number(mbits) },
    memoryMiB: memory === undefined ? undefined : Number(memory),
    rounds: Number(given.rounds),
    seconds: Number(given.seconds),
    warmUpSeconds: cold ? 0 : WARM_UP_SECONDS,
  };
}

function parse(args: readonly string[]) {
  return parseArgs({
    args: [...args],
    options: {
      growth: { type: "boolean", default: false },
      vs: { type: "string" },
      only: { type: "string", multiple: true },
      large: { type: "boolean", default: false },
      rounds: { type: "string", default: "5" },
      seconds: { type: "string", default: "5" },
      html: { type: "string" },
      tls: { type: "boolean", default: false },
      cold: { type: "boolean", default: false },
      rtt: { type: "string" },
      jitter: { type: "string" },
      mbits: { type: "string" },
      nodes: { type: "string" },
      memory: { type: "string" },
      help: { type: "boolean", default: false },
    },
  }).values;
}

function whyNotDeployable(
  { rtt, jitter, mbits, nodes, memory, growth, large, html }: Given,
  isDeployed: boolean,
): string | undefined {
  const numbers = [...(rtt?.split(",") ?? []), jitter, mbits, nodes, memory];
  if (numbers.some((text) => !/^[1-9]\d*$/.test(text ?? "1")))
    return "--rtt, --jitter, --mbits, --nodes and --memory take positive whole numbers";
  if ((jitter || mbits) && !rtt) return "--jitter and --mbits need --rtt";
  if (isDeployed && (growth || large || html))
    return "--growth, --large and --html exclude --tls, --cold, --rtt, --nodes and --memory";
  return undefined;
}

function whyUnusable(given: Given, deployed: DeployedOptions | undefined): string | undefined {
  const { growth, vs, large, only, html, rounds, seconds, memory } = given;
  if ([growth, vs, memory].filter(Boolean).length !== 1)
    return "give one of --growth, --vs and --memory";
  if (!/^[1-9]\d*$/.test(rounds) || !(Number(seconds) > 0))
    return "--rounds and --seconds must be positive numbers";
  if ([growth, large || only, html].filter(Boolean).length > 1)
    return "--growth and --html exclude each other, and both exclude --large and --only";
  const usual = large ? LARGE_CASES : CASES;
  const names = (deployed ? deployedCases(deployed) : usual).map(nameOf);
  if (only?.some((name) => !names.includes(name))) return `--only takes ${names.join(", ")}`;
  if (vs === undefined || vs === "etcd") return undefined;
  if (html !== undefined) return "--html needs --vs etcd";
  const isBuilt = existsSync(resolve(vs, "node_modules/holdfast/bundle"));
  return isBuilt ? undefined : `${vs} is no built checkout of Holdfast; run npm run build there`;
}

/** Resolves with etcd's version. */
async function buildEtcd(): Promise<string | undefined> {
  await buildEtcdTools();
  return execFileSync(etcdTool("etcd"), ["--version"], { encoding: "utf8" }).split("\n")[0];
}

function show(text: string): void {
  process.stdout.write(`${text}\n`);
}
