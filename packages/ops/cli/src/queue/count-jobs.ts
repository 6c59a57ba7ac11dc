import { countOf } from "@holdfast/base";

export interface JobsSelector {
  /** Default: that of the command line. */
  readonly keyspace?: string;
  /** Of the queues' names. */
  readonly prefix: string;
  readonly timeoutMs: number;
}

/**
 * Counts the jobs in all states, for a report that measures only keys. Returns `undefined` if they
 * cannot be read, such as without the permission.
 */
export async function countJobs(
  endpoints: readonly string[],
  { prefix, ...options }: JobsSelector,
): Promise<number | undefined> {
  const { connect } = await import("@holdfast/client");
  try {
    await using store = await connect(endpoints, { ...options, callTimeoutMs: options.timeoutMs });
    let jobs = 0;
    for await (const { ready, delayed, running, dead } of store.queues({ prefix }))
      jobs += ready + delayed + running + dead;
    return jobs;
  } catch {
    return undefined;
  }
}

export function jobsNotice(jobs: number): string {
  return `queues hold ${countOf(jobs, "job")}, whose size is not measured but counts toward the quota`;
}
