import type { Duplex } from "node:stream";
import { TLSSocket } from "node:tls";
import { status } from "@grpc/grpc-js";
import type { CallStatus } from "../calls.ts";
import { checkLength, checkOnConnection } from "../http2/frame-checks.ts";
import {
  ACK,
  CANCEL,
  CONTINUATION,
  ConnectionError,
  DATA,
  END_STREAM,
  ENHANCE_YOUR_CALM,
  encodeFrame,
  encodeHeaderFrames,
  encodeNumberFrame,
  FRAME_SIZE_ERROR,
  type Frame,
  FrameReader,
  GOAWAY,
  HEADERS,
  INITIAL_WINDOW_BYTES,
  NO_ERROR,
  PING,
  PREFACE,
  PROTOCOL_ERROR,
  PUSH_PROMISE,
  REFUSED_STREAM,
  RST_STREAM,
  SETTINGS,
  WINDOW_BYTES_MAX,
  WINDOW_UPDATE,
  withoutPadding,
} from "../http2/frames.ts";
import { encodeHeaders, HeaderBlockError } from "../http2/header-blocks.ts";
import { HeaderFrames, type StreamHeaders } from "../http2/header-frames.ts";
import { encodeClientSettings, readStreamWindow, SETTINGS_ACK } from "../http2/settings.ts";
import { MessageError } from "../message-reader.ts";
import { type CallEvents, OutgoingCall, type Relay } from "./outgoing-call.ts";
import { UnsentRequest } from "./unsent-request.ts";

export interface OutgoingOptions {
  /** The server's `host:port`. */
  readonly authority: string;
  /** How many bytes the server may send on a stream before this side has read them. */
  readonly streamWindowBytes: number;
  /** A larger response ends its call with RESOURCE_EXHAUSTED. */
  readonly messageBytesMax: number;
}

/** The caller's side of an open call. Its methods do nothing once the call has ended. */
export interface OpenCall<Request> {
  /**
   * Sends a request as soon as the server's windows allow it, and calls `taken` when the socket has
   * accepted it, which may be before this method returns. The caller must limit the requests that
   * are not taken yet.
   */
  write(request: Request, taken?: () => void): void;
  /** Sends no more requests. */
  end(): void;
  /** Ends the call at once with this status. */
  cancel(reason: CallStatus): void;
}

/** A call that a proxy passes on. */
export interface RelayedCall extends OpenCall<Uint8Array> {
  /** Lets the server send this many further bytes. */
  consumed(bytes: number): void;
}

const STREAM_ID_MAX = 2 ** 31 - 1;
/**
 * Maximum number of answers to control frames that the socket has not accepted. Above it, the
 * connection is closed.
 */
export const UNSENT_RESPONSES_MAX = 1_024;
/** The client sends a WINDOW_UPDATE when the server has used this share of a window. */
const CREDIT_SHARE = 1 / 4;
const NOTHING: Buffer = Buffer.alloc(0);

/**
 * The client's side of an HTTP/2 connection to a gRPC server (RFC 9113, decision 36).
 *
 * It writes each request to the socket at once. It has no timers and does not reconnect: when the
 * socket closes, all calls end with UNAVAILABLE.
 */
export class OutgoingConnection {
  readonly #socket: Duplex;
  readonly #options: OutgoingOptions;
  readonly #frames = new FrameReader((frame) => this.#take(frame));
  readonly #headers = new HeaderFrames();
  readonly #calls = new Map<number, OutgoingCall>();
  /** The calls whose requests wait for the server's windows. */
  readonly #blocked = new Set<OutgoingCall>();
  #nextStreamId = 1;
  /** The server's windows for the connection and for a new stream, in bytes. */
  #window = INITIAL_WINDOW_BYTES;
  #streamWindow = INITIAL_WINDOW_BYTES;
  /** Bytes of DATA received since the last WINDOW_UPDATE for the connection. */
  #uncredited = 0;
  #unsentResponses = 0;
  #pingAcked: (() => void) | undefined;
  #isDraining = false;
  /** Why the connection is closed. */
  #reason: string | undefined;

  /** @param socket may still be connecting */
  constructor(socket: Duplex, options: OutgoingOptions) {
    this.#socket = socket;
    this.#options = options;
    socket.on("data", (chunk: Buffer) => this.#read(chunk));
    socket.on("error", ({ message }) => this.close(message));
    socket.once("end", () => this.close());
    socket.once("close", () => this.#closed());
    // The windows of the streams are the only limit, so that a slow stream does not block the
    // others.
    const credit = encodeNumberFrame(WINDOW_UPDATE, 0, WINDOW_BYTES_MAX - INITIAL_WINDOW_BYTES);
    socket.write(Buffer.concat([PREFACE, encodeClientSettings(options.streamWindowBytes), credit]));
  }

  /** Whether new calls fail, because the connection is closed or the server is closing it. */
  get isClosed(): boolean {
    return this.#isDraining || this.#reason !== undefined;
  }

  /**
   * Opens a call of the method `/package.Service/Method`. Its callbacks run only after this method
   * has returned. A request may consist of parts, which the connection joins. Its bytes must not
   * change until it is taken.
   */
  call(path: string, events: CallEvents<Buffer>): OpenCall<Uint8Array | readonly Uint8Array[]> {
    return this.#start(
      new OutgoingCall(this.#nextStreamId, events, this.#options.messageBytesMax),
      path,
    );
  }

  /**
   * Like {@link call}, but `received` gets the bytes of the responses as they arrive, with their
   * prefixes. The server sends at most one window more than the caller has consumed.
   */
  relay(path: string, events: CallEvents<Buffer> & Relay): RelayedCall {
    const call = new OutgoingCall(this.#nextStreamId, events, 0, events);
    const consumed = (bytes: number): void => {
      call.uncredited += bytes;
      if (call.uncredited < this.#options.streamWindowBytes * CREDIT_SHARE) return;
      if (this.#calls.has(call.id))
        this.#write(encodeNumberFrame(WINDOW_UPDATE, call.id, call.uncredited));
      call.uncredited = 0;
    };
    return { ...this.#start(call, path), consumed };
  }

  #start(call: OutgoingCall, path: string): OpenCall<Uint8Array | readonly Uint8Array[]> {
    if (this.isClosed) {
      call.relay?.unserved();
      const details = this.#reason ?? "the server is closing the connection";
      process.nextTick(() => call.events.ended({ code: status.UNAVAILABLE, details }));
    } else this.#open(call, path);
    return {
      write: (request, taken) => {
        if (!this.#calls.has(call.id) || call.requests !== "open") return;
        call.unsent.push(
          new UnsentRequest(request instanceof Uint8Array ? [request] : request, taken),
        );
        this.#send(call);
      },
      end: () => {
        if (!this.#calls.has(call.id) || call.requests !== "open") return;
        call.requests = "ending";
        this.#send(call);
      },
      cancel: (reason) => this.#cancel(call, reason),
    };
  }

  /** Sends a ping. Wait for its response before you send the next one. */
  ping(answered: () => void): void {
    this.#pingAcked = answered;
    this.#write(encodeFrame(PING, {}, Buffer.alloc(8)));
  }

  /**
   * Closes the socket. All calls end with UNAVAILABLE and this reason, after this method has
   * returned.
   */
  close(reason = "the connection was closed"): void {
    this.#reason ??= reason;
    this.#frames.isPaused = true;
    this.#socket.destroy();
  }

  #open(call: OutgoingCall, path: string): void {
    this.#nextStreamId += 2;
    if (this.#nextStreamId > STREAM_ID_MAX) this.#isDraining = true;
    this.#calls.set(call.id, call);
    const headers = {
      ":method": "POST",
      ":scheme": this.#socket instanceof TLSSocket ? "https" : "http",
      ":authority": this.#options.authority,
      ":path": path,
      "content-type": "application/grpc+proto",
      te: "trailers",
    };
    const block = encodeHeaders([
      ...Object.entries(headers).flat(),
      ...(call.relay?.headers ?? []),
    ]);
    this.#write(encodeHeaderFrames(block, { streamId: call.id, flags: 0 }));
  }

  /** Sends as much of a call's requests as the server's windows allow. */
  #send(call: OutgoingCall): void {
    for (let next = call.unsent[0]; next !== undefined; next = call.unsent[0]) {
      const length = Math.min(next.length, this.#window, this.#streamWindow + call.credit);
      if (length < next.length) this.#blocked.add(call);
      if (length <= 0) return;
      this.#window -= length;
      call.credit -= length;
      const frames = next.takeFrames(call.id, length);
      if (next.length > 0) {
        this.#write(frames);
        return;
      }
      call.unsent.shift();
      this.#write(frames, next.taken);
    }
    if (call.requests !== "ending") return;
    call.requests = "ended";
    this.#write(encodeFrame(DATA, { streamId: call.id, flags: END_STREAM }, NOTHING));
  }

  #write(frames: Buffer, taken?: () => void): void {
    if (this.#reason !== undefined) return;
    const socket = this.#socket;
    // Node.js runs a callback in a task of its own. Without TLS, a write usually ends at once and
    // needs no callback.
    const mayEndAtOnce = !(socket instanceof TLSSocket) && socket.writableLength === 0;
    if (mayEndAtOnce) {
      socket.write(frames);
      if (socket.writable && socket.writableLength === 0) return taken?.();
      if (!socket.writable || taken === undefined) return;
    }
    socket.write(mayEndAtOnce ? NOTHING : frames, (failure) => {
      if (!failure) taken?.();
    });
  }

  /**
   * Writes a frame that the server has caused. A server that does not read must not fill the memory
   * with them.
   */
  #respond(frame: Buffer): void {
    if (++this.#unsentResponses > UNSENT_RESPONSES_MAX) {
      throw new ConnectionError(ENHANCE_YOUR_CALM, "too many control frames");
    }
    this.#write(frame, () => this.#unsentResponses--);
  }

  #read(chunk: Buffer): void {
    try {
      this.#frames.push(chunk);
    } catch (error) {
      if (!(error instanceof ConnectionError || error instanceof HeaderBlockError)) throw error;
      this.close(`HTTP/2 protocol violation by the server: ${error.message}`);
    }
    // The frames may have enlarged the windows. Short requests go first, so that long ones cannot
    // use the whole window of the connection.
    if (this.#blocked.size === 0) return;
    const calls = [...this.#blocked].sort((a, b) => a.nextBytes - b.nextBytes);
    this.#blocked.clear();
    for (const call of calls) this.#send(call);
  }

  #take(frame: Frame): void {
    const { type, flags, streamId, payload } = frame;
    this.#headers.checkOrder(frame);
    const call = this.#calls.get(streamId);
    switch (type) {
      case DATA:
        return this.#takeData(frame, call);
      case HEADERS:
      case CONTINUATION:
        // The client also decodes the headers of a cancelled call, because later headers may refer
        // to them.
        return this.#takeHeaders(this.#headers.add(frame), call);
      case RST_STREAM:
        checkLength(frame, 4);
        if (call !== undefined) this.#rejected(call, payload.readUInt32BE(0));
        return;
      case WINDOW_UPDATE:
        checkLength(frame, 4);
        return this.#credit(streamId, payload.readUInt32BE(0) & WINDOW_BYTES_MAX);
      case SETTINGS:
        checkOnConnection(frame);
        if ((flags & ACK) !== 0) return;
        this.#streamWindow = readStreamWindow(payload) ?? this.#streamWindow;
        return this.#respond(SETTINGS_ACK);
      case PING:
        checkOnConnection(frame);
        checkLength(frame, 8);
        return this.#takePing(frame);
      case GOAWAY:
        checkOnConnection(frame);
        return this.#takeGoaway(payload);
      case PUSH_PROMISE:
        throw new ConnectionError(PROTOCOL_ERROR, "unexpected server push");
    }
  }

  #takeData(frame: Frame, call: OutgoingCall | undefined): void {
    const { length } = frame.payload;
    this.#uncredited = this.#creditServer(0, this.#uncredited + length, WINDOW_BYTES_MAX);
    if (call === undefined) return;
    if (call.relay !== undefined) {
      call.events.received(withoutPadding(frame));
      if ((frame.flags & END_STREAM) !== 0) this.#responseEnded(call);
      return;
    }
    try {
      call.reader.push(withoutPadding(frame), (message) => {
        if (this.#calls.has(call.id)) call.events.received(message);
      });
    } catch (error) {
      if (!(error instanceof MessageError)) throw error;
      this.#cancel(call, error.status);
    }
    if ((frame.flags & END_STREAM) !== 0) return this.#responseEnded(call);
    const { streamWindowBytes } = this.#options;
    call.uncredited = this.#creditServer(call.id, call.uncredited + length, streamWindowBytes);
  }

  /**
   * Enlarges a window if the server has used enough of it. Returns the bytes that remain
   * uncredited.
   */
  #creditServer(streamId: number, uncredited: number, windowBytes: number): number {
    if (uncredited < windowBytes * CREDIT_SHARE) return uncredited;
    this.#respond(encodeNumberFrame(WINDOW_UPDATE, streamId, uncredited));
    return 0;
  }

  #takeHeaders(headers: StreamHeaders | undefined, call: OutgoingCall | undefined): void {
    if (headers === undefined || call === undefined) return;
    call.readStatus(headers.fields);
    if (!headers.ends) return;
    call.relay?.trailers(headers.fields);
    this.#responseEnded(call);
  }

  #responseEnded(call: OutgoingCall): void {
    // Until both sides have ended a stream, it counts against the server's limit.
    if (call.requests === "ended") this.#end(call, call.status);
    else this.#cancel(call, call.status);
  }

  #credit(streamId: number, bytes: number): void {
    const call = this.#calls.get(streamId);
    if (streamId === 0) this.#window += bytes;
    else if (call !== undefined) call.credit += bytes;
  }

  #takePing({ flags, payload }: Frame): void {
    if ((flags & ACK) === 0) return this.#respond(encodeFrame(PING, { flags: ACK }, payload));
    const answered = this.#pingAcked;
    this.#pingAcked = undefined;
    answered?.();
  }

  /**
   * The server completes the calls up to the stream that it names, and ignores later ones (section
   * 6.8).
   */
  #takeGoaway(payload: Buffer): void {
    if (payload.length < 8) throw new ConnectionError(FRAME_SIZE_ERROR, "truncated GOAWAY frame");
    const code = payload.readUInt32BE(4);
    if (code !== NO_ERROR) {
      return this.close(`the server closed the connection with HTTP/2 error ${code}`);
    }
    this.#isDraining = true;
    const last = payload.readUInt32BE(0) & WINDOW_BYTES_MAX;
    const end = { code: status.UNAVAILABLE, details: "the server is closing the connection" };
    for (const call of this.#calls.values()) {
      if (call.id <= last) continue;
      call.relay?.unserved();
      this.#end(call, end);
    }
    if (this.#calls.size === 0) this.close();
  }

  #rejected(call: OutgoingCall, code: number): void {
    if (code === REFUSED_STREAM) call.relay?.unserved();
    const details = `the server reset the stream with HTTP/2 error ${code}`;
    this.#end(call, { code: status.UNAVAILABLE, details });
  }

  #cancel(call: OutgoingCall, reason: CallStatus): void {
    if (this.#calls.has(call.id)) this.#write(encodeNumberFrame(RST_STREAM, call.id, CANCEL));
    this.#end(call, reason);
  }

  #end(call: OutgoingCall, end: CallStatus): void {
    if (!this.#calls.delete(call.id)) return;
    this.#blocked.delete(call);
    if (this.#isDraining && this.#calls.size === 0) this.close();
    call.events.ended(end);
  }

  #closed(): void {
    this.#reason ??= "the connection was closed";
    const end = { code: status.UNAVAILABLE, details: this.#reason };
    for (const call of this.#calls.values()) this.#end(call, end);
  }
}
