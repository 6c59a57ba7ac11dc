import { checkMessagePack, messageOf } from "@holdfast/base";
import { Packr, RESERVE_START_SPACE, RESET_BUFFER_MODE } from "msgpackr";
import { MalformedPeerDataError } from "./peer-fields.ts";

/**
 * The maximum number of nested arrays and maps. A frame needs three around the body of a request.
 */
const DEPTH_MAX = 16;
const LIMITS = { depthMax: DEPTH_MAX, allowsObjects: true };
/** For fewer bytes, two copies cost less than further parts. */
const LARGE_BYTES = 64 * 1024;
/** MessagePack formats followed by a four-byte length. */
const BIN_32 = 0xc6;
const ARRAY_32 = 0xdd;

const packr = new Packr({ useRecords: false, variableMapSize: true });

/**
 * Encodes data for peers as MessagePack. The result is a copy, because msgpackr reuses its buffer.
 */
export function packPeerData(value: unknown): Uint8Array {
  return Buffer.from(packr.pack(value, RESET_BUFFER_MODE));
}

/** Like {@link packPeerData}, with a version byte before the data. */
export function packVersionedPeerData(version: number, value: readonly unknown[]): Uint8Array {
  const bytes = Buffer.from(packr.pack(value, RESET_BUFFER_MODE | RESERVE_START_SPACE | 1));
  bytes[0] = version;
  return bytes;
}

/**
 * Like {@link packVersionedPeerData}, but in parts. Each large byte string in the arrays
 * is a part itself, and is not copied.
 */
export function packPeerDataInParts(version: number, value: readonly unknown[]): Uint8Array[] {
  if (!hasLargeBytes(value)) return [packVersionedPeerData(version, value)];
  return [Uint8Array.of(version), ...partsOf(value)];
}

function hasLargeBytes(value: unknown): value is Uint8Array | readonly unknown[] {
  if (!Array.isArray(value)) return value instanceof Uint8Array && value.length >= LARGE_BYTES;
  for (const element of value)
    if (typeof element === "object" && hasLargeBytes(element)) return true;
  return false;
}

function partsOf(value: unknown): readonly Uint8Array[] {
  if (!hasLargeBytes(value)) return [packPeerData(value)];
  const { length } = value;
  const long = [length >>> 24, length >>> 16, length >>> 8, length];
  if (value instanceof Uint8Array) return [Uint8Array.of(BIN_32, ...long), value];
  return [Uint8Array.of(ARRAY_32, ...long), ...value.flatMap(partsOf)];
}

/**
 * Checks and decodes MessagePack from peers. Byte strings are views of `bytes`. 64-bit integers
 * become `bigint`.
 *
 * @param start the position of the value
 * @throws MalformedPeerDataError if the bytes are not exactly one valid value
 */
export function unpackPeerData(bytes: Uint8Array, start = 0): unknown {
  try {
    checkMessagePack(bytes, start, LIMITS);
    // msgpackr adds a property to its input, so it gets a view of its own.
    return packr.unpack(bytes.subarray(start));
  } catch (cause) {
    throw new MalformedPeerDataError(`peer data cannot be read: ${messageOf(cause)}`, { cause });
  }
}
