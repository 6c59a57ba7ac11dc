import { EventEmitter } from "node:events";
import { status } from "@grpc/grpc-js";
import { silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { RpcMetrics } from "./rpc-metrics.ts";

const PUT = { service: "etcdserverpb.KV", method: "Put", type: "unary" } as const;

test("calls are in flight from their start to their end and then counted by code", () => {
  const rpcMetrics = new RpcMetrics(silentLogger);
  const puts = rpcMetrics.method(PUT);

  puts.started();
  puts.started();
  puts.ended(status.UNAVAILABLE);

  expect(puts.inFlight).toBe(1);
  expect(rpcMetrics.inFlight()).toBe(1);
  expect(puts.handled(status.UNAVAILABLE)).toBe(1);
  expect(puts.handled(status.OK)).toBe(0);
});

test("a code that gRPC does not know is counted as unknown", () => {
  const puts = new RpcMetrics(silentLogger).method(PUT);

  puts.started();
  puts.ended(99 as status);

  expect(puts.handled(status.UNKNOWN)).toBe(1);
});

test("each message of a stream is counted, and one message of each other call", () => {
  const rpcMetrics = new RpcMetrics(silentLogger);
  const watches = rpcMetrics.method({ ...PUT, method: "Watch", type: "bidi_stream" });
  const puts = rpcMetrics.method(PUT);
  const stream = new EventEmitter();

  puts.started();
  watches.streamStarted(stream);
  for (let message = 0; message < 3; message++) stream.emit("data");

  expect(puts.receivedMessages).toBe(1);
  expect(watches.receivedMessages).toBe(3);
});

test("idle resolves with the last call of any method, and at once when there is none", async () => {
  const rpcMetrics = new RpcMetrics(silentLogger);
  const puts = rpcMetrics.method(PUT);
  const ranges = rpcMetrics.method({ ...PUT, method: "Range" });
  await rpcMetrics.idle();
  puts.started();
  ranges.started();
  let idle = false;
  const waiting = rpcMetrics.idle().then(() => {
    idle = true;
  });

  puts.ended(status.OK);
  await Promise.resolve();
  expect(idle).toBe(false);
  ranges.ended(status.OK);
  await waiting;

  expect(idle).toBe(true);
});
