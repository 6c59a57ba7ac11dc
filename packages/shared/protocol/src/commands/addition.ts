import { toByteString } from "@holdfast/base";

/** As long as any 64-bit number with its sign. */
const INTEGER_BYTES_MAX = 20;

/**
 * Adds to a value that is a decimal integer in its shortest form. A missing value counts as 0.
 * Returns the sum, or why there is none.
 */
export function sumOf(
  value: Uint8Array | undefined,
  amount: number,
): number | "not-an-integer" | "overflow" {
  if (value === undefined) return amount;
  const text = value.length > INTEGER_BYTES_MAX ? "" : toByteString(value);
  if (!/^(0|-?[1-9]\d*)$/.test(text)) return "not-an-integer";
  const sum = Number(text) + amount;
  return Number.isSafeInteger(Number(text)) && Number.isSafeInteger(sum) ? sum : "overflow";
}
