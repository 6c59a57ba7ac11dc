import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:http2";
import { status } from "@grpc/grpc-js";
import { encodeMessage } from "@holdfast/grpc-server";
import { expect, onTestFinished, test } from "vitest";
import { bytes, openEdge } from "./open-edge.ts";

/** The client runs in this process too, and the machine may be busy. In one step, each of these requests took 60 ms or more. */
const ITERATION_MS_MAX = 20;
const SCHEDSTAT = "/proc/thread-self/schedstat";
const timed = test.skipIf(!existsSync(SCHEDSTAT));

/** The CPU time of this thread. That of the process includes the threads of the compiler and the garbage collector. */
function threadMs(): number {
  // Makes Linux update the time.
  process.cpuUsage();
  return Number.parseInt(readFileSync(SCHEDSTAT, "latin1"), 10) / 1e6;
}

/** Returns the longest iteration of the best of three runs, because cold code or a garbage collection may lengthen one. */
async function longestMs(work: () => Promise<void>): Promise<number> {
  const runs: number[] = [];
  while (runs.length < 3) {
    let longest = 0;
    let since = threadMs();
    const measure = (): void => {
      const now = threadMs();
      longest = Math.max(longest, now - since);
      since = now;
    };
    const timer = setInterval(measure, 1);
    await work().finally(() => clearInterval(timer));
    measure();
    runs.push(longest);
  }
  return Math.min(...runs);
}

function times<Item>(length: number, item: (at: number) => Item): Item[] {
  return Array.from({ length }, (_, at) => item(at));
}

const key = "YQ==";
const TOO_MANY = "etcdserver: too many operations in txn request";
/** The node decodes all of it, and then refuses the empty operation. The replica of this test would apply it in one step. */
const NESTED_TXN = {
  failure: times(63, () => ({
    request_txn: {
      compare: times(63, () => ({ key, target: "MOD", mod_revision: "7" })),
      success: times(63, () => ({ request_range: { key, limit: 1 } })),
    },
  })),
  success: [{}],
};

timed.each([
  ["40,000 comparisons", "txn", { compare: times(40_000, () => ({ key })) }, TOO_MANY],
  ["16,000 comparisons", "txn", { compare: times(16_000, () => ({ key })) }, TOO_MANY],
  ["8,000 nested parts", "txn", NESTED_TXN, "etcdserver: key not found"],
  [
    "120,000 unknown fields",
    "range",
    { key, ...Object.fromEntries(times(120_000, (at) => [`k${at}`, 1])) },
    '"header"',
  ],
  ["a number of 2,000,000 digits", "range", { key, limit: "1".repeat(2e6) }, "RangeRequest.limit"],
])("a JSON request with %s does not block the event loop", async (_, method, request, expected) => {
  const { url } = await openEdge();
  const body = Buffer.from(JSON.stringify(request));

  const longest = await longestMs(async () => {
    const response = await fetch(`${url}/v3/kv/${method}`, { method: "POST", body });
    expect(await response.text()).toContain(expected);
  });

  expect(longest).toBeLessThan(ITERATION_MS_MAX);
});

timed("a gRPC transaction with 16,000 comparisons does not block the event loop", async () => {
  const { url } = await openEdge();
  const session = connect(url);
  onTestFinished(() => session.destroy());
  const message = encodeMessage(Buffer.alloc(5 * 16_000, Uint8Array.of(0x0a, 3, 0x1a, 1, 0x61)));
  const headers = {
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Txn",
    "content-type": "application/grpc",
  };

  const longest = await longestMs(async () => {
    const response = await new Promise((resolve) => {
      session.request(headers).on("response", resolve).end(message);
    });
    expect(response).toMatchObject({
      "grpc-status": String(status.INVALID_ARGUMENT),
      "grpc-message": encodeURI(TOO_MANY),
    });
  });

  expect(longest).toBeLessThan(ITERATION_MS_MAX);
});

test("a transaction with thousands of operations runs all of them in order", async () => {
  const { kv } = await openEdge();
  const puts = (outer: number) =>
    times(60, (inner) => ({ request_put: { key: bytes(`k${outer}/${inner}`) } }));
  const last = { request_range: { key: bytes("k"), range_end: bytes("l"), count_only: true } };

  const { responses } = await kv("Txn", {
    success: [...times(60, (outer) => ({ request_txn: { success: puts(outer) } })), last],
  });

  expect(responses).toHaveLength(61);
  expect(responses[59].response_txn.responses).toHaveLength(60);
  expect(responses[60].response_range.count).toBe("3600");
});
