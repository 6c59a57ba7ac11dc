import { countOf, roundedUpTime } from "@holdfast/base";
import type { QueueStatus } from "@holdfast/client";
import type { GlobalOptions } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";
import { withStore } from "../with-client.ts";
import { withQueue } from "./with-queue.ts";

export async function queueList(
  terminal: Terminal,
  prefix: string | undefined,
  options: GlobalOptions,
): Promise<number> {
  const queues = await withStore(terminal, options, (store) =>
    Array.fromAsync(store.queues({ prefix: prefix ?? "" })),
  );
  const rows = queues.map((queue) => [
    ...[queue.ready, queue.delayed, queue.running, queue.dead, queue.workers].map(String),
    oldestText(queue),
    stateText(terminal, queue),
    // The name comes last, so that a long one does not widen all rows.
    printable(queue.name),
  ]);
  const head = ["READY", "DELAYED", "RUNNING", "DEAD", "WORKERS", "OLDEST", "STATE", "QUEUE"];
  const none = prefix ? `no queues begin with ${printable(prefix)}\n` : "no queues\n";
  const text = rows.length === 0 || options.output === "json" ? none : table(terminal, head, rows);
  return showResult(terminal, options, { queues }, text);
}

export function queueShow(
  terminal: Terminal,
  name: string,
  options: GlobalOptions,
): Promise<number> {
  return withQueue(terminal, name, options, (_queue, status) => {
    const { ready, delayed, running, dead, workers, slots, concurrency, totals } = status;
    const facts = Object.entries({
      queue: printable(name),
      state: stateText(terminal, status),
      jobs: `${ready} ready, ${delayed} delayed, ${running} running, ${dead} dead`,
      "oldest ready": oldestText(status),
      workers: workers === 0 ? "0" : `${workers}, for ${slots} at once`,
      concurrency: concurrency ?? "no limit",
      totals: `${totals.added} added, ${totals.finished} finished, ${countOf(totals.failed, "failed attempt")}`,
    });
    const text = facts.map(([label, fact]) => `${`${label}:`.padEnd(14)}${fact}\n`).join("");
    return showResult(terminal, options, status, text);
  });
}

function oldestText({ oldestAgeMs }: QueueStatus): string {
  return oldestAgeMs === 0 ? "-" : roundedUpTime(oldestAgeMs / 1000);
}

function stateText({ colours }: Terminal, status: QueueStatus): string {
  if (status.isPaused) return colours.yellow("paused");
  if (status.ready > 0 && status.workers === 0) return colours.yellow("no worker");
  return status.ready + status.running > 0 ? "active" : "idle";
}
