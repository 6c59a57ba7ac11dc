import { connect, connectAdmin, type Holdfast, watchNodes } from "@holdfast/client";
import { expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });

const REJECTED = { code: "INVALID_ARGUMENT", outcome: "not-applied", retryable: false };
const PUT = { kind: "put", key: "k", value: "w" } as const;
const CALL = { timeoutMs: 5000 };
const BOTH = { prefix: "k", to: "l" };

/** Each call with the subject of its error. The build fails if the compiler accepts one of them. */
const MISTAKES: readonly (readonly [string, (store: Holdfast) => unknown])[] = [
  // @ts-expect-error
  ["prefix", (store) => store.delete(BOTH)],
  // @ts-expect-error
  ["prefix", (store) => store.range({ prefix: "k", from: "k1" })],
  // @ts-expect-error
  ["prefix", (store) => store.watch(BOTH)],
  // @ts-expect-error
  ["prefix", (store) => store.txn({ then: [{ kind: "delete", keys: BOTH }] })],
  // @ts-expect-error
  ["prefix", (store) => store.txn({ compare: [{ key: BOTH, version: 1 }], then: [PUT] })],
  // @ts-expect-error
  ["until", (store) => store.delete({ from: "a", until: "b" })],
  // @ts-expect-error
  ["from", (store) => store.delete({ to: "l" })],
  // @ts-expect-error
  ["limit", (store) => store.delete({ prefix: "k" }, { limit: 1 })],
  // @ts-expect-error
  ["object", (store) => store.delete("k", "l")],
  // @ts-expect-error
  ["object", (store) => store.get("k", null)],
  // @ts-expect-error
  ["AbortSignal", (store) => store.put("k", "w", AbortSignal.abort())],
  // @ts-expect-error
  ["signal", (store) => store.put("k", "w", { signal: new AbortController() })],
  // @ts-expect-error
  ["expires", (store) => store.put("k", "w", { expires: 5 })],
  // @ts-expect-error
  ["keepLease", (store) => store.put("k", "w", { lease: 1n, keepLease: true })],
  // @ts-expect-error
  ["lease", (store) => store.put("k", "w", { lease: null })],
  // @ts-expect-error
  ["priority", (store) => store.put("k", "w", { priority: "high" })],
  // @ts-expect-error
  ["timeoutMs", (store) => store.put("k", "w", { timeoutMs: "5000" })],
  // @ts-expect-error
  ["serializable", (store) => store.get("k", { serializable: "yes" })],
  // @ts-expect-error
  ["order", (store) => store.range({ prefix: "k" }, { order: "desc" })],
  // @ts-expect-error
  ["compares", (store) => store.txn({ compares: [{ key: "k", version: 0 }], then: [PUT] })],
  // @ts-expect-error
  ["array", (store) => store.txn({ then: PUT })],
  // @ts-expect-error
  ["kind", (store) => store.txn({ then: [PUT, { kind: "remove", keys: "l" }] })],
  // @ts-expect-error
  ["kind", (store) => store.txn({ then: [PUT, undefined] })],
  // @ts-expect-error
  ["revision", (store) => store.txn({ else: [{ kind: "get", key: "k", revision: 1 }] })],
  // @ts-expect-error
  ["otherwise", (store) => store.txn({ then: [{ kind: "txn", otherwise: [PUT] }] })],
  // @ts-expect-error
  ["modRevision", (store) => store.txn({ compare: [{ key: "k" }], then: [PUT] })],
  // @ts-expect-error
  ["not-equal", (store) => store.txn({ compare: [{ key: "k", is: "!=", value: "v" }] })],
  // @ts-expect-error
  ["version", (store) => store.txn({ compare: [{ key: "k", value: "v", version: undefined }] })],
  // @ts-expect-error
  ["compare", (store) => store.txn({ then: [PUT] }, { compare: [] })],
  // @ts-expect-error
  ["physical", (store) => store.compact(1, { physical: true })],
  // @ts-expect-error
  ["only", (store) => store.watch("k", { only: "deletes" })],
  // @ts-expect-error
  ["revision", (store) => watchNodes(store.endpoints, "k", { revision: 1 }).close()],
  // @ts-expect-error
  ["ttl", (store) => store.lease({ ttl: 5 })],
  // @ts-expect-error
  ["ttlSeconds", (store) => store.renewLease(1n, { ttlSeconds: 5 })],
  // @ts-expect-error
  ["keepKeys", (store) => store.revokeLease(1n, { keepKeys: true })],
  // @ts-expect-error
  ["keepKeys", async (store) => (await store.lease()).revoke({ keepKeys: true })],
  // @ts-expect-error
  ["wait", (store) => store.lock("lock", { wait: false })],
  // @ts-expect-error
  ["name", (store) => store.campaign("post", "me", { name: "other" })],
  // @ts-expect-error
  ["revision", (store) => store.leader("post", { revision: 1 })],
  // @ts-expect-error
  ["from", (store) => store.observe("post", { from: 1 })],
  // @ts-expect-error
  ["timeout", (store) => store.status({ timeout: 1 })],
  // @ts-expect-error
  ["address", () => connect({ hosts: "127.0.0.1:1" })],
  // @ts-expect-error
  ["username", (store) => connect(store.endpoints, { username: "root" })],
  // @ts-expect-error
  ["token", (store) => connect(store.endpoints, { user: "a", password: "b", token: "c" })],
  // @ts-expect-error
  ["caFile", (store) => connect(store.endpoints, { tls: { caFile: "ca.pem" } })],
  // @ts-expect-error
  ["windows", (store) => connect(store.endpoints, { limits: { windows: 1 } })],
  // @ts-expect-error
  ["ssl", (store) => connectAdmin(store.endpoints, { ssl: true })],
  [
    "isLearner",
    async (store) => {
      using admin = connectAdmin(store.endpoints);
      // @ts-expect-error
      await admin.change({ kind: "add", name: "n", peerAddress: "[::1]:1", isLearner: true }, CALL);
    },
  ],
];

test.each(MISTAKES)("mistake %# changes nothing, and its error explains %j", async (_, call) => {
  await using store = await cluster().connect();
  const { revision } = await store.put("k", "v");

  const called = (async () => void (await call(store)))();

  await expect(called).rejects.toMatchObject(REJECTED);
  await expect(called).rejects.toThrowErrorMatchingSnapshot();
  expect((await store.range("k")).revision).toBe(revision);
});

test.each([
  { callTimeoutMs: 0 },
  { limits: { window: 0 } },
  { limits: { backoffMs: { min: 9, max: 1 } } },
])("connect() rejects %j", async (options) => {
  await expect(cluster().connect(options)).rejects.toMatchObject(REJECTED);
});

test("an error does not repeat a password or a key of the wrong type", async () => {
  for (const options of [{ user: "a", password: 4711 }, { tls: "4711" }]) {
    await expect(cluster().connect(options as never)).rejects.toMatchObject({
      ...REJECTED,
      message: expect.not.stringContaining("4711"),
    });
  }
});

test("an option that is undefined has its default", async () => {
  await using store = await cluster().connect({ limits: { window: undefined } } as never);

  await store.put("default", "v", { lease: undefined, timeoutMs: undefined } as never);

  expect((await store.get("default"))?.lease).toBe(0n);
});

test("every field of a comparison must match", async () => {
  await using store = await cluster().connect();
  const { revision } = await store.put("k", "v");
  const matches = async (value: string, modRevision: number) =>
    (await store.txn({ compare: [{ key: "k", value, modRevision }] })).succeeded;

  expect(await matches("v", revision)).toBe(true);
  expect(await matches("v", 999_999)).toBe(false);
  expect(await matches("w", revision)).toBe(false);
});

test("a Buffer as a prefix selects its keys and stays as it is", async () => {
  await using store = await cluster().connect();
  await Promise.all(["app/1", "app/2", "app0"].map((key) => store.put(key, "v")));
  const prefix = Buffer.from("app/");

  expect((await store.range({ prefix })).count).toBe(2);
  expect((await store.delete({ prefix })).deleted).toBe(2);
  expect(prefix.toString()).toBe("app/");
});

test("an election shares no bytes with its caller", async () => {
  await using store = await cluster().connect();
  const [name, value] = [Buffer.from("reused"), Buffer.from("me")];
  const campaign = store.campaign(name, value);
  const leaders = store.observe(name);
  name.fill("x");
  value.fill("x");
  const leadership = await campaign;
  leadership.key.fill(1);

  expect((await store.leader("reused"))?.text()).toBe("me");
  await leadership.proclaim("still me");
  expect((await leaders.next()).value?.text()).toBe("still me");
});
