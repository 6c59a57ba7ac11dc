import { HoldfastError } from "@holdfast/base";

/** An argument of `holdfast resilience` or `holdfast chaos` is invalid. */
export class ArgumentError extends HoldfastError {
  readonly code = "USAGE";
  readonly outcome = "not-applied";
}
