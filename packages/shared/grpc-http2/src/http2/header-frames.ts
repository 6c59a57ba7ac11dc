import { headerPayload } from "./frame-checks.ts";
import {
  CONTINUATION,
  ConnectionError,
  END_HEADERS,
  END_STREAM,
  ENHANCE_YOUR_CALM,
  type Frame,
  PROTOCOL_ERROR,
} from "./frames.ts";
import { HEADER_LIST_BYTES_MAX, HeaderDecoder, type HeaderField } from "./header-blocks.ts";

/** Maximum number of frames in a header block. */
const HEADER_FRAMES_MAX = 16;

/** A header block that continues in the next frame. */
interface HeaderBlock {
  readonly streamId: number;
  readonly ends: boolean;
  readonly parts: Buffer[];
  bytes: number;
}

export interface StreamHeaders {
  readonly fields: readonly HeaderField[];
  /** Whether they end the stream. */
  readonly ends: boolean;
}

/**
 * Joins the HEADERS and CONTINUATION frames of a connection, and decodes them (RFC 9113, section
 * 4.3).
 */
export class HeaderFrames {
  readonly #decoder = new HeaderDecoder();
  #block: HeaderBlock | undefined;

  /**
   * Call this for each frame. @throws ConnectionError if the frame may not follow the previous one
   */
  checkOrder({ type, streamId }: Frame): void {
    const continued = this.#block?.streamId;
    if (type === CONTINUATION ? continued !== streamId : continued !== undefined) {
      throw new ConnectionError(PROTOCOL_ERROR, "incomplete header block");
    }
  }

  /**
   * Adds a frame. Returns the headers if they are complete.
   *
   * @throws ConnectionError, HeaderBlockError
   */
  add(frame: Frame): StreamHeaders | undefined {
    const { type, flags, streamId } = frame;
    const payload = type === CONTINUATION ? frame.payload : headerPayload(frame);
    const ends = (flags & END_STREAM) !== 0;
    if (this.#block === undefined && (flags & END_HEADERS) !== 0) {
      return { fields: this.#decoder.decode(payload), ends };
    }
    const block: HeaderBlock = this.#block ?? { streamId, ends, parts: [], bytes: 0 };
    block.bytes += payload.length;
    if (block.parts.push(payload) > HEADER_FRAMES_MAX || block.bytes > HEADER_LIST_BYTES_MAX) {
      throw new ConnectionError(ENHANCE_YOUR_CALM, "a header block is too large");
    }
    this.#block = (flags & END_HEADERS) === 0 ? block : undefined;
    if (this.#block !== undefined) return undefined;
    return { fields: this.#decoder.decode(Buffer.concat(block.parts)), ends: block.ends };
  }
}
