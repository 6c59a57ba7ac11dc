import { InvariantViolation } from "@holdfast/base";
import { LogRegressedError } from "../src/index.ts";

/**
 * Invariants that a hostile peer can break if it knows the log. They stop the member
 * (docs/design/raft.md).
 */
export const STOPS: ReadonlySet<string> = new Set([
  "one leader per term (Raft, section 5.2)",
  "a committed entry is never truncated",
  "a committed entry is in a leader's log",
  "the log agrees with the committed snapshot",
]);

/**
 * Whether a hostile peer can cause the failure. It may also claim that the member has acknowledged
 * more than it has.
 */
export function isExpectedStop(failure: unknown): boolean {
  if (failure instanceof LogRegressedError) return true;
  return failure instanceof InvariantViolation && STOPS.has(failure.message);
}
