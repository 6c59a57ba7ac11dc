// The records of a value file; see docs/reference/formats/state.md.
import { type ByteString, crc32c, type Row, toByteString } from "@holdfast/base";
import { CorruptFileError } from "../files/corrupt-file-error.ts";
import { snappyUncompress, snappyUncompressedLength } from "../level/snappy.ts";
import { snappyBytesMax, snappyInto } from "./snappy-compress.ts";
import { uint32At, type ValuePointer } from "./value-pointer.ts";

/**
 * Smaller values share a record until it has this size, so that they compress as well as in
 * LevelDB's blocks.
 */
export const SHARED_RECORD_BYTES: number = 4 * 1024;
/** One byte has the length of each key. */
export const RECORD_KEY_BYTES_MAX = 255;

const AT = { recordBytes: 4, bodyAt: 8, isCompressed: 12 } as const;
export const RECORD_HEADER_BYTES = 13;
/** LevelDB has the same rule. */
const COMPRESSED_SHARE_MAX = 7 / 8;
const SHARED_BODY = new Uint8Array(2 * SHARED_RECORD_BYTES);

/** Splits rows into those of each record, in order. */
export function* rowsByRecord(rows: readonly Row[]): Generator<readonly Row[]> {
  let shared: Row[] = [];
  let bytes = 0;
  for (const row of rows) {
    const { length } = row.value;
    if (bytes >= SHARED_RECORD_BYTES || (shared.length > 0 && length >= SHARED_RECORD_BYTES)) {
      yield shared;
      shared = [];
      bytes = 0;
    }
    shared.push(row);
    bytes += length;
  }
  if (shared.length > 0) yield shared;
}

/** The room that {@link encodeRecord} needs. */
export function recordBytesMax(rows: readonly Row[]): number {
  let bytes = RECORD_HEADER_BYTES;
  for (const { key, value } of rows) bytes += 1 + key.length + snappyBytesMax(value.length);
  return bytes;
}

/**
 * Writes a record to the start of `out`, and returns the pointer of each row.
 *
 * @param rows One result of {@link rowsByRecord}.
 */
export function encodeRecord(
  rows: readonly Row[],
  out: Buffer,
  { file, offset }: Pick<ValuePointer, "file" | "offset">,
): ValuePointer[] {
  let bodyAt = RECORD_HEADER_BYTES;
  for (const { key } of rows) {
    out[bodyAt++] = key.length;
    bodyAt += out.write(key, bodyAt, "latin1");
  }
  const body = bodyOf(rows);
  const compressedEnd = snappyInto(body, out, bodyAt);
  const isCompressed = compressedEnd - bodyAt < COMPRESSED_SHARE_MAX * body.length;
  if (!isCompressed) out.set(body, bodyAt);
  const recordBytes = isCompressed ? compressedEnd : bodyAt + body.length;
  out.writeUInt32BE(recordBytes, AT.recordBytes);
  out.writeUInt32BE(bodyAt, AT.bodyAt);
  out[AT.isCompressed] = Number(isCompressed);
  const crc = crc32c(out, AT.recordBytes, recordBytes);
  out.writeUInt32BE(crc);
  let end = 0;
  return rows.map(({ value: { length: valueBytes } }) => {
    const start = end;
    end += valueBytes;
    const liveBytes = Math.max(1, Math.floor(recordBytes * (valueBytes / body.length)));
    return { file, offset, recordBytes, crc, start, valueBytes, liveBytes };
  });
}

function bodyOf(rows: readonly Row[]): Uint8Array {
  if (rows.length === 1) return (rows[0] as Row).value;
  let end = 0;
  for (const { value } of rows) {
    SHARED_BODY.set(value, end);
    end += value.length;
  }
  return SHARED_BODY.subarray(0, end);
}

/** The size of the record that begins at `at`, before it is verified. */
export function recordBytesAt(bytes: Uint8Array, at: number): number {
  return uint32At(bytes, at + AT.recordBytes);
}

/** A record whose checksum matches. */
export class ValueRecord {
  readonly #bytes: Uint8Array;
  #body: Uint8Array | undefined;

  static isIntact(bytes: Uint8Array): boolean {
    const isComplete =
      bytes.length >= RECORD_HEADER_BYTES && recordBytesAt(bytes, 0) === bytes.length;
    return isComplete && uint32At(bytes, 0) === crc32c(bytes, AT.recordBytes, bytes.length);
  }

  /** @throws {CorruptFileError} like all methods. */
  constructor(bytes: Uint8Array) {
    if (!ValueRecord.isIntact(bytes))
      throw new CorruptFileError("checksum", "record checksum mismatch");
    this.#bytes = bytes;
  }

  /** The size of all its values. */
  get bodyBytes(): number {
    const stored = this.#bytes.subarray(uint32At(this.#bytes, AT.bodyAt));
    return this.#bytes[AT.isCompressed] === 0 ? stored.length : snappyUncompressedLength(stored);
  }

  keys(): ByteString[] {
    const keys: ByteString[] = [];
    const list = this.#bytes.subarray(RECORD_HEADER_BYTES, uint32At(this.#bytes, AT.bodyAt));
    for (let at = 0; at < list.length; at += 1 + (list[at] as number))
      keys.push(toByteString(list.subarray(at + 1, at + 1 + (list[at] as number))));
    return keys;
  }

  /** Returns bytes that keep little other memory alive. */
  valueAt({ crc, start, valueBytes }: ValuePointer): Uint8Array {
    const bytes = this.#bytes;
    // Another member's file has valid records too.
    if (uint32At(bytes, 0) !== crc)
      throw new CorruptFileError("checksum", "found a different record at this offset");
    const stored = bytes.subarray(uint32At(bytes, AT.bodyAt));
    this.#body ??= bytes[AT.isCompressed] === 0 ? stored : snappyUncompress(stored);
    const value = this.#body.subarray(start, start + valueBytes);
    if (value.length < valueBytes)
      throw new CorruptFileError("truncated", "truncated value in a record");
    return 8 * valueBytes >= 7 * value.buffer.byteLength ? value : Buffer.from(value);
  }
}
