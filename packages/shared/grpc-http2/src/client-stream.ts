import type { StatusObject } from "@grpc/grpc-js";
import {
  DATA,
  END_STREAM,
  encodeFrame,
  encodeHeaderFrames,
  INITIAL_WINDOW_BYTES,
} from "./http2/frames.ts";
import { encodeHeaders } from "./http2/header-blocks.ts";

/** What an open stream needs in memory without its headers and messages, in bytes. */
const STREAM_OVERHEAD_BYTES = 1_024;

/** One stream of a client's connection. */
export abstract class ClientStream {
  readonly id: number;
  /** The WINDOW_UPDATEs of the client minus the DATA sent to it, in bytes. */
  credit = 0;
  /** The number of bytes of DATA that the client may still send. */
  window: number = INITIAL_WINDOW_BYTES;
  /**
   * Bytes of DATA that the handler has read since the last WINDOW_UPDATE for this stream. Negative
   * after an advance.
   */
  uncredited = 0;
  /** The size to which the server refills {@link window}. */
  fullWindow: number = INITIAL_WINDOW_BYTES;
  /** The value of {@link unservedBytes} in the connection's total. */
  countedBytes = 0;
  /** What the stream counts in the budget of its connection until it ends, in bytes. */
  heldBytes: number = STREAM_OVERHEAD_BYTES;
  /** Whether the client has closed its half of the stream. */
  hasWholeRequest = false;
  /**
   * The request's `content-length` minus the DATA received; `NaN` if the request has no such
   * header.
   */
  missingBytes: number;

  constructor(id: number, contentLength: number) {
    this.id = id;
    this.missingBytes = contentLength;
  }

  /**
   * The size of the incomplete request, and of requests that the handler has not read, in bytes.
   */
  abstract get unservedBytes(): number;
  /** Runs the handler, unless it needs the request first. */
  abstract start(): void;
  /**
   * Receives DATA from the client. `bytes` is its size with the padding. Returns the number of
   * bytes at its end that must wait for a later event-loop iteration.
   */
  abstract receive(data: Buffer, bytes: number): number;
  /** The client has sent all requests. */
  abstract requestEnded(): void;
  /** Ends the call with a status, and cancels its handler. */
  abstract reject(failure: Partial<StatusObject>): void;
  /** The client has reset the stream, or its connection is lost. */
  abstract cancel(): void;
}

/** The methods of the connection that every stream uses. */
export interface StreamOutput {
  /** Sends frames that flow control does not limit. */
  write(frames: Buffer): void;
  /**
   * Sends part of a response within the client's windows. Returns a promise if the next part has to
   * wait.
   */
  send(stream: ClientStream, data: Buffer): Promise<void> | undefined;
  /** Sends the last frames of a stream after its waiting data. */
  end(stream: ClientStream, frames: Buffer): void;
  /**
   * The handler has read this many bytes of DATA. If it needs `awaitedBytes` more before it can
   * run, a user may send them all at once, instead of one window for each round trip.
   */
  consumed(stream: ClientStream, bytes: number, awaitedBytes?: number): void;
}

const NOT_GRPC: Buffer = encodeHeaders([":status", "415", "content-type", "text/plain"]);
const EXPLANATION: Buffer = Buffer.from("This port serves gRPC: application/grpc\n");

/** Answers a request whose content type is not gRPC's, such as a browser's. */
export class ForeignStream extends ClientStream {
  readonly unservedBytes = 0;
  readonly #connection: StreamOutput;

  constructor(id: number, contentLength: number, connection: StreamOutput) {
    super(id, contentLength);
    this.#connection = connection;
  }

  start(): void {
    // The response follows the request.
  }

  receive(_data: Buffer, bytes: number): number {
    this.#connection.consumed(this, bytes);
    return 0;
  }

  requestEnded(): void {
    this.#connection.write(encodeHeaderFrames(NOT_GRPC, { streamId: this.id, flags: 0 }));
    void this.#connection.send(this, EXPLANATION);
    const end = { streamId: this.id, flags: END_STREAM };
    this.#connection.end(this, encodeFrame(DATA, end, Buffer.alloc(0)));
  }

  reject(): void {
    // Only requests that are stored can be rejected.
  }

  cancel(): void {
    // No handler runs.
  }
}
