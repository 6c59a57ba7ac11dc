import { type ByteString, crc32c, type Row, type RowWriter } from "@holdfast/base";

/** What LevelDB adds to a row, about. */
const ROW_OVERHEAD_BYTES = 8;

/** A row's part of the checksum of all queues. */
export function sumOfRow(key: ByteString, value: Uint8Array): number {
  // FNV-1a, which needs no copy of the key as bytes.
  let seed = 0x811c_9dc5;
  for (let at = 0; at < key.length; at++) seed = Math.imul(seed ^ key.charCodeAt(at), 0x0100_0193);
  return crc32c(value, 0, value.length, seed >>> 0);
}

export interface RowObserver {
  /** A row's part of the checksum has changed. Readers do not see that yet. */
  changed(key: ByteString, by: number): void;
  /** Readers now see all changes so far. */
  published(): void;
}

/**
 * Writes the rows of queues, and keeps their checksum. Jobs have no revisions at which members
 * could hash them. So members compare this sum, and each compares it with its disk (decision 91).
 */
export class SummedRows {
  /** The sum of {@link sumOfRow} over all rows, modulo 2^32. */
  checksum = 0;
  /** By how many bytes the rows of jobs have grown since the state was opened. */
  grownBytes = 0;
  /** The size of the rows of jobs that were deleted since the state was opened. */
  removedBytes = 0;
  /** The {@link checksum} of the rows that readers see. */
  publishedChecksum = 0;
  readonly observers: Set<RowObserver> = new Set();
  readonly #rows: RowWriter;

  constructor(rows: RowWriter) {
    this.#rows = rows;
  }

  /** Writes a row that does not exist, and returns its sum. */
  add(key: ByteString, value: Uint8Array): number {
    this.grownBytes += ROW_OVERHEAD_BYTES + key.length + value.length;
    return this.replace(key, value, 0);
  }

  remove({ key, value }: Row): void {
    this.removeUnread(key, { bytes: value.length, sum: sumOfRow(key, value) });
  }

  removeUnread(key: ByteString, { bytes, sum }: { bytes: number; sum: number }): void {
    const rowBytes = ROW_OVERHEAD_BYTES + key.length + bytes;
    this.grownBytes -= rowBytes;
    this.removedBytes += rowBytes;
    this.replace(key, undefined, sum);
  }

  /** Writes or deletes a row whose sum was `before`, or 0 if it is new. Returns its new sum. */
  replace(key: ByteString, value: Uint8Array | undefined, before: number): number {
    const sum = value === undefined ? 0 : sumOfRow(key, value);
    this.checksum = (this.checksum + sum - before) >>> 0;
    if (this.observers.size > 0) for (const one of this.observers) one.changed(key, sum - before);
    if (value === undefined) this.#rows.delete(key);
    else this.#rows.put(key, value);
    return sum;
  }

  /** Call this in the iteration that publishes the rows. */
  publish(): void {
    this.publishedChecksum = this.checksum;
    if (this.observers.size > 0) for (const one of this.observers) one.published();
  }
}
