import { crc32 } from "node:zlib";
import { encodeRecord } from "@holdfast/protocol/snapshot-index";
import type { BackupStore } from "../store/backup-store.ts";
import { corruptionError } from "./archive-blocks.ts";
import { hex32 } from "./archive-objects.ts";

/** The maximum size of a record, in bytes. */
const RECORD_BYTES_MAX: number = 4 * 1024;
/** The checksum and a space. */
const JSON_AT = 9;

/** Writes a small object: a checksum, and JSON. */
export function writeRecord(store: BackupStore, name: string, fields: object): Promise<void> {
  return store.write(name, [encodeRecord(fields)]);
}

/**
 * Decodes what {@link writeRecord} wrote.
 *
 * @throws SnapshotFileCorruptError
 */
export async function decodeRecord(
  name: string,
  content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  bytesMax: number = RECORD_BYTES_MAX,
): Promise<Readonly<Record<string, unknown>>> {
  let bytes: Buffer = Buffer.alloc(0);
  for await (const piece of content) {
    if (bytes.length + piece.length > bytesMax) throw corruptionError(name);
    bytes = Buffer.concat([bytes, piece]);
  }
  const json = bytes.subarray(JSON_AT);
  if (bytes.toString("latin1", 0, JSON_AT) !== `${hex32(crc32(json))} `)
    throw corruptionError(name);
  try {
    return { ...JSON.parse(json.toString()) };
  } catch {
    throw corruptionError(name);
  }
}
