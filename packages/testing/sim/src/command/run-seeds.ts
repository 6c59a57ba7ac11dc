import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import {
  addRunStats,
  countRun,
  emptyRunStats,
  missedSituations,
  planOf,
  type RunStats,
  runSeed,
  summaryLine,
  violationReport,
} from "../index.ts";
import { settle } from "./settle.ts";

export interface SeedRange {
  readonly first: number;
  /** May be infinite. */
  readonly last: number;
  /** No run starts after this time, in ms. */
  readonly forMs: number;
  readonly faultsMs: number | undefined;
  /** Skips the seeds whose plan has no backup. */
  readonly needsBackup: boolean;
  /** The multiples of this number run with named keyspaces; `undefined`: no seed does. */
  readonly keyspacesEvery: number | undefined;
  /** The same for runs with an operator. */
  readonly operatorEvery: number | undefined;
  /** The same for runs with limits. */
  readonly limitsEvery: number | undefined;
  /** The same for runs with a bystander. */
  readonly bystanderEvery: number | undefined;
  /** The same for runs with a gray failure. */
  readonly grayEvery: number | undefined;
  /** The share of the seeds that run with value files, from 0 to 1. */
  readonly valueFilesShare: number;
  /** The same for queues. */
  readonly queuesShare: number;
}

/** What a worker process sends. */
type WorkerMessage =
  | { readonly kind: "figures"; readonly figures: RunStats }
  | { readonly kind: "violation"; readonly text: string };

interface WorkerRange extends Omit<SeedRange, "last" | "forMs"> {
  /** `null`: infinite, which JSON cannot express. */
  readonly last: number | null;
  readonly forMs: number | null;
  /** The distance between two seeds of a worker. */
  readonly stride: number;
}

const REPORT_MS = 1_000;
const PROGRESS_MS = 10_000;
const VIOLATIONS_PRINTED = 5;

/**
 * Runs the seeds in `jobs` processes, and prints violations and a summary. Returns false after a
 * violation or without any run.
 */
export async function runSeeds({
  jobs,
  ...range
}: SeedRange & { readonly jobs: number }): Promise<boolean> {
  const last = Number.isFinite(range.last) ? ` to ${range.last}` : "";
  process.stdout.write(`seeds from ${range.first}${last}\n`);
  const summary = new Summary();
  const workers = Array.from({ length: jobs }, (_, worker) => {
    const given = { ...range, first: range.first + worker, stride: jobs };
    return fork(process.argv[1] ?? "", ["--worker", JSON.stringify(given)]);
  });
  const stop = (): void => {
    for (const worker of workers) worker.kill();
  };
  process.once("SIGINT", stop).once("SIGTERM", stop);
  await Promise.all(workers.map((worker) => follow(worker, summary)));
  return summary.print();
}

/**
 * Runs the seeds of one worker process. Sends the results to its parent process, and returns true.
 */
export async function runWorker(json: string): Promise<boolean> {
  const {
    first,
    last,
    forMs,
    stride,
    faultsMs,
    needsBackup,
    keyspacesEvery,
    operatorEvery,
    limitsEvery,
    bystanderEvery,
    grayEvery,
    valueFilesShare,
    queuesShare,
  }: WorkerRange = JSON.parse(json);
  process.once("disconnect", () => process.exit());
  const send = (message: WorkerMessage): void => void process.send?.(message);
  const end = performance.now() + (forMs ?? Number.POSITIVE_INFINITY);
  let figures = emptyRunStats();
  let reportedAt = performance.now();
  for (let seed = first; seed <= (last ?? seed) && performance.now() < end; seed += stride) {
    if (needsBackup && !planOf(seed).backup.isOn) continue;
    const [hasKeyspaces, hasOperator, hasLimits, hasBystander, hasGrayFailure] = [
      keyspacesEvery,
      operatorEvery,
      limitsEvery,
      bystanderEvery,
      grayEvery,
    ].map((every) => every !== undefined && seed % every === 0);
    // A prime, so that each of the other kinds of runs has both.
    const hasValueFiles = (seed % 13) / 13 < valueFilesShare;
    const kind = {
      hasOperator,
      hasLimits,
      hasBystander,
      hasGrayFailure,
      hasKeyspaces,
      hasValueFiles,
      hasQueues: (seed % 19) / 19 < queuesShare,
    };
    const run = await runSeed({ ...kind, seed, faultsMs, settle });
    countRun(figures, run);
    if (run.violation !== undefined) send({ kind: "violation", text: violationReport(run) });
    if (performance.now() - reportedAt < REPORT_MS) continue;
    send({ kind: "figures", figures });
    figures = emptyRunStats();
    reportedAt = performance.now();
  }
  send({ kind: "figures", figures });
  process.disconnect?.();
  return true;
}

async function follow(worker: ChildProcess, summary: Summary): Promise<void> {
  worker.on("message", (message) => summary.add(message as WorkerMessage));
  const [code, signal] = (await once(worker, "exit")) as [number | null, string | null];
  if (code === 0 || signal !== null) return;
  summary.add({ kind: "violation", text: `a worker process failed with status ${code}\n` });
}

class Summary {
  readonly #startedAt = performance.now();
  readonly #total = emptyRunStats();
  #violations = 0;
  #printedAt = performance.now();

  add(message: WorkerMessage): void {
    if (message.kind === "violation") {
      this.#violations++;
      if (this.#violations <= VIOLATIONS_PRINTED) process.stdout.write(`${message.text}\n`);
      return;
    }
    addRunStats(this.#total, message.figures);
    if (performance.now() - this.#printedAt < PROGRESS_MS) return;
    this.#printedAt = performance.now();
    process.stdout.write(`${this.#line()}\n`);
  }

  print(): boolean {
    const missed = missedSituations(this.#total);
    if (this.#violations > VIOLATIONS_PRINTED) {
      process.stdout.write(`${this.#violations - VIOLATIONS_PRINTED} more violations\n`);
    }
    if (missed.length > 0) process.stdout.write(`not reached: ${missed.join("; ")}\n`);
    process.stdout.write(`${this.#line()}\n`);
    return this.#violations === 0 && this.#total.runs > 0;
  }

  #line(): string {
    return summaryLine(this.#total, (performance.now() - this.#startedAt) / 1000);
  }
}
