/**
 * Encodes data for peers as MessagePack: arrays of numbers, strings, booleans and bytes. `undefined` becomes nil.
 *
 * A write waits for up to four peer messages in a row, and a general encoder takes twice as long for them (decision 53).
 *
 * @throws TypeError for a value of another type
 */
export function packPeerData(value: readonly unknown[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(sizeOf(value));
  write(bytes, 0, value);
  return bytes;
}

/** Like {@link packPeerData}, with a version byte before the data. */
export function packVersionedPeerData(version: number, value: readonly unknown[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(1 + sizeOf(value));
  bytes[0] = version;
  write(bytes, 1, value);
  return bytes;
}

function sizeOf(value: unknown): number {
  if (typeof value === "number") return numberBytes(value);
  if (Array.isArray(value)) {
    let bytes = value.length < 16 ? 1 : 1 + Math.max(2, widthOf(value.length));
    for (let at = 0; at < value.length; at++) bytes += sizeOf(value[at]);
    return bytes;
  }
  if (value instanceof Uint8Array) return 1 + widthOf(value.length) + value.length;
  if (typeof value === "boolean" || value === undefined || value === null) return 1;
  if (typeof value !== "string")
    throw new TypeError(`peer data cannot contain the type ${typeof value}`);
  const length = Buffer.byteLength(value);
  return length + (length < 32 ? 1 : 1 + widthOf(length));
}

/** All numbers that are not unsigned 32-bit integers are floats, which hold whole numbers up to 2^53. */
function numberBytes(value: number): number {
  if (value >>> 0 !== value) return 9;
  return value < 0x80 ? 1 : 1 + widthOf(value);
}

/** The number of bytes for an unsigned 32-bit integer: 1, 2 or 4. */
function widthOf(value: number): number {
  if (value < 0x100) return 1;
  return value < 0x10000 ? 2 : 4;
}

/** Returns the position after the value. */
function write(bytes: Buffer, start: number, value: unknown): number {
  if (typeof value === "number") return writeNumber(bytes, start, value);
  if (Array.isArray(value)) {
    let at = writeArrayHead(bytes, start, value.length);
    for (let index = 0; index < value.length; index++) at = write(bytes, at, value[index]);
    return at;
  }
  if (value instanceof Uint8Array) {
    const at = writeSized(bytes, start, 0xc4, value.length);
    bytes.set(value, at);
    return at + value.length;
  }
  if (typeof value === "string") return writeText(bytes, start, value);
  if (typeof value === "boolean") return writeByte(bytes, start, value ? 0xc3 : 0xc2);
  return writeByte(bytes, start, 0xc0);
}

const FLOAT = new DataView(new ArrayBuffer(8));

function writeNumber(bytes: Buffer, at: number, value: number): number {
  if (value >>> 0 === value) {
    return value < 0x80 ? writeByte(bytes, at, value) : writeSized(bytes, at, 0xcc, value);
  }
  bytes[at] = 0xcb;
  FLOAT.setFloat64(0, value);
  for (let byte = 0; byte < 8; byte++) bytes[at + 1 + byte] = FLOAT.getUint8(byte);
  return at + 9;
}

function writeArrayHead(bytes: Buffer, at: number, length: number): number {
  if (length < 16) return writeByte(bytes, at, 0x90 | length);
  // Arrays have no form with a length of one byte.
  if (length < 0x100) return bytes.writeUInt16BE(length, writeByte(bytes, at, 0xdc));
  return writeSized(bytes, at, 0xdb, length);
}

function writeText(bytes: Buffer, start: number, text: string): number {
  const length = Buffer.byteLength(text);
  const at =
    length < 32 ? writeByte(bytes, start, 0xa0 | length) : writeSized(bytes, start, 0xd9, length);
  return at + bytes.write(text, at);
}

/** Writes a token and an integer. `token` is that for an integer of one byte; the next two are those for 2 and 4 bytes. */
function writeSized(bytes: Buffer, at: number, token: number, value: number): number {
  const width = widthOf(value);
  bytes[at] = token + (width >> 1);
  for (let byte = 0; byte < width; byte++) bytes[at + width - byte] = value >>> (8 * byte);
  return at + 1 + width;
}

function writeByte(bytes: Buffer, at: number, byte: number): number {
  bytes[at] = byte;
  return at + 1;
}
