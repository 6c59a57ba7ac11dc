import { checkMessagePack, messageOf } from "@holdfast/base";
import { Packr, RESERVE_START_SPACE, RESET_BUFFER_MODE } from "msgpackr";
import { MalformedPeerDataError } from "./peer-fields.ts";

/**
 * The maximum number of nested arrays and maps. A frame needs three around the body of a request.
 */
const DEPTH_MAX = 16;
const LIMITS = { depthMax: DEPTH_MAX, allowsObjects: true };

const packr = new Packr({ useRecords: false, variableMapSize: true });

/**
 * Encodes data for peers as MessagePack. The result is a copy, because msgpackr reuses its buffer.
 */
export function packPeerData(value: readonly unknown[]): Uint8Array {
  return Buffer.from(packr.pack(value, RESET_BUFFER_MODE));
}

/** Like {@link packPeerData}, with a version byte before the data. */
export function packVersionedPeerData(version: number, value: readonly unknown[]): Uint8Array {
  const bytes = Buffer.from(packr.pack(value, RESET_BUFFER_MODE | RESERVE_START_SPACE | 1));
  bytes[0] = version;
  return bytes;
}

/**
 * Checks and decodes MessagePack from peers. Byte strings are views of `bytes`. Integers of 64 bits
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
