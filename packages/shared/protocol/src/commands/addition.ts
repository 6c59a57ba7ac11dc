import { toByteString } from "@holdfast/base";

/** As long as any 64-bit number with its sign. */
const INTEGER_BYTES_MAX = 20;

/** The sums that an addition accepts, inclusive. */
export interface Bounds {
  readonly min: number;
  readonly max: number;
}

/**
 * Reads a value that is a decimal integer in its shortest form. A missing value counts as 0.
 * Returns `undefined` for any other value.
 */
export function integerOf(value: Uint8Array | undefined): number | undefined {
  if (value === undefined) return 0;
  const text = value.length > INTEGER_BYTES_MAX ? "" : toByteString(value);
  return /^(0|-?[1-9]\d*)$/.test(text) ? Number(text) : undefined;
}

/** Adds to a value as {@link integerOf} reads it. Returns the sum, or why there is none. */
export function sumOf(
  value: Uint8Array | undefined,
  amount: number,
  bounds?: Bounds,
): number | "not-an-integer" | "overflow" | "out-of-bounds" {
  const before = integerOf(value);
  if (before === undefined) return "not-an-integer";
  const sum = before + amount;
  if (!Number.isSafeInteger(before) || !Number.isSafeInteger(sum)) return "overflow";
  return bounds === undefined || (bounds.min <= sum && sum <= bounds.max) ? sum : "out-of-bounds";
}
