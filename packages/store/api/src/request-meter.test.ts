import { SeededRandom, silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { EMBEDDED_CLIENT as client } from "./measured-request.ts";
import { RequestMeter } from "./request-meter.ts";

test("the load counts operations, weights the average duration by them, and starts at 0 after each reading", () => {
  const time = { now: 0 };
  const clock = { now: () => time.now, timer: () => () => undefined };
  const random = new SeededRandom(1);
  const meter = new RequestMeter(clock, random, silentLogger, 300);
  const end = (at: number, kind: "read" | "write" | undefined, count: number): void => {
    time.now = at;
    meter.ended({ since: 0 }, kind, count, undefined, () => ({
      method: "test",
      client,
      keyOf: () => "k",
    }));
  };

  end(10, "read", 1);
  end(10, "write", 3);
  end(50, "write", 1);
  end(9_000, undefined, 1);

  expect(meter.takeLoad()).toEqual({ reads: 1, writes: 4, readMs: 10, writeMs: 20, slowestMs: 50 });
  expect(meter.takeLoad()).toEqual({ reads: 0, writes: 0, readMs: 0, writeMs: 0, slowestMs: 0 });
  expect(meter.slow.count).toBe(1);
});

test("the node's meter counts the slow requests of a keyspace", () => {
  const clock = { now: () => 300, timer: () => () => undefined };
  const newMeter = () => new RequestMeter(clock, new SeededRandom(1), silentLogger, 300);
  const [node, shop] = [newMeter(), newMeter()];
  shop.ofNode = node;
  const describe = () => ({ method: "test", client, keyOf: () => "k" });

  shop.ended({ since: 0 }, "write", 1, undefined, describe);
  shop.ended({ since: 0 }, undefined, 1, undefined, describe);
  shop.ended({ since: 1 }, "write", 1, undefined, describe);

  expect(node.slow.count).toBe(2);
});
