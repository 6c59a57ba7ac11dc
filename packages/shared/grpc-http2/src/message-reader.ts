import { gunzipSync, inflateSync } from "node:zlib";
import { Metadata, status } from "@grpc/grpc-js";
import type { CallStatus } from "./calls.ts";
import { excerpt } from "./client-text.ts";
import type { TransferBudget } from "./limits/transfer-budget.ts";

/** Before each message, gRPC sends a compression flag (1 byte) and the length (4 bytes). */
export const PREFIX_BYTES = 5;
const NOTHING: Buffer = Buffer.alloc(0);
/**
 * Added to the size of each decompressed message, in bytes, because even an empty one takes time.
 */
const DECOMPRESSION_OVERHEAD_BYTES = 8 * 1024;

/** The server cannot read a request or complete a response, and ends the call with this status. */
export class MessageError extends Error {
  readonly status: CallStatus;

  constructor(code: status, details: string, metadata?: Metadata) {
    super(details);
    this.status = { code, details, ...(metadata && { metadata }) };
  }
}

const DECOMPRESSIONS: ReadonlyMap<string, typeof gunzipSync> = new Map([
  ["gzip", gunzipSync],
  ["deflate", inflateSync],
]);

/** The rejection of an encoding must list the supported ones (the "gRPC Compression" spec). */
const ENCODINGS: Metadata = Metadata.fromHttp2Headers({
  "grpc-accept-encoding": ["identity", ...DECOMPRESSIONS.keys()].join(","),
});

type Take = (message: Buffer, wasCompressed: boolean) => void;

/** Reads the messages in the DATA frames of one stream. */
export class MessageReader {
  readonly #encoding: string;
  readonly bytesMax: number;
  readonly #budget: TransferBudget | undefined;
  /**
   * The first part of an incomplete message, with its prefix. A copy, so that the received chunk
   * can be freed.
   */
  #part: Buffer = NOTHING;
  #partBytes = 0;
  /**
   * The size of the incomplete message with its prefix; `undefined` while the prefix is incomplete.
   */
  #messageBytes: number | undefined;
  /** The size of the largest message that arrived in parts, or that the caller expects. */
  largestBytes = 0;

  /**
   * @param encoding the call's `grpc-encoding`
   * @param turns limits the bytes that are decompressed in one event-loop iteration
   */
  constructor(encoding: string, bytesMax: number, budget?: TransferBudget) {
    this.#budget = budget;
    this.#encoding = encoding;
    this.bytesMax = bytesMax;
  }

  /**
   * The size of the received part of an incomplete message, or half of its buffer if that is more,
   * in bytes.
   */
  get partBytes(): number {
    return Math.max(this.#partBytes, this.#part.length >>> 1);
  }

  /** The size of the rest of an incomplete message, in bytes; 0 if that is unknown. */
  get missingBytes(): number {
    return (this.#messageBytes ?? this.#partBytes) - this.#partBytes;
  }

  /**
   * Adds data, and calls `take` with each complete message. Stops at a compressed message that must
   * wait for its turn. Returns the number of bytes at the end of `data` that the caller must push
   * again then.
   *
   * @throws MessageError
   */
  push(data: Buffer, take: Take): number {
    if (this.#partBytes > 0 && this.#mustWait(this.#part, 0)) return data.length;
    const rest = this.#partBytes > 0 ? this.#continue(data, take) : data;
    let at = 0;
    while (rest.length - at >= PREFIX_BYTES) {
      const from = at + PREFIX_BYTES;
      const end = at + this.#sizeOf(rest, at);
      if (end > rest.length) break;
      if (this.#mustWait(rest, at)) return rest.length - at;
      // A copy, because a handler may store parts of the message, which would keep the received
      // chunk in memory.
      if (rest[at] === 0) take(copyOf(rest, from, end), false);
      else take(this.#decompressed(rest.subarray(from, end)), true);
      at = end;
    }
    if (at < rest.length) this.#continue(rest.subarray(at), take);
    return 0;
  }

  #mustWait(data: Buffer, prefixAt: number): boolean {
    return data[prefixAt] !== 0 && this.#budget?.isUsedUp === true;
  }

  /** Discards the incomplete message. */
  clear(): void {
    this.#part = NOTHING;
    this.#partBytes = 0;
    this.#messageBytes = undefined;
  }

  /** Adds data to the incomplete message. Returns the data after its end. */
  #continue(data: Buffer, take: Take): Buffer {
    let rest = this.#append(data, PREFIX_BYTES);
    if (this.#partBytes < PREFIX_BYTES) return rest;
    this.#messageBytes ??= this.#sizeOf(this.#part);
    rest = this.#append(rest, this.#messageBytes);
    if (this.#partBytes < this.#messageBytes) return rest;
    const part = this.#part;
    this.largestBytes = Math.max(this.largestBytes, part.length);
    this.clear();
    const message = part.subarray(PREFIX_BYTES);
    take(part[0] === 0 ? message : this.#decompressed(message), part[0] !== 0);
    return rest;
  }

  /** Copies data until the part has `partBytes` bytes. Returns the rest. */
  #append(data: Buffer, partBytes: number): Buffer {
    const bytes = Math.min(data.length, partBytes - this.#partBytes);
    if (bytes <= 0) return data;
    const end = this.#partBytes + bytes;
    if (end > this.#part.length) {
      // The prefix alone must not reserve much memory. But the messages of a stream are often
      // alike, and each step copies the part.
      const proven = Math.max(this.#part.length, this.largestBytes);
      const larger = Buffer.allocUnsafe(Math.min(partBytes, Math.max(end, 2 * proven)));
      this.#part.copy(larger, 0, 0, this.#partBytes);
      this.#part = larger;
    }
    data.copy(this.#part, this.#partBytes, 0, bytes);
    this.#partBytes = end;
    return data.subarray(bytes);
  }

  /** Reads the size of a message, with its prefix, from the prefix. */
  #sizeOf(data: Buffer, at = 0): number {
    const length = data.readUInt32BE(at + 1);
    if (length > this.bytesMax) {
      throw new MessageError(
        status.RESOURCE_EXHAUSTED,
        `Received message larger than max (${length} vs ${this.bytesMax})`,
      );
    }
    return PREFIX_BYTES + length;
  }

  #decompressed(message: Buffer): Buffer {
    const decompress = DECOMPRESSIONS.get(this.#encoding);
    if (this.#encoding === "identity") {
      throw new MessageError(status.INTERNAL, "Received a compressed message without an encoding");
    }
    if (decompress === undefined) {
      throw new MessageError(
        status.UNIMPLEMENTED,
        `Received message compressed with unsupported encoding "${excerpt(this.#encoding)}"`,
        ENCODINGS,
      );
    }
    // An attempt that fails may have produced this much.
    let bytes = this.bytesMax;
    try {
      const decompressed = decompress(message, { maxOutputLength: this.bytesMax });
      bytes = decompressed.length;
      return decompressed;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ERR_BUFFER_TOO_LARGE") {
        throw new MessageError(status.INTERNAL, "Failed to decompress message");
      }
      throw new MessageError(
        status.RESOURCE_EXHAUSTED,
        `Received message that decompresses to a size larger than ${this.bytesMax}`,
      );
    } finally {
      this.#budget?.add(bytes + DECOMPRESSION_OVERHEAD_BYTES);
    }
  }
}

function copyOf(data: Buffer, from: number, end: number): Buffer {
  const copy = Buffer.allocUnsafe(end - from);
  data.copy(copy, 0, from, end);
  return copy;
}
