import { HoldfastError } from "./error.ts";

/** A bug: something happened that no input can cause. */
export class InvariantViolation extends HoldfastError {
  readonly code: string = "INVARIANT_VIOLATION";
  readonly outcome = "unknown";
}

/**
 * Checks a condition that only a bug can violate.
 *
 * A failed assertion stops the node, because a member that violates an invariant must not vote,
 * acknowledge writes or serve reads. Do not use it for input from peers, clients or disks: throw a
 * {@link HoldfastError} instead.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantViolation(message);
}

/** Makes the compiler check that a `switch` handles every case of a union. */
export function assertNever(value: never, what: string): never {
  throw new InvariantViolation(`${what}: unexpected ${JSON.stringify(value)}`);
}
