import { crc32 } from "node:zlib";
import { KEPT_VIEW_BYTES_MAX, type ScratchBuffer } from "./scratch-buffer.ts";

/** How the values of a LevelDB directory are stored. */
export interface StoredValues {
  /** The result may be in `scratch`. */
  toStored(key: Uint8Array, value: Uint8Array, scratch: ScratchBuffer): Buffer;
  /** @throws {Error} with a message that begins with "corruption" if the row is damaged. */
  fromStored(key: Buffer, stored: Buffer): Buffer;
}

const CHECKSUM_BYTES = 4;

/** For directories without checksums of rows. */
export const PLAIN_VALUES: StoredValues = {
  toStored: (_key, value) => Buffer.from(value.buffer, value.byteOffset, value.length),
  fromStored: (_key, stored) => stored,
};

/**
 * Each value ends with the CRC-32 of value and key. LevelDB does not verify its own checksums when
 * it reads or compacts.
 */
export const CHECKED_VALUES: StoredValues = {
  toStored: (key, value, scratch) => {
    const stored = scratch.ofLength(value.length + CHECKSUM_BYTES);
    stored.set(value);
    if (value.length + key.length > KEPT_VIEW_BYTES_MAX) {
      stored.writeUInt32BE(checksumOf(key, value), value.length);
      return stored;
    }
    // For a short row, a call of `crc32` costs more than its bytes. So the key follows the value until the checksum replaces it.
    const withKey = scratch.ofLength(value.length + key.length);
    withKey.set(key, value.length);
    stored.writeUInt32BE(crc32(withKey), value.length);
    return stored;
  },
  fromStored: (key, stored) => {
    const end = stored.length - CHECKSUM_BYTES;
    if (end < 0) throw new Error("corruption: a row is shorter than its checksum");
    const value = stored.subarray(0, end);
    if (checksumOf(key, value) !== stored.readUInt32BE(end)) {
      throw new Error("corruption: a row does not match its checksum");
    }
    return value;
  },
};

/** The non-empty key comes last: `crc32` ignores its second argument for some empty buffers. */
function checksumOf(key: Uint8Array, value: Uint8Array): number {
  return crc32(key, crc32(value));
}
