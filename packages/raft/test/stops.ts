import { InvariantViolation } from "@holdfast/base";
import { ONE_LEADER_PER_TERM } from "../src/follower/append.ts";
import { LastCopyError, LogRegressedError } from "../src/index.ts";

/**
 * Whether a hostile peer that knows the log can cause the failure, which stops the member
 * (docs/design/raft.md). It may contradict committed entries, pose as a second leader, or claim
 * that the member has acknowledged more than it has.
 */
export function isExpectedStop(failure: unknown): boolean {
  if (failure instanceof LastCopyError || failure instanceof LogRegressedError) return true;
  return failure instanceof InvariantViolation && failure.message === ONE_LEADER_PER_TERM;
}
