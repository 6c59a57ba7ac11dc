/**
 * The limits of the key index (decision 52). They change no result and no hash, so members may
 * differ in them.
 */
export interface KeyIndexLimits {
  /**
   * Maximum memory of the loaded pages, in bytes. With 0, the index has only counts.
   *
   * @default 512 MiB
   */
  readonly loadedBytesMax: number;
  /**
   * Maximum memory of those loaded pages that also have inline values, in bytes.
   *
   * @default 64 MiB
   */
  readonly valueBytesMax: number;
  /**
   * The index splits a page with more keys. At least 1.
   *
   * @default 1024
   */
  readonly pageKeysMax: number;
  /**
   * Maximum memory of the latest creations and deletions, in bytes.
   *
   * @default 8 MiB
   */
  readonly changesBytesMax: number;
}

const MIB = 1024 * 1024;

export const KEY_INDEX_LIMITS: KeyIndexLimits = Object.freeze({
  loadedBytesMax: 512 * MIB,
  valueBytesMax: 64 * MIB,
  pageKeysMax: 1024,
  changesBytesMax: 8 * MIB,
});
