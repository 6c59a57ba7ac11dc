import type { JobCounts } from "holdfast";
import { expect } from "vitest";

export const NO_JOBS: JobCounts = { ready: 0, delayed: 0, running: 0, dead: 0 };

/** Waits until a queue has these jobs, and no others. */
export function untilCounts(
  queue: { counts(): Promise<JobCounts> },
  counts: Partial<JobCounts>,
): Promise<void> {
  const within = { interval: 20, timeout: 60_000 };
  return expect.poll(() => queue.counts(), within).toEqual({ ...NO_JOBS, ...counts });
}
