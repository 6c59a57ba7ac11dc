import { FRAME_HEADER_BYTES, type FrameHeader, frameBytes, sealFrame } from "./frame.ts";
import { PayloadWriter } from "./sectors.ts";
import { encodedWriteSize } from "./wal-codec.ts";
import { LogWriteTooLargeError } from "./wal-errors.ts";
import type { WalWrite } from "./wal-records.ts";

/** A larger buffer is reused only until the next full garbage collection. */
const KEPT_BYTES = 256 * 1024;

/**
 * Builds frames in a buffer that is reused: only one frame is in flight, so the previous one is
 * already written.
 */
export class FrameBuilder {
  #buffer = new Uint8Array(64 * 1024);
  #large: WeakRef<Uint8Array> | undefined;

  build(
    header: Omit<FrameHeader, "crc" | "version">,
    fill: (out: PayloadWriter) => void,
  ): { readonly bytes: Uint8Array; readonly crc: number } {
    const size = frameBytes(header.payloadBytes);
    const bytes = this.#bufferOf(size);
    const out = new PayloadWriter(bytes, FRAME_HEADER_BYTES);
    fill(out);
    bytes.fill(0, out.at);
    return { bytes, crc: sealFrame(bytes, header) };
  }

  #bufferOf(size: number): Uint8Array {
    if (size > KEPT_BYTES) {
      const kept = this.#large?.deref();
      if (kept !== undefined && kept.length >= size) return kept.subarray(0, size);
      const large = new Uint8Array(size + KEPT_BYTES);
      this.#large = new WeakRef(large);
      return large.subarray(0, size);
    }
    if (size > this.#buffer.length) {
      this.#buffer = new Uint8Array(Math.min(KEPT_BYTES, size * 2));
    }
    return this.#buffer.subarray(0, size);
  }
}

export interface PlannedFrame {
  readonly writes: readonly WalWrite[];
  /** The size of the payload. */
  readonly bytes: number;
}

/**
 * Groups the writes of one append into frames, in order. No write is split.
 *
 * @throws {LogWriteTooLargeError} if a write does not fit into an empty segment.
 */
export function planFrames(
  writes: readonly WalWrite[],
  limits: { readonly frameBytesMax: number; readonly roomInSegment: number },
): readonly PlannedFrame[] {
  const { frameBytesMax, roomInSegment } = limits;
  const frames: PlannedFrame[] = [];
  let open: { writes: WalWrite[]; bytes: number } | undefined;
  for (const write of writes) {
    const bytes = encodedWriteSize(write);
    const alone = frameBytes(bytes);
    if (alone > roomInSegment)
      throw new LogWriteTooLargeError({ bytes: alone, bytesMax: roomInSegment });
    const joined = frameBytes((open?.bytes ?? 0) + bytes);
    if (open === undefined || joined > Math.min(frameBytesMax, roomInSegment)) {
      open = { writes: [], bytes: 0 };
      frames.push(open);
    }
    open.writes.push(write);
    open.bytes += bytes;
  }
  return frames;
}
