import { once } from "node:events";
import { type ClientHttp2Stream, connect as connectHttp2 } from "node:http2";
import { connect, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { type MethodDefinition, type ServiceDefinition, status } from "@grpc/grpc-js";
import { RESPONSE_MEMORY_LIMITS } from "@holdfast/api";
import { BytePool } from "@holdfast/base";
import { encodeMessage } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { encodeQueries, type Operation, pointQuery } from "@holdfast/protocol/commands";
import { expect, onTestFinished, test } from "vitest";
import { createSharedLimits } from "../../src/client-port/shared-limits.ts";
import { RawWebSocket } from "../http/raw-web-socket.ts";
import type { EdgeOptions } from "../open-edge.ts";
import { bytes, openEdge } from "../open-edge.ts";
import {
  commands,
  inSession,
  put,
  resultsOf,
  SESSION,
  started,
  valuesOf,
} from "../session/session-call.ts";

const VALUE = Buffer.alloc(1_000_000, "x");
/** More than the operating system buffers for a client that does not read. */
const ALL = { key: bytes("G"), range_end: bytes("H") };
const VALUES = 16;
/** A large response that the gRPC client of the tests accepts. */
const THREE = { ...ALL, limit: 3 };
const ONE_AT_A_TIME = { ...RESPONSE_MEMORY_LIMITS, reservedBytesMax: 1 };

async function withValues(options: EdgeOptions) {
  const edge = await openEdge(options);
  for (let at = 0; at < VALUES; at++) await edge.kv("Put", { key: bytes(`G${at}`), value: VALUE });
  return edge;
}

function messageOf(service: string, method: string, request: object): Buffer {
  const definition = (CLIENT_DEFINITION[service] as ServiceDefinition)[method];
  return encodeMessage((definition as MethodDefinition<object, object>).requestSerialize(request));
}

/** Opens a call on a connection of its own. It reads nothing. */
function openCall(target: string, path: string): ClientHttp2Stream {
  const session = connectHttp2(`http://${target}`).on("error", () => undefined);
  onTestFinished(() => session.destroy());
  const headers = { ":method": "POST", ":path": path, "content-type": "application/grpc" };
  return session.request(headers).on("error", () => undefined);
}

function post(target: string, path: string, body: string, length = body.length): Socket {
  const [host, port] = target.split(":");
  const socket = connect(Number(port), host as string).on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  socket.write(
    `POST ${path} HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${length}\r\n\r\n${body}`,
  );
  return socket;
}

/** Reads on, to notice the end. */
async function untilClosed(stream: Duplex): Promise<void> {
  if (!stream.destroyed) await new Promise((closed) => stream.once("close", closed).resume());
}

/**
 * Each function resolves when the node has begun to send a response of which the client reads no
 * more.
 */
const STALLED_READERS = {
  gRPC: async (target: string) => {
    const call = openCall(target, "/etcdserverpb.KV/Range");
    call.end(messageOf("etcdserverpb.KV", "Range", ALL));
    await once(call, "response");
    return call;
  },
  JSON: async (target: string) => {
    const socket = post(target, "/v3/kv/range", '{"key":"Rw==","range_end":"SA=="}');
    await once(socket, "readable");
    return socket;
  },
  SDK: async (target: string) => {
    const call = openCall(target, "/holdfast.v1.Session/Open");
    const queries = encodeQueries([{ ...pointQuery(ALL.key), rangeEnd: ALL.range_end }]);
    const start = { protocol: 1, session_id: SESSION };
    for (const frame of [{ start }, { request: { read_id: 1, queries } }]) {
      call.write(messageOf("holdfast.v1.Session", "Open", frame));
    }
    await expect.poll(() => call.read(0) ?? call.readableLength).toBeGreaterThan(10_000);
    return call;
  },
};
const READERS = Object.entries(STALLED_READERS);

test.each(READERS)(
  "an unread %s answer keeps its memory until its client leaves",
  async (_, stall) => {
    const { kv, target } = await withValues({ answerLimits: { ...ONE_AT_A_TIME, waitingMax: 0 } });
    const stalled = await stall(target);

    await expect(kv("Range", THREE)).rejects.toMatchObject({
      code: status.RESOURCE_EXHAUSTED,
      details: "etcdserver: too many requests",
    });
    expect((await kv("Range", { key: bytes("G0") })).kvs).toHaveLength(1);

    stalled.destroy();
    await expect.poll(() => kv("Range", THREE), { timeout: 10_000 }).toHaveProperty("more", true);
  },
);

test.each(READERS)("a stalled %s reader does not block other large reads", async (_, stall) => {
  const { kv, target } = await withValues({ answerLimits: { ...ONE_AT_A_TIME, sendMs: 0 } });
  const stalled = await stall(target);

  expect((await kv("Range", THREE)).kvs).toHaveLength(3);

  await untilClosed(stalled);
});

test("concurrent large reads of all protocols take turns and are complete", async () => {
  const { kv, url, session } = await withValues({ answerLimits: ONE_AT_A_TIME });
  const json = async (): Promise<number> => {
    const body = '{"key":"Rw==","range_end":"SA==","limit":3}';
    const response = await fetch(`${url}/v3/kv/range`, { method: "POST", body });
    return ((await response.json()) as { readonly kvs: unknown[] }).kvs.length;
  };
  const grpc = async (): Promise<number> => (await kv("Range", THREE)).kvs.length;
  const txn = async (): Promise<number> =>
    (await kv("Txn", { success: [{ request_range: THREE }] })).responses[0].response_range.kvs
      .length;
  const sdk = async (): Promise<number> => {
    const stream = await started(session());
    const queries = encodeQueries(["G0", "G1", "G2"].map((key) => pointQuery(bytes(key))));
    stream.send({ request: { read_id: 7, queries } });
    const reply = await stream.next();
    expect(reply.read_results?.read_id).toBe("7");
    return valuesOf(reply).filter((value) => value === VALUE.toString()).length;
  };

  const reads = [json, grpc, txn, sdk];
  const counts = await Promise.all([...reads, ...reads].map((read) => read()));

  expect(counts).toEqual(new Array(8).fill(3));
});

test.each(READERS)(
  "a %s client above the limit of unread responses is disconnected",
  async (_, stall) => {
    const responses = new BytePool(20_000_000);
    const { target } = await withValues({ shared: { ...createSharedLimits(), responses } });
    const stalled = await stall(target);

    responses.open(() => undefined).resize(8_000_000);

    await untilClosed(stalled);
  },
);

test("the large result of a write arrives whole on a session stream", async () => {
  const { kv, session } = await openEdge();
  await kv("Put", { key: bytes("a"), value: VALUE });
  const stream = await inSession(session());

  stream.send({
    request: { commands: commands(2, { ...put("a", ""), prevKv: true } as Operation) },
  });

  const reply = await stream.next();
  expect(reply.results?.first_sequence).toBe("2");
  const [result] = resultsOf(reply);
  expect(result?.kind === "put" && VALUE.equals(result.prevKv?.value as Uint8Array)).toBe(true);
});

const PART = " ".repeat(1_000_000);

/** Each function sends half a request, and resolves when the node has rejected it. */
const STALLED_SENDERS = {
  gRPC: async (target: string) => {
    const call = openCall(target, "/etcdserverpb.KV/Put");
    call.write(encodeMessage(Buffer.alloc(2 * PART.length)).subarray(0, PART.length));
    const [headers] = await once(call, "response");
    expect(headers["grpc-status"]).toBe(String(status.RESOURCE_EXHAUSTED));
  },
  JSON: async (target: string) => {
    const [data] = await once(post(target, "/v3/kv/put", PART, 2 * PART.length), "data");
    expect(String(data)).toMatch(/^HTTP\/1.1 429/);
  },
  "JSON stream": async (target: string) => {
    const socket = post(target, "/v3/watch", `{${PART}`, 2 * PART.length);
    await untilClosed(socket);
  },
  WebSocket: async (target: string) => {
    const client = new RawWebSocket(target, "/v3/watch");
    await client.waitFor("101 Switching Protocols");
    client.send(`{${PART}`);
    await untilClosed(client.socket);
  },
};

test.each(Object.entries(STALLED_SENDERS))(
  "an incomplete %s request above the node's limit is rejected, and smaller ones are served",
  async (_, stall) => {
    const requests = new BytePool(PART.length / 2);
    const { kv, target } = await openEdge({ shared: { ...createSharedLimits(), requests } });

    await stall(target);

    for (const key of ["a", "b"])
      await kv("Put", { key: bytes(key), value: Buffer.alloc(400_000) });
  },
);

test("the pings of a WebSocket do not count as an incomplete request", async () => {
  const requests = new BytePool(1_000);
  const { target } = await openEdge({ shared: { ...createSharedLimits(), requests } });
  const client = new RawWebSocket(target, "/v3/watch");
  await client.waitFor("101 Switching Protocols");

  for (let at = 0; at < 20; at++) {
    const text = `ping ${at}`.padEnd(100, ".");
    const head = Uint8Array.of(0x89, 0x80 | text.length, 0, 0, 0, 0);
    client.socket.write(Buffer.concat([head, Buffer.from(text)]));
    await client.waitFor(text);
  }

  client.send('{"create_request":{"key":"YQ=="}}');
  await client.waitFor('"created":true');
});

test("a JSON response counts with its own size", async () => {
  const responses = new BytePool(400_000);
  const { kv, url } = await openEdge({ shared: { ...createSharedLimits(), responses } });
  await kv("Put", { key: bytes("a"), value: Buffer.alloc(300_000) });

  const response = await fetch(`${url}/v3/kv/range`, { method: "POST", body: '{"key":"YQ=="}' });

  expect(await response.json()).toHaveProperty("kvs.0.value.length", 400_000);
});
