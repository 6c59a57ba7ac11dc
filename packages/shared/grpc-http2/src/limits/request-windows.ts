import type { ClientStream } from "../client-stream.ts";
import type { ConnectionOptions } from "../connection-options.ts";
import type { FrameOutput } from "../http2/frame-output.ts";
import {
  encodeFrame,
  encodeNumberFrame,
  INITIAL_WINDOW_BYTES,
  PING,
  WINDOW_UPDATE,
} from "../http2/frames.ts";
import { LinkWindow } from "../http2/link-window.ts";
import type { LargeRequests } from "./large-requests.ts";

/**
 * The server sends a WINDOW_UPDATE for a stream when the client has used this share of its window.
 */
const CREDIT_SHARE = 1 / 4;
/**
 * The flow-control window of a connection, in bytes. To slow a client down, the server stops
 * reading the socket instead. With HTTP/2's initial window, calls would queue in the client during
 * such a pause, and expire there.
 */
const CONNECTION_WINDOW_BYTES = 16 * 1024 * 1024;
/** The server sends a WINDOW_UPDATE for the connection after this many bytes of DATA. */
const CONNECTION_CREDIT_BYTES = 1024 * 1024;

/** Decides how much the client of a connection may send (RFC 9113, section 5.2). */
export class RequestWindows {
  readonly #output: FrameOutput;
  readonly #firstBytes: number;
  readonly #link: LinkWindow | undefined;
  readonly #large: LargeRequests | undefined;
  /** Bytes of DATA received since the last WINDOW_UPDATE for the connection. */
  #uncredited = 0;

  constructor(
    output: FrameOutput,
    { streamWindowBytes, streamWindowBytesMax }: ConnectionOptions,
    large?: LargeRequests,
  ) {
    this.#output = output;
    this.#firstBytes = streamWindowBytes;
    this.#large = large;
    if (streamWindowBytesMax !== undefined)
      this.#link = new LinkWindow(streamWindowBytes, streamWindowBytesMax);
    output.write(
      encodeNumberFrame(WINDOW_UPDATE, 0, CONNECTION_WINDOW_BYTES - INITIAL_WINDOW_BYTES),
    );
  }

  opened(stream: ClientStream): void {
    stream.window = this.#firstBytes;
    stream.fullWindow = this.#firstBytes;
  }

  ended(stream: ClientStream): void {
    this.#large?.ended(stream);
  }

  /**
   * Refills the connection's window at once, so that a slow handler does not block other streams.
   */
  received(bytes: number): void {
    if (this.#link?.received(bytes, performance.now()))
      this.#output.write(encodeFrame(PING, {}, Buffer.alloc(8)));
    this.#uncredited += bytes;
    if (this.#uncredited < CONNECTION_CREDIT_BYTES) return;
    this.#output.write(encodeNumberFrame(WINDOW_UPDATE, 0, this.#uncredited));
    this.#uncredited = 0;
  }

  pingAcked(): void {
    this.#link?.pingAcked(performance.now());
  }

  /** @param awaitedBytes The rest of a request, which the client may send at once. */
  consumed(stream: ClientStream, bytes: number, awaitedBytes: number): void {
    const fullWindow = this.#link?.bytes ?? this.#firstBytes;
    stream.uncredited += bytes + fullWindow - stream.fullWindow;
    stream.fullWindow = fullWindow;
    const lacking = awaitedBytes - stream.window;
    const requestBytes = stream.unservedBytes + awaitedBytes;
    if (lacking > 0 && requestBytes > fullWindow && this.#large !== undefined) {
      const resume = (): void => this.#credit(stream, Math.max(stream.uncredited, lacking));
      return this.#large.add(this, stream, { bytes: requestBytes, resume });
    }
    const credit = Math.max(stream.uncredited, lacking);
    if (credit >= CREDIT_SHARE * Math.min(fullWindow, this.#firstBytes))
      this.#credit(stream, credit);
  }

  #credit(stream: ClientStream, credit: number): void {
    this.#output.write(encodeNumberFrame(WINDOW_UPDATE, stream.id, credit));
    stream.window += credit;
    stream.uncredited -= credit;
  }
}
