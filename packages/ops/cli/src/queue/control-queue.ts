import { countOf } from "@holdfast/base";
import { confirmByName } from "../confirm-by-name.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import type { Terminal } from "../terminal.ts";
import { type QueueOptions, withQueue } from "./with-queue.ts";

const CONCURRENCY_MAX = 1_000_000_000;

export function queuePause(
  terminal: Terminal,
  name: string,
  options: QueueOptions,
): Promise<number> {
  return withQueue(terminal, name, options, async (queue, { isPaused: wasPaused }) => {
    await queue.pause();
    const text = wasPaused
      ? `queue ${printable(name)} was already paused\n`
      : `paused queue ${printable(name)}; running jobs go on\n`;
    return showResult(terminal, options, { isPaused: true, wasPaused }, text);
  });
}

export function queueResume(
  terminal: Terminal,
  name: string,
  options: GlobalOptions,
): Promise<number> {
  return withQueue(terminal, name, options, async (queue, { isPaused: wasPaused }) => {
    await queue.resume();
    const text = wasPaused
      ? `resumed queue ${printable(name)}\n`
      : `queue ${printable(name)} was not paused\n`;
    return showResult(terminal, options, { isPaused: false, wasPaused }, text);
  });
}

/** Limits the jobs that run at once across all workers. `none` removes the limit. */
export function queueLimit(
  terminal: Terminal,
  name: string,
  jobs: string,
  options: QueueOptions,
): Promise<number> {
  const concurrency =
    jobs === "none" ? undefined : wholeNumber("JOBS, unless it is none,", jobs, 1, CONCURRENCY_MAX);
  return withQueue(terminal, name, options, async (queue) => {
    await queue.setConcurrency(concurrency ?? Number.POSITIVE_INFINITY);
    const limit = concurrency ? `at most ${countOf(concurrency, "job")}` : "any number of jobs";
    const text = `queue ${printable(name)} runs ${limit} at once\n`;
    return showResult(terminal, options, { concurrency: concurrency ?? null }, text);
  });
}

/** Deletes the ready and delayed jobs. */
export function queueClear(
  terminal: Terminal,
  name: string,
  options: GlobalOptions & { readonly yes?: boolean | undefined },
): Promise<number> {
  const place = `queue ${printable(name)}`;
  return withQueue(terminal, name, options, async (queue, { ready, delayed }) => {
    const effect = `this will delete the ${ready} ready and ${delayed} delayed jobs of ${place}`;
    if (options.yes !== true) await confirmByName(terminal, name, effect);
    const deleted = await queue.clear();
    const left = await queue.counts();
    const rest = Object.entries(left).flatMap(([state, count]) =>
      count ? `${count} ${state}` : [],
    );
    const remark = rest.length === 0 ? "" : `; it still has ${rest.join(", ")}`;
    const text = `deleted ${countOf(deleted, "job")} of ${place}${remark}\n`;
    return showResult(terminal, options, { deleted, left }, text);
  });
}
