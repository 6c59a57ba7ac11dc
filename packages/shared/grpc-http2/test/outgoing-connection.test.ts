import { once } from "node:events";
import { createServer, type ServerHttp2Stream, type Settings } from "node:http2";
import { type AddressInfo, connect } from "node:net";
import { Duplex } from "node:stream";
import { status } from "@grpc/grpc-js";
import { describe, expect, onTestFinished, test } from "vitest";
import type { CallStatus } from "../src/calls.ts";
import { encodeMessage } from "../src/grpc-stream.ts";
import {
  ACK,
  DATA,
  END_STREAM,
  encodeFrame,
  encodeGoaway,
  encodeNumberFrame,
  type Frame,
  FrameReader,
  GOAWAY,
  HEADERS,
  INITIAL_WINDOW_BYTES,
  INTERNAL_ERROR,
  NO_ERROR,
  PING,
  PREFACE,
  PUSH_PROMISE,
  REFUSED_STREAM,
  RST_STREAM,
  WINDOW_UPDATE,
} from "../src/http2/frames.ts";
import { encodeClientSettings } from "../src/http2/settings.ts";
import { OutgoingConnection, UNSENT_RESPONSES_MAX } from "../src/outgoing/outgoing-connection.ts";

const MIB = 1024 * 1024;
const OPTIONS = { authority: "server:1", streamWindowBytes: 50_000, messageBytesMax: 2 * MIB };

function callOn(connection: OutgoingConnection) {
  const responses: Buffer[] = [];
  const ends: CallStatus[] = [];
  let resolve: (end: CallStatus) => void = () => undefined;
  const ended = new Promise<CallStatus>((settle) => {
    resolve = settle;
  });
  const call = connection.call("/test.Echo/Echo", {
    received: (response) => responses.push(response),
    ended: (end) => resolve(ends[ends.push(end) - 1] as CallStatus),
  });
  return { ...call, responses, ends, ended };
}

describe("with Node's HTTP/2 server", () => {
  async function connectTo(serve: (stream: ServerHttp2Stream) => void, settings: Settings = {}) {
    const server = createServer({ settings }).listen(0, "127.0.0.1");
    server.on("stream", (stream: ServerHttp2Stream) => serve(stream.on("error", () => undefined)));
    await once(server, "listening");
    const socket = connect((server.address() as AddressInfo).port, "127.0.0.1").setNoDelay();
    const connection = new OutgoingConnection(socket, OPTIONS);
    onTestFinished(() => {
      connection.close();
      server.close();
    });
    return connection;
  }

  function echo(stream: ServerHttp2Stream): void {
    stream.respond({ ":status": 200 }, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
    stream.pipe(stream);
  }

  test("a relayed call gets only one window more than its caller has consumed", async () => {
    const connection = await connectTo(echo);
    let bytes = 0;
    const ignore = (): void => undefined;
    const received = ({ length }: Buffer): void => {
      bytes += length;
    };
    const call = connection.relay("/test.Echo/Echo", {
      headers: [],
      received,
      trailers: ignore,
      unserved: ignore,
      ended: ignore,
    });
    call.write(Buffer.alloc(MIB));
    for (const windows of [1, 2]) {
      const other = callOn(connection);
      other.write(Buffer.alloc(MIB));
      other.end();
      await other.ended;
      expect(bytes).toBe(windows * OPTIONS.streamWindowBytes);
      call.consumed(OPTIONS.streamWindowBytes);
    }
  });

  test.each([4_000, 65_535, MIB])(
    "two calls exchange messages that exceed the server's window of %i bytes",
    async (initialWindowSize) => {
      const connection = await connectTo(echo, { initialWindowSize });
      // A client may use the default window until it has the server's settings.
      await new Promise<void>((answered) => connection.ping(answered));
      const requests = [0, 1, 16_379, 16_380, MIB].map((bytes) => Buffer.alloc(bytes, "abc"));
      const calls = [callOn(connection), callOn(connection)];
      let taken = 0;

      for (const call of calls) {
        for (const request of requests) call.write(request, () => taken++);
        call.end();
      }

      for (const { ended, responses } of calls) {
        expect(await ended).toEqual({ code: status.OK, details: "" });
        expect(responses.map((response, at) => requests[at]?.equals(response))).toEqual(
          requests.map(() => true),
        );
      }
      expect(taken).toBe(2 * requests.length);
    },
  );

  test.each([
    [{ "grpc-status": "5", "grpc-message": "no%20key" }, status.NOT_FOUND, "no key"],
    [{ "grpc-status": "5", "grpc-message": "100%" }, status.NOT_FOUND, "100%"],
    [{ "grpc-status": "99" }, status.UNKNOWN, ""],
    [{ "grpc-status": "" }, status.UNKNOWN, ""],
    [{ ":status": 502 }, status.UNAVAILABLE, expect.stringContaining("502")],
    [{}, status.UNAVAILABLE, expect.any(String)],
  ])("a response with the headers %j ends the call", async (headers, code, details) => {
    const connection = await connectTo((stream) => stream.respond(headers, { endStream: true }));

    expect(await callOn(connection).ended).toEqual({ code, details });
  });

  test("a response that is too large ends only its call", async () => {
    const connection = await connectTo(echo);
    const [large, small] = [callOn(connection), callOn(connection)];

    large.write(Buffer.alloc(OPTIONS.messageBytesMax + 1));
    expect((await large.ended).code).toBe(status.RESOURCE_EXHAUSTED);
    small.write(Buffer.from("small"));
    small.end();

    expect((await small.ended).code).toBe(status.OK);
    expect(small.responses).toEqual([Buffer.from("small")]);
  });
});

describe("with single frames", () => {
  /** A connection whose socket accepts writes only if `isReading`. */
  function openConnection(isReading = true) {
    const sent: Frame[] = [];
    const frames = new FrameReader((frame) => sent.push(frame));
    const socket = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _encoding, done) => {
        frames.push(sent.length === 0 ? chunk.subarray(PREFACE.length) : chunk);
        if (isReading) done();
      },
    });
    const connection = new OutgoingConnection(socket, OPTIONS);
    const receive = (...received: Buffer[]) => socket.emit("data", Buffer.concat(received));
    const dataBytes = (id: number): number =>
      sent
        .filter(({ type, streamId }) => type === DATA && streamId === id)
        .reduce((bytes, { payload }) => bytes + payload.length, 0);
    return { connection, socket, sent, receive, dataBytes };
  }

  const data = (text: string): Buffer =>
    encodeFrame(DATA, { streamId: 1 }, encodeMessage(Buffer.from(text)));

  test("a call sends no more than both windows allow", () => {
    const { connection, receive, dataBytes } = openConnection();

    callOn(connection).write(Buffer.alloc(MIB));
    expect(dataBytes(1)).toBe(INITIAL_WINDOW_BYTES);
    receive(encodeNumberFrame(WINDOW_UPDATE, 1, 300));
    expect(dataBytes(1)).toBe(INITIAL_WINDOW_BYTES);
    receive(encodeNumberFrame(WINDOW_UPDATE, 0, 100));
    expect(dataBytes(1)).toBe(INITIAL_WINDOW_BYTES + 100);
    receive(encodeNumberFrame(WINDOW_UPDATE, 0, MIB));
    expect(dataBytes(1)).toBe(INITIAL_WINDOW_BYTES + 300);
    receive(encodeClientSettings(INITIAL_WINDOW_BYTES + 50));
    expect(dataBytes(1)).toBe(INITIAL_WINDOW_BYTES + 350);
  });

  test("a call with a full window does not delay another one, and its request is not taken", async () => {
    const { connection, receive, dataBytes } = openConnection();
    receive(encodeNumberFrame(WINDOW_UPDATE, 0, MIB));
    let isTaken = false;

    callOn(connection).write(Buffer.alloc(MIB), () => {
      isTaken = true;
    });
    await new Promise<void>((taken) => callOn(connection).write(Buffer.alloc(10), taken));

    expect([dataBytes(3), isTaken]).toEqual([15, false]);
  });

  test("a short request does not wait behind a long one for the connection's window", () => {
    const { connection, receive, dataBytes } = openConnection();
    receive(encodeClientSettings(MIB));
    callOn(connection).write(Buffer.alloc(MIB));
    callOn(connection).write(Buffer.alloc(10));

    receive(encodeNumberFrame(WINDOW_UPDATE, 0, 100));

    expect([dataBytes(1), dataBytes(3)]).toEqual([INITIAL_WINDOW_BYTES + 85, 15]);
  });

  test("a cancelled call resets its stream, ends once and gets no further responses", async () => {
    const { connection, socket, sent, receive, dataBytes } = openConnection();
    const call = callOn(connection);
    const reason = { code: status.DEADLINE_EXCEEDED, details: "too late" };

    receive(data("early"));
    call.cancel(reason);
    receive(data("late"));
    call.write(Buffer.from("late"));
    connection.close();
    await once(socket, "close");

    expect(sent.at(-1)).toMatchObject({ type: RST_STREAM, streamId: 1 });
    expect([call.responses.map(String), call.ends, dataBytes(1)]).toEqual([["early"], [reason], 0]);
  });

  test("a call whose response ends before its requests resets its stream", async () => {
    const { connection, sent, receive } = openConnection();
    const call = callOn(connection);

    receive(encodeFrame(DATA, { streamId: 1, flags: END_STREAM }, Buffer.alloc(0)));
    await call.ended;

    expect(sent.at(-1)).toMatchObject({ type: RST_STREAM, streamId: 1 });
  });

  test("after GOAWAY, earlier calls continue, and the last one closes the socket", async () => {
    const { connection, socket, receive } = openConnection();
    const [earlier, later] = [callOn(connection), callOn(connection)];

    receive(encodeGoaway(1, NO_ERROR), data("still open"));

    const closing = await later.ended;
    expect(closing.code).toBe(status.UNAVAILABLE);
    expect(closing.details).toMatchInlineSnapshot(`"the server is closing the connection"`);
    expect(await callOn(connection).ended).toEqual(closing);
    expect([earlier.responses.map(String), socket.destroyed]).toEqual([["still open"], false]);
    receive(encodeNumberFrame(RST_STREAM, 1, REFUSED_STREAM));
    expect((await earlier.ended).details).toMatchInlineSnapshot(
      `"the server reset the stream with HTTP/2 error 7"`,
    );
    expect(socket.destroyed).toBe(true);
  });

  test.each([
    ["GOAWAY with an error", encodeGoaway(1, INTERNAL_ERROR)],
    ["truncated GOAWAY frame", encodeFrame(GOAWAY, {}, Buffer.alloc(4))],
    ["unexpected server push", encodeFrame(PUSH_PROMISE, { streamId: 1 }, Buffer.alloc(4))],
    [
      "invalid header table index",
      encodeFrame(HEADERS, { streamId: 1, flags: 4 }, Buffer.of(0xfe)),
    ],
    ["invalid frame size", Buffer.from("HTTP/1.1 400 Bad Request\r\n\r\n")],
  ])("the connection closes and ignores later frames: %s", async (_, frame) => {
    const { connection, receive } = openConnection();
    const call = callOn(connection);

    receive(frame, data("later"));

    const { code, details } = await call.ended;
    expect(code).toBe(status.UNAVAILABLE);
    expect(details).toMatchSnapshot();
    expect([call.responses, connection.isClosed]).toEqual([[], true]);
  });

  test("the connection answers pings, but closes if too many answers are unread", async () => {
    const ping = encodeFrame(PING, {}, Buffer.from("12345678"));
    const pings = Array.from({ length: UNSENT_RESPONSES_MAX }, () => ping);
    const [reading, notReading] = [openConnection(true), openConnection(false)];

    for (const { receive } of [reading, notReading]) {
      receive(...pings);
      await new Promise(setImmediate);
      receive(ping);
    }

    expect(reading.sent.at(-1)).toMatchObject({ flags: ACK, payload: Buffer.from("12345678") });
    expect([reading.connection.isClosed, notReading.connection.isClosed]).toEqual([false, true]);
  });
});
