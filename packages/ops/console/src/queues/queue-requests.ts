import { call, type RequestOptions } from "../requests.ts";

/** The counts of a queue, in the order of their columns. */
export const COUNTS = [
  { field: "ready", title: "Ready" },
  { field: "delayed", title: "Delayed" },
  { field: "running", title: "Running" },
  { field: "dead", title: "Dead" },
  { field: "workers", title: "Workers" },
] as const;

/** `QueueState` in queue.proto. The gateway omits zeros and empty text. */
export type QueueState = { readonly name: string; readonly paused?: boolean } & Readonly<
  Partial<Record<(typeof COUNTS)[number]["field"] | "oldest_age_ms", string>>
>;

export interface DeadJob {
  readonly id: string;
  /** As base64. */
  readonly payload?: string;
  readonly group?: string;
  readonly attempts?: number;
  readonly error?: string;
  readonly added_at_ms?: string;
  readonly died_at_ms?: string;
}

/** The last page has no cursor. */
interface Paged {
  readonly cursor?: string;
}

const PATH = "/v3/holdfast/queue";

export function listQueues(
  choice: { readonly prefix: string } | { readonly queue: string },
  options: RequestOptions,
): Promise<Paged & { readonly queues?: readonly QueueState[] }> {
  return call(`${PATH}/list`, choice, options);
}

export function listDeadJobs(
  request: Paged & { readonly queue: string },
  options: RequestOptions,
): Promise<Paged & { readonly jobs?: readonly DeadJob[] }> {
  return call(`${PATH}/dead/list`, request, options);
}

/** Returns false if the id has suppressed the job. */
export async function addJob(
  job: Readonly<Record<"queue" | "json" | "id" | "group", string>>,
  options: RequestOptions,
): Promise<boolean> {
  return !(await call<{ readonly duplicate?: boolean }>(`${PATH}/add`, job, options)).duplicate;
}

export function setPaused(
  queue: string,
  isPaused: boolean,
  options: RequestOptions,
): Promise<object> {
  return call(`${PATH}/${isPaused ? "pause" : "resume"}`, { queue }, options);
}

/** Acts on one dead job, or on all. Yields the number of jobs of each page. */
export async function* actOnDeadJobs(
  action: "retry" | "delete",
  choice: { readonly queue: string } & ({ readonly id: string } | { readonly all: true }),
  options: RequestOptions,
): AsyncGenerator<number, void> {
  let page: Paged & { readonly count?: string } = {};
  do {
    page = await call(`${PATH}/dead/${action}`, { ...choice, cursor: page.cursor }, options);
    yield Number(page.count ?? 0);
  } while (page.cursor !== undefined);
}
