/**
 * Decodes a revision; 0 means the latest.
 *
 * No store reaches 2^53 - 1, so larger numbers are reduced to it and still mean a future revision.
 * Large negative numbers are limited in the same way.
 */
export function revisionOf(text: string): number {
  if (text === "0") return 0;
  const value = Math.min(Number(text), Number.MAX_SAFE_INTEGER);
  return Math.max(value, Number.MIN_SAFE_INTEGER);
}

/**
 * Decodes an integer. Negative numbers become 0, and those above 2^53 - 1 are reduced to it.
 */
export function wholeNumberOf(text: string): number {
  if (text === "0") return 0;
  return Math.min(Math.max(Number(text), 0), Number.MAX_SAFE_INTEGER);
}

/**
 * Decodes an inclusive lower bound of revisions; 0: no bound.
 *
 * A negative bound includes all revisions, but a range with a bound applies its `limit` after the
 * other filters. 1 has the same effect.
 */
export function lowerBoundOf(text: string): number {
  return text.startsWith("-") ? 1 : wholeNumberOf(text);
}

/**
 * Decodes an inclusive upper bound of revisions; 0: no bound.
 *
 * A negative bound excludes all revisions. 1 has the same effect, because the first write has
 * revision 2.
 */
export function upperBoundOf(text: string): number {
  return text.startsWith("-") ? 1 : wholeNumberOf(text);
}

/** Decodes a signed or unsigned 64-bit number exactly. */
export function bigintOf(text: string): bigint {
  return text === "0" ? 0n : BigInt(text);
}

/** Converts a number for the encoder. */
export function wireNumber(value: bigint): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value.toString();
}
