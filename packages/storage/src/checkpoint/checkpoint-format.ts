// The file list at the start of a checkpoint stream; see docs/reference/formats/peer-messages.md.
import type { CheckpointFile } from "../engine.ts";
import { SnapshotCorruptError } from "../snapshot/snapshot-chunk.ts";

export type ListedFile = Pick<CheckpointFile, "name" | "bytes">;

/** No row stream begins like this, because no key is 4 GiB long. */
const MAGIC = Buffer.from("\xff\xff\xff\xffHFC1", "latin1");
/** The magic, and the size of the list. */
export const HEADER_BYTES: number = MAGIC.length + 4;
/** Enough for 400,000 files. */
export const FILE_LIST_BYTES_MAX: number = 8 * 1024 * 1024;
const SIZE_BYTES = 6;
/** The receiver creates these names in a new directory, so they must not be paths. */
const NAME = /^(CURRENT|MANIFEST-\d{6,15}|\d{6,15}\.(ldb|log|values))$/;

/** Whether a stream that begins with these bytes has files rather than rows. */
export function isCheckpointStream(first: Uint8Array): boolean {
  return MAGIC.equals(first.subarray(0, MAGIC.length));
}

export function encodeHeader(files: readonly ListedFile[]): Uint8Array {
  const listBytes = files.reduce((sum, { name }) => sum + 1 + name.length + SIZE_BYTES, 0);
  const header = Buffer.alloc(HEADER_BYTES + listBytes);
  let at = header.writeUInt32LE(listBytes, MAGIC.copy(header));
  for (const { name, bytes } of files) {
    at = header.writeUInt8(name.length, at);
    at = header.writeUIntLE(bytes, at + header.write(name, at, "latin1"), SIZE_BYTES);
  }
  return header;
}

/**
 * Returns the files of a stream, and the offset of their contents; `undefined` if `start` does not
 * have the whole list yet.
 *
 * @throws {SnapshotCorruptError}
 */
export function decodeHeader(
  start: Buffer,
): { readonly files: readonly ListedFile[]; readonly end: number } | undefined {
  if (start.length < HEADER_BYTES) return undefined;
  const listBytes = start.readUInt32LE(MAGIC.length);
  if (!isCheckpointStream(start) || listBytes > FILE_LIST_BYTES_MAX)
    throw new SnapshotCorruptError("the checkpoint header is invalid");
  const end = HEADER_BYTES + listBytes;
  if (start.length < end) return undefined;
  const files = new Map<string, ListedFile>();
  let hasRows = false;
  for (let at = HEADER_BYTES; at < end;) {
    const sizeAt = at + 1 + (start[at] as number);
    if (sizeAt + SIZE_BYTES > end) throw new SnapshotCorruptError("the file list is truncated");
    const name = start.toString("latin1", at + 1, sizeAt);
    if (!NAME.test(name) || files.has(name))
      throw new SnapshotCorruptError(
        `the file name ${JSON.stringify(name)} is invalid or repeated`,
      );
    // Pointers are verified against the records that have arrived before them.
    if (!name.endsWith(".values")) hasRows = true;
    else if (hasRows) throw new SnapshotCorruptError(`${name} follows the files of LevelDB`);
    files.set(name, { name, bytes: start.readUIntLE(sizeAt, SIZE_BYTES) });
    at = sizeAt + SIZE_BYTES;
  }
  return { files: [...files.values()], end };
}
