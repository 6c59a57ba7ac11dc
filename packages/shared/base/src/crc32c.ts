const POLYNOMIAL = 0x82f63b78;
const SLICES = 16;
/** For fewer bytes, a `DataView` costs more than it saves. */
const VIEWED_BYTES_MIN = 128;
/** For fewer bytes, a call of native code costs more than it saves. */
const NATIVE_BYTES_MIN = 64;
const tables = makeTables();

export type Crc32c = (bytes: Uint8Array, previous: number) => number;
let native: Crc32c | undefined;

/** Lets {@link crc32c} pass long inputs to a faster implementation of the same function. */
export function accelerateCrc32c(faster: Crc32c | undefined): void {
  native = faster;
}

/** The CRC-32C (Castagnoli) of `bytes[start, end)`, continued from `previous`. */
export function crc32c(
  bytes: Uint8Array,
  start = 0,
  end: number = bytes.length,
  previous = 0,
): number {
  if (native !== undefined && end - start >= NATIVE_BYTES_MIN)
    return native(bytes.subarray(start, end), previous);
  let crc = ~previous;
  let at = start;
  if (end - start >= VIEWED_BYTES_MIN) {
    // Each step processes 16 bytes with 16 tables ("slicing by 16").
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (; at + SLICES <= end; at += SLICES) {
      crc =
        ofWord(12, view.getInt32(at, true) ^ crc) ^
        ofWord(8, view.getInt32(at + 4, true)) ^
        ofWord(4, view.getInt32(at + 8, true)) ^
        ofWord(0, view.getInt32(at + 12, true));
    }
  }
  for (; at < end; at++)
    crc = (tables[(crc ^ (bytes[at] as number)) & 255] as number) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** The contribution of four bytes that are followed by `after` more bytes of their step. */
function ofWord(after: number, word: number): number {
  return (
    table(after + 3, word & 255) ^
    table(after + 2, (word >>> 8) & 255) ^
    table(after + 1, (word >>> 16) & 255) ^
    table(after, word >>> 24)
  );
}

function table(slice: number, byte: number): number {
  return tables[slice * 256 + byte] as number;
}

function makeTables(): Int32Array {
  const made = new Int32Array(256 * SLICES);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? POLYNOMIAL : 0);
    made[byte] = crc;
  }
  for (let at = 256; at < made.length; at++) {
    const shorter = made[at - 256] as number;
    made[at] = (made[shorter & 255] as number) ^ (shorter >>> 8);
  }
  return made;
}
