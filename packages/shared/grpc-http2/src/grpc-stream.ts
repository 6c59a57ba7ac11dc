import { type StatusObject, type sendUnaryData, status } from "@grpc/grpc-js";
import type { Cancel } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import {
  type CallConnection,
  type CallStatus,
  fullStatus,
  type ResponseWriter,
  StreamCall,
  StreamedResponse,
  UnaryCall,
  unexpectedStatus,
} from "./calls.ts";
import { ClientStream, type StreamOutput } from "./client-stream.ts";
import { excerpt } from "./client-text.ts";
import type { SharedLimits } from "./connection-options.ts";
import {
  DATA,
  END_HEADERS,
  END_STREAM,
  encodeHeaderFrames,
  FRAME_HEADER_BYTES,
  HEADERS,
  writeFrameHeader,
} from "./http2/frames.ts";
import { encodeHeaders, type HeaderList } from "./http2/header-blocks.ts";
import { WORK_BYTES } from "./limits/connection-budget.ts";
import type { LargeRequests } from "./limits/large-requests.ts";
import { MessageError, MessageReader, PREFIX_BYTES } from "./message-reader.ts";
import type { RequestHeaders } from "./request-reader.ts";
import type { ServedMethod } from "./served-methods.ts";

/** The server copies messages below this size, in bytes, into one buffer with their prefix. */
const COPIED_BYTES_MAX = 16_384;
/** The size limit of a request that everybody may send, in bytes. */
const PUBLIC_MESSAGE_BYTES_MAX = 16_384;
/**
 * What a streaming call and its handler need in memory, and what a decoded request needs besides
 * its bytes.
 */
const STREAM_CALL_BYTES = 8_192;
const REQUEST_OVERHEAD_BYTES = 256;
/** The start of a streaming call takes as long as this many of its messages. */
const STREAM_CALL_STEPS = 8;
/** The status of a call whose response the connection cannot store. */
const UNREAD: CallStatus = {
  code: status.RESOURCE_EXHAUSTED,
  details:
    "too many unread responses on this client connection; if this was a write, it has taken effect",
};
const EXPIRED: CallStatus = { code: status.DEADLINE_EXCEEDED, details: "Deadline exceeded" };
const CLOCK = new SystemClock();
const RESPONSE_HEADERS: HeaderList = [":status", "200", "content-type", "application/grpc+proto"];
const OPENING: Buffer = encodeHeaders(RESPONSE_HEADERS);
const OK_TRAILERS: Buffer = encodeHeaders(["grpc-status", "0"]);
/**
 * gRPC allows only POST ("gRPC over HTTP2", Requests). The two statuses are those of grpc-go,
 * which etcd uses.
 */
export const NOT_POST: Buffer = encodeHeaders([
  ...[":status", "405", "allow", "POST", "content-type", "application/grpc"],
  ...["grpc-status", String(status.INTERNAL), "grpc-message", "gRPC requires the method POST"],
]);

/** The methods of the connection that a stream uses. */
export interface StreamConnection extends StreamOutput, CallConnection {
  /** Sends a whole response if the windows allow it now. Returns false if they do not. */
  respond(stream: ClientStream, message: Buffer): boolean;
  /** Whether the connection can store a response until the client has read earlier ones. */
  mayWait(message: Buffer): boolean;
  /**
   * Returns the encoded headers if this status rejects the call because of overload. The server
   * then reads the connection less often.
   */
  rejection(failure: Partial<StatusObject>): Buffer | undefined;
  /** Resets a stream and discards its waiting data. */
  abort(stream: ClientStream): void;
  /** Call this when `unservedBytes` has changed without a frame. */
  recount(stream: ClientStream): void;
  /** A handler threw an error, which is a bug. */
  handlerFailed(failure: unknown, path: string): void;
}

type Handler = (call: UnaryCall | StreamCall, callback?: sendUnaryData<object>) => void;

/**
 * One gRPC call on a client's connection. It reads the requests, runs the handler, and writes the
 * responses.
 */
export class GrpcStream extends ClientStream implements ResponseWriter {
  readonly #connection: StreamConnection;
  readonly #method: ServedMethod;
  readonly headers: RequestHeaders;
  readonly #reader: MessageReader;
  readonly #large: LargeRequests | undefined;
  /** The request of a method that takes only one. */
  #request: object | undefined;
  #requestBytes = 0;
  /** Bytes of DATA that arrived while the handler had unread requests. */
  #uncredited = 0;
  /** Requests larger than the window that have arrived, and for which no response was written. */
  #largeRequests = 0;
  #call: UnaryCall | StreamCall | undefined;
  #hasOpened = false;
  #isOver = false;
  #cancelDeadline: Cancel | undefined;

  constructor(
    id: number,
    parts: {
      readonly connection: StreamConnection;
      readonly method: ServedMethod;
      readonly headers: RequestHeaders;
      readonly messageBytesMax: number;
      readonly shared: SharedLimits | undefined;
    },
  ) {
    super(id, parts.headers.contentLength);
    this.#connection = parts.connection;
    this.#method = parts.method;
    this.headers = parts.headers;
    const bytesMax = parts.method.isPublic ? PUBLIC_MESSAGE_BYTES_MAX : parts.messageBytesMax;
    this.#reader = new MessageReader(parts.headers.encoding, bytesMax, parts.shared?.reads);
    this.#large = parts.shared?.large;
  }

  get unservedBytes(): number {
    if (this.#isOver) return 0;
    const unread = this.#call instanceof StreamCall ? this.#call.unreadBytes : 0;
    return this.#reader.partBytes + this.#requestBytes + unread;
  }

  start(): void {
    const { requestStream, responseStream } = this.#method.definition;
    const { deadline } = this.headers;
    // The server must cancel a call at its deadline (grpc.io/docs/guides/deadlines), because the
    // client's reset may never arrive. Unary handlers do that themselves, and so save a timer.
    if (responseStream && Number.isFinite(deadline))
      this.#cancelDeadline = CLOCK.timer(deadline - Date.now(), () => this.reject(EXPIRED));
    if (requestStream) this.#run();
  }

  receive(data: Buffer, bytes: number): number {
    if (this.#isOver) return 0;
    let left: number;
    try {
      left = this.#reader.push(data, (message, wasCompressed) =>
        this.#take(message, wasCompressed),
      );
    } catch (error) {
      if (!(error instanceof MessageError)) throw error;
      this.#rejectMessage(error.status);
      return 0;
    }
    this.#uncredited += bytes - left;
    // Until the reader has the rest of the frame, its request would seem to lack a window.
    if (left === 0) this.#credit();
    return left;
  }

  /**
   * Refills the window, unless the handler has paused. A single request gets a window for all its
   * bytes. With little memory so does each request of a stream, because it may have to wait for
   * that.
   */
  #credit(): void {
    const call = this.#call;
    const isStream = call instanceof StreamCall;
    if (isStream && call.unreadBytes > 0) return;
    const awaited = isStream && this.#large === undefined ? 0 : this.#reader.missingBytes;
    this.#connection.consumed(this, this.#uncredited, awaited);
    this.#uncredited = 0;
  }

  #rejectMessage(failure: CallStatus): void {
    const { budget } = this.#connection;
    budget.waste(WORK_BYTES.message);
    // The reader may have decompressed a whole message in vain.
    if (this.headers.encoding !== "identity") budget.work(this.#reader.bytesMax);
    if (!this.#method.isPublic || failure.code !== status.RESOURCE_EXHAUSTED)
      return this.reject(failure);
    // The client may still send the rest of its window.
    budget.waste(this.window);
    const details = `the request exceeds ${PUBLIC_MESSAGE_BYTES_MAX} bytes`;
    this.reject({ code: status.INVALID_ARGUMENT, details });
  }

  requestRead(): void {
    this.#connection.recount(this);
    this.#credit();
  }

  reject(failure: Partial<StatusObject>): void {
    this.#fail(failure);
    this.#call?.cancel();
  }

  requestEnded(): void {
    if (this.#isOver) return;
    if (this.#call instanceof StreamCall) {
      this.#call.push(null);
    } else if (this.#request === undefined || this.#reader.partBytes > 0) {
      this.#fail({ code: status.INTERNAL, details: "the call is missing a complete request" });
    } else this.#run();
  }

  cancel(): void {
    this.#finish();
    this.#call?.cancel();
  }

  abort(): void {
    this.#connection.abort(this);
  }

  /**
   * Writes one of several responses. The serializer may return a large one in parts, so that it
   * need not copy them.
   */
  write(response: object): Promise<void> | undefined {
    if (this.#isOver) return undefined;
    // A response cannot be that of a request which is still arriving.
    if (this.#largeRequests > 0) {
      this.#largeRequests--;
      this.#large?.answered(this);
    }
    const message = this.#method.definition.responseSerialize(response) as Buffer | Buffer[];
    this.#open();
    return Array.isArray(message) ? this.#sendParts(message) : this.#send(message);
  }

  /** Ends a stream of responses. */
  end(failure: CallStatus | undefined): void {
    if (failure !== undefined) this.#fail(failure);
    else if (!this.#isOver) {
      this.#finish();
      this.#open();
      this.#connection.end(this, encodeTrailers(this.id));
    }
  }

  #take(message: Buffer, wasCompressed: boolean): void {
    if (this.#isOver) return;
    const { definition, isPublic } = this.#method;
    const work = WORK_BYTES.message + (wasCompressed ? message.length : 0);
    if (isPublic && definition.requestStream) this.#connection.budget.ration(work);
    else this.#connection.budget.work(work);
    let request: object;
    try {
      request = definition.requestDeserialize(message);
    } catch {
      throw new MessageError(status.INTERNAL, "Error deserializing request");
    }
    if (this.#call instanceof StreamCall) {
      this.#connection.budget.step();
      if (PREFIX_BYTES + message.length > this.fullWindow) this.#largeRequests++;
      return void this.#call.pushRequest(request, message.length + REQUEST_OVERHEAD_BYTES);
    }
    if (this.#request !== undefined) {
      throw new MessageError(status.INTERNAL, "the call sent more than one request");
    }
    this.#request = request;
    this.#requestBytes = message.length;
  }

  #run(): void {
    const { definition, handler } = this.#method;
    const bytes = this.#requestBytes + (definition.responseStream ? STREAM_CALL_BYTES : 0);
    this.#requestBytes = 0;
    this.heldBytes += bytes;
    this.#connection.budget.hold(bytes);
    const { custom, deadline } = this.headers;
    const parts = { metadata: custom.metadata, deadline, connection: this.#connection };
    // The handlers use only those members of grpc-js's calls that these calls have.
    const serve = handler as unknown as Handler;
    try {
      if (definition.responseStream) {
        this.#connection.budget.work(STREAM_CALL_BYTES);
        this.#connection.budget.step(STREAM_CALL_STEPS);
        this.#call = new StreamCall(this.#request, this, parts);
        serve(this.#call);
        return;
      }
      const call = new UnaryCall(this.#request ?? {}, parts);
      call.takesStreamedResponse = true;
      this.#call = call;
      serve(call, (failure, response) => {
        if (failure) this.#fail(failure);
        else this.#respond(call, response as object);
      });
    } catch (error) {
      this.#connection.handlerFailed(error, definition.path);
      this.reject(unexpectedStatus(error));
    }
  }

  #respond(call: UnaryCall, response: object): void {
    if (this.#isOver) return;
    if (response instanceof StreamedResponse) {
      call.delivery = { ended: this.#stream(response), abort: this.abort.bind(this) };
      return;
    }
    const message = this.#method.definition.responseSerialize(response);
    if (!this.#connection.respond(this, message)) {
      // Small responses may always wait, because they acknowledge writes.
      if (message.length >= COPIED_BYTES_MAX && !this.#connection.mayWait(message)) {
        return this.#fail(UNREAD);
      }
      this.#open();
      const ended = this.#send(message);
      if (ended !== undefined) call.delivery = { ended, abort: this.abort.bind(this) };
      // The response may wait for a long time.
      this.#request = undefined;
      this.#call = undefined;
      this.#connection.end(this, encodeTrailers(this.id));
    }
    this.#finish();
  }

  async #stream({ bytes, parts }: StreamedResponse): Promise<void> {
    this.#open();
    void this.#sendParts([], bytes);
    let left = bytes;
    try {
      for await (const part of parts) {
        left -= part.length;
        if (this.#isOver) return;
        if (left < 0) break;
        await this.#connection.send(this, part);
      }
      if (left !== 0) throw new Error(`response length mismatch: expected ${bytes} bytes`);
      this.end(undefined);
    } catch (error) {
      if (error instanceof MessageError) return this.#fail(error.status);
      this.#connection.handlerFailed(error, this.#method.definition.path);
      this.#fail(unexpectedStatus(error));
    }
  }

  #send(message: Buffer): Promise<void> | undefined {
    if (message.length < COPIED_BYTES_MAX) {
      return this.#connection.send(this, encodeMessage(message));
    }
    return this.#sendParts([message]);
  }

  #sendParts(
    parts: readonly Buffer[],
    bytes = parts.reduce((sum, { length }) => sum + length, 0),
  ): Promise<void> | undefined {
    const prefix = Buffer.allocUnsafe(PREFIX_BYTES);
    writePrefix(prefix, 0, bytes);
    let sent = this.#connection.send(this, prefix);
    for (const part of parts) sent = this.#connection.send(this, part);
    return sent;
  }

  #fail(failure: Partial<StatusObject>): void {
    if (this.#isOver) return;
    this.#finish();
    // The status may have to wait behind responses that the client does not read.
    this.#reader.clear();
    if (this.#call instanceof StreamCall) this.#call.discardRequests();
    const rejection = this.#hasOpened ? undefined : this.#connection.rejection(failure);
    const block = rejection ?? encodeStatus(failure, this.#hasOpened);
    const frame = { streamId: this.id, flags: END_STREAM };
    this.#connection.end(this, encodeHeaderFrames(block, frame));
  }

  #finish(): void {
    this.#isOver = true;
    this.#cancelDeadline?.();
  }

  #open(): void {
    if (this.#hasOpened) return;
    this.#hasOpened = true;
    const frame = { streamId: this.id, flags: 0 };
    this.#connection.write(encodeHeaderFrames(OPENING, frame));
  }
}

/**
 * Encodes the headers that end a call with a status. `hasOpened` means that the server has sent the
 * response headers.
 */
export function encodeStatus(failure: Partial<StatusObject>, hasOpened = false): Buffer {
  const { code, details } = fullStatus(failure);
  const list = hasOpened ? [] : [...RESPONSE_HEADERS];
  list.push(
    "grpc-status",
    String(code),
    "grpc-message",
    encodeURI(Buffer.from(details).toString()),
  );
  for (const [name, value] of Object.entries(failure.metadata?.toHttp2Headers() ?? {})) {
    for (const one of [value ?? []].flat()) list.push(name, String(one));
  }
  return encodeHeaders(list);
}

/** Encodes the headers that reject a call of an unknown method. */
export function encodeUnimplemented(path: string): Buffer {
  const name = Buffer.from(path, "latin1").toString();
  const details = `The server does not implement the method ${excerpt(name)}`;
  return encodeStatus({ code: status.UNIMPLEMENTED, details });
}

const HEAD_BYTES: number = 2 * FRAME_HEADER_BYTES + OPENING.length + PREFIX_BYTES;
const TAIL_BYTES: number = FRAME_HEADER_BYTES + OK_TRAILERS.length;

/**
 * Encodes a whole response whose message fits into one frame. Most responses do, and one buffer is
 * the fastest way.
 */
export function encodeResponse(streamId: number, message: Buffer): Buffer {
  const bytes = Buffer.allocUnsafe(HEAD_BYTES + message.length + TAIL_BYTES);
  const opening = { type: HEADERS, flags: END_HEADERS, streamId, length: OPENING.length };
  let at = writeFrameHeader(bytes, 0, opening);
  at += OPENING.copy(bytes, at);
  const length = PREFIX_BYTES + message.length;
  at = writeFrameHeader(bytes, at, { type: DATA, flags: 0, streamId, length });
  at = writePrefix(bytes, at, message.length);
  at += message.copy(bytes, at);
  writeTrailers(bytes, at, streamId);
  return bytes;
}

function encodeTrailers(streamId: number): Buffer {
  const bytes = Buffer.allocUnsafe(TAIL_BYTES);
  writeTrailers(bytes, 0, streamId);
  return bytes;
}

function writeTrailers(target: Buffer, at: number, streamId: number): void {
  const { length } = OK_TRAILERS;
  const flags = END_HEADERS | END_STREAM;
  OK_TRAILERS.copy(
    target,
    writeFrameHeader(target, at, { type: HEADERS, flags, streamId, length }),
  );
}

/** Returns a message with its prefix. */
export function encodeMessage(message: Buffer): Buffer {
  const bytes = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  message.copy(bytes, writePrefix(bytes, 0, message.length));
  return bytes;
}

function writePrefix(target: Buffer, at: number, length: number): number {
  target[at] = 0;
  target.writeUInt32BE(length, at + 1);
  return at + PREFIX_BYTES;
}
