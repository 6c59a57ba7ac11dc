import { connect, type Socket } from "node:net";
import { onTestFinished } from "vitest";
import {
  DATA,
  END_HEADERS,
  END_STREAM,
  encodeFrame,
  type Frame,
  FrameReader,
  HEADERS,
  PING,
  PREFACE,
  SETTINGS,
} from "../src/http2/frames.ts";
import { encodeHeaders, HeaderDecoder } from "../src/http2/header-blocks.ts";
import { HOST } from "./http2-server.ts";

/** An HTTP/2 client that sends the frames that a test wants, whether they are allowed or not. */
export class RawClient {
  readonly received: Frame[] = [];
  readonly #socket: Socket;
  #pings = 0;
  #arrived: () => void = () => undefined;

  constructor(port: number, onFrame: (frame: Frame) => void = () => undefined) {
    this.#socket = connect({ port, host: HOST, noDelay: true });
    onTestFinished(() => void this.#socket.destroy());
    const reader = new FrameReader((frame) => {
      this.received.push(frame);
      onFrame(frame);
    });
    this.#socket.on("data", (chunk: Buffer) => {
      reader.push(chunk);
      this.#arrived();
    });
    this.#socket.on("close", () => this.#arrived());
    this.#socket.write(PREFACE);
    this.send(encodeFrame(SETTINGS, {}, Buffer.alloc(0)));
  }

  /** The port of the client's end of the connection. */
  get port(): number | undefined {
    return this.#socket.localPort;
  }

  send(...frames: readonly Buffer[]): void {
    this.#socket.write(Buffer.concat(frames));
  }

  /** Waits until the server has read everything so far and has sent its responses. */
  async synchronize(): Promise<void> {
    const id = Buffer.alloc(8);
    id.writeUInt32BE(++this.#pings);
    this.send(encodeFrame(PING, {}, id));
    await this.frame(({ type, payload }) => type === PING && payload.equals(id));
  }

  /** Waits for a frame. */
  async frame(isWanted: (frame: Frame) => boolean): Promise<Frame> {
    for (;;) {
      const found = this.received.find(isWanted);
      if (found !== undefined) return found;
      if (this.#socket.closed) throw new Error("the server has closed the connection");
      await new Promise<void>((resolve) => {
        this.#arrived = resolve;
      });
    }
  }
}

export function headers(streamId: number, path: string, others: readonly string[] = []): Buffer {
  const list = [":method", "POST", ":scheme", "http", ":path", `/${path}`];
  const block = encodeHeaders([
    ...list,
    "content-type",
    "application/grpc",
    "te",
    "trailers",
    ...others,
  ]);
  return encodeFrame(HEADERS, { streamId, flags: END_HEADERS }, block);
}

/** A DATA frame, which ends the stream unless `flags` is 0. */
export function data(streamId: number, request: Buffer, flags: number = END_STREAM): Buffer {
  return encodeFrame(DATA, { streamId, flags }, request);
}

/** Decodes the headers of a response: name, value, name, value. */
export function decodeHeaders({ payload }: Frame): string[] {
  return new HeaderDecoder().decode(payload).flatMap(({ name, value }) => [name, value]);
}
