import { DATA, FRAME_BYTES_MAX, FRAME_HEADER_BYTES, writeFrameHeader } from "../http2/frames.ts";
import { PREFIX_BYTES } from "../message-reader.ts";

/** A frame with this payload fills one record of TLS, so that its receiver need not join two. */
const PAYLOAD_BYTES = FRAME_BYTES_MAX - FRAME_HEADER_BYTES;

/**
 * A request with its prefix, or the part of it that is not sent yet. Its bytes are copied only
 * once, into the frames.
 */
export class UnsentRequest {
  readonly taken: (() => void) | undefined;
  /** The number of bytes that are not sent yet. */
  length: number;
  readonly #parts: Uint8Array[];

  constructor(parts: readonly Uint8Array[], taken: (() => void) | undefined) {
    let length = 0;
    for (const part of parts) length += part.length;
    const prefix = Uint8Array.of(0, length >>> 24, length >>> 16, length >>> 8, length);
    this.#parts = [prefix, ...parts];
    this.length = PREFIX_BYTES + length;
    this.taken = taken;
  }

  /** Removes the first `length` bytes, and returns them as DATA frames. */
  takeFrames(streamId: number, length: number): Buffer {
    const frames = Buffer.allocUnsafe(
      length + FRAME_HEADER_BYTES * Math.ceil(length / PAYLOAD_BYTES),
    );
    for (let left = length, at = 0; left > 0; left -= PAYLOAD_BYTES) {
      const bytes = Math.min(PAYLOAD_BYTES, left);
      at = writeFrameHeader(frames, at, { type: DATA, flags: 0, streamId, length: bytes });
      for (const end = at + bytes; at < end;) {
        const part = this.#take(end - at);
        frames.set(part, at);
        at += part.length;
      }
    }
    this.length -= length;
    return frames;
  }

  /** Removes the first part, or its first `bytesMax` bytes. */
  #take(bytesMax: number): Uint8Array {
    const part = this.#parts[0] as Uint8Array;
    if (part.length <= bytesMax) return this.#parts.shift() as Uint8Array;
    this.#parts[0] = part.subarray(bytesMax);
    return part.subarray(0, bytesMax);
  }
}
