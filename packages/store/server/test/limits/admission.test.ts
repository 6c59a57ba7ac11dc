import { status } from "@grpc/grpc-js";
import { ADMISSION_LIMITS } from "@holdfast/api";
import { expect, test } from "vitest";
import { bytes, openEdge } from "../open-edge.ts";

const DAY_MS = 86_400_000;
const LIMITS = { ...ADMISSION_LIMITS, inFlightMax: 1, waitingMax: 1 };

/**
 * A node that serves one request at a time and lets one wait. A client takes both slots until
 * there is a leader.
 */
async function fullNode() {
  const node = await openEdge({ admissionLimits: LIMITS });
  const put = (key: string) => node.kv("Put", { key: bytes(key), value: bytes("value") });
  await put("first");
  node.replica.loseLeader();
  const taken = [put("served"), put("waits")];
  // The node receives the calls of one connection in order.
  await expect(put("rejected")).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
  return { ...node, put, taken };
}

test("a request beyond the limit is rejected with a delay for the retry, and has no effect", async () => {
  const { kv, put, replica, taken } = await fullNode();

  const rejected = await put("rejected").catch((failure: unknown) => failure);
  expect(rejected).toMatchObject({
    code: status.RESOURCE_EXHAUSTED,
    details: "etcdserver: too many requests",
  });
  const { metadata } = rejected as { readonly metadata: { get(name: string): unknown[] } };
  expect(metadata.get("grpc-retry-pushback-ms")).toEqual([String(ADMISSION_LIMITS.waitMs)]);

  replica.regainLeader();
  await Promise.all(taken);
  const { kvs } = await kv("Range", { key: bytes("a"), range_end: bytes("z"), keys_only: true });
  expect(kvs.map(({ key }: { readonly key: Buffer }) => key.toString())).toEqual([
    "first",
    "served",
    "waits",
  ]);
});

test("a JSON request may have a priority, and is rejected in the same way", async () => {
  const { url, replica, taken } = await fullNode();

  const rejected = await fetch(`${url}/v3/kv/put`, {
    method: "POST",
    headers: { "Grpc-Metadata-Holdfast-Priority": "background" },
    body: '{"key":"YQ=="}',
  });

  expect(rejected.status).toBe(429);
  expect(await rejected.json()).toMatchObject({ message: "etcdserver: too many requests" });
  replica.regainLeader();
  await Promise.all(taken);
});

test("a node serves critical requests while it rejects others, and reports its degradation level", async () => {
  const { kv, put, replica, taken, admin, url } = await fullNode();
  const level = async () => {
    const metrics = await (await fetch(`${url}/metrics`)).text();
    const { degradation_level } = await admin("DescribeNode", {});
    return [degradation_level, Number(/^holdfast_degradation_level (.*)$/m.exec(metrics)?.[1])];
  };
  const urgent = kv(
    "Put",
    { key: bytes("urgent") },
    { metadata: { "holdfast-priority": "critical" } },
  );
  await expect(put("rejected")).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
  expect(await level()).toEqual([2, 2]);

  replica.regainLeader();
  await Promise.all([...taken, urgent]);
  const { count } = await kv("Range", { key: bytes("urgent"), count_only: true });
  expect(count).toBe("1");
});

test("a put whose client left while it waited is never applied", async () => {
  const { kv, replica } = await openEdge({ admissionLimits: LIMITS });
  const put = (key: string, signal?: AbortSignal) =>
    kv("Put", { key: bytes(key) }, signal === undefined ? {} : { signal });
  await put("first");
  replica.loseLeader();
  const served = put("served");
  const controller = new AbortController();
  const givenUp = put("gone", controller.signal);
  await expect(put("rejected")).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
  controller.abort();
  await expect(givenUp).rejects.toMatchObject({ code: status.CANCELLED });
  // When the node has answered a later request, it has received the cancellation.
  await expect(put("rejected")).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });

  replica.regainLeader();
  await served;

  const { count } = await kv("Range", { key: bytes("gone"), count_only: true });
  expect(count).toBe("0");
});

// Timers of Node.js have 32 bits: a server that used one for the deadline would end calls of 30 and
// 80 days at once.
test.each([24, 30, 50, 80, 3_650])(
  "a put with a deadline in %i days waits for a leader and is applied once",
  async (days) => {
    const { kv, replica } = await openEdge();
    const put = (key: string, timeoutMs: number) => kv("Put", { key: bytes(key) }, { timeoutMs });
    replica.loseLeader();
    const patient = put("patient", days * DAY_MS);
    // The node receives the calls of one connection in order.
    await kv("Range", { key: bytes("patient"), serializable: true });
    await expect(put("hasty", 20)).rejects.toMatchObject({ code: status.DEADLINE_EXCEEDED });

    replica.regainLeader();
    await patient;

    const { kvs } = await kv("Range", { key: bytes("patient") });
    expect(kvs).toMatchObject([{ version: "1" }]);
  },
);
