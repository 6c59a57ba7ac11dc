import type { WorkerTerms } from "./operations/queue.ts";
import type { ClaimedJob, ClaimsQuery } from "./queue-query.ts";

/** A read of claims that also registers its worker, for clients without the SDK. */
export interface TakeRequest extends ClaimsQuery {
  readonly terms: WorkerTerms;
  readonly waitMs: number;
}

export interface TakeResult {
  readonly jobs: readonly ClaimedJob[];
  /** For the worker's next request. */
  readonly after: number;
}
