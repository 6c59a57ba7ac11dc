import { once } from "node:events";
import type { ClientHttp2Stream } from "node:http2";
import { connect } from "node:net";
import { setImmediate } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { status } from "@grpc/grpc-js";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  ACK,
  DATA,
  END_STREAM,
  encodeFrame,
  type Frame,
  HEADERS,
  PING,
  SETTINGS,
  WINDOW_UPDATE,
} from "../src/http2/frames.ts";
import { PING_ACK_DELAY_MS } from "../src/http2/ping-acks.ts";
import { REJECTED_PAUSE_MS } from "../src/limits/read-pause.ts";
import { HOST, KV, MESSAGE_BYTES_MAX, openServer, request, withPrefix } from "./http2-server.ts";
import { data, headers, RawClient } from "./raw-client.ts";

/**
 * All data of a response, and its status: from the trailers, or from the headers if there is no
 * data.
 */
async function responseTo(stream: ClientHttp2Stream) {
  const data: Buffer[] = [];
  let headers: Record<string, unknown> = {};
  stream.on("response", (received) => {
    headers = { ...headers, ...received };
  });
  stream.on("trailers", (received) => {
    headers = { ...headers, ...received };
  });
  stream.on("data", (chunk: Buffer) => data.push(chunk));
  stream.on("error", () => undefined);
  await once(stream, "close");
  return { bytes: Buffer.concat(data), code: Number(headers["grpc-status"]), headers };
}

test.each([
  ["fits into a frame", 100, 65_535],
  ["needs many frames", 300_000, 65_535],
  ["has to wait for a window of a few bytes", 1_000, 16],
])("a response that %s arrives whole", async (_, size, window) => {
  const { open, encode } = await openServer();
  const session = open(window);
  const ranges = ["a", "b", "c"].map((key) => {
    const stream = request(session, `${KV}/Range`);
    stream.end(encode(`${KV}/Range`, { key: Buffer.from(key), limit: size }));
    return responseTo(stream);
  });

  for (const [at, { bytes, code }] of (await Promise.all(ranges)).entries()) {
    expect(code).toBe(status.OK);
    expect(bytes.readUInt32BE(1)).toBe(bytes.length - 5);
    expect(bytes.includes(Buffer.alloc(size, "abc"[at]))).toBe(true);
  }
});

test("a request of the largest size arrives in pieces, and a larger one is rejected by its prefix", async () => {
  const { open, encode } = await openServer();
  const session = open();
  const whole = request(session, `${KV}/Range`);
  whole.end(encode(`${KV}/Range`, { key: Buffer.alloc(MESSAGE_BYTES_MAX - 7), limit: 1 }));
  const tooLarge = request(session, `${KV}/Range`);
  tooLarge.write(withPrefix(Buffer.alloc(MESSAGE_BYTES_MAX + 1)).subarray(0, 5));

  const codes = (await Promise.all([whole, tooLarge].map(responseTo))).map(({ code }) => code);
  expect(codes).toEqual([status.OK, status.RESOURCE_EXHAUSTED]);
});

test("the prefix of a large request opens the window for all of it", async () => {
  const { port } = await openServer();
  const client = new RawClient(port);
  const message = withPrefix(Buffer.alloc(MESSAGE_BYTES_MAX));

  client.send(
    headers(1, `${KV}/Range`),
    encodeFrame(DATA, { streamId: 1 }, message.subarray(0, 5)),
  );

  const update = await client.frame(
    ({ type, streamId }) => type === WINDOW_UPDATE && streamId === 1,
  );
  expect(65_535 + update.payload.readUInt32BE()).toBe(message.length);
});

/** Fixes the random part of pauses after rejections: 0.5 to 1.5 times their average length. */
function withPausesOf(times: number): void {
  const random = vi.spyOn(Math, "random").mockReturnValue(times - 0.5);
  onTestFinished(() => random.mockRestore());
}

test("after a rejection for overload, the node does not read the client for a while, but does read others", async () => {
  let rejected = 0;
  const { open, encode } = await openServer({}, () => rejected++ === 0);
  withPausesOf(1.5);
  const [flooding, quiet] = [open(), open()];
  const range = (session: typeof quiet) => {
    const stream = request(session, `${KV}/Range`);
    stream.end(encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 1 }));
    return responseTo(stream);
  };
  const since = performance.now();
  expect(await range(flooding)).toMatchObject({ code: status.RESOURCE_EXHAUSTED });

  const later = range(flooding);
  const first = await Promise.race([
    later.then(() => "flooding"),
    range(quiet).then(() => "quiet"),
  ]);

  expect(first).toBe("quiet");
  expect(await later).toMatchObject({ code: status.OK });
  expect(performance.now() - since).toBeGreaterThanOrEqual(1.5 * REJECTED_PAUSE_MS - 5);
});

test("a client that has sent much when a call is rejected is read completely before the pause", async () => {
  const { port } = await openServer({}, () => true);
  const client = new RawClient(port);
  await client.synchronize();
  const calls = 100;
  const since = performance.now();
  for (let count = 0; count < calls; count++) {
    client.send(headers(1 + 2 * count, `${KV}/Put`), data(1 + 2 * count, Buffer.alloc(16_000)));
  }

  await client.frame(({ streamId }) => streamId === 2 * calls - 1);

  // With a pause after each 64 KiB, this would take about 25 s.
  expect(performance.now() - since).toBeLessThan(40 * REJECTED_PAUSE_MS);
});

test("calls that arrive one by one during the pause after a rejection are all rejected when it ends", async () => {
  const { port } = await openServer({}, () => true);
  const client = new RawClient(port);
  await client.synchronize();
  client.send(headers(1, `${KV}/Put`), data(1, Buffer.alloc(100)));
  await client.frame(({ streamId }) => streamId === 1);
  const calls = 20;
  const since = performance.now();
  for (let count = 1; count <= calls; count++) {
    client.send(headers(1 + 2 * count, `${KV}/Put`), data(1 + 2 * count, Buffer.alloc(100)));
    // The server, which runs in this process, reads each call before the next one is sent.
    for (let turn = 0; turn < 5; turn++) await setImmediate();
  }

  await client.frame(({ streamId }) => streamId === 1 + 2 * calls);

  // With a pause after each call, this would take about 20 s.
  expect(performance.now() - since).toBeLessThan(20 * REJECTED_PAUSE_MS);
});

test("the pauses of a client with an open request stream, such as lease renewals, stay short", async () => {
  withPausesOf(1);
  const { port } = await openServer({}, (path) => path.endsWith("Put"));
  const client = new RawClient(port);
  client.send(headers(1, "etcdserverpb.Watch/Watch"));
  await client.synchronize();
  const calls = 7;
  const since = performance.now();

  for (let id = 3; id <= 1 + 2 * calls; id += 2) {
    client.send(headers(id, `${KV}/Put`), data(id, Buffer.alloc(100)));
    await client.frame(({ streamId }) => streamId === id);
  }

  // With pauses that double, this would take 4.75 s.
  expect(performance.now() - since).toBeLessThan(2 * (calls - 1) * REJECTED_PAUSE_MS);
});

test("pings are answered together after a while", async () => {
  const { port } = await openServer();
  const client = new RawClient(port);
  await client.synchronize();
  const since = performance.now();

  for (const id of ["first   ", "second  "]) client.send(encodeFrame(PING, {}, Buffer.from(id)));
  await client.frame(
    ({ type, payload }) => type === PING && payload.equals(Buffer.from("second  ")),
  );

  expect(performance.now() - since).toBeGreaterThanOrEqual(PING_ACK_DELAY_MS - 5);
  const pings = client.received.filter(({ type }) => type === PING);
  expect(pings.slice(-2).map(({ payload }) => payload.toString())).toEqual([
    "first   ",
    "second  ",
  ]);
});

test("pings are answered at once while a response waits for the client's window", async () => {
  const { port, encode } = await openServer();
  const client = new RawClient(port);
  const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 100_000 });
  client.send(headers(1, `${KV}/Range`), data(1, range));
  await client.frame(({ type }) => type === DATA);
  const isAck = ({ type, flags }: Frame) => type === SETTINGS && flags === ACK;
  client.received.length = 0;

  client.send(encodeFrame(PING, {}, Buffer.alloc(8)), encodeFrame(SETTINGS, {}, Buffer.alloc(0)));
  await client.frame(isAck);

  const responses = client.received.filter((frame) => frame.type === PING || isAck(frame));
  expect(responses.map(({ type }) => type)).toEqual([PING, SETTINGS]);
});

test("compressed requests are read, and those that would grow too large are rejected", async () => {
  const { open, encode } = await openServer();
  const session = open();
  const compressed = async (message: Buffer, encoding: string) => {
    const stream = request(session, `${KV}/Range`, { "grpc-encoding": encoding });
    stream.end(withPrefix(message, 1));
    return responseTo(stream);
  };
  const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 5 }).subarray(5);

  expect((await compressed(gzipSync(range), "gzip")).bytes.includes("keyke")).toBe(true);
  const codes = [
    await compressed(gzipSync(Buffer.alloc(MESSAGE_BYTES_MAX + 1)), "gzip"),
    await compressed(range, "gzip"),
    await compressed(range, "snappy"),
  ].map(({ code }) => code);
  expect(codes).toEqual([status.RESOURCE_EXHAUSTED, status.INTERNAL, status.UNIMPLEMENTED]);
});

test("a stream answers its requests in order, and ends when the client ends it", async () => {
  const { open, encode } = await openServer();
  const stream = request(open(), "etcdserverpb.Watch/Watch");
  const requests = Array.from({ length: 1_000 }, (_, at) =>
    encode("etcdserverpb.Watch/Watch", { cancel_request: { watch_id: at + 1 } }),
  );
  // The pieces do not match the messages.
  const all = Buffer.concat(requests);
  for (let at = 0; at < all.length; at += 7) stream.write(all.subarray(at, at + 7));
  stream.end();

  const { bytes, code } = await responseTo(stream);

  expect(code).toBe(status.OK);
  const ids: number[] = [];
  for (let at = 0; at < bytes.length; at += 5 + bytes.readUInt32BE(at + 1)) {
    const id = bytes.subarray(at + 6, at + 5 + bytes.readUInt32BE(at + 1));
    ids.push(((id[0] ?? 0) & 0x7f) + ((id[1] ?? 0) << 7));
  }
  expect(ids).toEqual(requests.map((_, at) => at + 1));
});

test("responses of a stream that follow each other share frames", async () => {
  const { port, encode } = await openServer();
  const client = new RawClient(port);
  const path = "etcdserverpb.Watch/Watch";
  const requests = Array.from({ length: 4_000 }, () =>
    encode(path, { cancel_request: { watch_id: 1 } }),
  );
  const all = Buffer.concat(requests);
  const parts = [all.subarray(0, 16_384), all.subarray(16_384, 32_768), all.subarray(32_768)];
  client.send(headers(1, path), ...parts.map((part) => data(1, part, 0)), data(1, Buffer.alloc(0)));

  await client.frame(({ type, flags }) => type === HEADERS && (flags & END_STREAM) !== 0);

  const frames = client.received.filter(({ type }) => type === DATA);
  expect(frames.length).toBeLessThan(100);
  const bytes = Buffer.concat(frames.map(({ payload }) => payload));
  expect(bytes).toEqual(Buffer.concat(requests.map(() => withPrefix(Buffer.of(0x10, 1)))));
});

test("a handler learns that its client has cancelled the call or left", async () => {
  const { open, encode, cancelled, putArrived } = await openServer();
  const session = open();
  const streams = [1, 2].map(() => {
    const stream = request(session, `${KV}/Put`);
    stream.end(encode(`${KV}/Put`, { key: Buffer.from("key") }));
    stream.on("error", () => undefined);
    return stream;
  });
  await putArrived;

  streams[0]?.close(8);
  await expect.poll(() => cancelled).toHaveLength(1);
  session.destroy();
  await expect.poll(() => cancelled).toHaveLength(2);
});

test("a drain answers open calls, rejects new ones, and then closes the connection", async () => {
  const { open, encode, server } = await openServer();
  const session = open();
  const stream = request(session, "etcdserverpb.Watch/Watch");
  const message = encode("etcdserverpb.Watch/Watch", { cancel_request: { watch_id: 1 } });
  stream.write(message);
  await once(stream, "response");
  const goaway = once(session, "goaway");

  const closed = server.close();
  await goaway;
  stream.end(message);

  const { code, bytes } = await responseTo(stream);
  expect(code).toBe(status.OK);
  expect(bytes).toHaveLength(2 * 7);
  await once(session, "close");
  await closed;
});

test.each([
  ["an unknown method", { ":path": "/etcdserverpb.KV/None" }, { code: status.UNIMPLEMENTED }],
  ["another type", { "content-type": "text/plain" }, { headers: { ":status": 415 } }],
])("a request for %s is rejected", async (_, headers, expected) => {
  const { open } = await openServer();
  const stream = request(open(), `${KV}/Range`, headers);
  stream.end();

  expect(await responseTo(stream)).toMatchObject(expected);
});

describe("a client that breaks the protocol gets a GOAWAY with the reason, and is disconnected", () => {
  const PREFACE = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0", "latin1");
  const GOAWAY = 7;

  test.each([
    ["DATA on an idle stream", "000001 00 01 00000001 00", 1],
    ["a frame that is too large", "004001 00 00 00000001", 6],
    ["a header index that no table has", "000001 01 05 00000001 ff", 9],
    [
      "a header block that another frame interrupts",
      "000000 01 00 00000001 000000 04 00 00000000",
      1,
    ],
    [
      "a header block in many frames",
      `000000 01 00 00000001 ${"000000 09 00 00000001".repeat(16)}`,
      11,
    ],
    ["a CONTINUATION of nothing", "000000 09 04 00000001", 1],
    ["a stream with an even number", "000000 01 05 00000002", 1],
    ["a window that is too large", "000004 08 00 00000000 7fffffff", 3],
    ["a window that does not grow", "000004 08 00 00000000 00000000", 1],
    ["settings that are cut off", "000005 04 00 00000000 0000000000", 6],
    ["a push", "000000 05 04 00000001", 1],
    ["a PRIORITY of a stream that depends on itself", "000005 02 00 00000001 0000000100", 1],
    ["HEADERS of a stream that depends on itself", "000005 01 25 00000001 0000000100", 1],
  ])("%s", async (_, hex, code) => {
    const { port } = await openServer();
    const socket = connect(port, HOST);
    onTestFinished(() => void socket.destroy());
    const received: Buffer[] = [];
    socket.on("data", (chunk: Buffer) => received.push(chunk));
    socket.write(Buffer.concat([PREFACE, Buffer.from(hex.replaceAll(" ", ""), "hex")]));
    await once(socket, "end");

    const frames = Buffer.concat(received);
    let at = 0;
    while (frames[at + 3] !== GOAWAY) at += 9 + frames.readUIntBE(at, 3);
    expect(frames.readUInt32BE(at + 13)).toBe(code);
  });
});
