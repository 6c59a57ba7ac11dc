import { arrayLength, checkMessagePack, HoldfastError, messageOf } from "@holdfast/base";
import { Packr, RESERVE_START_SPACE, RESET_BUFFER_MODE } from "msgpackr";
import { REQUEST_ELEMENTS_MAX } from "../validate/operation-limits.ts";

/** The version of all formats in this directory; see docs/reference/formats/commands.md. */
export const FORMAT_VERSION = 1;

/** A larger scratch buffer is released after use. */
const SCRATCH_BYTES_KEPT = 4 * 1024 * 1024;
const SCRATCH_BYTES_INITIAL = 64 * 1024;

const packr = new Packr({ useRecords: false });
/** Reserves one byte for the version, and reuses the scratch buffer. */
const PACK_MODE: number = RESERVE_START_SPACE | 1 | RESET_BUFFER_MODE;
const AFTER_VERSION = { start: 1 };

/** The types that survive encoding and decoding. */
export type MessageField = number | bigint | boolean | Uint8Array | readonly MessageField[];

/** Encodes the version byte and one MessagePack array. The result is a copy. */
export function encodeMessage(fields: readonly MessageField[]): Uint8Array {
  const scratch: Uint8Array = packr.pack(fields, PACK_MODE);
  const bytes = new Uint8Array(scratch.length);
  bytes.set(scratch);
  bytes[0] = FORMAT_VERSION;
  if (scratch.length > SCRATCH_BYTES_KEPT) {
    // All encoders of the process share this buffer and call methods of its class, Node's `Buffer`.
    // `slice` returns the same class.
    packr.useBuffer(Uint8Array.prototype.slice.call(scratch, 0, SCRATCH_BYTES_INITIAL));
  }
  return bytes;
}

/**
 * Checks and decodes a message. Byte strings in the result are views of `bytes`.
 *
 * @param arraysMax set it for the request of a client; {@link REQUEST_ELEMENTS_MAX} then applies
 * too
 * @throws MalformedCommandError on invalid bytes
 */
export function decodeMessage(bytes: Uint8Array, arraysMax?: number): readonly unknown[] {
  const version = bytes[0];
  if (version === undefined) throw new MalformedCommandError("the message is empty");
  if (version !== FORMAT_VERSION) {
    throw new MalformedCommandError(
      `this build reads format version ${FORMAT_VERSION}, not ${version}`,
      { unknownVersion: version },
    );
  }
  try {
    checkMessagePack(bytes, AFTER_VERSION.start, {
      depthMax: NESTING_MAX,
      arraysMax,
      elementsMax: arraysMax === undefined ? undefined : REQUEST_ELEMENTS_MAX,
    });
    if (arrayLength(bytes, AFTER_VERSION.start) < 0) throw new Error("expected an array");
    // msgpackr adds a property to its input. Also, views of a `Buffer` take longer to create than
    // plain ones.
    const view = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    return packr.unpack(view, AFTER_VERSION) as readonly unknown[];
  } catch (cause) {
    throw new MalformedCommandError(messageOf(cause), { cause });
  }
}

/**
 * Converts large numbers to `bigint`, because the encoder would write them as floats, which the
 * format does not allow.
 */
export function wholeNumber(value: number): number | bigint {
  return value <= 0xffff_ffff && value >= -0x8000_0000 ? value : BigInt(value);
}

/** The smallest encoding of a 64-bit number. */
export function wholeBigint(value: bigint): number | bigint {
  return value <= 0xffff_ffffn && value >= -0x8000_0000n ? Number(value) : value;
}

/**
 * Limit for nested arrays. The deepest valid message is a batch with a transaction of 129 levels
 * (`TXN_DEPTH_MAX`). Each level has two arrays.
 */
export const NESTING_MAX = 272;

/** The bytes are not a valid message of this directory's codecs. */
export class MalformedCommandError extends HoldfastError {
  readonly code = "MALFORMED";
  readonly outcome = "not-applied";
  /** Set if the message has a version that this build does not know. The message may be valid. */
  readonly unknownVersion: number | undefined;

  constructor(
    message: string,
    options: { readonly cause?: unknown; readonly unknownVersion?: number } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.unknownVersion = options.unknownVersion;
  }

  /** Returns a copy whose message also names the outer context. */
  within(where: string): MalformedCommandError {
    return new MalformedCommandError(`${where}: ${this.message}`, {
      cause: this.cause,
      ...(this.unknownVersion === undefined ? {} : { unknownVersion: this.unknownVersion }),
    });
  }
}
