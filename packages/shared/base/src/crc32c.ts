const POLYNOMIAL = 0x82f63b78;
const SLICES = 16;
/** For fewer bytes, a `DataView` costs more than it saves. */
const VIEWED_BYTES_MIN = 128;
/** For fewer bytes, a call of native code costs more than it saves. */
const NATIVE_BYTES_MIN = 256;
const tables = makeTables();

type Crc32c = (bytes: Uint8Array, previous: number) => number;
let native: Crc32c | undefined;

/** Lets {@link crc32c} pass long inputs to a faster implementation of the same function. */
export function accelerateCrc32c(faster: Crc32c): void {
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
  if (end - start >= VIEWED_BYTES_MIN) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    return crc32cOfView(view, start, end, previous);
  }
  let crc = ~previous;
  for (let at = start; at < end; at++) crc = withByte(crc, bytes[at] as number);
  return ~crc >>> 0;
}

/** Like {@link crc32c}. Processes 16 bytes per step with 16 tables ("slicing by 16"). */
export function crc32cOfView(view: DataView, start: number, end: number, previous: number): number {
  let crc = ~previous;
  let at = start;
  for (; at + SLICES <= end; at += SLICES) {
    crc =
      ofWord(12, view.getInt32(at, true) ^ crc) ^
      ofWord(8, view.getInt32(at + 4, true)) ^
      ofWord(4, view.getInt32(at + 8, true)) ^
      ofWord(0, view.getInt32(at + 12, true));
  }
  for (; at + 4 <= end; at += 4) crc = ofWord(0, view.getInt32(at, true) ^ crc);
  for (; at < end; at++) crc = withByte(crc, view.getUint8(at));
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

function withByte(crc: number, byte: number): number {
  return table(0, (crc ^ byte) & 255) ^ (crc >>> 8);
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
