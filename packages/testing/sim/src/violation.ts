import { HoldfastError, messageOf, type Outcome } from "@holdfast/base";
import type { Trace } from "./trace.ts";

/** A violated invariant. */
export class Violation extends HoldfastError {
  readonly code = "VIOLATION";
  readonly outcome: Outcome = "unknown";
  /** Its id in docs/design/testing.md, such as `I14`, or a word such as `liveness`. */
  readonly invariant: string;

  constructor(invariant: string, message: string, options?: ErrorOptions) {
    super(`${invariant}: ${message}`, options);
    this.invariant = invariant;
  }
}

/** Throws a {@link Violation} unless the condition holds. */
export function ensure(holds: boolean, invariant: string, explain: () => string): asserts holds {
  if (!holds) throw new Violation(invariant, explain());
}

/** How a run failed. */
export interface FoundViolation {
  readonly invariant: string;
  readonly message: string;
  /** The last events, oldest first. */
  readonly events: readonly string[];
  readonly stack: string | undefined;
}

/** Describes the error that ended a run. */
export function foundViolation(failure: unknown, trace: Trace): FoundViolation {
  const cause =
    failure instanceof Error && failure.cause instanceof Error ? failure.cause : failure;
  return {
    // Other errors are bugs of the simulator, or unexpected errors of the tested code.
    invariant: failure instanceof Violation ? failure.invariant : "sim",
    message: messageOf(failure),
    events: trace.last(),
    stack: cause instanceof Error ? cause.stack : undefined,
  };
}
