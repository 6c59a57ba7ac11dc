import { Socket } from "node:net";
import { PassThrough } from "node:stream";
import type { MethodDefinition, ServerDuplexStream, ServiceDefinition } from "@grpc/grpc-js";
import type { WatchedEvent } from "@holdfast/api";
import { silentLogger } from "@holdfast/base";
import { SystemEventLoop } from "@holdfast/base/node";
import { describeConnection } from "@holdfast/grpc-http2";
import {
  CLIENT_DEFINITION,
  encodeEvent,
  type WireWatchRequest,
  type WireWatchResponse,
} from "@holdfast/protocol";
import { expect, test } from "vitest";
import { CallOutbox } from "../../src/grpc/call-outbox.ts";
import { EventEncoder } from "../../src/grpc/event-encoder.ts";
import { type WatchResponse, WatchResponses } from "../../src/grpc/watch-responses.ts";
import { RpcMetrics } from "../../src/requests/rpc-metrics.ts";

const SERVICE = CLIENT_DEFINITION["etcdserverpb.Watch"] as ServiceDefinition;
const WATCH = SERVICE["Watch"] as MethodDefinition<WireWatchRequest, WireWatchResponse>;
const VALUE = Buffer.alloc(1_000_000);
const COUNT = 40;
const METHOD = { service: "etcdserverpb.Watch", method: "Watch", type: "bidi_stream" } as const;

/** Deletions of 1 MB values, with the previous value. */
const deletions: readonly WatchedEvent[] = Array.from({ length: COUNT }, () => {
  const key = Buffer.from("k");
  const pair = { key, createRevision: 2, modRevision: 2, version: 1, lease: 0n };
  return {
    event: { ...pair, kind: "delete" as const, modRevision: 3, sub: 0, value: new Uint8Array(0) },
    previous: { ...pair, value: VALUE },
  };
});

/**
 * Writes responses, and measures the maximum number of bytes that are encoded in one event-loop
 * iteration.
 */
function opened() {
  let inIteration = 0;
  let maxBytes = 0;
  const counted = <Bytes extends Uint8Array>(bytes: Bytes): Bytes => {
    inIteration += bytes.length;
    maxBytes = Math.max(maxBytes, inIteration);
    return bytes;
  };
  const system = new SystemEventLoop();
  const eventLoop = {
    defer: (task: () => void) => system.defer(task),
    next: async () => {
      await system.next();
      inIteration = 0;
    },
  };
  const encoder = new (class extends EventEncoder {
    readonly #seen = new Set<Buffer>();

    override bytesOf(event: WatchedEvent): Buffer {
      const bytes = super.bytesOf(event);
      if (!this.#seen.has(bytes)) this.#seen.add(counted(bytes));
      return bytes;
    }
  })();
  const call = Object.assign(new PassThrough({ objectMode: true }), {
    connection: describeConnection(new Socket()),
  });
  const outboxAfterRead: number[] = [];
  const outbox = new CallOutbox(
    call as unknown as ServerDuplexStream<WireWatchRequest, WatchResponse>,
    {
      calls: new RpcMetrics(silentLogger).method(METHOD),
      bytesMax: Number.POSITIVE_INFINITY,
      responseRead: () => outboxAfterRead.push(responses.outboxBytes),
    },
  );
  const header = { clusterId: 1, memberId: 1, revision: 3, term: 1 };
  const parts = { headers: { at: () => header }, eventLoop, encoder };
  const responses: WatchResponses = new WatchResponses(
    outbox,
    parts.headers,
    parts.eventLoop,
    parts.encoder,
  );
  const received: WireWatchResponse[] = [];
  call.on("data", (response: WatchResponse) => {
    const bytes = Array.isArray(response)
      ? Buffer.concat(response)
      : WATCH.responseSerialize(response as WireWatchResponse);
    received.push(WATCH.responseDeserialize(counted(bytes)));
  });
  return { responses, call, received, outboxAfterRead, maxBytes: () => maxBytes };
}

test("a response with large events is encoded over several event-loop iterations, and later responses wait", async () => {
  const { responses, received, maxBytes } = opened();

  const whole = { kind: "events", watchId: 0n, revision: 3, events: deletions } as const;
  responses.send({ ...whole, fragment: true, isPart: false });
  responses.send({ kind: "progress", watchId: undefined, revision: 3 });

  await expect.poll(() => received.some(({ events = [] }) => events.length === 0)).toBe(true);
  expect(received.at(-1)?.events ?? []).toHaveLength(0);
  expect(received.flatMap(({ events = [] }) => events)).toHaveLength(COUNT);
  expect(received.slice(0, -1).map(({ fragment }) => fragment ?? false)).toEqual(
    received.slice(0, -1).map((_, at) => at < received.length - 2),
  );
  expect(maxBytes()).toBeLessThan(8 * VALUE.length);
});

test("the outbox is empty when the stream hears that the client has read a large response", async () => {
  const { responses, outboxAfterRead } = opened();
  const events = deletions.slice(0, 3);

  responses.send({
    kind: "events",
    watchId: 0n,
    revision: 3,
    events,
    fragment: false,
    isPart: false,
  });

  await expect.poll(() => outboxAfterRead).toEqual([0]);
});

test("a response that waits behind a large one counts with its keys", () => {
  const { responses } = opened();
  const whole = {
    kind: "events",
    watchId: 0n,
    revision: 3,
    fragment: false,
    isPart: false,
  } as const;
  responses.send({ ...whole, events: deletions.slice(0, 3) });
  const before = responses.outboxBytes;

  responses.send({ ...whole, events: [smallEvent("k".repeat(10_000))] });

  expect(responses.outboxBytes - before).toBeGreaterThan(10_000);
});

test("nothing is sent between the parts of a response, and later responses keep their order", async () => {
  const { responses, received } = opened();
  const part = { kind: "events", watchId: 5n, revision: 3, fragment: true } as const;
  const some = deletions.slice(0, 1);

  responses.send({ ...part, events: some, isPart: true });
  responses.send({ kind: "created", watchId: 6n, revision: 3 });
  responses.send({ kind: "canceled", watchId: 7n, revision: 3 });
  responses.send({ ...part, events: some, isPart: true });
  responses.send({ ...part, events: some, isPart: false });
  responses.send({ kind: "progress", watchId: undefined, revision: 3 });

  await expect.poll(() => received.length).toBe(6);
  const lines = received.map(({ watch_id, created, canceled, fragment, events = [] }) =>
    [watch_id, created && "created", canceled && "canceled", fragment && "part", events.length]
      .filter(Boolean)
      .join(" "),
  );
  expect(lines).toEqual(["5 part 1", "5 part 1", "5 1", "6 created", "7 canceled", "-1"]);
});

test("when a watch ends between the parts of a response, the waiting responses are sent", async () => {
  const { responses, received } = opened();
  const part = { kind: "events", watchId: 5n, revision: 3, fragment: true } as const;

  responses.send({ ...part, events: deletions.slice(0, 1), isPart: true });
  responses.send({ kind: "created", watchId: 6n, revision: 3 });
  responses.send({ kind: "canceled", watchId: 5n, revision: 3 });

  await expect
    .poll(() => received.map(({ watch_id }) => String(watch_id)))
    .toEqual(["5", "5", "6"]);
});

test("the node stops reading a client when 1,024 responses wait behind an incomplete one", () => {
  const { responses, call } = opened();
  const part = { kind: "events", watchId: 5n, revision: 3, fragment: true } as const;
  const some = deletions.slice(0, 1);
  const create = (): void => responses.send({ kind: "created", watchId: 6n, revision: 3 });
  responses.send({ ...part, events: some, isPart: true });
  for (let at = 0; at < 1_023; at++) create();
  expect(call.isPaused()).toBe(false);

  create();

  expect(call.isPaused()).toBe(true);
  responses.send({ ...part, events: some, isPart: false });
  expect(call.isPaused()).toBe(false);
});

test("watches share the bytes of an event, unless only one of them wants the previous pair", () => {
  const encoder = new EventEncoder();
  const [{ event, previous }] = deletions as readonly [WatchedEvent];
  const plain = encoder.bytesOf({ event, previous: undefined });
  const withPrevious = encoder.bytesOf({ event, previous });

  expect(encoder.bytesOf({ event, previous: undefined })).toBe(plain);
  expect(encoder.bytesOf({ event, previous })).toBe(withPrevious);
  expect(withPrevious.length - plain.length).toBeGreaterThan(VALUE.length);
});

test("a response gets its own events after a response with other events", () => {
  const encoder = new EventEncoder();
  const [a, b, c] = ["a", "b", "c"].map((key) => smallEvent(key)) as [
    WatchedEvent,
    WatchedEvent,
    WatchedEvent,
  ];
  const withPrevious = { ...a, previous: b.event };

  for (const events of [[a], [a], [withPrevious], [a], [b], [a, b], [a, c], [b, c], [b]]) {
    const expected = events.map(({ event, previous }) => encodeEvent(event, previous));
    expect(encoder.joined(events)).toEqual(Buffer.concat(expected));
  }
});

test.each([
  { count: 1, isShared: true },
  { count: 2, isShared: false },
])(
  "the encoder keeps only a small response for the next watch: $count MB",
  ({ count, isShared }) => {
    const encoder = new EventEncoder();

    const [first, second] = [1, 2].map(() =>
      encoder.joined(deletions.slice(0, count).map((one) => ({ ...one }))),
    );

    expect(first === second).toBe(isShared);
  },
);

function smallEvent(key: string): WatchedEvent {
  const [{ event }] = deletions as readonly [WatchedEvent];
  return { event: { ...event, key: Buffer.from(key) }, previous: undefined };
}
