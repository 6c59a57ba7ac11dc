import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { crc32c } from "@holdfast/base";
import type { CheckpointFile } from "../engine.ts";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { LevelBytes, PUT, type RowVisitor } from "./level-bytes.ts";

// LevelDB's log format consists of blocks of records. No record crosses the end of a block.
export const BLOCK_BYTES: number = 32 * 1024;
export const HEADER_BYTES = 7;
const MASK_DELTA = 0xa282ead8;
/**
 * The record types of a complete batch and of a batch's first part. The other types are a middle
 * part and the last part.
 */
const BEGINS_BATCH: ReadonlySet<number> = new Set([1, 2]);
/** The record types of a complete batch or edit, and of its last part. */
export const ENDS_RECORD: ReadonlySet<number> = new Set([1, 4]);
/** A batch begins with its sequence number and the number of its rows. */
export const BATCH_HEADER_BYTES = 12;
const STEP_BYTES = 32 * BLOCK_BYTES;

/**
 * Fails if a LevelDB log contains a corrupted batch before an intact one. LevelDB would skip the
 * corrupted batch without an error, and rows below the applied index would be missing. Because one
 * batch is in flight at a time and all are synced, a crash can only corrupt the last one.
 *
 * Call it before LevelDB opens the directory, which turns logs into tables.
 *
 * @throws {Error} that names the file and the offsets.
 */
export async function checkLevelLogs(directory: string): Promise<void> {
  const names = await readdir(directory).catch(() => []);
  for (const name of names) if (/^\d+\.log$/.test(name)) await checkLog(join(directory, name));
}

async function checkLog(path: string): Promise<void> {
  const file = await open(path, "r");
  try {
    const step = new Uint8Array(STEP_BYTES);
    let corruptedAt: number | undefined;
    for (let offset = 0; ; offset += STEP_BYTES) {
      const { bytesRead } = await file.read(step, 0, STEP_BYTES, offset);
      if (bytesRead === 0) return;
      for (const { at, isGood, type } of recordsOf(step.subarray(0, bytesRead))) {
        if (!isGood) corruptedAt ??= offset + at;
        else if (corruptedAt !== undefined && BEGINS_BATCH.has(type)) {
          throw new CorruptFileError(
            "checksum",
            `an intact batch follows at offset ${offset + at}`,
            { file: path, offset: corruptedAt },
          );
        }
      }
    }
  } finally {
    await file.close();
  }
}

/**
 * Reads the batches of a log, or the edits of a manifest. Unlike after a crash, even the last one
 * must be complete.
 *
 * @throws {CorruptFileError}
 */
export async function* intactRecords(
  file: CheckpointFile,
  pace: (bytes: number) => Promise<void>,
): AsyncGenerator<Uint8Array> {
  const corruption = (offset: number): Error =>
    new CorruptFileError("checksum", "invalid log record", { file: file.name, offset });
  let parts: Uint8Array[] = [];
  let last = 0;
  for (let offset = 0; offset < file.bytes; offset += STEP_BYTES) {
    const step = await file.read(offset, Math.min(STEP_BYTES, file.bytes - offset));
    for (const { at, end, type, isGood } of recordsOf(step)) {
      if (!isGood || BEGINS_BATCH.has(type) !== (parts.length === 0)) throw corruption(offset + at);
      parts.push(step.subarray(at + HEADER_BYTES, end));
      if (!ENDS_RECORD.has(type)) continue;
      yield parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts);
      parts = [];
      last = offset + end;
    }
    await pace(step.length);
  }
  if (last !== file.bytes) throw corruption(last);
}

/** Passes the rows that a batch writes to `visit`, without its deletions. */
export function forEachBatchRow(batch: Uint8Array, visit: RowVisitor): void {
  for (const rows = new LevelBytes(batch, BATCH_HEADER_BYTES); !rows.isAtEnd;) {
    const type = rows.byte();
    const key = rows.string();
    if (type === PUT) visit(key, rows.string());
  }
}

export interface LevelRecord {
  readonly at: number;
  /** The offset after its last byte. */
  readonly end: number;
  readonly type: number;
  readonly isGood: boolean;
}

/**
 * Reads the records of whole blocks. After a corrupted record it continues while the lengths are
 * plausible, and otherwise with the next block.
 */
export function* recordsOf(blocks: Uint8Array): Generator<LevelRecord> {
  const view = new DataView(blocks.buffer, blocks.byteOffset, blocks.byteLength);
  for (let block = 0; block < blocks.length; block += BLOCK_BYTES) {
    const blockEnd = Math.min(block + BLOCK_BYTES, blocks.length);
    let at = block;
    while (at + HEADER_BYTES <= blockEnd) {
      const end = at + HEADER_BYTES + view.getUint16(at + 4, true);
      const type = view.getUint8(at + 6);
      const isGood =
        end <= blockEnd && view.getUint32(at, true) === levelChecksum(blocks, at + 6, end);
      yield { at, end, type, isGood };
      at = end;
    }
  }
}

/** LevelDB stores masked checksums, because checksummed data may contain checksums. */
export function levelChecksum(bytes: Uint8Array, from: number, to: number): number {
  const crc = crc32c(bytes, from, to);
  return (((crc >>> 15) | (crc << 17)) + MASK_DELTA) >>> 0;
}
