// The case `store` of the benchmark: Holdfast against etcd, another checkout or itself.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { resolve } from "node:path";
import { buildEtcdTools, etcdTool } from "../etcd/etcd-tools.ts";
import { CASES, type Case, cpuRows, LARGE_CASES, nameOf, rowsOf } from "./cases.ts";
import { type DeployedOptions, deployedCases, measureDeployed } from "./deployed-cases.ts";
import { THIS_CHECKOUT } from "./load-process.ts";
import { measure, measureLarge } from "./measure.ts";
import { tryMemoryLimit } from "./memory-trial.ts";
import { type BenchFlags, UsageError } from "./options.ts";
import { type Row, show } from "./report.ts";

export const WARM_UP_SECONDS = 5;
const KILLS = 20;
const LARGE = { memoryKeys: 1_000_000, manyKeys: 10_000_000 };
const MEMORY_TRIAL = { values: 500_000, objects: 20_000, keyspaces: 10 };

export function baselineOf({ vs = "without a limit" }: BenchFlags): string {
  return vs;
}

/** The targets apply only against etcd, and to `--memory`. */
export function measureStore(given: BenchFlags): Promise<readonly Row[]> {
  const deployed = deployedOptions(given);
  const problem = whyUnusable(given, deployed !== undefined);
  if (problem !== undefined) throw new UsageError(problem);
  return deployed === undefined ? onLoopback(given) : asDeployed(deployed, given);
}

async function onLoopback(given: BenchFlags): Promise<readonly Row[]> {
  const cases = chosen(given.large ? LARGE_CASES : CASES, given);
  const checkout = given.vs === "etcd" ? undefined : resolve(given.vs ?? "");
  const notes = [
    ...(await notesOn(given, checkout)),
    `Each new cluster warms up with ${WARM_UP_SECONDS} s of puts and gets, so that V8 can compile its code.`,
    "Lists, counts, updates, queues, locks and large puts also warm up with their own load.",
  ];
  show(notes.join("\n"));
  const options = { ...lengthOf(given), warmUpSeconds: WARM_UP_SECONDS, checkout };
  const measured = await (given.large
    ? measureLarge({ ...options, ...LARGE }, cases)
    : measure({ ...options, kills: KILLS }, cases));
  return rowsOf(measured, checkout === undefined);
}

async function asDeployed(options: DeployedOptions, given: BenchFlags): Promise<readonly Row[]> {
  const { baseline, memoryMiB } = options;
  const cases = chosen(deployedCases(options), given);
  show((await notesOn(given)).join("\n"));
  const measured = await measureDeployed(options, cases);
  const hasTargets = baseline === "etcd" || memoryMiB !== undefined;
  const rows = [...rowsOf(measured, hasTargets), ...cpuRows(measured)];
  if (memoryMiB === undefined || given.only !== undefined) return rows;
  for await (const step of tryMemoryLimit({ ...options, ...MEMORY_TRIAL })) {
    show(`${step.name}: no member was killed in ${step.seconds.toFixed(1)} s`);
    rows.push({
      title: `${step.name}: anonymous memory, MiB`,
      measured: [step.peakMiB],
      failed: { measured: step.failed },
    });
  }
  return rows;
}

function chosen(cases: readonly Case[], { only }: BenchFlags): readonly Case[] {
  const names = cases.map(nameOf);
  if (only?.some((name) => !names.includes(name)))
    throw new UsageError(`--only takes ${names.join(", ")}`);
  return cases.filter((one) => only?.includes(nameOf(one)) ?? true);
}

function lengthOf({ rounds, seconds }: BenchFlags) {
  return { rounds: Number(rounds ?? 5), seconds: Number(seconds ?? 5) };
}

/** Builds etcd, unless the benchmark needs only another checkout. */
async function notesOn(given: BenchFlags, checkout?: string): Promise<readonly string[]> {
  if (checkout === undefined) await buildEtcdTools();
  const version =
    checkout ?? execFileSync(etcdTool("etcd"), ["--version"], { encoding: "utf8" }).split("\n")[0];
  const { rounds, seconds } = lengthOf(given);
  return [
    `${version}, Node.js ${process.version}, ${availableParallelism()} cores`,
    `median (lowest–highest) of ${rounds} rounds, ${seconds} s for each case and store`,
  ];
}

function deployedOptions(given: BenchFlags): DeployedOptions | undefined {
  const {
    tls = false,
    cold,
    rtt,
    memory,
    nodes,
    jitter = 0,
    mbits = 0,
    vs = THIS_CHECKOUT,
  } = given;
  if (!(tls || cold || rtt || memory || nodes)) return undefined;
  return {
    ...lengthOf(given),
    tls,
    nodes: Number(nodes ?? 3),
    baseline: vs === "etcd" ? vs : resolve(vs),
    links:
      rtt === undefined
        ? undefined
        : { rttMs: rtt.split(",").map(Number), jitterMs: Number(jitter), mbits: Number(mbits) },
    memoryMiB: memory === undefined ? undefined : Number(memory),
    warmUpSeconds: cold ? 0 : WARM_UP_SECONDS,
  };
}

function whyUnusable(given: BenchFlags, isDeployed: boolean): string | undefined {
  const { vs, memory, large, rtt, jitter, mbits } = given;
  const isBuilt = existsSync(resolve(vs ?? "", "node_modules/holdfast/bundle"));
  const problems = [
    [(vs === undefined) === (memory === undefined), "give either --vs or --memory"],
    [(jitter || mbits) && !rtt, "--jitter and --mbits need --rtt"],
    [isDeployed && large, "--large excludes --tls, --cold, --rtt, --nodes and --memory"],
    [vs !== "etcd" && !isBuilt, `${vs} is not a built Holdfast checkout; run npm run build there`],
  ] as const;
  return problems.find(([applies]) => applies)?.[1];
}
