import {
  COMPRESSION_ERROR,
  ConnectionError,
  FRAME_SIZE_ERROR,
  type Frame,
  HAS_PRIORITY,
  INTERNAL_ERROR,
  PROTOCOL_ERROR,
  WINDOW_BYTES_MAX,
  withoutPadding,
} from "./frames.ts";
import { HeaderBlockError } from "./header-blocks.ts";

export function headerPayload(frame: Frame): Buffer {
  const payload = withoutPadding(frame);
  if ((frame.flags & HAS_PRIORITY) === 0) return payload;
  if (payload.length < 5) throw new ConnectionError(FRAME_SIZE_ERROR, "truncated HEADERS frame");
  checkPriority(frame, payload);
  return payload.subarray(5);
}

/**
 * The server ignores priorities, but rejects a stream that depends on itself (RFC 7540, section
 * 5.3.1).
 */
export function checkPriority({ streamId }: Frame, payload: Buffer): void {
  if ((payload.readUInt32BE(0) & WINDOW_BYTES_MAX) !== streamId) return;
  throw new ConnectionError(PROTOCOL_ERROR, `stream ${streamId} depends on itself`);
}

export function checkOnConnection({ type, streamId }: Frame): void {
  if (streamId === 0) return;
  throw new ConnectionError(PROTOCOL_ERROR, `frame of type ${type} on stream ${streamId}`);
}

export function checkLength({ type, payload }: Frame, bytes: number): void {
  if (payload.length === bytes) return;
  throw new ConnectionError(
    FRAME_SIZE_ERROR,
    `frame of type ${type} has invalid length ${payload.length}`,
  );
}

/** Returns the code with which an error ends its connection. */
export function goawayCodeOf(failure: unknown): number {
  if (failure instanceof ConnectionError) return failure.code;
  return failure instanceof HeaderBlockError ? COMPRESSION_ERROR : INTERNAL_ERROR;
}
