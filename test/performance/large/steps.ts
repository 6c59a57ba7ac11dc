// The steps that the cases `large` and `sizing` share.
import { execFile } from "node:child_process";
import { setTimeout } from "node:timers/promises";
import { promisify } from "node:util";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import type { Deployment } from "../deployment.ts";
import type { Data, GoProgram, LoadProcess } from "../load-process.ts";
import { cpuMs } from "../measure.ts";
import { show } from "../report.ts";
import { WARM_UP_SECONDS } from "../store.ts";

export const PUTS_PER_SECOND = 50;
/** 1,000 puts, of which ten are above the p99. */
export const BASELINE_SECONDS = 20;
const WARM_UP = "put:500/s";
export const BULK_DEADLINE_SECONDS = 120;
/** A cluster is idle if its members together use less CPU time than this, in ms per second. */
const IDLE_CPU_MS = 100;
const IDLE_SECONDS = 2;
const SETTLES_WITHIN_MS = 120_000;

export interface Puts {
  readonly latenciesMs: readonly number[];
  readonly failed: number;
}

/**
 * Runs a load that ends by itself, such as `fill:1000`. Resolves with its duration in seconds.
 *
 * @throws Error if a member has exited or a request has failed.
 */
export async function runBulk(
  cluster: Deployment,
  program: GoProgram,
  load: string,
  data: Data,
): Promise<number> {
  const options = { ...data, deadlineSeconds: BULK_DEADLINE_SECONDS };
  const { failed, seconds } = await program.load(cluster, load, options);
  await cluster.checkRunning(load);
  if (failed > 0) throw new Error(`${failed} requests of ${load} failed`);
  return seconds;
}

/** Writes the machine's dirty pages, which would otherwise delay the members' next fsync. */
export async function syncDisks(): Promise<void> {
  await promisify(execFile)("sync");
}

/** Waits for the end of background work, such as compactions. Prints a note if it does not end. */
export async function settle(cluster: Deployment): Promise<void> {
  await cluster.checkRunning("its background work");
  const isIdle = async (): Promise<boolean> => {
    const before = await cpuMs(cluster);
    await setTimeout(1000 * IDLE_SECONDS);
    return (await cpuMs(cluster)) - before < IDLE_CPU_MS * IDLE_SECONDS;
  };
  await eventually(isIdle, { within: SETTLES_WITHIN_MS }).catch(() =>
    show(`  the members are still busy after ${SETTLES_WITHIN_MS / 1000} s`),
  );
  await syncDisks();
}

/** Connects clients to all members but one, so that their puts measure only the others. */
export function connectWithout(
  absent: NodeProcess,
  { endpoints, certificates }: Deployment,
  program: GoProgram,
  data: Data,
): LoadProcess {
  const others = endpoints.filter((endpoint) => endpoint !== absent.client);
  return program.connect({ endpoints: others, certificates }, data);
}

/** A bulk load does not run the code of single puts, which would inflate the first baseline. */
export async function warmUp(clients: LoadProcess, baselineSeconds: number): Promise<void> {
  await clients.run(WARM_UP, Math.min(baselineSeconds, WARM_UP_SECONDS));
}

/** Sends {@link PUTS_PER_SECOND} puts of new keys for as long as `work` takes. */
export async function besidePuts<Result>(
  clients: LoadProcess,
  work: () => Promise<Result>,
): Promise<Puts & { readonly result: Result }> {
  await clients.run(`steady:${PUTS_PER_SECOND}/s`);
  const result = await work();
  const { latenciesMs = [], failed } = await clients.run("steady:0");
  return { result, latenciesMs, failed };
}

/** The p99 of all these puts together, in ms. A failed put counts as infinitely slow. */
export function p99Of(runs: readonly Puts[]): number {
  const sorted = runs.flatMap(({ latenciesMs }) => latenciesMs).sort((a, b) => a - b);
  const count = runs.reduce((sum, { failed }) => sum + failed, sorted.length);
  if (count === 0) return Number.NaN;
  return sorted[Math.ceil(0.99 * count) - 1] ?? Number.POSITIVE_INFINITY;
}

/** For progress lines. */
export function describePuts(puts: Puts): string {
  const { latenciesMs, failed } = puts;
  const count = `${latenciesMs.length + failed} puts${failed > 0 ? `, ${failed} failed` : ""}`;
  return `p99 ${p99Of([puts]).toFixed(1)} ms (${count})`;
}
