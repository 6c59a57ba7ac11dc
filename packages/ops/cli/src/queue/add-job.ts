import { durationMs } from "@holdfast/config/duration";
import type { GlobalOptions } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import { readPayload } from "./payload.ts";

export interface QueueAddOptions extends GlobalOptions {
  readonly file?: string | undefined;
  readonly id?: string | undefined;
  readonly group?: string | undefined;
  readonly delay?: string | undefined;
}

/** Adds a job. A duplicate is a success, so that a script can repeat the command. */
export async function queueAdd(
  terminal: Terminal,
  name: string,
  argument: string | undefined,
  options: QueueAddOptions,
): Promise<number> {
  const settings = { id: options.id, group: options.group, delayMs: delayOf(options) };
  const payload = await readPayload(terminal, argument, options.file);
  return withStore(terminal, options, async (store) => {
    const queue = store.queue(name);
    const added = await queue.add(payload, settings);
    const [job, place] = [`job ${printable(added.id)}`, `queue ${printable(name)}`];
    const text = added.isNew
      ? `added ${job} to ${place}\n`
      : `added nothing: ${place} has ${job}, or has finished it recently\n`;
    const exitCode = await showResult(terminal, options, added, text);
    if (!added.isNew || options.output === "json") return exitCode;
    // The job is added, even if this user may not read the queue.
    const status = await queue.status().catch(() => undefined);
    if (status?.isPaused) await write(terminal.err, `${place} is paused, so the job waits\n`);
    else if (status?.workers === 0)
      await write(terminal.err, `${place} has no worker, so the job waits\n`);
    return exitCode;
  });
}

function delayOf({ delay = "0s" }: QueueAddOptions): number {
  const ms = durationMs(delay);
  if (ms !== undefined) return ms;
  throw new UsageError(`--delay expects a duration such as 500ms, 30s or 48h, found "${delay}"`);
}
