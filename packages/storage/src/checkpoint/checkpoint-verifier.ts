import type { CheckpointFile, EngineSnapshot } from "../engine.ts";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { toStorageError } from "../level/level-errors.ts";
import { forEachBatchRow, intactRecords } from "../level/level-logs.ts";
import { checkTableFile, type TableThrottle } from "../level/level-table.ts";
import { ScratchBuffer } from "../level/scratch-buffer.ts";
import { CHECKSUM_BYTES, checkStored } from "../level/stored-values.ts";
import { SNAPSHOT_LIMITS } from "../snapshot/snapshot-chunk.ts";
import { decodePointer, isPointer, POINTER_BYTES, uint32At } from "../values/value-pointer.ts";
import { RECORD_HEADER_BYTES, recordBytesAt, ValueRecord } from "../values/value-record.ts";

/** This much of a value file is read and verified in one event-loop iteration. */
const STEP_BYTES = 512 * 1024;

/**
 * Verifies every checksum that a checkpoint stores (decision 7): those of value records, table
 * blocks, log records and rows, and those that pointers have of their records. It needs 4 bytes of
 * memory for each value record.
 */
export class CheckpointVerifier {
  readonly #path: string;
  readonly #pace: TableThrottle;
  /** For each value file, the sorted fingerprints of its records. */
  readonly #records = new Map<number, Uint32Array>();
  readonly #scratch = new ScratchBuffer();
  #hasUnmatchedPointer = false;

  /**
   * @param path The directory, for messages.
   * @param pace Awaited after each step, with the number of bytes read.
   */
  constructor(path: string, pace: TableThrottle) {
    this.#path = path;
    this.#pace = pace;
  }

  /**
   * Call this for the value files first.
   *
   * @throws {StateCorruptError}
   */
  async verifyFile(file: CheckpointFile): Promise<void> {
    try {
      if (file.name.endsWith(".values")) await this.#verifyValues(file);
      else if (file.name.endsWith(".ldb")) await checkTableFile(file, this.#pace, this.#verifyRow);
      else if (file.name !== "CURRENT") await this.#verifyLog(file);
    } catch (error) {
      throw toStorageError(error, this.#path);
    }
  }

  /**
   * Call this after the last file. A pointer without its record is harmless if a later row has
   * replaced it, because a restart can reuse the number of a deleted value file. Only reading all
   * values tells.
   *
   * @throws {StateCorruptError}
   */
  async verifyPointers(snapshot: EngineSnapshot): Promise<void> {
    if (!this.#hasUnmatchedPointer) return;
    const cursor = snapshot.cursor(SNAPSHOT_LIMITS.readBytes);
    try {
      while ((await cursor.next()).length > 0) await this.#pace(SNAPSHOT_LIMITS.readBytes);
    } finally {
      await cursor.close();
    }
  }

  /**
   * Verifies only the blocks of the tables, as the scrub does.
   *
   * @throws {StateCorruptError}
   */
  async verifyTableBlocks(files: readonly CheckpointFile[]): Promise<void> {
    try {
      for (const file of files)
        if (file.name.endsWith(".ldb")) await checkTableFile(file, this.#pace);
    } catch (error) {
      throw toStorageError(error, this.#path);
    }
  }

  async #verifyValues(file: CheckpointFile): Promise<void> {
    const fingerprints: number[] = [];
    for (let offset = 0, stepBytes = STEP_BYTES; offset < file.bytes;) {
      const length = Math.min(stepBytes, file.bytes - offset);
      const step = await file.read(offset, length, this.#scratch.ofLength(length));
      let at = 0;
      do {
        const recordBytes = recordBytesAt(step, at);
        const isCut = at + recordBytes > step.length;
        const isPlausible =
          recordBytes <= Math.min(SNAPSHOT_LIMITS.rowBytesMax, file.bytes - offset - at);
        stepBytes = Math.max(STEP_BYTES, recordBytes);
        if (isCut && isPlausible) break;
        if (!ValueRecord.isIntact(step.subarray(at, at + recordBytes)))
          throw new CorruptFileError("checksum", "record checksum mismatch", {
            file: file.name,
            offset: offset + at,
          });
        fingerprints.push(fingerprint(offset + at, uint32At(step, at)));
        at += recordBytes;
      } while (at + RECORD_HEADER_BYTES <= step.length);
      offset += at;
      await this.#pace(at);
    }
    this.#records.set(Number.parseInt(file.name, 10), Uint32Array.from(fingerprints).sort());
  }

  async #verifyLog(file: CheckpointFile): Promise<void> {
    const hasBatches = file.name.endsWith(".log");
    for await (const record of intactRecords(file, this.#pace))
      if (hasBatches) forEachBatchRow(record, (_, stored) => this.#matchPointer(stored));
  }

  /** A LevelDB compaction copies a corrupted row into a block with a valid checksum. */
  readonly #verifyRow = (key: Uint8Array, stored: Uint8Array): void => {
    // The placeholder row has no checksum.
    if (key.length > 0) checkStored(key, stored, this.#scratch);
    this.#matchPointer(stored);
  };

  #matchPointer(stored: Uint8Array): void {
    if (stored.length !== POINTER_BYTES + CHECKSUM_BYTES || !isPointer(stored)) return;
    const { file, offset, crc } = decodePointer(stored.subarray(0, POINTER_BYTES));
    const records = this.#records.get(file);
    // Only replaced rows point to a deleted file.
    if (records !== undefined && !includes(records, fingerprint(offset, crc)))
      this.#hasUnmatchedPointer = true;
  }
}

function fingerprint(offset: number, crc: number): number {
  return (offset ^ crc) >>> 0;
}

function includes(sorted: Uint32Array, value: number): boolean {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] as number) < value) low = middle + 1;
    else high = middle;
  }
  return sorted[low] === value;
}
