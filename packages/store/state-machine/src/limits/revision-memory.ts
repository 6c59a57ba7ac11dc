/** The memory for a short key during its deletion (decision 10), and for a lease or a session. */
export const ITEM_BYTES = 640;
/** {@link ITEM_BYTES} covers a key of this length. */
const SHORT_KEY_BYTES = 32;
/**
 * A deleted key is in up to four rows, and each row is in the overlay, in its sorted keys, in a
 * batch and in LevelDB's memtable. All members must use the same number.
 */
const KEY_COPIES = 16;
/** A copied value is in memory as it was read, and in its new block. */
export const VALUE_COPIES = 2;

/** The memory for a key during its deletion, beyond {@link ITEM_BYTES}. */
export function longKeyBytes({ length }: { readonly length: number }): number {
  return KEY_COPIES * Math.max(0, length - SHORT_KEY_BYTES);
}

/** The memory for a key during its deletion, in bytes (decision 81). */
export function deletionBytes(key: { readonly length: number }): number {
  return ITEM_BYTES + longKeyBytes(key);
}
