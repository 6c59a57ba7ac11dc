import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import {
  ACK,
  DATA,
  END_HEADERS,
  END_STREAM,
  encodeFrame,
  encodeNumberFrame,
  FLOW_CONTROL_ERROR,
  type Frame,
  HEADERS,
  INITIAL_WINDOW_SIZE,
  NO_ERROR,
  PROTOCOL_ERROR,
  RST_STREAM,
  SETTINGS,
  STREAM_CLOSED,
  WINDOW_BYTES_MAX,
  WINDOW_UPDATE,
} from "../src/http2/frames.ts";
import { encodeHeaders } from "../src/http2/header-blocks.ts";
import { KV, MESSAGE_BYTES_MAX, openServer, withPrefix } from "./http2-server.ts";
import { data, decodeHeaders, headers, RawClient } from "./raw-client.ts";

const WATCH = "etcdserverpb.Watch/Watch";
const NOTHING = Buffer.alloc(0);

test.each([
  ["DATA", data(1, NOTHING)],
  [
    "trailers",
    encodeFrame(HEADERS, { streamId: 1, flags: END_HEADERS | END_STREAM }, encodeHeaders([])),
  ],
])("%s after the end of a request do not run it again", async (_, second) => {
  const { port, encode, served, cancelled } = await openServer();
  const client = new RawClient(port);

  client.send(headers(1, `${KV}/Put`), data(1, encode(`${KV}/Put`, {})), second);
  const reset = await client.frame(({ type }) => type === RST_STREAM);

  expect(reset.payload.readUInt32BE()).toBe(STREAM_CLOSED);
  expect(served).toEqual(["Put"]);
  expect(cancelled).toEqual(["Put"]);
});

test("a message that cannot be read ends the call and its handler", async () => {
  const { port, cancelled } = await openServer();
  const client = new RawClient(port);

  client.send(headers(1, WATCH), data(1, withPrefix(Buffer.alloc(3, 0xff)), 0));
  await client.frame(({ type, streamId }) => type === HEADERS && streamId === 1);

  expect(cancelled).toEqual(["Watch"]);
});

test("a client that sends more than a stream's window is stopped, and its other streams continue", async () => {
  const { port, cancelled } = await openServer();
  const client = new RawClient(port);
  const message = withPrefix(Buffer.alloc(0));
  const frame = Buffer.concat(Array.from({ length: 3_000 }, () => message));

  const path = "etcdserverpb.Lease/LeaseKeepAlive";
  client.send(headers(1, path), headers(3, path));
  for (let count = 0; count < 5; count++) client.send(data(1, frame, 0));
  const reset = await client.frame(({ type }) => type === RST_STREAM);
  await client.synchronize();

  expect([reset.streamId, reset.payload.readUInt32BE()]).toEqual([1, FLOW_CONTROL_ERROR]);
  expect(cancelled).toEqual(["LeaseKeepAlive"]);
});

test("a request with another length than its content-length is not served", async () => {
  const { port, encode, served } = await openServer();
  const client = new RawClient(port);
  const message = encode(`${KV}/Range`, { key: Buffer.from("key") });

  for (const [id, length] of [
    [1, message.length + 1],
    [3, message.length],
  ] as const) {
    client.send(
      headers(id, `${KV}/Range`, ["content-length", String(length)]),
      data(id, message.subarray(0, 3), 0),
      data(id, message.subarray(3)),
    );
  }
  const reset = await client.frame(({ type }) => type === RST_STREAM);
  await client.synchronize();

  expect([reset.streamId, reset.payload.readUInt32BE()]).toEqual([1, PROTOCOL_ERROR]);
  expect(served).toEqual(["Range"]);
});

test("the server ignores the rest of a request that it has rejected, and resets streams that the client has ended", async () => {
  const { port } = await openServer();
  const client = new RawClient(port);

  client.send(headers(1, `${KV}/None`), data(1, NOTHING, 0), data(1, NOTHING), data(1, NOTHING));
  await client.synchronize();

  const resets = client.received.filter(({ type }) => type === RST_STREAM);
  expect(resets.map(({ payload }) => payload.readUInt32BE())).toEqual([NO_ERROR, STREAM_CLOSED]);
});

test("trailers that arrive after the end of their call do not end the connection", async () => {
  const { port } = await openServer();
  const client = new RawClient(port);

  client.send(headers(1, `${KV}/None`));
  await client.frame(({ type }) => type === RST_STREAM);
  const trailers = encodeHeaders(["name", "value"]);
  client.send(encodeFrame(HEADERS, { streamId: 1, flags: END_HEADERS | END_STREAM }, trailers));

  await client.synchronize();
});

test("a client that leaves large responses unread gets no further ones until it has read them", async () => {
  const { port, encode, served } = await openServer();
  const client = new RawClient(port);
  const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 17 * 1024 * 1024 });
  for (const id of [1, 3, 5]) client.send(headers(id, `${KV}/Range`), data(id, range));
  await client.synchronize();
  expect(served).toHaveLength(2);

  const settings = Buffer.alloc(6);
  settings.writeUInt16BE(INITIAL_WINDOW_SIZE);
  settings.writeUInt32BE(WINDOW_BYTES_MAX, 2);
  const credit = encodeNumberFrame(WINDOW_UPDATE, 0, WINDOW_BYTES_MAX - 65_535);
  client.send(encodeFrame(SETTINGS, {}, settings), credit);

  for (const id of [1, 3, 5]) {
    await client.frame(
      ({ type, flags, streamId }) =>
        type === HEADERS && streamId === id && (flags & END_STREAM) !== 0,
    );
  }
  expect(served).toHaveLength(3);
});

test("a client that cancels calls with unread responses gets the next ones", async () => {
  const { port, encode, served } = await openServer();
  const client = new RawClient(port);
  const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: 17 * 1024 * 1024 });
  for (const id of [1, 3, 5]) client.send(headers(id, `${KV}/Range`), data(id, range));
  await client.synchronize();
  expect(served).toHaveLength(2);

  client.send(encodeNumberFrame(RST_STREAM, 1, NO_ERROR));
  await client.synchronize();

  expect(served).toHaveLength(3);
});

test("a client with too many unread responses gets no further large ones", async () => {
  const { port, encode } = await openServer({ unreadResponseBytesMax: 500_000 });
  const client = new RawClient(port);
  const deletion = encode(`${KV}/DeleteRange`, { key: Buffer.from("key") });
  const calls = [1, 3, 5, 7, 9, 11, 13].map((id) =>
    Buffer.concat([headers(id, `${KV}/DeleteRange`), data(id, deletion)]),
  );

  client.send(...calls);
  const rejection = await client.frame(
    ({ type, flags }) => type === HEADERS && (flags & END_STREAM) !== 0,
  );

  const list = decodeHeaders(rejection);
  expect(list).toContain(String(status.RESOURCE_EXHAUSTED));
  // The windows took 65,535 bytes of the first responses.
  expect(rejection.streamId).toBe(11);
});

test("if a client sends many incomplete requests, the server rejects some", async () => {
  const { port } = await openServer();
  const client = new RawClient(port);
  const message = withPrefix(Buffer.alloc(MESSAGE_BYTES_MAX));

  // Each stream uses its whole window.
  for (let id = 1; id < 2 * 2_050; id += 2) {
    client.send(headers(id, `${KV}/Range`));
    for (const at of [0, 1, 2, 3]) {
      client.send(data(id, message.subarray(at * 16_383, (at + 1) * 16_383), 0));
    }
    if (id % 100 === 1) await client.synchronize();
  }
  const rejection = await client.frame(({ type, streamId }) => type === HEADERS && streamId > 0);

  const code = decodeHeaders(rejection);
  expect(code).toContain(String(status.RESOURCE_EXHAUSTED));
  expect(rejection.streamId).toBeGreaterThan(2 * 2_040);
});

test.each([1, 2, 3, 4])(
  "responses are whole, and stay within windows that change (seed %i)",
  async (seed) => {
    const { port, encode } = await openServer();
    let state = seed;
    const random = (below: number): number => {
      state = (state * 48_271) % 2_147_483_647;
      return state % below;
    };
    const size = 100_000;
    const ids = [1, 3, 5];
    const received = new Map(ids.map((id) => [id, 0]));
    const streams = new Map(ids.map((id) => [id, 65_535]));
    let connection = 65_535;
    let initial = 65_535;
    // The server applies settings before it acknowledges them, so the larger value counts until
    // then.
    const unacknowledged: number[] = [];
    const excesses: Frame[] = [];
    const client = new RawClient(port, (frame) => {
      const { type, flags, streamId, payload } = frame;
      if (type === SETTINGS && flags === ACK) initial = unacknowledged.shift() ?? initial;
      if (type !== DATA) return;
      const largest = Math.max(initial, ...unacknowledged);
      const window = (streams.get(streamId) ?? 0) - payload.length;
      connection -= payload.length;
      streams.set(streamId, window);
      received.set(streamId, (received.get(streamId) ?? 0) + payload.length);
      if (connection < 0 || window + largest - 65_535 < 0) excesses.push(frame);
    });
    unacknowledged.push(65_535);
    const range = encode(`${KV}/Range`, { key: Buffer.from("key"), limit: size });
    for (const id of ids) client.send(headers(id, `${KV}/Range`), data(id, range));

    const isOver = () => [...received.values()].every((bytes) => bytes > size);
    while (!isOver()) {
      const [id = 1, bytes] = [ids[random(3)], 1 + random(20_000)];
      if (random(4) === 0) {
        const settings = Buffer.alloc(6);
        settings.writeUInt16BE(INITIAL_WINDOW_SIZE);
        settings.writeUInt32BE(random(65_535), 2);
        unacknowledged.push(settings.readUInt32BE(2));
        client.send(encodeFrame(SETTINGS, {}, settings));
      } else if (random(2) === 0) {
        connection += bytes;
        client.send(encodeNumberFrame(WINDOW_UPDATE, 0, bytes));
      } else {
        streams.set(id, (streams.get(id) ?? 0) + bytes);
        client.send(encodeNumberFrame(WINDOW_UPDATE, id, bytes));
      }
      if (random(3) === 0) await client.synchronize();
    }
    await client.synchronize();

    expect(excesses).toEqual([]);
    const ends = client.received.filter(({ type, flags }) => type === HEADERS && (flags & 1) !== 0);
    expect(ends.map(({ streamId }) => streamId).sort()).toEqual(ids);
    expect(new Set(received.values()).size).toBe(1);
  },
);
