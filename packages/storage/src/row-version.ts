/** One version of a row. `value` is `undefined` for a deletion. */
export interface RowVersion {
  readonly value: Uint8Array | undefined;
  readonly sequence: number;
  /**
   * The version before this one. The next write removes it unless a reader needs it; then it stays
   * as long as the row.
   */
  previous: RowVersion | undefined;
}

/** Says whether a reader is open at a sequence in `[from, below)`. */
export interface Readers {
  readsBetween(from: number, below: number): boolean;
}

/**
 * The sequence of a write, which is never lower than that of the write before, and the readers of
 * earlier ones.
 */
export interface RowWrite {
  readonly sequence: number;
  readonly readers: Readers;
}

/**
 * The memory of a version in addition to the bytes of its key and value, including an entry in the
 * sorted keys.
 */
export const VERSION_BYTES = 120;

/** The version that a reader at `sequence` sees: the last one at or below that sequence. */
export function versionAt(
  newest: RowVersion | undefined,
  sequence: number,
): RowVersion | undefined {
  let version = newest;
  while (version !== undefined && version.sequence > sequence) version = version.previous;
  return version;
}

/**
 * Puts `version` before the earlier versions of its row. Keeps `newest` if its sequence differs,
 * because readers see it until the new version is published. Returns by how many bytes the row has
 * grown.
 */
export function addVersion(
  version: RowVersion,
  newest: RowVersion | undefined,
  readers: Readers,
): number {
  if (newest?.sequence === version.sequence) {
    version.previous = newest.previous;
    return bytesOfVersion(version) - bytesOfVersion(newest);
  }
  version.previous = newest;
  const older = newest?.previous;
  if (newest === undefined || older === undefined) return bytesOfVersion(version);
  if (readers.readsBetween(older.sequence, newest.sequence)) return bytesOfVersion(version);
  newest.previous = older.previous;
  return bytesOfVersion(version) - bytesOfVersion(older);
}

export function bytesOfVersion(version: RowVersion): number {
  return VERSION_BYTES + (version.value?.length ?? 0);
}
