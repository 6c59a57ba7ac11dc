// What clients write into snapshot files (docs/reference/formats/snapshot-files.md).
import { crc32 } from "node:zlib";

/** Begins a file with the snapshots of several keyspaces and an index. */
export const CLUSTER_MAGIC: Buffer = Buffer.from("\x89HFMANY\n", "latin1");
export const LENGTH_BYTES = 4;

/** Returns the bytes that follow the last snapshot. */
export function encodeIndex(index: object): Buffer {
  const record = encodeRecord(index);
  const bytes = Buffer.concat([record], record.length + LENGTH_BYTES);
  bytes.writeUInt32BE(record.length, record.length);
  return bytes;
}

/** A checksum, and JSON. */
export function encodeRecord(fields: object): Buffer {
  const json = `${JSON.stringify(fields)}\n`;
  return Buffer.from(`${crc32(json).toString(16).padStart(8, "0")} ${json}`);
}
