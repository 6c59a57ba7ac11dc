import type { DeadJobData, QueueSummary } from "@holdfast/protocol/commands";
import { emptyBytes, fromByteString, toByteString } from "@holdfast/protocol/runtime";
import type { ReadOptions } from "../calls/call-options.ts";
import { escapedKey, exactText, textOf } from "../calls/entry.ts";
import type { KeyRange } from "../calls/key-selector.ts";
import type { Connection } from "../connection/connection.ts";

/** The jobs of a queue, by state. */
export interface JobCounts {
  /** Waiting for a worker, or for an earlier job of their group. */
  readonly ready: number;
  /** Waiting for the end of a delay or a backoff. */
  readonly delayed: number;
  /** Assigned to a worker, which may have prefetched them. */
  readonly running: number;
  readonly dead: number;
}

export interface QueueStatus extends JobCounts {
  readonly name: string;
  readonly isPaused: boolean;
  readonly workers: number;
  /** The sum of the workers' `concurrency`, and of the jobs that they may prefetch. */
  readonly slots: number;
  /** The limit from {@link Queue.setConcurrency}. */
  readonly concurrency: number | undefined;
  /** How long the next job for a worker has been ready, in ms; 0 if there is none. */
  readonly oldestAgeMs: number;
  /**
   * The jobs that were added and finished, and the attempts that failed. They restart at 0 when a
   * queue has no jobs, workers, settings or remembered ids.
   */
  readonly totals: { readonly added: number; readonly finished: number; readonly failed: number };
}

/** A job that has failed for good. */
export interface DeadJob {
  readonly id: string;
  readonly group: string | undefined;
  /**
   * The stored JSON, which no schema has checked; `undefined` if {@link payloadBytes} is not JSON.
   */
  readonly payload: unknown;
  readonly payloadBytes: Uint8Array;
  readonly attempts: number;
  /** The last error, with its stack, up to 2 KiB. */
  readonly error: string;
  readonly addedAt: Date;
  readonly diedAt: Date;
}

const UNUSED: QueueSummary = {
  ...{ name: emptyBytes(), isPaused: false, ready: 0, delayed: 0, running: 0, dead: 0, workers: 0 },
  ...{ slots: 0, runningMax: 0, oldestAgeMs: 0, added: 0, finished: 0, failed: 0 },
};

export function statusOf(name: string, summary: QueueSummary = UNUSED): QueueStatus {
  const { name: _, runningMax, added, finished, failed, ...counts } = summary;
  return {
    name,
    ...counts,
    concurrency: runningMax || undefined,
    totals: { added, finished, failed },
  };
}

/** Reads the queues of a range page by page, and removes `prefixBytes` from their names. */
export async function* listQueues(
  connection: Connection,
  { key, rangeEnd }: KeyRange,
  prefixBytes: number,
  options: ReadOptions,
): AsyncGenerator<QueueStatus, void> {
  for (let from = key; ;) {
    const query = { kind: "queue-query", of: "queues", key: from, rangeEnd } as const;
    const { queues, more } = await connection.readQueue(query, options);
    for (const queue of queues) {
      const name = queue.name.subarray(prefixBytes);
      yield statusOf(exactText(name) ?? escapedKey(name), queue);
      from = fromByteString(`${toByteString(queue.name)}\0`);
    }
    if (!more) return;
  }
}

export function deadJobOf(job: DeadJobData): DeadJob {
  return {
    id: textOf(job.id),
    group: job.group.length === 0 ? undefined : textOf(job.group),
    payload: parsed(exactText(job.payload)),
    payloadBytes: job.payload,
    attempts: job.attempt,
    error: textOf(job.error),
    addedAt: new Date(job.addedAtMs),
    diedAt: new Date(job.diedAtMs),
  };
}

function parsed(text = ""): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
