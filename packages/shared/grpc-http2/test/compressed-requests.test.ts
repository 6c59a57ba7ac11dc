import { gzipSync } from "node:zlib";
import { type ServiceDefinition, status, type UntypedServiceImplementation } from "@grpc/grpc-js";
import { BytePool } from "@holdfast/base";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { expect, onTestFinished, test } from "vitest";
import type { StreamCall } from "../src/calls.ts";
import { END_STREAM, type Frame, HEADERS } from "../src/http2/frames.ts";
import { TransferBudget } from "../src/limits/transfer-budget.ts";
import { KV, openServer, withPrefix } from "./http2-server.ts";
import { data, decodeHeaders, headers, RawClient } from "./raw-client.ts";

const TURN_BYTES = 100_000;
const WATCH = "etcdserverpb.Watch/Watch";
const GZIP = ["grpc-encoding", "gzip"];
const NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];

/**
 * A server whose handlers record each request, with the event-loop iteration in which it arrived.
 */
async function openRecorder({ memoryBytes = 1e9, isPaused = false } = {}) {
  const shared = {
    requests: new BytePool(memoryBytes),
    anonymous: new BytePool(Number.POSITIVE_INFINITY),
    users: new BytePool(Number.POSITIVE_INFINITY),
    turns: new TransferBudget(1),
    responses: new BytePool(1e9),
    reads: new TransferBudget(TURN_BYTES),
    writes: new TransferBudget(TURN_BYTES),
  };
  const { server, port, encode } = await openServer({ shared });
  let iteration = 0;
  const count = (): void => {
    iteration++;
    counting = setImmediate(count);
  };
  let counting = setImmediate(count);
  onTestFinished(() => clearImmediate(counting));
  const numbers: unknown[] = [];
  const iterations = new Set<number>();
  const record = (key: Buffer): void => {
    numbers.push(key[0]);
    iterations.add(iteration);
  };
  const calls: StreamCall[] = [];
  const handlers = {
    Range: (call: { request: { key: Buffer } }, answer: (failure: null, range: object) => void) => {
      record(call.request.key);
      answer(null, {});
    },
    Watch: (call: StreamCall) => {
      calls.push(call);
      call.on("data", ({ create_request }) => record(create_request.key));
      call.on("end", () => call.end());
      if (isPaused) call.pause();
    },
  } as unknown as UntypedServiceImplementation;
  for (const name of [KV, "etcdserverpb.Watch"]) {
    server.addService(CLIENT_DEFINITION[name] as ServiceDefinition, handlers);
  }
  const compressed = (method: string, request: object): Buffer =>
    withPrefix(gzipSync(encode(method, request).subarray(5)), 1);
  return {
    client: new RawClient(port),
    port,
    numbers,
    iterations,
    calls,
    range: (at: number) => compressed(`${KV}/Range`, { key: Buffer.alloc(TURN_BYTES, at) }),
    watch: (at: number) =>
      compressed(WATCH, { create_request: { key: Buffer.alloc(TURN_BYTES, at) } }),
  };
}

async function statusOf(client: RawClient, id: number): Promise<number> {
  const isLast = ({ type, flags, streamId }: Frame): boolean =>
    type === HEADERS && streamId === id && (flags & END_STREAM) !== 0;
  const list = decodeHeaders(await client.frame(isLast));
  return Number(list[list.indexOf("grpc-status") + 1]);
}

test("compressed calls that arrive together run in order, in separate iterations", async () => {
  const { client, range, numbers, iterations } = await openRecorder();

  client.send(
    ...NUMBERS.flatMap((at) => [
      headers(2 * at + 1, `${KV}/Range`, GZIP),
      data(2 * at + 1, range(at)),
    ]),
  );

  expect(await statusOf(client, 15)).toBe(status.OK);
  expect(numbers).toEqual(NUMBERS);
  expect(iterations.size).toBe(NUMBERS.length);
  // The server reads the connection again.
  await client.synchronize();
});

test.each([7, 200, 16_384])(
  "compressed requests of a stream in frames of %i bytes keep their order, before its end",
  async (size) => {
    const { client, watch, numbers, iterations } = await openRecorder();
    const all = Buffer.concat(NUMBERS.map(watch));
    const frames: Buffer[] = [];
    for (let at = 0; at < all.length; at += size) {
      frames.push(data(1, all.subarray(at, at + size), at + size < all.length ? 0 : END_STREAM));
    }

    client.send(headers(1, WATCH, GZIP), ...frames);

    expect(await statusOf(client, 1)).toBe(status.OK);
    expect(numbers).toEqual(NUMBERS);
    expect(iterations.size).toBe(NUMBERS.length);
  },
);

test("connections share the limit of an iteration", async () => {
  const { port, range, iterations } = await openRecorder();
  const clients = NUMBERS.map(() => new RawClient(port));
  await Promise.all(clients.map((client) => client.synchronize()));

  for (const client of clients) client.send(headers(1, `${KV}/Range`, GZIP), data(1, range(0)));

  for (const client of clients) expect(await statusOf(client, 1)).toBe(status.OK);
  expect(iterations.size).toBe(NUMBERS.length);
});

test("decompressed requests count as memory until the handler reads them", async () => {
  const options = { memoryBytes: 3.5 * TURN_BYTES, isPaused: true };
  const { client, watch, calls, numbers } = await openRecorder(options);
  const three = Buffer.concat([0, 1, 2].map(watch));

  client.send(headers(1, WATCH, GZIP), data(1, three, 0));
  await client.synchronize();
  calls[0]?.resume();
  client.send(headers(3, WATCH, GZIP), data(3, three, 0));
  await client.synchronize();
  expect(numbers).toEqual([0, 1, 2]);
  expect(calls.map(({ cancelled }) => cancelled)).toEqual([false, false]);

  client.send(data(3, watch(3), 0));
  expect(await statusOf(client, 3)).toBe(status.RESOURCE_EXHAUSTED);
  expect(calls.map(({ cancelled }) => cancelled)).toEqual([false, true]);
});
