import { countOf, HoldfastError } from "@holdfast/base";
import type { DeadJob, Queue } from "@holdfast/client";
import { confirmByName } from "../confirm-by-name.ts";
import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { asText, printable } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import { table } from "../output/table.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { parseExactly } from "./payload.ts";
import { withQueue } from "./with-queue.ts";

const SHOWN_JOBS_MAX = 10_000;
/** The list ends when its payloads have this size, because it is sorted in memory. */
const SHOWN_BYTES_MAX = 64 * 1024 * 1024;
/** The table shows this many characters of an error and of a payload. */
const CELL_LENGTH_MAX = 60;

export interface QueueDeadOptions extends GlobalOptions {
  readonly limit: string;
}

export interface DeadJobsOptions extends GlobalOptions {
  readonly all?: boolean | undefined;
  readonly yes?: boolean | undefined;
}

class JobNotFoundError extends HoldfastError {
  readonly code = "JOB_NOT_FOUND";
  readonly outcome = "not-applied";
}

/** Prints the first dead jobs by id, the newest of them first. */
export function queueDead(
  terminal: Terminal,
  name: string,
  options: QueueDeadOptions,
): Promise<number> {
  const limit = wholeNumber("--limit", options.limit, 1, SHOWN_JOBS_MAX);
  return withQueue(terminal, name, options, async (queue, { dead }) => {
    const jobs = await firstDead(queue, limit);
    jobs.sort((a, b) => b.diedAt.getTime() - a.diedAt.getTime());
    const total = Math.max(dead, jobs.length);
    if (options.output === "json")
      return showResult(terminal, options, { jobs: jobs.map(jobJson), total }, "");
    const head = ["ID", "GROUP", "DIED", "ATTEMPTS", "ERROR", "PAYLOAD"];
    const none = `queue ${printable(name)} has no dead jobs\n`;
    await write(terminal.out, jobs.length === 0 ? none : table(terminal, head, jobs.map(jobRow)));
    if (jobs.length < total)
      await write(
        terminal.err,
        `these are the first ${jobs.length} of ${total} by id; see --limit\n`,
      );
    return EXIT.ok;
  });
}

async function firstDead(queue: Queue, limit: number): Promise<DeadJob[]> {
  const jobs: DeadJob[] = [];
  let bytes = 0;
  for await (const job of queue.dead()) {
    bytes += job.payloadBytes.length;
    if (jobs.push(job) === limit || bytes >= SHOWN_BYTES_MAX) break;
  }
  return jobs;
}

function jobJson({ payload, payloadBytes, ...job }: DeadJob): object {
  const text = payload === undefined ? undefined : asText(payloadBytes);
  if (text !== undefined) return { ...job, payload: parseExactly(text) };
  return { ...job, payloadBase64: Buffer.from(payloadBytes).toString("base64") };
}

function jobRow({ id, group, diedAt, attempts, error, payloadBytes }: DeadJob): readonly string[] {
  return [
    printable(id),
    printable(group ?? "-"),
    diedAt.toISOString().replace(/\.\d+/, ""),
    String(attempts),
    shortened(printable(error.split("\n", 1).join())),
    shortened(printable(payloadBytes)),
  ];
}

function shortened(text: string): string {
  if (text.length <= CELL_LENGTH_MAX) return text;
  return `${text.slice(0, CELL_LENGTH_MAX - 1).replace(/\p{Surrogate}$/u, "")}…`;
}

export function queueRetry(
  terminal: Terminal,
  name: string,
  ids: readonly string[],
  options: DeadJobsOptions,
): Promise<number> {
  return changeDead(terminal, { action: "retry", name, ids }, options);
}

export function queueDelete(
  terminal: Terminal,
  name: string,
  ids: readonly string[],
  options: DeadJobsOptions,
): Promise<number> {
  return changeDead(terminal, { action: "delete", name, ids }, options);
}

interface DeadJobsChange {
  readonly action: "retry" | "delete";
  readonly name: string;
  readonly ids: readonly string[];
}

/** @throws JobNotFoundError after it has changed the jobs that exist */
function changeDead(
  terminal: Terminal,
  { action, name, ids }: DeadJobsChange,
  options: DeadJobsOptions,
): Promise<number> {
  const { all = false, yes = false } = options;
  if (all === ids.length > 0)
    throw new UsageError(`specify either the ids of the dead jobs to ${action}, or --all`);
  if (ids.includes("")) throw new UsageError("an id is empty");
  const place = `queue ${printable(name)}`;
  const mustConfirm = action === "delete" && !yes;
  const done = action === "retry" ? "retried" : "deleted";
  return withQueue(terminal, name, options, async (queue, { dead }) => {
    const takesAll = all && dead > 0;
    const effect = `this will delete ${countOf(dead, "dead job")} of ${place}`;
    if (takesAll && mustConfirm) await confirmByName(terminal, name, effect);
    let count = takesAll ? await queue[`${action}Dead`]({ all: true }) : 0;
    const notFound: string[] = [];
    for (const id of new Set(ids)) {
      const changed = await queue[`${action}Dead`](id);
      if (changed === 0) notFound.push(id);
      count += changed;
    }
    const text = `${done} ${countOf(count, "dead job")} of ${place}\n`;
    await showResult(terminal, options, { [done]: count, notFound }, text);
    if (notFound.length === 0) return EXIT.ok;
    throw new JobNotFoundError(`${place} has no dead job ${notFound.map(printable).join(", ")}`);
  });
}
