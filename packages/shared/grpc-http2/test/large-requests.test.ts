import { BytePool } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { expect, onTestFinished, test, vi } from "vitest";
import { encodeNumberFrame, RST_STREAM, WINDOW_UPDATE } from "../src/http2/frames.ts";
import { LargeRequests } from "../src/limits/large-requests.ts";
import { TransferBudget } from "../src/limits/transfer-budget.ts";
import { KV, openServer, withPrefix } from "./http2-server.ts";
import { data, headers, RawClient } from "./raw-client.ts";

const WATCH = "etcdserverpb.Watch/Watch";
const FRAME_BYTES = 16_384;
/** A request that cancels a watch, with an unknown field of 128 KiB. */
const LARGE = withPrefix(
  Buffer.concat([Buffer.of(0x12, 0, 0x7a, 0x80, 0x80, 0x08), Buffer.alloc(128 * 1024)]),
);

/** Connects to a server that has the memory for one large request. */
async function connected() {
  const [memory, turns] = [() => new BytePool(Infinity), () => new TransferBudget(Infinity)];
  const shared = {
    anonymous: memory(),
    users: memory(),
    requests: memory(),
    responses: memory(),
    turns: turns(),
    reads: turns(),
    writes: turns(),
    large: new LargeRequests(new SystemClock(), 1),
  };
  const client = new RawClient((await openServer({ shared })).port);
  return {
    client,
    begin: (id: number) => client.send(data(id, LARGE.subarray(0, FRAME_BYTES), 0)),
    finish: (id: number) => {
      for (let at = FRAME_BYTES; at < LARGE.length; at += FRAME_BYTES)
        client.send(data(id, LARGE.subarray(at, at + FRAME_BYTES), 0));
    },
    /** Resolves with the streams that got a window for a whole request since the last call. */
    admitted: async () => {
      await client.synchronize();
      return client.received
        .splice(0)
        .filter(
          ({ type, streamId, payload }) =>
            type === WINDOW_UPDATE && streamId > 0 && payload.readUInt32BE() > 4 * FRAME_BYTES,
        )
        .map(({ streamId }) => streamId);
    },
  };
}

test("a large request waits in its client until the one before it has a response or ends", async () => {
  const { client, begin, finish, admitted } = await connected();
  client.send(headers(1, WATCH), headers(3, `${KV}/Put`));

  begin(1);
  begin(3);
  expect(await admitted()).toEqual([1]);

  finish(1);
  begin(1);
  expect(await admitted()).toEqual([3]);

  client.send(encodeNumberFrame(RST_STREAM, 3, 0));
  expect(await admitted()).toEqual([1]);
});

test("a stream whose handler does not read gets no window for another request", async () => {
  const { client, begin, finish, admitted } = await connected();
  client.send(headers(1, "etcdserverpb.Lease/LeaseKeepAlive"));
  begin(1);
  finish(1);
  await admitted();

  client.send(data(1, withPrefix(Buffer.alloc(30_000)).subarray(0, FRAME_BYTES), 0));
  await client.synchronize();

  expect(client.received.filter(({ streamId }) => streamId === 1)).toEqual([]);
});

test("connections take turns, and a stalled request loses its turn after two seconds", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const timer = (ms: number, fire: () => void) => {
    const timeout = setTimeout(fire, ms);
    return () => clearTimeout(timeout);
  };
  const large = new LargeRequests({ now: Date.now, timer }, 1);
  const connections = { a: {}, b: {} };
  const order: string[] = [];
  for (const name of ["a", "a", "a", "b"] as const)
    large.add(connections[name], {}, { bytes: 1, resume: () => order.push(name) });

  vi.advanceTimersByTime(4_000);

  expect(order).toEqual(["a", "a", "b"]);
});
