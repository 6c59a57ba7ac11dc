/** Frame types (RFC 9113, section 6). */
export const DATA = 0x0;
export const HEADERS = 0x1;
export const PRIORITY = 0x2;
export const RST_STREAM = 0x3;
export const SETTINGS = 0x4;
export const PUSH_PROMISE = 0x5;
export const PING = 0x6;
export const GOAWAY = 0x7;
export const WINDOW_UPDATE = 0x8;
export const CONTINUATION = 0x9;

/** Flags of frames. `ACK` applies to SETTINGS and PING, `END_STREAM` to DATA and HEADERS. */
export const ACK = 0x1;
export const END_STREAM = 0x1;
export const END_HEADERS = 0x4;
export const PADDED = 0x8;
export const HAS_PRIORITY = 0x20;

/** Error codes (section 7). */
export const NO_ERROR = 0x0;
export const PROTOCOL_ERROR = 0x1;
export const INTERNAL_ERROR = 0x2;
export const FLOW_CONTROL_ERROR = 0x3;
export const STREAM_CLOSED = 0x5;
export const FRAME_SIZE_ERROR = 0x6;
export const REFUSED_STREAM = 0x7;
export const CANCEL = 0x8;
export const COMPRESSION_ERROR = 0x9;
export const ENHANCE_YOUR_CALM = 0xb;

/** Settings (section 6.5.2). */
export const ENABLE_PUSH = 0x2;
export const MAX_CONCURRENT_STREAMS = 0x3;
export const INITIAL_WINDOW_SIZE = 0x4;
export const MAX_FRAME_SIZE = 0x5;
export const MAX_HEADER_LIST_SIZE = 0x6;

export const PREFACE: Buffer = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "latin1");
export const FRAME_HEADER_BYTES = 9;
/**
 * The largest frame payload that the server sends or accepts, in bytes. HTTP/2 allows no lower
 * limit.
 */
export const FRAME_BYTES_MAX = 16_384;
/** HTTP/2's default size of a flow-control window, in bytes. */
export const INITIAL_WINDOW_BYTES = 65_535;
export const WINDOW_BYTES_MAX: number = 2 ** 31 - 1;

export interface Frame {
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
  readonly payload: Buffer;
}

/**
 * The other side violated the protocol, so the connection ends. A server sends this error code
 * first.
 */
export class ConnectionError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

const NOTHING: Buffer = Buffer.alloc(0);

/** Splits the bytes of a connection into frames. */
export class FrameReader {
  /**
   * While this is set, the reader only stores bytes. The first `push` afterwards continues with
   * them.
   */
  isPaused = false;
  #rest: Buffer = NOTHING;
  readonly #take: (frame: Frame) => void;

  constructor(take: (frame: Frame) => void) {
    this.#take = take;
  }

  /** @throws ConnectionError for a frame that is too large, and what `take` throws */
  push(chunk: Buffer): void {
    if (this.#rest.length === 0) return this.#split(chunk);
    // Copies only the bytes that complete the stored frame.
    const missing = this.#missingBytes() ?? chunk.length;
    this.#split(Buffer.concat([this.#rest, chunk.subarray(0, missing)]));
    if (missing < chunk.length) this.push(chunk.subarray(missing));
  }

  /** `undefined` unless the stored bytes are the header of a frame and a part of its payload. */
  #missingBytes(): number | undefined {
    const rest = this.#rest;
    if (rest.length < FRAME_HEADER_BYTES) return undefined;
    const missing = FRAME_HEADER_BYTES + rest.readUIntBE(0, 3) - rest.length;
    return missing > 0 ? missing : undefined;
  }

  #split(bytes: Buffer): void {
    let at = 0;
    while (bytes.length - at >= FRAME_HEADER_BYTES && !this.isPaused) {
      const length = bytes.readUIntBE(at, 3);
      if (length > FRAME_BYTES_MAX) {
        throw new ConnectionError(FRAME_SIZE_ERROR, `invalid frame size: ${length} bytes`);
      }
      const payloadAt = at + FRAME_HEADER_BYTES;
      const end = payloadAt + length;
      if (end > bytes.length) break;
      this.#take({
        type: bytes[at + 3] as number,
        flags: bytes[at + 4] as number,
        streamId: bytes.readUInt32BE(at + 5) & WINDOW_BYTES_MAX,
        payload: bytes.subarray(payloadAt, end),
      });
      at = end;
    }
    // An empty subarray would keep the whole chunk in memory.
    this.#rest = at === bytes.length ? NOTHING : bytes.subarray(at);
  }
}

/** Writes a frame header at an offset. Returns the offset of the payload. */
export function writeFrameHeader(
  target: Buffer,
  at: number,
  frame: {
    readonly type: number;
    readonly flags: number;
    readonly streamId: number;
    readonly length: number;
  },
): number {
  const { length, streamId } = frame;
  // Assigning single bytes is faster than Buffer's methods, which check their arguments.
  target[at] = length >>> 16;
  target[at + 1] = length >>> 8;
  target[at + 2] = length;
  target[at + 3] = frame.type;
  target[at + 4] = frame.flags;
  target[at + 5] = streamId >>> 24;
  target[at + 6] = streamId >>> 16;
  target[at + 7] = streamId >>> 8;
  target[at + 8] = streamId;
  return at + FRAME_HEADER_BYTES;
}

export function encodeFrame(
  type: number,
  { flags = 0, streamId = 0 }: { readonly flags?: number; readonly streamId?: number },
  payload: Buffer,
): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEADER_BYTES + payload.length);
  const at = writeFrameHeader(bytes, 0, { type, flags, streamId, length: payload.length });
  payload.copy(bytes, at);
  return bytes;
}

/** Encodes a header block as one HEADERS frame, and CONTINUATION frames if it is too large. */
export function encodeHeaderFrames(
  block: Buffer,
  { streamId, flags }: { readonly streamId: number; readonly flags: number },
): Buffer {
  if (block.length <= FRAME_BYTES_MAX) {
    return encodeFrame(HEADERS, { streamId, flags: flags | END_HEADERS }, block);
  }
  const frames: Buffer[] = [];
  for (let at = 0; at < block.length; at += FRAME_BYTES_MAX) {
    const part = block.subarray(at, at + FRAME_BYTES_MAX);
    const end = at + part.length === block.length ? END_HEADERS : 0;
    frames.push(
      at === 0
        ? encodeFrame(HEADERS, { streamId, flags: flags | end }, part)
        : encodeFrame(CONTINUATION, { streamId, flags: end }, part),
    );
  }
  return Buffer.concat(frames);
}

/** Encodes RST_STREAM and WINDOW_UPDATE, whose payload is one 32-bit number. */
export function encodeNumberFrame(type: number, streamId: number, value: number): Buffer {
  const bytes = Buffer.allocUnsafe(FRAME_HEADER_BYTES + 4);
  const at = writeFrameHeader(bytes, 0, { type, flags: 0, streamId, length: 4 });
  bytes.writeUInt32BE(value, at);
  return bytes;
}

/** Returns the payload without padding (section 6.1). @throws ConnectionError */
export function withoutPadding({ flags, payload }: Frame): Buffer {
  if ((flags & PADDED) === 0) return payload;
  const padding = payload[0] ?? payload.length;
  if (padding >= payload.length) throw new ConnectionError(PROTOCOL_ERROR, "too much padding");
  return payload.subarray(1, payload.length - padding);
}

export function encodeGoaway(lastStreamId: number, code: number): Buffer {
  const payload = Buffer.alloc(8);
  payload.writeUInt32BE(lastStreamId);
  payload.writeUInt32BE(code, 4);
  return encodeFrame(GOAWAY, {}, payload);
}

/** Checks the bytes with which a client begins its connection (RFC 9113, section 3.4). */
export class Preface {
  #received = 0;

  /** Returns the part of a chunk after the preface. @throws ConnectionError */
  skip(chunk: Buffer): Buffer {
    if (this.#received === PREFACE.length) return chunk;
    const bytes = Math.min(PREFACE.length - this.#received, chunk.length);
    const expected = PREFACE.subarray(this.#received, this.#received + bytes);
    if (!expected.equals(chunk.subarray(0, bytes))) {
      throw new ConnectionError(PROTOCOL_ERROR, "invalid connection preface");
    }
    this.#received += bytes;
    return chunk.subarray(bytes);
  }
}
