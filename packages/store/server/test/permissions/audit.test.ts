import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type ClientDuplexStream, Metadata } from "@grpc/grpc-js";
import { AuditLog, RULES, type Rule } from "@holdfast/auth";
import { silentLogger } from "@holdfast/base";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { RawWebSocket } from "../http/raw-web-socket.ts";
import { bytes, clientOf, openEdge } from "../open-edge.ts";
import { commands, inSession, put, queries } from "../session/session-call.ts";
import { SecuredNode } from "./auth-fixture.ts";

const PASSWORD = "secret-password";
const VALUE = "secret-value";

const needsUser = (rule: Rule | undefined): boolean => rule === "user" || rule === "root";

type Line = Readonly<Record<string, unknown>>;

async function openLog(
  patterns: { readonly include?: string[]; readonly exclude?: string[] } = {},
) {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory[Symbol.asyncDispose]());
  const file = join(directory.path, "audit.log");
  const audit = new AuditLog({ file, ...patterns }, "n1", silentLogger);
  await audit.open();
  const lines = async (): Promise<readonly Line[]> => {
    await audit.close();
    const text = await readFile(file, "utf8");
    expect(text).not.toMatch(/secret/);
    return text
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  };
  return { audit, lines };
}

test("the log names user, client, method, keys and result, and no values or passwords", async () => {
  const { audit, lines } = await openLog();
  const node = await SecuredNode.open({ audit });
  const a = { key: bytes("a"), value: bytes(VALUE) };

  await node.call("etcdserverpb.KV/Put", a, "WRITE");
  await node.call("etcdserverpb.KV/Put", a, "READ").catch(() => undefined);
  await node.call("etcdserverpb.KV/Range", a, "-").catch(() => undefined);
  await node
    .call("etcdserverpb.Auth/Authenticate", { name: "READ", password: PASSWORD }, "-")
    .catch(() => undefined);
  await node.call("etcdserverpb.Auth/UserAdd", { name: "new", password: PASSWORD }, "root");
  await node.call("etcdserverpb.Cluster/MemberRemove", { ID: 5 }, "READ").catch(() => undefined);
  await node.call("etcdserverpb.Maintenance/Status", {}, "READ");
  await node.call("etcdserverpb.Watch/Watch", { create_request: a }, "READ");
  await node.call("etcdserverpb.Watch/Watch", { create_request: a }, "WRITE");

  const address = expect.stringMatching(/^127\.0\.0\.1:\d+$/);
  const time = expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/);
  const common = { time, node: "n1", address };
  const denied = { status: "PERMISSION_DENIED", reason: "etcdserver: permission denied" };
  expect((await lines()).slice(-8)).toEqual([
    {
      ...common,
      user: "WRITE",
      authenticated: "token",
      method: "etcdserverpb.KV/Put",
      writes: ["a"],
      status: "OK",
    },
    {
      ...common,
      user: "READ",
      authenticated: "token",
      method: "etcdserverpb.KV/Put",
      writes: ["a"],
      ...denied,
    },
    {
      ...common,
      method: "etcdserverpb.KV/Range",
      reads: ["a"],
      status: "INVALID_ARGUMENT",
      reason: "etcdserver: user name is empty",
    },
    {
      ...common,
      user: "READ",
      authenticated: "password",
      method: "etcdserverpb.Auth/Authenticate",
      status: "INVALID_ARGUMENT",
      reason: "etcdserver: authentication failed, invalid user ID or password",
    },
    {
      ...common,
      user: "root",
      authenticated: "token",
      method: "etcdserverpb.Auth/UserAdd",
      request: { name: "new" },
      status: "OK",
    },
    {
      ...common,
      user: "READ",
      authenticated: "token",
      method: "etcdserverpb.Cluster/MemberRemove",
      request: { ID: "5" },
      ...denied,
    },
    {
      ...common,
      user: "READ",
      authenticated: "token",
      method: "etcdserverpb.Watch/Watch",
      reads: ["a"],
      status: "OK",
    },
    {
      ...common,
      user: "WRITE",
      authenticated: "token",
      method: "etcdserverpb.Watch/Watch",
      reads: ["a"],
      ...denied,
    },
  ]);
});

test("every method that needs a user writes a line when it rejects a client without one", async () => {
  const { audit, lines } = await openLog();
  const node = await SecuredNode.open({ audit });
  // The HTTP routes have no package, and so no dot.
  const isMethod = (path: string) => path.includes(".");
  const paths = Object.keys(RULES).filter((path) => isMethod(path) && needsUser(RULES[path]));
  const methods = paths.map((path) => path.slice(1));
  for (const method of methods) {
    await expect(node.call(method, {}, "-"), method).rejects.toThrow("user name is empty");
  }

  const rejected = (await lines()).filter(({ user }) => user === undefined).slice(-methods.length);
  expect(rejected.map(({ method }) => method)).toEqual(methods);
});

test("a stream that renews leases writes a line for a rejection after other renewals", async () => {
  const { audit, lines } = await openLog();
  const node = await SecuredNode.open({ audit });
  const [free, foreign] = [await node.leaseOf(), await node.leaseOf("a")];
  const metadata = new Metadata();
  metadata.set("token", node.tokens.get("READ") ?? "");
  const client = clientOf(node.edge.target, "etcdserverpb", "Lease") as unknown as {
    LeaseKeepAlive(metadata: Metadata): ClientDuplexStream<object, object>;
  };
  const stream = client.LeaseKeepAlive(metadata);
  stream.write({ ID: free });
  await once(stream, "data");
  stream.write({ ID: foreign });
  await expect(once(stream, "data")).rejects.toThrow("permission denied");

  expect((await lines()).at(-1)).toMatchObject({
    user: "READ",
    method: "etcdserverpb.Lease/LeaseKeepAlive",
    status: "PERMISSION_DENIED",
  });
});

test("long keys are shortened, and do not hide others", async () => {
  const { audit, lines } = await openLog();
  const { kv } = await openEdge({}, { audit });
  const get = (key: string) => ({ request_range: { key: bytes(key) } });
  const long = "\x01".repeat(700_000);
  const medium = "m".repeat(600);
  await kv("Txn", { success: [get(long), get("short"), get(`${long}2`)] });
  await kv("Txn", { success: [...new Array(120).fill(get(medium)), get("short")] });

  const [few, many] = await lines();
  const start = `${long.slice(0, 4096)}…`;
  expect(few?.["reads"]).toEqual([start, "short", start]);
  expect(many?.["reads"]).toEqual([...new Array(120).fill(`${"m".repeat(256)}…`), "short"]);
});

test("the log has the requests of the SDK, of the JSON gateway and of WebSockets", async () => {
  const { audit, lines } = await openLog();
  const { session, url, target } = await openEdge({}, { audit });
  const stream = await inSession(session());
  stream.send({ request: { commands: commands(2, put("a", VALUE), put("b", VALUE)) } });
  await stream.next();
  stream.send({ request: { read_id: 1, queries: queries("a", "b") } });
  await stream.next();
  const body = JSON.stringify({ key: btoa("a"), range_end: btoa("c") });
  await fetch(`${url}/v3/kv/deleterange`, { method: "POST", body });
  const socket = new RawWebSocket(target, "/v3/watch");
  await socket.waitFor("101");
  socket.send(JSON.stringify({ create_request: { key: btoa("a") } }));
  await socket.waitFor("created");

  expect(await lines()).toMatchObject([
    { method: "holdfast.v1.Session/put", writes: ["a"], status: "OK" },
    { method: "holdfast.v1.Session/put", writes: ["b"], status: "OK" },
    { method: "holdfast.v1.Session/range", reads: ["a", "b"], status: "OK" },
    { method: "etcdserverpb.KV/DeleteRange", writes: [{ from: "a", to: "c" }], status: "OK" },
    { method: "etcdserverpb.Watch/Watch", reads: ["a"], status: "OK" },
  ]);
});

test("locks and elections name their claims, and a transaction the keys of both branches", async () => {
  const { audit, lines } = await openLog();
  const { kv, lock, election } = await openEdge({}, { audit });

  const { key } = await lock("Lock", { name: bytes("l") });
  await lock("Unlock", { key });
  await election("Campaign", { name: bytes("e") });
  await kv("Txn", {
    success: [{ request_put: { key: bytes("a"), value: bytes(VALUE) } }],
    failure: [{ request_txn: { success: [{ request_range: { key: bytes("b") } }] } }],
  });

  const claims = (name: string) => [{ from: `${name}/`, to: `${name}0` }];
  expect(await lines()).toMatchObject([
    { method: "v3lockpb.Lock/Lock", reads: claims("l"), writes: claims("l") },
    { method: "v3lockpb.Lock/Unlock", writes: [key.toString()] },
    { method: "v3electionpb.Election/Campaign", writes: claims("e") },
    { method: "etcdserverpb.KV/Txn", reads: ["b"], writes: ["a"] },
  ]);
});

test("the calls of a queue name it like a key", async () => {
  const { audit, lines } = await openLog();
  const { queue } = await openEdge({}, { audit });

  await queue("Add", { queue: "sms", payload: bytes(VALUE) });
  await queue("ListQueues", { prefix: "s" });

  expect(await lines()).toMatchObject([
    { method: "holdfast.v1.Queue/Add", writes: ["sms"], status: "OK" },
    { method: "holdfast.v1.Queue/ListQueues", reads: [{ from: "s", to: "t" }] },
  ]);
});

test("patterns choose the keys", async () => {
  const { audit, lines } = await openLog({ include: ["a/*", "b"], exclude: ["a/noise/*"] });
  const { kv, auth } = await openEdge({}, { audit });
  const range = (from: string, to = "") => kv("Range", { key: bytes(from), range_end: bytes(to) });

  await range("a/1");
  await range("a/noise/1");
  await range("a/noise/", "a/noise0");
  await range("a/", "a0");
  await range("b");
  await range("b1");
  await range("\0", "\0");
  await auth("RoleAdd", { name: "r" });

  expect((await lines()).map(({ reads, request }) => reads ?? request)).toEqual([
    ["a/1"],
    [{ from: "a/", to: "a0" }],
    ["b"],
    [{ from: "\0" }],
    { name: "r" },
  ]);
});
