import { type ByteString, countOf, fromByteString } from "@holdfast/base";
import { printable } from "./output/printable.ts";
import { type Terminal, write } from "./terminal.ts";

const QUEUES_SHOWN_MAX = 3;

/**
 * Warns if a command that copies only keys leaves jobs behind.
 *
 * @param jobs their number in each queue that has some
 * @param remedy says how to keep them
 */
export async function warnOfOmittedJobs(
  terminal: Terminal,
  jobs: ReadonlyMap<ByteString, number>,
  { action, remedy }: { readonly action: "export" | "restore"; readonly remedy: string },
): Promise<void> {
  if (jobs.size === 0) return;
  const count = jobs.values().reduce((sum, each) => sum + each, 0);
  const names = [...jobs.keys().take(QUEUES_SHOWN_MAX)].map((name) =>
    printable(fromByteString(name)),
  );
  if (jobs.size > names.length) names.push("...");
  const queues = `${countOf(jobs.size, "queue")} (${names.join(", ")})`;
  await write(
    terminal.err,
    `warning: the ${action} omits ${countOf(count, "job")} in ${queues}: ${remedy}\n`,
  );
}
