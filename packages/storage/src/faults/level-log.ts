// Rows in the format of LevelDB's log, so that the simulator runs the checks of real checkpoints.
import { fromByteString, type Row, toByteString } from "@holdfast/base";
import type { EngineSnapshot } from "../engine.ts";
import { PUT } from "../level/level-bytes.ts";
import { toStorageError } from "../level/level-errors.ts";
import {
  BATCH_HEADER_BYTES,
  BLOCK_BYTES,
  forEachBatchRow,
  HEADER_BYTES,
  intactRecords,
  levelChecksum,
} from "../level/level-logs.ts";
import { ScratchBuffer } from "../level/scratch-buffer.ts";
import { fromStored, toStored } from "../level/stored-values.ts";
import type { TornContent } from "./torn-content.ts";

const TYPE = { full: 1, first: 2, middle: 3, last: 4 } as const;
const PART_BYTES = BLOCK_BYTES - HEADER_BYTES;
const STORED = new ScratchBuffer();

/** Returns a log with one batch that writes all rows. */
export async function encodeLog(snapshot: EngineSnapshot): Promise<Uint8Array> {
  const fields: Uint8Array[] = [new Uint8Array(BATCH_HEADER_BYTES)];
  const cursor = snapshot.cursor(Number.POSITIVE_INFINITY);
  for (let rows = await cursor.next(); rows.length > 0; rows = await cursor.next()) {
    for (const row of rows) {
      const key = fromByteString(row.key);
      const stored = Buffer.from(toStored(key, row.value, STORED));
      fields.push(Uint8Array.of(PUT), varint(key.length), key, varint(stored.length), stored);
    }
  }
  await cursor.close();
  const batch = Buffer.concat(fields);
  const records: Uint8Array[] = [];
  for (let at = 0; at < batch.length; at += PART_BYTES) {
    const [inner, last] = at === 0 ? [TYPE.first, TYPE.full] : [TYPE.middle, TYPE.last];
    const part = batch.subarray(at, at + PART_BYTES);
    const record = Buffer.concat([Buffer.alloc(HEADER_BYTES), part]);
    record.writeUInt16LE(part.length, 4);
    record[6] = at + PART_BYTES < batch.length ? inner : last;
    record.writeUInt32LE(levelChecksum(record, 6, record.length));
    records.push(record);
  }
  return new Uint8Array(Buffer.concat(records));
}

/** @throws {StateCorruptError} */
export async function decodeLog(log: TornContent): Promise<readonly Row[]> {
  const rows: Row[] = [];
  const read = async (offset: number, length: number) => log.read(offset, length);
  try {
    for await (const batch of intactRecords({ name: "log", bytes: log.size, read }, async () => {}))
      forEachBatchRow(batch, (key, stored) => {
        const value = new Uint8Array(fromStored(Buffer.from(key), Buffer.from(stored)));
        rows.push({ key: toByteString(key), value });
      });
  } catch (error) {
    throw toStorageError(error, "a received checkpoint");
  }
  return rows;
}

function varint(value: number): Uint8Array {
  return value < 128
    ? Uint8Array.of(value)
    : Uint8Array.of((value & 127) | 128, ...varint(value >>> 7));
}
