import { type ByteString, fromByteString, toByteString } from "@holdfast/base";

/** The length of the number that ends an appended key: a revision, and a position in it. */
export const APPEND_DIGITS = 20;

/**
 * Returns the key of an append, to which the cluster adds the number. The tilde sorts after letters
 * and digits, so that appended keys follow the other keys of the prefix.
 */
export function appendStem(prefix: Uint8Array): Uint8Array {
  return fromByteString(`${toByteString(prefix)}~`);
}

/** The keys that an append may create. */
export function appendSpan(stem: Uint8Array): {
  readonly from: ByteString;
  readonly to: ByteString;
} {
  const text = toByteString(stem);
  // The colon follows the digits.
  return { from: `${text}0`, to: `${text}:` };
}
