// Requirements of HTTP/2 and gRPC that h2spec does not test, and that common clients never need.
import { once } from "node:events";
import {
  type ClientHttp2Stream,
  connect as connectHttp2,
  createServer,
  type ServerHttp2Stream,
} from "node:http2";
import { type AddressInfo, connect } from "node:net";
import { status } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import type { CallStatus } from "../src/calls.ts";
import { encodeFrame, GOAWAY, PUSH_PROMISE } from "../src/http2/frames.ts";
import { OutgoingConnection } from "../src/outgoing/outgoing-connection.ts";
import { HOST, KV, openServer, request, withPrefix } from "./http2-server.ts";
import { headers, RawClient } from "./raw-client.ts";

const WATCH = "etcdserverpb.Watch/Watch";
const RANGE = { key: Buffer.from("key"), limit: 1 };

/** Resolves with the headers and trailers of a response. */
async function headersOf(stream: ClientHttp2Stream): Promise<Record<string, unknown>> {
  const received = {};
  for (const event of ["response", "trailers"])
    stream.on(event, (fields) => Object.assign(received, fields));
  await once(stream.resume(), "close");
  return received;
}

test.each([0, 4_095])("a client with a header table of %d bytes is served", async (bytes) => {
  const { port, encode } = await openServer();
  const session = connectHttp2(`http://${HOST}:${port}`, { settings: { headerTableSize: bytes } });
  onTestFinished(() => session.destroy());
  session.on("error", () => undefined);

  const response = headersOf(request(session, `${KV}/Range`).end(encode(`${KV}/Range`, RANGE)));

  expect(await response).toMatchObject({ "grpc-status": "0" });
});

test("a server without a header table can be called", async () => {
  const server = createServer({ settings: { headerTableSize: 0 } });
  server.on("stream", (stream: ServerHttp2Stream) =>
    stream.respond({ "grpc-status": 0 }, { endStream: true }),
  );
  await once(server.listen(0, HOST), "listening");
  const socket = connect((server.address() as AddressInfo).port, HOST);
  const options = { authority: HOST, streamWindowBytes: 65_535, messageBytesMax: 100 };
  const connection = new OutgoingConnection(socket, options);
  onTestFinished(() => {
    connection.close();
    server.close();
  });
  // The setting applies once the client has acknowledged it.
  await new Promise<void>((resolve) => connection.ping(resolve));

  const end = await new Promise<CallStatus>((ended) =>
    connection.call(`/${KV}/Range`, { received: () => undefined, ended }).end(),
  );

  expect(end).toMatchObject({ code: status.OK });
});

test("a call with another method than POST is rejected, and its handler does not run", async () => {
  const { open, encode, served } = await openServer();
  const stream = request(open(), `${KV}/Range`, { ":method": "PUT" });

  const response = await headersOf(stream.end(encode(`${KV}/Range`, RANGE)));

  expect(response).toMatchObject({
    ":status": 405,
    allow: "POST",
    "grpc-status": String(status.INTERNAL),
  });
  expect(served).toEqual([]);
});

test("the server ends a stream at its deadline, and cancels the handler", async () => {
  const { open, cancelled } = await openServer();
  const session = open();
  // Longer than the longest timer of Node.js.
  const lasting = request(session, WATCH, { "grpc-timeout": "1000H" });
  const since = performance.now();

  const response = await headersOf(request(session, WATCH, { "grpc-timeout": "50m" }));

  expect(performance.now() - since).toBeGreaterThanOrEqual(49);
  expect(response).toMatchObject({ "grpc-status": String(status.DEADLINE_EXCEEDED) });
  expect(cancelled).toEqual(["Watch"]);
  expect(await headersOf(lasting.end())).toMatchObject({ "grpc-status": "0" });
});

test("the rejection of an unknown compression lists the known ones", async () => {
  const { open } = await openServer();
  const stream = request(open(), `${KV}/Range`, { "grpc-encoding": "snappy" });

  const response = await headersOf(stream.end(withPrefix(Buffer.from("x"), 1)));

  expect(response).toMatchObject({
    "grpc-status": String(status.UNIMPLEMENTED),
    "grpc-accept-encoding": "identity,gzip,deflate",
  });
});

test("a second GOAWAY does not name a stream that the first one has excluded", async () => {
  const { port, server } = await openServer();
  const client = new RawClient(port);
  client.send(headers(1, WATCH));
  await client.synchronize();
  void server.close();
  const first = await client.frame(({ type }) => type === GOAWAY);

  client.send(headers(3, WATCH), encodeFrame(PUSH_PROMISE, { streamId: 1 }, Buffer.alloc(4)));

  const second = await client.frame((frame) => frame.type === GOAWAY && frame !== first);
  expect([first, second].map(({ payload }) => payload.readUInt32BE())).toEqual([1, 1]);
});
