import { HoldfastError, type Outcome } from "@holdfast/base";

/** The command line or the standard input is invalid. */
export class UsageError extends HoldfastError {
  readonly code = "USAGE";
  readonly outcome: Outcome = "not-applied";
}
