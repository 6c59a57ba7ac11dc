// Serves a node's handlers through Holdfast's HTTP/2 server and through grpc-js, and compares what
// a client sees.
import { compressionAlgorithms } from "@grpc/grpc-js";
import { describe, expect, test } from "vitest";
import { RECEIVE_BYTES_MAX } from "../src/client-port/shared-limits.ts";
import { type Observation, type ObservedNode, openObservedNode } from "./observed-node.ts";
import { bytes } from "./open-edge.ts";
import { commands, OPEN, put, queries, SESSION } from "./session/session-call.ts";

type Scenario = (node: ObservedNode) => Promise<unknown>;

const key = bytes("k");
const ALL = { key: bytes("\0"), range_end: bytes("\0") };
const WATCH = { create_request: ALL };
const PATIENCE = { timeout: 20_000, interval: 10 };

function observeBoth(scenario: Scenario) {
  const observe = async (server: "holdfast" | "grpc-js") => {
    const node = await openObservedNode(server);
    await scenario(node);
    return node.observations();
  };
  return Promise.all([observe("holdfast"), observe("grpc-js")]);
}

/**
 * `codes` are the statuses of the calls. They show that the scenario does not fail in the same way
 * on both servers.
 */
async function expectSame(codes: string, scenario: Scenario): Promise<readonly Observation[]> {
  const [own, reference] = await observeBoth(scenario);
  expect(own).toEqual(reference);
  expect(own.map(({ code }) => code).join(" ")).toBe(codes);
  return own;
}

/** A put whose encoding has this size, which must be near the limit. */
function putOfSize(size: number): object {
  return { key, value: Buffer.alloc(size - 7) };
}

describe("unary calls", () => {
  test("responses", () =>
    expectSame("OK OK OK OK OK OK OK", async ({ call }) => {
      await call("Lease/LeaseGrant", { ID: 7, TTL: 60 });
      await call("KV/Put", { key, value: bytes("1"), lease: 7 });
      await call("KV/Txn", { success: [{ request_put: { key, prev_kv: true } }] });
      await call("KV/Range", ALL);
      await call("KV/DeleteRange", { key, prev_kv: true });
      await call("Cluster/MemberList", {});
      await call("Health/Check", {});
    }));

  test("errors", () =>
    expectSame(
      "INVALID_ARGUMENT OUT_OF_RANGE NOT_FOUND NOT_FOUND UNIMPLEMENTED INTERNAL",
      async ({ call }) => {
        await call("KV/Put", {});
        await call("KV/Range", { key, revision: 99 });
        await call("Lease/LeaseRevoke", { ID: 7 });
        await call("Health/Check", { service: "100% über" });
        await call("KV/Put", { key }, { path: "/etcdserverpb.KV/Missing" });
        await call("KV/Put", Buffer.of(0x0a, 5));
      },
    ));

  test("trailers of an error", async () => {
    const [seen] = await expectSame("UNAVAILABLE", ({ call }) => call("Admin/MoveLeader", {}));

    expect(seen?.trailers).toMatchObject({ "holdfast-code": ["NO_LEADER"] });
  });

  test.each(["gzip", "deflate"] as const)("a request with %s", async (name) => {
    await expectSame("OK OK", async ({ call }) => {
      const channel = { "grpc.default_compression_algorithm": compressionAlgorithms[name] };
      await call("KV/Put", { key, value: Buffer.alloc(50_000, "abc") }, { channel });
      await call("KV/Range", { key });
    });
  });
});

describe("metadata", () => {
  test("a call that requires a leader, among other metadata", () =>
    expectSame("UNAVAILABLE", ({ call, replica }) => {
      replica.loseLeader();
      const metadata = { "a-bin": Buffer.of(0, 255), b: "x".repeat(4_000), hasleader: "true" };
      return call("KV/Put", { key }, { metadata });
    }));

  test("tokens", () =>
    expectSame("OK INVALID_ARGUMENT UNAUTHENTICATED UNAUTHENTICATED", async ({ call, auth }) => {
      const root = { name: "root", password: "secret" };
      await auth("UserAdd", root);
      await auth("UserGrantRole", { user: "root", role: "root" });
      await auth("AuthEnable", {});
      const { token } = await auth("Authenticate", root);
      await call("KV/Put", { key }, { metadata: { token } });
      await call("KV/Put", { key });
      await call("KV/Put", { key }, { metadata: { token: "wrong" } });
      await call("Maintenance/Snapshot", {}, { metadata: { token: "wrong" } });
    }));
});

describe("streams", () => {
  test("a stream of responses, and one that fails at once", () =>
    expectSame("OK OUT_OF_RANGE", async ({ call, kv }) => {
      for (const name of "abc")
        await kv("Put", { key: bytes(name), value: Buffer.alloc(700_000, name) });
      await call("KV/RangeStream", ALL);
      await call("KV/RangeStream", { key, revision: 99 });
    }));

  test("a stream in both directions that the client ends", async () => {
    const [, seen] = await expectSame("OK OK", async ({ call, open }) => {
      await call("Lease/LeaseGrant", { ID: 7, TTL: 60 });
      const renewals = open("Lease/LeaseKeepAlive");
      for (let count = 0; count < 100; count++) renewals.send({ ID: 7 });
      await renewals.finish();
    });

    expect(seen?.responses).toHaveLength(100);
  });

  test("a watch that the node ends after an event", () =>
    expectSame("UNAVAILABLE", async ({ open, kv, edge }) => {
      const watch = open("Watch/Watch").send(WATCH);
      await watch.received(1);
      await kv("Put", { key });
      await watch.received(2);
      edge.endStreams();
    }));

  test("a session of the SDK with a large response", () =>
    expectSame("OK", async ({ open }) => {
      const session = open("Session/Open");
      await session.send({ start: { protocol: 1, session_id: SESSION } }).received(1);
      const batch = commands(1, OPEN, put("k", "v".repeat(500_000)));
      await session.send({ request: { commands: batch } }).received(2);
      await session.send({ request: { read_id: 1, queries: queries("k") } }).received(3);
      await session.finish();
    }));
});

describe("deadlines and cancellation", () => {
  /** Takes a lock, and returns a request that has to wait for it. */
  async function takeLock({ call, kv }: ObservedNode) {
    for (const ID of [1, 2]) await call("Lease/LeaseGrant", { ID, TTL: 60 });
    await call("Lock/Lock", { name: key, lease: 1 });
    const claims = async () => Number((await kv("Range", ALL)).count);
    const untilClaims = (count: number) => expect.poll(claims, PATIENCE).toBe(count);
    return { request: { name: key, lease: 2 }, untilClaims };
  }

  test("a cancelled call leaves the queue of a lock", () =>
    expectSame("OK OK OK CANCELLED", async (node) => {
      const { request, untilClaims } = await takeLock(node);
      const waiting = node.open("Lock/Lock").send(request);
      void waiting.finish();
      await untilClaims(2);
      waiting.cancel();
      await untilClaims(1);
    }));

  test("a cancelled watch ends on the node", () =>
    expectSame("CANCELLED", async ({ open, edge }) => {
      const metrics = () => edge.metrics.text();
      const watch = open("Watch/Watch").send(WATCH);
      await watch.received(1);
      await expect.poll(metrics, PATIENCE).toMatch(/watcher_total 1$/m);
      watch.cancel();
      await expect.poll(metrics, PATIENCE).toMatch(/watcher_total 0$/m);
    }));

  test("a call within its deadline, and a stream that reaches it", () =>
    expectSame("OK DEADLINE_EXCEEDED", async ({ call, open }) => {
      await call("KV/Put", { key }, { timeoutMs: 3_600_000 });
      await open("Lease/LeaseKeepAlive", { timeoutMs: 100 }).ended;
    }));

  test("if a client ignores its own deadline, a stream ends and a write times out", () =>
    expectSame("DEADLINE_EXCEEDED", async ({ open, kv, replica }) => {
      const metadata = { "grpc-timeout": "100m" };
      await open("Lease/LeaseKeepAlive", { metadata }).ended;
      replica.loseLeader();
      await expect(kv("Put", { key }, { metadata })).rejects.toThrow("request timed out");
      replica.regainLeader();
    }));
});

describe("sizes", () => {
  test("messages around the sizes of a frame and of a window", () =>
    expectSame(Array(12).fill("OK").join(" "), async ({ call }) => {
      for (const size of [0, 16_350, 16_384, 65_500, 65_536, 1_500_000]) {
        await call("KV/Put", { key, value: Buffer.alloc(size, "abcdefg") });
        await call("KV/Range", { key });
      }
    }));

  test("the handler gets a request at the limit, but no larger one", () =>
    expectSame("INVALID_ARGUMENT RESOURCE_EXHAUSTED RESOURCE_EXHAUSTED", async ({ call }) => {
      await call("KV/Put", putOfSize(RECEIVE_BYTES_MAX));
      await call("KV/Put", putOfSize(RECEIVE_BYTES_MAX + 1));
      const channel = { "grpc.default_compression_algorithm": compressionAlgorithms.gzip };
      await call("KV/Put", putOfSize(RECEIVE_BYTES_MAX + 1), { channel });
    }));
});

test.each<{ what: string; scenario: Scenario; own: object; reference: object }>([
  {
    what: "a unary call without a request",
    scenario: ({ open }) => open("KV/Put").finish(),
    own: { code: "INTERNAL" },
    reference: { code: "UNIMPLEMENTED" },
  },
  {
    what: "a unary call with two requests",
    scenario: ({ open }) => open("KV/Put").send({ key }).send({ key }).finish(),
    own: { code: "INTERNAL" },
    reference: { code: "UNIMPLEMENTED" },
  },
  {
    what: "a stream without responses has headers",
    scenario: ({ open }) => open("Lease/LeaseKeepAlive").finish(),
    own: { code: "OK", headers: expect.anything() },
    reference: { code: "OK", headers: undefined },
  },
  {
    what: "a method that needs no login takes only small requests",
    scenario: ({ call }) => call("Health/Check", { service: "x".repeat(20_000) }),
    own: { code: "INVALID_ARGUMENT" },
    reference: { code: "NOT_FOUND" },
  },
])("known difference: $what", async ({ scenario, own, reference }) => {
  const firstCalls = (await observeBoth(scenario)).map(([first]) => first);

  expect(firstCalls).toMatchObject([own, reference]);
});
