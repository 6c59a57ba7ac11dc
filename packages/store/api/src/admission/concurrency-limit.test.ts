import type { Clock } from "@holdfast/base";
import { expect, test } from "vitest";
import { ADMISSION_LIMITS } from "./admission-limits.ts";
import { ConcurrencyLimit } from "./concurrency-limit.ts";

/** A node that always has as many requests in progress as the limit allows. */
class Node {
  term = 1;
  role: "leader" | "follower" = "follower";
  nowMs = 0;
  readonly limit: ConcurrencyLimit;

  constructor() {
    const clock: Clock = { now: () => this.nowMs, timer: () => () => undefined };
    this.limit = new ConcurrencyLimit(
      { clock, status: () => ({ term: this.term, role: this.role }) },
      { ...ADMISSION_LIMITS, serviceMs: 1_000 },
    );
  }

  /** Serves requests at this rate. */
  serve({ perSecond, forMs }: { readonly perSecond: number; readonly forMs: number }): void {
    for (const end = this.nowMs + forMs; this.nowMs < end; this.nowMs += 1_000 / perSecond) {
      const tookMs = (this.limit.value * 1_000) / perSecond;
      this.limit.reached();
      this.limit.ended(this.nowMs - tookMs, this.nowMs);
    }
  }
}

test("the limit approaches the number of requests that the node serves in a second", () => {
  const node = new Node();

  node.serve({ perSecond: 3_000, forMs: 20_000 });
  expect(node.limit.value).toBeGreaterThan(2_000);
  expect(node.limit.value).toBeLessThan(4_000);

  node.serve({ perSecond: 500, forMs: 20_000 });
  expect(node.limit.value).toBeGreaterThan(350);
  expect(node.limit.value).toBeLessThan(700);
});

test("a leader serves three quarters as many at a time, because its requests need no forwarding", () => {
  const node = new Node();
  node.role = "leader";

  node.serve({ perSecond: 3_000, forMs: 100_000 });

  expect(node.limit.value).toBeGreaterThan(2_100);
  expect(node.limit.value).toBeLessThan(2_500);
});

test("estimates how many requests the node will serve within a second", () => {
  const node = new Node();

  node.serve({ perSecond: 1_000, forMs: 20_000 });

  expect(node.limit.servedWithin(1_000)).toBeGreaterThan(700);
  expect(node.limit.servedWithin(1_000)).toBeLessThan(1_300);
});

test("requests that waited for a new leader do not reduce the limit", () => {
  const node = new Node();
  node.serve({ perSecond: 1_000, forMs: 20_000 });
  const before = node.limit.value;

  node.term++;
  const since = node.nowMs;
  node.nowMs += 4_000;
  for (let at = 0; at < 1_000; at++) node.limit.ended(since, node.nowMs);

  expect(node.limit.value).toBe(before);
});

test("nodes that share the capacity of their cluster get similar shares", () => {
  let nowMs = 0;
  const clock: Clock = { now: () => nowMs, timer: () => () => undefined };
  const nodes = Array.from({ length: 7 }, () => ({
    limit: new ConcurrencyLimit(
      { clock, status: () => ({ term: 1, role: "follower" }) },
      ADMISSION_LIMITS,
    ),
    inFlight: 0,
    served: 0,
  }));
  const queue: { readonly node: (typeof nodes)[number]; readonly since: number }[] = [];
  /**
   * Serves 2,700 requests per second in their order. The nodes from `first` on always have more.
   */
  const serve = (ms: number, first: number): void => {
    for (const end = nowMs + ms; nowMs < end; nowMs += 10) {
      for (const { node, since } of queue.splice(0, 27)) {
        node.inFlight--;
        node.served++;
        node.limit.ended(since, nowMs);
      }
      for (const node of nodes.slice(first)) {
        for (; node.inFlight < node.limit.value; node.inFlight++)
          queue.push({ node, since: nowMs });
        node.limit.reached();
      }
    }
  };

  // At first, only two nodes are overloaded, so they get all.
  serve(10_000, 5);
  serve(15_000, 0);
  for (const node of nodes) node.served = 0;
  serve(10_000, 0);

  const fairShare = 27_000 / nodes.length;
  for (const { served } of nodes) {
    expect(served).toBeGreaterThan(0.6 * fairShare);
    expect(served).toBeLessThan(1.6 * fairShare);
  }
});
