import { setTimeout } from "node:timers/promises";
import { Deployment } from "./deployment.ts";
import { checkoutOf } from "./gray/testbed.ts";
import { type GoProgram, goProgram } from "./load-process.ts";
import { cpuMs } from "./measure.ts";
import type { BenchFlags } from "./options.ts";
import { type Row, show } from "./report.ts";

/** The last release in which each watch read the history for itself. */
export const CATCH_UP_BASELINE = "0.4.0";
const CPU_RATIO_MAX = 0.05;
/** 100 MB. */
const HISTORY = { keys: 100_000, valueBytes: 1_000 };
const WATCHES = 1_000;
/** The time for the background work that follows the writes, in ms. */
const SETTLE_MS = 10_000;
const ARRIVALS = [
  { title: "at once", seconds: 0 },
  { title: "over 3 s", seconds: 3 },
] as const;

/** Measures a node's CPU time while quiet watches resume, each at another revision. */
export async function measureCatchUp({ vs, rounds = "3" }: BenchFlags): Promise<readonly Row[]> {
  await using program = await goProgram();
  const baseline: number[][] = [];
  const ours: number[][] = [];
  for (let round = 0; round < Number(rounds); round++) {
    baseline.push(await cpuMsOf(vs ?? checkoutOf(CATCH_UP_BASELINE), program));
    ours.push(await cpuMsOf(checkoutOf("holdfast"), program));
  }
  return ARRIVALS.map(({ title }, at) => ({
    title: `${WATCHES} watches resume ${title} in 100 MB of history: CPU ms`,
    measured: ours.map((round) => round[at] ?? Number.NaN),
    against: baseline.map((round) => round[at] ?? Number.NaN),
    target: vs === undefined ? { atMost: CPU_RATIO_MAX } : undefined,
  }));
}

/** Returns one figure for each of {@link ARRIVALS}. */
async function cpuMsOf(store: string, program: GoProgram): Promise<number[]> {
  await using deployment = await Deployment.start(store, { nodes: 1, tls: false }, program);
  using clients = program.connect(deployment, HISTORY);
  const run = async (load: string, seconds?: number) => {
    const report = await clients.run(load, seconds);
    if (report.failed > 0) throw new Error(`requests of ${load} failed`);
    return report;
  };
  await run(`fill:${HISTORY.keys}`);
  await setTimeout(SETTLE_MS);
  const figures: number[] = [];
  for (const { title, seconds } of ARRIVALS) {
    const before = await cpuMs(deployment);
    const { p99Ms } = await run(`resume:${WATCHES}`, seconds);
    const usedMs = (await cpuMs(deployment)) - before;
    show(`  ${store}, ${title}: ${usedMs.toFixed(0)} CPU ms, p99 ${p99Ms.toFixed(0)} ms`);
    figures.push(usedMs);
  }
  return figures;
}
