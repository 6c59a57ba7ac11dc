import type { Metadata, StatusObject } from "@grpc/grpc-js";
import { type ClientStream, ForeignStream } from "./client-stream.ts";
import type { ConnectionDeps, ConnectionOptions } from "./connection-options.ts";
import { CONNECTION_DEFAULTS } from "./connection-options.ts";
import { type ClientSocket, describeConnection } from "./describe-connection.ts";
import {
  encodeResponse,
  encodeStatus,
  encodeUnimplemented,
  GrpcStream,
  NOT_POST,
  type StreamConnection,
} from "./grpc-stream.ts";
import {
  checkLength,
  checkOnConnection,
  checkPriority,
  goawayCodeOf,
} from "./http2/frame-checks.ts";
import { FrameOutput } from "./http2/frame-output.ts";
import {
  ACK,
  CONTINUATION,
  ConnectionError,
  DATA,
  END_STREAM,
  ENHANCE_YOUR_CALM,
  encodeFrame,
  encodeGoaway,
  encodeHeaderFrames,
  encodeNumberFrame,
  FLOW_CONTROL_ERROR,
  FRAME_SIZE_ERROR,
  type Frame,
  FrameReader,
  GOAWAY,
  HEADERS,
  INTERNAL_ERROR,
  NO_ERROR,
  PING,
  PRIORITY,
  PROTOCOL_ERROR,
  Preface,
  PUSH_PROMISE,
  REFUSED_STREAM,
  RST_STREAM,
  SETTINGS,
  STREAM_CLOSED,
  WINDOW_BYTES_MAX,
  WINDOW_UPDATE,
  withoutPadding,
} from "./http2/frames.ts";
import { HeaderFrames, type StreamHeaders } from "./http2/header-frames.ts";
import { PingAcks } from "./http2/ping-acks.ts";
import { encodeSettings, readStreamWindow, SETTINGS_ACK } from "./http2/settings.ts";
import { StoppedStreams } from "./http2/stopped-streams.ts";
import { ConnectionBudget, WORK_BYTES } from "./limits/connection-budget.ts";
import { OpenHeaders } from "./limits/open-headers.ts";
import { RateCounter } from "./limits/rate-counter.ts";
import { ReadPause } from "./limits/read-pause.ts";
import { RequestWindows } from "./limits/request-windows.ts";
import { UnservedRequests } from "./limits/unserved-requests.ts";
import { PREFIX_BYTES } from "./message-reader.ts";
import { RequestReader } from "./request-reader.ts";
import { ResponseData } from "./response-data.ts";

/**
 * A SETTINGS frame counts as this many control frames, because it may change the windows of all
 * streams.
 */
const SETTINGS_COST = 100;
const GRPC_TYPE = "application/grpc";
const NOTHING: Buffer = Buffer.alloc(0);

/**
 * The server's side of an HTTP/2 connection of a gRPC client (RFC 9113). Node's `http2` and grpc-js
 * need too much CPU time for each call (decision 36).
 */
export class ClientConnection implements StreamConnection {
  readonly peer: string;
  readonly certificateName: string | undefined;
  readonly localPort: number | undefined;
  readonly budget: ConnectionBudget;
  readonly #socket: ClientSocket;
  readonly #deps: ConnectionDeps;
  readonly #options: ConnectionOptions;
  readonly #frames = new FrameReader((frame) => {
    this.#take(frame);
    this.budget.work(WORK_BYTES.frame + frame.payload.length);
    if (this.budget.mustWait && !this.#frames.isPaused) this.budget.wait(this.#pauseFrames());
  });
  readonly #headers = new HeaderFrames();
  readonly #requests: RequestReader;
  readonly #openHeaders: OpenHeaders;
  #streams = new Map<number, ClientStream>();
  /** The streams that may open before `#streams` is copied. */
  #streamsUntilCopy = 0;
  readonly #output: FrameOutput;
  readonly #responses: ResponseData;
  /** Streams with complete requests that wait until the client has read earlier responses. */
  readonly #held = new Set<ClientStream>();
  readonly #stopped: StoppedStreams;
  readonly #controlFrames = new RateCounter();
  readonly #pings: PingAcks;
  readonly #unserved: UnservedRequests;
  readonly #preface = new Preface();
  #lastStreamId = 0;
  /** The last stream in the first GOAWAY. A later one must not name a higher one (section 6.8). */
  #goawayStreamId: number | undefined;
  /**
   * Whether the client has enlarged a window or reset a stream, so that waiting data or waiting
   * calls may continue.
   */
  #mayContinue = false;
  readonly #windows: RequestWindows;
  /**
   * The headers that reject a call because of overload. Encoded once, because an overloaded server
   * sends them very often.
   */
  #rejection: Buffer | undefined;
  #isDraining = false;
  #isEnded = false;
  readonly #pingTimer: NodeJS.Timeout;
  /** Whether the server has rejected a call because of overload since it last stopped reading. */
  #hasRejected = false;
  /** Whether the last chunk has opened a gRPC call. */
  #hasAccepted = false;
  readonly #readPause: ReadPause;
  /** Closes the connection if the client does not answer a ping, or does not close its side. */
  #timeout: NodeJS.Timeout | undefined;

  constructor(
    socket: ClientSocket,
    deps: ConnectionDeps,
    options: Partial<ConnectionOptions> = {},
  ) {
    this.budget = ConnectionBudget.of(socket, deps.methods.logins.isRequired, deps.shared);
    this.#stopped = new StoppedStreams(this.budget);
    this.#requests = new RequestReader(this.budget);
    this.#openHeaders = new OpenHeaders(this.budget, options.openHeaderBytesMax);
    const { peer, certificateName } = describeConnection(socket);
    this.peer = peer;
    this.certificateName = certificateName;
    this.localPort = socket.localPort;
    this.#socket = socket;
    this.#output = new FrameOutput(socket, () => this.#drained());
    this.#responses = new ResponseData(this.#output, (stream, frames) => this.end(stream, frames), {
      memory: this.budget.open(deps.shared?.responses.open(() => this.budget.evict())),
      writes: deps.shared?.writes,
      resume: () => this.#sendWaiting(),
    });
    this.#unserved = new UnservedRequests(() => this.#streams.values(), deps, this.budget);
    this.#readPause = new ReadPause(socket, this.#resumeReading);
    this.#pings = new PingAcks(this.#output);
    this.#deps = deps;
    this.#options = { ...CONNECTION_DEFAULTS, ...options };
    this.#pingTimer = setTimeout(() => this.#silent(), this.#options.pingMs).unref();
    this.write(encodeSettings(this.#options));
    this.#windows = new RequestWindows(this.#output, this.#options, deps.shared?.large);
    socket.on("data", (chunk: Buffer) => this.#read(chunk));
    socket.once("end", () => this.#end());
    socket.once("close", () => this.#closed());
  }

  /** Rejects new calls, and closes the connection when the open calls have ended. */
  drain(): void {
    if (this.#isDraining || this.#isEnded) return;
    this.#isDraining = true;
    this.#sendGoaway(NO_ERROR);
    this.#endIfIdle();
  }

  /** @param first handles data that arrived before all stored frames */
  #read(chunk: Buffer, first?: () => void): void {
    if (this.#isEnded) return;
    clearTimeout(this.#timeout);
    this.#pingTimer.refresh();
    try {
      first?.();
      this.#frames.push(this.#preface.skip(chunk));
      if (this.#mayContinue) this.#sendWaiting();
    } catch (error) {
      this.#fail(error);
    }
    if (this.#hasRejected) this.#pauseReading(this.#deps.overload.pauseMsMax);
    else if (this.#hasAccepted) this.#readPause.shorten();
    this.#hasAccepted = false;
    // If the output is congested, the client sends, but does not read.
    if (this.#output.isCongested || this.#frames.isPaused) this.#socket.pause();
    else if (this.#unserved.mustWait(chunk, this.#resumeReading)) this.#socket.pause();
  }

  readonly #resumeReading = (): void => {
    if (!this.#isPaused && !this.#output.isCongested) this.#socket.resume();
  };

  get #isPaused(): boolean {
    return this.#readPause.isActive || this.#frames.isPaused;
  }

  #pauseReading(msMax?: number): void {
    this.#hasRejected = false;
    this.#readPause.begin(this.#streams.values(), msMax);
  }

  #drained(): void {
    if (!this.#isPaused) this.#socket.resume();
    this.#sendWaiting();
  }

  /**
   * Sends waiting data and starts waiting calls. Runs once for all frames that arrived together.
   */
  #sendWaiting(): void {
    this.#mayContinue = false;
    this.#responses.sendWaiting();
    for (const stream of this.#held) {
      if (this.#responses.waitingBytes >= this.#options.waitingBytesMax) return;
      this.#held.delete(stream);
      this.#serve(stream);
    }
  }

  #take(frame: Frame): void {
    const { type, flags, streamId, payload } = frame;
    this.#headers.checkOrder(frame);
    switch (type) {
      case DATA:
        return this.#data(frame);
      case HEADERS:
      case CONTINUATION:
        return this.#takeHeaders(streamId, this.#headers.add(frame));
      case RST_STREAM:
        checkLength(frame, 4);
        this.#checkStream(frame);
        this.#countControl(1);
        this.#stopped.delete(streamId);
        return this.#reset(streamId);
      case SETTINGS:
        checkOnConnection(frame);
        this.#countControl(SETTINGS_COST);
        return this.#takeSettings(frame);
      case PING:
        checkOnConnection(frame);
        checkLength(frame, 8);
        this.#countControl(1);
        if ((flags & ACK) === 0) this.#pings.add(payload, this.#responses.waitingBytes > 0);
        else this.#windows.pingAcked();
        return;
      case WINDOW_UPDATE:
        checkLength(frame, 4);
        if (streamId !== 0) this.#checkStream(frame);
        this.budget.step();
        return this.#credit(frame);
      case PRIORITY:
        if (streamId === 0)
          throw new ConnectionError(PROTOCOL_ERROR, "PRIORITY frame without a stream ID");
        checkLength(frame, 5);
        this.#countControl(1);
        return checkPriority(frame, payload);
      case GOAWAY:
        this.#countControl(1);
        return checkOnConnection(frame);
      case PUSH_PROMISE:
        throw new ConnectionError(PROTOCOL_ERROR, "a client cannot push");
      default:
        // Unknown frames have no effect (section 4.1).
        this.#countControl(1);
    }
  }

  /** @throws ConnectionError for a frame on a stream that was never open */
  #checkStream({ type, streamId }: Frame): void {
    if (streamId <= this.#lastStreamId && streamId % 2 === 1) return;
    throw new ConnectionError(PROTOCOL_ERROR, `frame of type ${type} on idle stream ${streamId}`);
  }

  #data(frame: Frame): void {
    const { flags, streamId, payload } = frame;
    this.#checkStream(frame);
    this.#windows.received(payload.length);
    const data = withoutPadding(frame);
    const ends = (flags & END_STREAM) !== 0;
    if (data.length === 0 && !ends) this.#countControl(1);
    const stream = this.#streams.get(streamId);
    if (stream === undefined) {
      if (this.#stopped.ignore(streamId, payload.length, ends)) return;
      return this.#breakStream(streamId, STREAM_CLOSED);
    }
    stream.window -= payload.length;
    stream.missingBytes -= data.length;
    if (stream.hasWholeRequest) return this.#breakStream(streamId, STREAM_CLOSED);
    if (stream.window < 0) return this.#breakStream(streamId, FLOW_CONTROL_ERROR);
    this.#receive(stream, data, payload.length, ends);
  }

  #receive(stream: ClientStream, data: Buffer, bytes: number, ends: boolean): void {
    const left = stream.receive(data, bytes);
    if (left > 0) this.#receiveLater(stream, data.subarray(-left), ends);
    else if (ends) return this.#requestEnded(stream);
    this.#unserved.count(stream);
  }

  /**
   * The server has decompressed enough in this iteration. All later frames wait too, so that they
   * keep their order.
   */
  #receiveLater(stream: ClientStream, data: Buffer, ends: boolean): void {
    const budget = this.budget.mustWait ? this.budget : this.#deps.shared?.reads;
    budget?.wait(this.#pauseFrames(() => this.#receive(stream, data, data.length, ends)));
  }

  /**
   * Takes no further frames. Returns the function that runs `first`, and then continues with them.
   */
  #pauseFrames(first?: () => void): () => void {
    this.#frames.isPaused = true;
    return () => {
      this.#frames.isPaused = false;
      this.#resumeReading();
      this.#read(NOTHING, first);
    };
  }

  recount(stream: ClientStream): void {
    this.#unserved.count(stream);
  }

  /**
   * Counts frames that contain no request, and pauses reading after too many of them. It does not
   * disconnect the client, because a client whose calls reach their deadlines also resets many
   * streams.
   */
  #countControl(frames: number): void {
    if (!this.#controlFrames.add(frames, this.#options.controlFramesMax)) return;
    this.#pauseReading();
    this.#socket.pause();
  }

  #requestEnded(stream: ClientStream): void {
    if (Math.abs(stream.missingBytes) > 0) return this.#breakStream(stream.id, PROTOCOL_ERROR);
    stream.hasWholeRequest = true;
    if (this.#responses.waitingBytes < this.#options.waitingBytesMax) return this.#serve(stream);
    this.#held.add(stream);
    this.#unserved.count(stream);
  }

  #serve(stream: ClientStream): void {
    stream.requestEnded();
    this.#unserved.count(stream);
  }

  /** Resets a stream because the client violated the protocol. */
  #breakStream(streamId: number, code: number): void {
    this.#countControl(1);
    this.write(encodeNumberFrame(RST_STREAM, streamId, code));
    this.#reset(streamId);
  }

  abort({ id }: ClientStream): void {
    if (this.#streams.has(id)) this.#breakStream(id, ENHANCE_YOUR_CALM);
    this.#sendWaiting();
  }

  consumed(stream: ClientStream, bytes: number, awaitedBytes = 0): void {
    if (this.#streams.has(stream.id))
      this.#windows.consumed(stream, bytes, this.budget.isAnonymous ? 0 : awaitedBytes);
  }

  /**
   * Opens a stream, or ends its request. `headers` is undefined if they continue in the next frame.
   */
  #takeHeaders(streamId: number, headers: StreamHeaders | undefined): void {
    if (headers === undefined) return;
    const { fields, ends } = headers;
    this.#openHeaders.decoded(fields);
    if (streamId % 2 === 0)
      throw new ConnectionError(PROTOCOL_ERROR, "a client opened a stream with an even ID");
    if (streamId > this.#lastStreamId) {
      this.#lastStreamId = streamId;
      this.#open(streamId, headers);
      return;
    }
    const stream = this.#streams.get(streamId);
    if (stream === undefined) {
      // The client may have sent trailers before it learned that the server has closed the stream.
      if (fields[0]?.name.startsWith(":") !== true) return this.#countControl(1);
      throw new ConnectionError(STREAM_CLOSED, `stream ${streamId} is closed`);
    }
    if (stream.hasWholeRequest) return this.#breakStream(streamId, STREAM_CLOSED);
    // gRPC does not use the trailers of requests.
    if (!ends) throw new ConnectionError(PROTOCOL_ERROR, "trailers without END_STREAM");
    this.#requestEnded(stream);
  }

  #open(streamId: number, { fields, ends }: StreamHeaders): void {
    if (this.#isDraining || this.#streams.size >= this.#options.streamsMax) {
      this.write(encodeNumberFrame(RST_STREAM, streamId, REFUSED_STREAM));
      return;
    }
    const request = this.#requests.read(fields);
    if (request === undefined) return this.#breakStream(streamId, PROTOCOL_ERROR);
    const { path } = request;
    const { metadata } = request.custom;
    if (this.budget.isAnonymous) this.#recognize(metadata);
    if (this.budget.isFull || this.#openHeaders.isFull) {
      return this.#reject(streamId, this.#overloaded(), ends);
    }
    if (!request.type.startsWith(GRPC_TYPE)) {
      this.budget.step();
      this.#add(new ForeignStream(streamId, request.contentLength, this), ends);
      return;
    }
    if (request.method !== "POST") {
      this.budget.waste(WORK_BYTES.message);
      return this.#reject(streamId, NOT_POST, ends);
    }
    if (this.#deps.overload.rejects(path, this.peer, metadata, this)) {
      return this.#reject(streamId, this.#overloaded(), ends);
    }
    const method = this.#deps.methods.get(path);
    if (method?.handler === undefined) {
      this.budget.waste(WORK_BYTES.message + path.length);
      return this.#reject(streamId, encodeUnimplemented(path), ends);
    }
    this.#hasAccepted = true;
    const stream = new GrpcStream(streamId, {
      connection: this,
      method,
      headers: request,
      messageBytesMax: this.#options.messageBytesMax,
      shared: this.#deps.shared,
    });
    this.#openHeaders.add(request);
    this.#add(stream, ends);
  }

  /**
   * Later frames wait for the check of the credentials, because a user's first calls may exceed the
   * anonymous budget.
   */
  #recognize(metadata: Metadata): void {
    const call = { metadata, connection: this, identity: undefined };
    const checked = this.#deps.methods.logins.recognize(call);
    if (checked === undefined) return;
    const resume = this.#pauseFrames();
    void checked.then(() => this.budget.wait(resume));
  }

  #add(stream: ClientStream, hasWholeRequest: boolean): void {
    this.#windows.opened(stream);
    this.#streams.set(stream.id, stream);
    this.budget.hold(stream.heldBytes);
    if (--this.#streamsUntilCopy < 0) {
      // The old tables of a long-lived Map would keep all ended streams alive until a full garbage
      // collection (decision 44).
      this.#streams = new Map(this.#streams);
      this.#streamsUntilCopy = 32 + 8 * this.#streams.size;
    }
    stream.start();
    if (hasWholeRequest) this.#requestEnded(stream);
  }

  /** Ends a call before the server reads its request. */
  #reject(streamId: number, headers: Buffer, hasWholeRequest: boolean): void {
    this.#output.writeLater(encodeHeaderFrames(headers, { streamId, flags: END_STREAM }));
    if (!hasWholeRequest) this.#stopRequest(streamId);
  }

  /**
   * Without a RST_STREAM, the client may wait for window space to send the rest of its request
   * (section 8.1).
   */
  #stopRequest(streamId: number, window = 0): void {
    this.#stopped.add(streamId, Math.max(window, this.#options.streamWindowBytes));
    this.write(encodeNumberFrame(RST_STREAM, streamId, NO_ERROR));
  }

  #reset(streamId: number): void {
    const stream = this.#streams.get(streamId);
    if (stream === undefined) return;
    this.#remove(stream);
    stream.cancel();
    this.#responses.drop(streamId);
    this.#mayContinue = true;
    this.#endIfIdle();
  }

  #remove(stream: ClientStream): void {
    if (!this.#streams.delete(stream.id)) return;
    this.budget.hold(-stream.heldBytes);
    this.#windows.ended(stream);
    if (stream instanceof GrpcStream) this.#openHeaders.remove(stream.headers);
    this.#held.delete(stream);
    this.#unserved.count(stream, 0);
  }

  #takeSettings({ flags, payload }: Frame): void {
    if ((flags & ACK) !== 0) {
      if (payload.length > 0)
        throw new ConnectionError(FRAME_SIZE_ERROR, "ACK frame with a payload");
      return;
    }
    const window = readStreamWindow(payload);
    if (window !== undefined) this.#responses.setStreamWindow(window);
    this.write(SETTINGS_ACK);
    this.#mayContinue = true;
  }

  #credit({ streamId, payload }: Frame): void {
    const credit = payload.readUInt32BE(0) & WINDOW_BYTES_MAX;
    if (credit === 0)
      throw new ConnectionError(PROTOCOL_ERROR, "a WINDOW_UPDATE with an increment of 0");
    const stream = this.#streams.get(streamId);
    if (stream === undefined && streamId !== 0) return;
    this.#mayContinue = true;
    if (this.#responses.credit(stream, credit)) return;
    if (stream !== undefined) return this.#breakStream(streamId, FLOW_CONTROL_ERROR);
    throw new ConnectionError(FLOW_CONTROL_ERROR, "connection flow-control window overflow");
  }

  respond(stream: ClientStream, message: Buffer): boolean {
    if (!this.#responses.reserve(stream, PREFIX_BYTES + message.length)) return false;
    this.end(stream, encodeResponse(stream.id, message));
    return true;
  }

  send(stream: ClientStream, data: Buffer): Promise<void> | undefined {
    return this.#responses.send(stream, data);
  }

  mayWait(message: Buffer): boolean {
    return this.#responses.waitingBytes + message.length <= this.#options.unreadResponseBytesMax;
  }

  end(stream: ClientStream, frames: Buffer): void {
    if (this.#responses.endLater(stream, frames)) return;
    this.write(frames);
    if (!stream.hasWholeRequest) this.#stopRequest(stream.id, stream.window);
    this.#remove(stream);
    this.#endIfIdle();
  }

  rejection(failure: Partial<StatusObject>): Buffer | undefined {
    return failure === this.#deps.overload.status ? this.#overloaded() : undefined;
  }

  /** Returns the headers that reject a call because of overload. */
  #overloaded(): Buffer {
    this.#hasRejected = true;
    this.#rejection ??= encodeStatus(this.#deps.overload.status);
    return this.#rejection;
  }

  handlerFailed(failure: unknown, path: string): void {
    this.#deps.logger.error({ failure, path }, "a call failed unexpectedly");
  }

  write(frames: Buffer): void {
    this.#output.write(frames);
  }

  /** The client has sent nothing for `pingMs`. */
  #silent(): void {
    if (this.#isEnded) return;
    if (this.#socket.isPaused()) {
      // The server would not read the response to a ping. TCP keep-alive detects a lost client.
      this.#pingTimer.refresh();
      return;
    }
    this.write(encodeFrame(PING, {}, Buffer.alloc(8)));
    this.#destroyLater();
  }

  #fail(failure: unknown): void {
    const code = goawayCodeOf(failure);
    this.#sendGoaway(code);
    this.#end();
    if (code === INTERNAL_ERROR) {
      this.#deps.logger.error({ failure, peer: this.peer }, "a connection failed unexpectedly");
    }
  }

  #sendGoaway(code: number): void {
    this.#goawayStreamId ??= this.#lastStreamId;
    this.write(encodeGoaway(this.#goawayStreamId, code));
  }

  #endIfIdle(): void {
    if (this.#isDraining && this.#streams.size === 0) this.#end();
  }

  #end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#output.flush();
    this.#socket.end();
    this.#destroyLater();
    this.#cancelStreams();
  }

  #destroyLater(): void {
    clearTimeout(this.#timeout);
    this.#timeout = setTimeout(() => this.#socket.destroy(), this.#options.pingTimeoutMs).unref();
  }

  #closed(): void {
    this.#isEnded = true;
    clearTimeout(this.#pingTimer);
    this.#pings.stop();
    clearTimeout(this.#timeout);
    this.#cancelStreams();
  }

  #cancelStreams(): void {
    for (const streamId of [...this.#streams.keys()]) this.#reset(streamId);
  }
}
