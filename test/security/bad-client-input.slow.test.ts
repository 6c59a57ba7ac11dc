import { randomFillSync } from "node:crypto";
import type { NodeProcess } from "@holdfast/testkit";
import { afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { grpcRejection, message } from "./grpc-rejection.ts";
import {
  beginningOfCall,
  dial,
  HTTP2_BEGIN,
  PREFACE,
  receivedUntilClosed,
  untilClosed,
} from "./raw-connection.ts";
import { type Baseline, baselineOf, expectUnharmed } from "./unharmed-node.ts";

const cluster = sharedCluster({ nodes: 1 });
/** Length of the part of the HTTP/2 preface that is sent. */
const HALF_OF_PREFACE = 10;
const KV = "/etcdserverpb.KV";
const MEBIBYTE = 1024 * 1024;

let node: NodeProcess;
let baseline: Baseline;
beforeAll(async () => {
  node = cluster().node("n1");
  await using client = await cluster().connect();
  await client.put("key", "value");
});
beforeEach(() => {
  baseline = baselineOf(node);
});
afterEach(() => expectUnharmed(cluster(), node, baseline));

test.each([
  ["garbage", randomFillSync(Buffer.alloc(5_000)), /^(HTTP\/1\.1 400 |$)/],
  ["half an HTTP request line", Buffer.from("GET / HT\r\n\r\n"), /^HTTP\/1\.1 400 /],
  ["a TLS handshake", Buffer.from("16030100c8010000c40303", "hex"), /^HTTP\/1\.1 400 /],
  [
    "an endless HTTP header",
    Buffer.from(`GET / HTTP/1.1\r\nA: ${"a".repeat(70_000)}`),
    /^(HTTP\/1\.1 431 |$)/,
  ],
  [
    "garbage after an HTTP/2 preface",
    Buffer.concat([Buffer.from(PREFACE), Buffer.alloc(400, 0xff)]),
    /^/,
  ],
])("%s is answered or closes the connection", async (_, bytes, response) => {
  const socket = await dial(node.client);
  socket.write(bytes);

  expect(await receivedUntilClosed(socket)).toMatch(response);
});

test("a connection that sends nothing, or one byte at a time, is closed in time", async () => {
  const silent = await dial(node.client);
  const slow = await dial(node.client);
  const ended = Promise.all([receivedUntilClosed(silent), receivedUntilClosed(slow)]);
  // Each request for metrics takes some time, so the bytes arrive separately.
  for (const byte of PREFACE.slice(0, HALF_OF_PREFACE)) {
    slow.write(byte);
    await node.metrics();
  }

  expect(await ended).toEqual(["", ""]);
});

test("unfinished calls do not block other calls, and end with their connection", async () => {
  const sockets = await Promise.all(Array.from({ length: 100 }, () => dial(node.client)));
  for (const [at, socket] of sockets.entries()) {
    const method = ["/Put", "/Range", "/Txn"][at % 3];
    socket.resume();
    socket.write(at % 10 === 0 ? HTTP2_BEGIN : beginningOfCall(`${KV}${method}`));
  }

  await using client = await cluster().connect();
  for (let at = 0; at < 50; at++) await client.put(`beside/${at}`, "unfinished calls");
  // Half of the connections are closed, the others are reset.
  for (const [at, one] of sockets.entries()) at % 2 === 0 ? one.end() : one.resetAndDestroy();
  await Promise.all(sockets.map(untilClosed));
});

const INTERNAL = 13;
const INVALID_ARGUMENT = 3;
const NO_KEY = "etcdserver: key is not provided";
const TOO_MANY = "etcdserver: too many operations in txn request";

test.each([
  ["Put without a key", "/Put", message(), INVALID_ARGUMENT, NO_KEY],
  ["Range without a key", "/Range", message(), INVALID_ARGUMENT, NO_KEY],
  ["DeleteRange without a key", "/DeleteRange", message(), INVALID_ARGUMENT, NO_KEY],
  [
    "Txn with a comparison without a key",
    "/Txn",
    message([1, message()]),
    INVALID_ARGUMENT,
    NO_KEY,
  ],
  [
    "Txn with an empty operation",
    "/Txn",
    message([2, message()]),
    INVALID_ARGUMENT,
    "etcdserver: key not found",
  ],
  [
    "Put above etcd's limit",
    "/Put",
    message([1, "key"], [2, Buffer.alloc(1.6 * MEBIBYTE)]),
    INVALID_ARGUMENT,
    "etcdserver: request is too large",
  ],
  ["Txn with 129 comparisons", "/Txn", comparisons(129), INVALID_ARGUMENT, TOO_MANY],
  ["Txn with 500,000 comparisons", "/Txn", comparisons(500_000), INVALID_ARGUMENT, TOO_MANY],
])("%s is rejected with etcd's message", async (_, method, bytes, code, details) => {
  expect(await grpcRejection(node.client, { path: KV + method, bytes })).toEqual({ code, details });
});

test.each([
  ["Put with an invalid message", "/Put", Buffer.from("0affffffff7f", "hex"), INTERNAL],
  ["Range with an invalid message", "/Range", Buffer.from("12ff", "hex"), INTERNAL],
  ["DeleteRange with an invalid message", "/DeleteRange", Buffer.from("0a0512", "hex"), INTERNAL],
  ["Txn with an invalid message", "/Txn", Buffer.from("0b0c", "hex"), INTERNAL],
  ["Compact with an invalid message", "/Compact", Buffer.from("0aff", "hex"), INTERNAL],
  ["Put above gRPC's limit", "/Put", message([1, "key"], [2, Buffer.alloc(3 * MEBIBYTE)]), 8],
  ["an unknown method", "/Nothing", message(), 12],
])("%s is rejected with a message", async (_, method, bytes, code) => {
  const rejection = await grpcRejection(node.client, { path: KV + method, bytes });

  expect(rejection.code).toBe(code);
  expect(rejection.details).toMatchSnapshot();
});

test("a message with a length of 4 GB, an incomplete one, and one that claims to be compressed are rejected", async () => {
  const announced = { path: `${KV}/Put`, framed: Buffer.from("00ffffffff0102", "hex") };
  const cutOff = { path: `${KV}/Put`, framed: Buffer.from("000000000901", "hex") };
  const packed = { path: `${KV}/Put`, framed: Buffer.from("01000000020102", "hex") };

  expect(await grpcRejection(node.client, announced)).toMatchObject({ code: 8 });
  expect(await grpcRejection(node.client, cutOff)).toMatchObject({ code: INTERNAL });
  expect(await grpcRejection(node.client, packed)).toMatchObject({ code: INTERNAL });
});

test("headers above the size limit are rejected", async () => {
  const headers = { "x-large": "a".repeat(70_000) };

  await expect(
    grpcRejection(node.client, { path: `${KV}/Range`, bytes: message(), headers }),
  ).rejects.toThrow("NGHTTP2_REFUSED_STREAM");
});

const UNAVAILABLE = 14;

test.each([
  ["garbage", Buffer.from("ffffff", "hex"), INTERNAL],
  // An error message in the stream gives the reason; the status makes clients try another node.
  ["a request instead of the start message", message([2, message()]), UNAVAILABLE],
  ["another protocol version", message([1, Buffer.from("0863", "hex")]), UNAVAILABLE],
])("a session that begins with %s ends", async (_, bytes, code) => {
  const end = await grpcRejection(node.client, { path: "/holdfast.v1.Session/Open", bytes });

  expect(end).toMatchObject({ code });
});

/** Returns `count` empty comparisons. */
function comparisons(count: number): Buffer {
  return Buffer.alloc(2 * count, message([1, ""]));
}
