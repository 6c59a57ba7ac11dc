import type { NodeRoles } from "./role-recorder.ts";

/** A fault, or another event of the run. Times are in ms since the start of the load. */
export interface Mark {
  readonly text: string;
  readonly from: number;
  /** Until the fault ended; `undefined` for a moment. */
  to: number | undefined;
}

/** A write of a client. Times are in ms since the start of the load. */
export interface WriteSample {
  readonly at: number;
  readonly ms: number;
  readonly isFailed: boolean;
}

/** What the clients saw, and the verdict of the checker. */
export interface Outcome {
  readonly durationMs: number;
  readonly writes: readonly WriteSample[];
  readonly acknowledged: number;
  readonly failed: number;
  /** Acknowledged writes that the cluster has lost. */
  readonly lost: number;
  /** The longest time without an acknowledged write. */
  readonly longestGapMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /**
   * Why the recorded calls are not linearizable, or the members differ; `undefined` if all is
   * correct.
   */
  readonly violation: string | undefined;
  /** The number of calls that the checker has judged. */
  readonly checked: number;
  readonly marks: readonly Mark[];
  readonly roles: readonly NodeRoles[];
}
