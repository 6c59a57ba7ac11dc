import { crc32 } from "node:zlib";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { uint32At } from "../values/value-pointer.ts";
import { KEPT_VIEW_BYTES_MAX, type ScratchBuffer } from "./scratch-buffer.ts";

export const CHECKSUM_BYTES = 4;

/**
 * Appends the CRC-32 of value and key, because LevelDB does not verify its own checksums when it
 * reads or compacts. The result is in `scratch`.
 */
export function toStored(key: Uint8Array, value: Uint8Array, scratch: ScratchBuffer): Buffer {
  const stored = scratch.ofLength(value.length + CHECKSUM_BYTES);
  stored.set(value);
  if (value.length + key.length > KEPT_VIEW_BYTES_MAX) {
    stored.writeUInt32BE(checksumOf(key, value), value.length);
    return stored;
  }
  // For a short row, a `crc32` call costs more than its bytes. So the key follows the value
  // until the checksum replaces it.
  const withKey = scratch.ofLength(value.length + key.length);
  withKey.set(key, value.length);
  stored.writeUInt32BE(crc32(withKey), value.length);
  return stored;
}

/** @throws {CorruptFileError} if the row is corrupted. */
export function fromStored(key: Buffer, stored: Buffer): Buffer {
  const end = stored.length - CHECKSUM_BYTES;
  if (end < 0) throw new CorruptFileError("truncated", "a row is shorter than its checksum");
  const value = stored.subarray(0, end);
  if (checksumOf(key, value) !== stored.readUInt32BE(end)) {
    throw new CorruptFileError("checksum", "row checksum mismatch");
  }
  return value;
}

/** Like {@link fromStored}, for bytes that LevelDB has not read. Faster for short rows. */
export function checkStored(key: Uint8Array, stored: Uint8Array, scratch: ScratchBuffer): void {
  const end = stored.length - CHECKSUM_BYTES;
  if (
    end < 0 ||
    uint32At(toStored(key, stored.subarray(0, end), scratch), end) !== uint32At(stored, end)
  )
    throw new CorruptFileError("checksum", "row checksum mismatch");
}

/** The non-empty key comes last: `crc32` ignores its second argument for some empty buffers. */
function checksumOf(key: Uint8Array, value: Uint8Array): number {
  return crc32(key, crc32(value));
}
