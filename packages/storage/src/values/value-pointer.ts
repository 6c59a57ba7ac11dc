import { CorruptFileError } from "../files/corrupt-file-error.ts";

/** Where a value is stored. LevelDB stores this instead of the value. */
export interface ValuePointer {
  /** The number of the value file. */
  readonly file: number;
  /** The position, the size and the checksum of the record in that file. */
  readonly offset: number;
  readonly recordBytes: number;
  readonly crc: number;
  /** The position and the size of the value in the uncompressed body of the record. */
  readonly start: number;
  readonly valueBytes: number;
  /** The part of `recordBytes` that is garbage once the row is gone. At least 1. */
  readonly liveBytes: number;
}

/** The first byte of a pointer. Other rows begin with the version of their kind. */
const POINTER_MARK = 0xff;
const FIELDS = [
  "file",
  "offset",
  "recordBytes",
  "crc",
  "start",
  "valueBytes",
  "liveBytes",
] as const;
export const POINTER_BYTES: number = 1 + 4 * FIELDS.length;

export function isPointer(stored: Uint8Array): boolean {
  return stored[0] === POINTER_MARK;
}

export function encodePointer(pointer: ValuePointer): Uint8Array {
  const bytes = Buffer.allocUnsafe(POINTER_BYTES);
  let at = bytes.writeUInt8(POINTER_MARK);
  for (const field of FIELDS) at = bytes.writeUInt32BE(pointer[field], at);
  return bytes;
}

/** @throws {CorruptFileError} */
export function decodePointer(bytes: Uint8Array): ValuePointer {
  if (bytes.length !== POINTER_BYTES)
    throw new CorruptFileError("malformed", "invalid value pointer length");
  return {
    file: uint32At(bytes, 1),
    offset: uint32At(bytes, 5),
    recordBytes: uint32At(bytes, 9),
    crc: uint32At(bytes, 13),
    start: uint32At(bytes, 17),
    valueBytes: uint32At(bytes, 21),
    liveBytes: uint32At(bytes, 25),
  };
}

/** Big-endian. A `DataView` for each read would cost more. */
export function uint32At(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let next = at; next < at + 4; next++) value = (value << 8) | (bytes[next] ?? 0);
  return value >>> 0;
}
