// The case `gray` of the benchmark: what clients see while one node is slow or half-connected.
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildEtcdTools } from "../../etcd/etcd-tools.ts";
import { RELEASES } from "../../operations/releases/releases.ts";
import { goProgram } from "../load-process.ts";
import { type BenchFlags, UsageError } from "../options.ts";
import { type Row, show } from "../report.ts";
import { measureCpuCost } from "./cpu-cost.ts";
import { FALSE_POSITIVES, FAULTS, type Fault } from "./faults.ts";
import { targetRows } from "./targets.ts";
import { describeTrial, runTrial, type Trial } from "./trial.ts";

const SUITES = [
  { name: "faults", faults: FAULTS, seconds: 12, withEtcd: true },
  { name: "false-positives", faults: FALSE_POSITIVES, seconds: 600, withEtcd: false },
] as const;
/** Idle CPU comes in bursts: windows of 20 s differ by half. */
const CPU = { name: "cpu", rounds: 3, seconds: 120 } as const;
const NAMES = [...SUITES, CPU, ...FAULTS, ...FALSE_POSITIVES].map(({ name }) => name);
const STORES = ["holdfast", "etcd", ...RELEASES.map(({ version }) => version)];

/** Prints the figures of every store, and returns the targets of this checkout. */
export async function measureGray(given: BenchFlags): Promise<readonly Row[]> {
  const only = chosen("only", given.only, NAMES) ?? NAMES;
  const stores = chosen("store", given.store, STORES) ?? ["holdfast", "etcd"];
  if (process.getuid?.() !== 0)
    throw new UsageError(
      "the case gray needs root for network namespaces, cgroups and loop devices",
    );
  if (stores.includes("etcd")) await buildEtcdTools();
  await using program = await goProgram();
  const logs = await mkdtemp(join(tmpdir(), "holdfast-gray-"));
  show(`Node logs and samples are kept in ${logs}`);

  const trials = new Map(stores.map((store) => [store, new Map<Fault, Trial>()]));
  for (const suite of SUITES) {
    const seconds = Number(given.seconds ?? suite.seconds);
    const faults = suite.faults.filter(
      ({ name }) => only.includes(name) || only.includes(suite.name),
    );
    for (const fault of faults) {
      for (const store of stores.filter((one) => suite.withEtcd || one !== "etcd")) {
        show(`\n${fault.name} (${fault.about}): ${store}`);
        const directory = join(logs, `${fault.name}-${store}`);
        const trial = await runTrial(fault, program, { store, seconds, directory });
        trials.get(store)?.set(fault, trial);
        show(describeTrial(trial));
      }
    }
  }
  const rows = targetRows(trials.get("holdfast") ?? new Map(), trials.get("etcd"));
  if (!only.includes(CPU.name)) return rows;
  show(`\n${CPU.name}`);
  const { rounds = CPU.rounds, seconds = CPU.seconds } = given;
  return [
    ...rows,
    ...(await measureCpuCost(program, { rounds: Number(rounds), seconds: Number(seconds) })),
  ];
}

function chosen(option: string, given: readonly string[] | undefined, known: readonly string[]) {
  const names = given?.flatMap((one) => one.split(","));
  if (names?.some((name) => !known.includes(name)))
    throw new UsageError(`--${option} takes ${known.join(", ")}`);
  return names && [...new Set(names)];
}
