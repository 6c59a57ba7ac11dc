import { type ByteString, toByteString } from "@holdfast/base";
import { CorruptFileError } from "../files/corrupt-file-error.ts";

/** The key of the {@link FileList} row. All other keys are lower. */
export const FILE_LIST_KEY: ByteString = `${"\xff".repeat(8)}values`;

export interface FileUse {
  /** The durable size. The file may have further bytes, to which no row points. */
  readonly bytes: number;
  /** The sum of `liveBytes` over the pointers to this file. */
  readonly liveBytes: number;
}

/** The value files of a state. It changes in the same batch as the pointers. */
export interface FileList {
  /** Only rows with this prefix can be pointers. */
  readonly prefix: ByteString;
  /** An estimate of the deleted rows that LevelDB has not compacted. */
  readonly deletedBytes: number;
  /** By ascending number. */
  readonly files: ReadonlyMap<number, FileUse>;
}

const VERSION = 1;
const HEADER_BYTES = 8;
const FILE_BYTES = 12;

export function encodeFileList({ prefix, deletedBytes, files }: FileList): Uint8Array {
  const row = Buffer.alloc(HEADER_BYTES + prefix.length + FILE_BYTES * files.size);
  row[0] = VERSION;
  row[1] = prefix.length;
  row.writeUIntBE(deletedBytes, 2, 6);
  let at = HEADER_BYTES + row.write(prefix, HEADER_BYTES, "latin1");
  for (const [number, { bytes, liveBytes }] of files)
    for (const field of [number, bytes, liveBytes]) at = row.writeUInt32BE(field, at);
  return row;
}

/** @throws {CorruptFileError} */
export function decodeFileList(bytes: Uint8Array): FileList {
  const row = Buffer.from(bytes);
  const filesAt = HEADER_BYTES + (row[1] ?? 0);
  if (row[0] !== VERSION || row.length < filesAt || (row.length - filesAt) % FILE_BYTES !== 0)
    throw new CorruptFileError("malformed", "the value file list is malformed");
  const files = new Map<number, FileUse>();
  for (let at = filesAt; at < row.length; at += FILE_BYTES) {
    const use = { bytes: row.readUInt32BE(at + 4), liveBytes: row.readUInt32BE(at + 8) };
    files.set(row.readUInt32BE(at), use);
  }
  const prefix = toByteString(row.subarray(HEADER_BYTES, filesAt));
  return { prefix, deletedBytes: row.readUIntBE(2, 6), files };
}

export function totalOf(files: FileList["files"], field: keyof FileUse): number {
  let total = 0;
  for (const use of files.values()) total += use[field];
  return total;
}
