// Checks the fields of calls to the services in `holdfast.v1`.

import { HoldfastError } from "@holdfast/base";

export class InvalidCallError extends HoldfastError {
  readonly code = "INVALID_ARGUMENT";
  readonly outcome = "not-applied";

  constructor(problem: string) {
    super(`holdfast: ${problem}`);
  }
}

/** @throws InvalidCallError */
export function integerOf(field: string, text: string): number {
  if (Number.isSafeInteger(Number(text))) return Number(text);
  throw new InvalidCallError(`${field} must be within 2^53 - 1 in either direction`);
}

/** @throws InvalidCallError */
export function integerIn(field: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (value >= min && value <= max) return value;
  throw new InvalidCallError(`${field} must be from ${min} to ${max}, but is ${text}`);
}
