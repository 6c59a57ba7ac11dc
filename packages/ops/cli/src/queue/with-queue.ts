import { HoldfastError } from "@holdfast/base";
import type { Queue, QueueStatus } from "@holdfast/client";
import type { GlobalOptions } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import type { Terminal } from "../terminal.ts";
import { withStore } from "../with-client.ts";

export interface QueueOptions extends GlobalOptions {
  /** Whether the queue may be unused. */
  readonly create?: boolean | undefined;
}

class QueueNotFoundError extends HoldfastError {
  readonly code = "QUEUE_NOT_FOUND";
  readonly outcome = "not-applied";
}

/**
 * Runs `work` with a queue that is in use. The cluster accepts any name, so a mistyped one would
 * otherwise look like a success.
 *
 * @throws QueueNotFoundError
 */
export function withQueue<Result>(
  terminal: Terminal,
  name: string,
  options: QueueOptions,
  work: (queue: Queue, status: QueueStatus) => Promise<Result>,
): Promise<Result> {
  return withStore(terminal, options, async (store) => {
    const queue = store.queue(name);
    for await (const status of store.queues(name)) return work(queue, status);
    if (options.create === true) return work(queue, await queue.status());
    throw new QueueNotFoundError(
      `queue ${printable(name)} has no jobs, workers or settings in keyspace ${options.keyspace ?? "default"}`,
    );
  });
}
