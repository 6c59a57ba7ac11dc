import { Socket } from "node:net";
import { type ClientDuplexStream, Metadata, type ServiceError, status } from "@grpc/grpc-js";
import { ReplicaCalls } from "@holdfast/api";
import { Authenticator, authorization } from "@holdfast/auth";
import { SystemClock } from "@holdfast/base/node";
import { describeConnection } from "@holdfast/grpc-http2";
import {
  decodeResults,
  encodeBatch,
  encodeQueries,
  type Operation,
  pointQuery,
} from "@holdfast/protocol/commands";
import { expect, onTestFinished, test } from "vitest";
import { type Answer, bytes, clientOf, openEdge } from "../open-edge.ts";
import { SecuredNode } from "./auth-fixture.ts";

const A = { key: bytes("a") };
const DENIED = { code: status.PERMISSION_DENIED, details: "etcdserver: permission denied" };
const BAD_TOKEN = { code: status.UNAUTHENTICATED, details: "etcdserver: invalid auth token" };
const SESSION = new Uint8Array(16).fill(7);

/** Opens a stream with a token, and returns its responses in order. */
function openStream(node: SecuredNode, service: string, method: string, caller: "READ" | "WRITE") {
  const metadata = new Metadata();
  metadata.set("token", node.tokens.get(caller) ?? "");
  const client = clientOf(node.edge.target, ...service.split(".")) as unknown as Record<
    string,
    (metadata: Metadata) => ClientDuplexStream<object, Answer>
  >;
  const call = client[method]?.(metadata) as ClientDuplexStream<object, Answer>;
  onTestFinished(() => call.cancel());
  const ended = new Promise<ServiceError>((resolve) => call.on("error", resolve));
  const responses = call[Symbol.asyncIterator]();
  const next = async (): Promise<Answer> => (await responses.next()).value;
  return { send: (request: object) => call.write(request), next, ended };
}

test.each([
  ["AuthEnable", {}, "etcdserver: root user does not exist"],
  ["Authenticate", { name: "a", password: "b" }, "etcdserver: authentication is not enabled"],
  ["UserGet", { name: "a" }, "etcdserver: user name not found"],
  ["UserDelete", { name: "root" }, "etcdserver: user name not found"],
  ["UserGrantRole", { user: "a", role: "root" }, "etcdserver: user name not found"],
  ["RoleGet", { role: "root" }, "etcdserver: role name not found"],
  ["RoleGrantPermission", { name: "r", perm: A }, "etcdserver: role name not found"],
])("without users, %s is rejected with etcd's status", async (method, request, details) => {
  const { auth } = await openEdge();

  const rejected = auth(method, request);

  await expect(rejected).rejects.toMatchObject({ code: status.FAILED_PRECONDITION, details });
});

test.each([
  ["UserAdd", { password: "b" }, "etcdserver: user name is empty"],
  ["RoleAdd", {}, "etcdserver: role name is empty"],
  ["UserAdd", { name: "u".repeat(129), password: "b" }, expect.stringContaining("128")],
  ["RoleAdd", { name: "ä".repeat(65) }, expect.stringContaining("128")],
  ["UserAdd", { name: "u", password: "b".repeat(1025) }, expect.stringContaining("1024")],
  ["RoleGrantPermission", { name: "r" }, "etcdserver: permission not given"],
  ["RoleGrantPermission", { name: "r", perm: {} }, "etcdserver: invalid auth management"],
  [
    "RoleGrantPermission",
    { name: "r", perm: { key: bytes("b"), range_end: bytes("a") } },
    "etcdserver: invalid auth management",
  ],
])("%s checks the request", async (method, request, details) => {
  const { auth } = await openEdge();

  const rejected = auth(method, request);

  await expect(rejected).rejects.toMatchObject({ code: status.INVALID_ARGUMENT, details });
});

test("a login fails without the right password, and for users without one", async () => {
  const node = await SecuredNode.open();
  const { auth } = node.edge;
  const rejected = "etcdserver: authentication failed, invalid user ID or password";

  for (const [name, password] of [
    ["READ", "wrong"],
    ["nobody", "x"],
    ["", ""],
  ]) {
    const response = auth("Authenticate", { name, password });
    await expect(response).rejects.toMatchObject({
      code: status.INVALID_ARGUMENT,
      details: rejected,
    });
  }
  await node.call(
    "etcdserverpb.Auth/UserAdd",
    { name: "c", options: { no_password: true } },
    "root",
  );
  await expect(auth("Authenticate", { name: "c", password: "" })).rejects.toMatchObject({
    details: "auth: authentication failed, password was given for no password user",
  });
});

test("a user with an empty password cannot log in until it gets another one", async () => {
  const node = await SecuredNode.open();
  const logIn = (password: string) => node.edge.auth("Authenticate", { name: "c", password });
  await node.call("etcdserverpb.Auth/UserAdd", { name: "c" }, "root");

  await expect(logIn("")).rejects.toMatchObject({ code: status.INVALID_ARGUMENT });
  await node.call("etcdserverpb.Auth/UserChangePassword", { name: "c", password: "p" }, "root");
  expect(await logIn("p")).toHaveProperty("token");
});

test("many simultaneous logins with the right password do not wait", async () => {
  const { auth } = (await SecuredNode.open()).edge;
  const login = { name: "READ", password: "READ" };

  const responses = await Promise.all(
    Array.from({ length: 150 }, () => auth("Authenticate", login, { timeoutMs: 5_000 })),
  );

  expect(responses).toHaveLength(150);
});

test("every node accepts a token, and none after a new password", async () => {
  const node = await SecuredNode.open();
  const { kv } = await openEdge({}, { replica: node.edge.replica });
  const metadata = { authorization: `Bearer ${node.tokens.get("READ")}` };

  expect(await kv("Range", A, { metadata })).toMatchObject({ count: "0" });
  await expect(kv("Put", A, { metadata })).rejects.toMatchObject(DENIED);

  const change = { name: "READ", password: "new" };
  await node.call("etcdserverpb.Auth/UserChangePassword", change, "root");
  await expect(kv("Range", A, { metadata })).rejects.toMatchObject(BAD_TOKEN);
});

test("a client certificate whose name belongs to no user permits nothing", async () => {
  const { replica } = (await SecuredNode.open()).edge;
  const clock = new SystemClock();
  const calls = new ReplicaCalls({ clock, replica });
  const authenticator = new Authenticator(replica, calls, clock);
  const authorize = authorization(replica, calls, authenticator);
  const listMembers = (certificateName: string) =>
    authorize("/etcdserverpb.Cluster/MemberList", {
      metadata: new Metadata(),
      connection: { ...describeConnection(new Socket()), certificateName },
      identity: undefined,
    });

  expect(await listMembers("READ")).toBeUndefined();
  expect(await listMembers("stranger")).toEqual(DENIED);
});

test("a watch ends when its user loses the permission, before it gets another event", async () => {
  const node = await SecuredNode.open();
  const { send, next } = openStream(node, "etcdserverpb.Watch", "Watch", "READ");
  send({ create_request: A });
  expect(await next()).toMatchObject({ created: true, canceled: false });
  await node.call("etcdserverpb.KV/Put", A, "root");
  expect(await next()).toMatchObject({ events: [{ kv: { key: Buffer.from("a") } }] });

  const range = { key: bytes("a"), range_end: bytes("c") };
  await node.call("etcdserverpb.Auth/RoleRevokePermission", { role: "READ", ...range }, "root");
  await node.call("etcdserverpb.KV/Put", A, "root");

  expect(await next()).toMatchObject({
    canceled: true,
    watch_id: "0",
    cancel_reason: "rpc error: code = PermissionDenied desc = etcdserver: permission denied",
    events: [],
  });
});

test("a watch continues when its user gets a new password", async () => {
  const node = await SecuredNode.open();
  const { send, next } = openStream(node, "etcdserverpb.Watch", "Watch", "READ");
  send({ create_request: A });
  await next();

  const change = { name: "READ", password: "new" };
  await node.call("etcdserverpb.Auth/UserChangePassword", change, "root");
  await node.call("etcdserverpb.KV/Put", A, "root");

  expect(await next()).toMatchObject({ events: [{ kv: { key: Buffer.from("a") } }] });
});

test("the operations of a session have the permissions of its user, and end with the user", async () => {
  const node = await SecuredNode.open();
  const { send, next, ended } = openStream(node, "holdfast.v1.Session", "Open", "WRITE");
  const put = (key: string): Operation => {
    const flags = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
    return { kind: "put", key: bytes(key), value: bytes(""), ...flags };
  };
  const write = (firstSequence: number, ...operations: readonly Operation[]) =>
    send({
      request: {
        commands: encodeBatch({ session: SESSION, firstSequence, ackedBelow: 0, operations }),
      },
    });
  send({ start: { protocol: 1, session_id: SESSION } });
  await next();
  write(1, { kind: "session-open" });
  await next();

  write(2, put("a"), put("z"));
  const { results } = await next();
  expect(decodeResults(results.results)).toMatchObject([
    { kind: "put" },
    { kind: "failed", failure: { reason: "permission-denied" } },
  ]);

  const range = { ...pointQuery(bytes("a")), rangeEnd: bytes("c") };
  for (const query of [pointQuery(bytes("a")), range]) {
    send({ request: { read_id: 1, queries: encodeQueries([query]) } });
    expect(await next()).toMatchObject({ failure: { code: "PERMISSION_DENIED", read_id: "1" } });
  }

  write(4, { ...put("z"), user: "root" });
  expect(await next()).toMatchObject({ failure: { code: "INVALID_REQUEST" } });

  await node.call("etcdserverpb.Auth/UserDelete", { name: "WRITE" }, "root");
  write(4, put("a"));
  expect(await ended).toMatchObject({ code: status.UNAVAILABLE });
});

test("the JSON gateway takes the token from the header Authorization", async () => {
  const node = await SecuredNode.open();
  const post = async (path: string, token?: string) => {
    const headers = token === undefined ? {} : { authorization: token };
    const body = JSON.stringify({ key: "YQ==" });
    const response = await fetch(`${node.edge.url}/v3/${path}`, { method: "POST", headers, body });
    return [response.status, ((await response.json()) as { readonly message?: string }).message];
  };

  expect(await post("kv/range")).toEqual([400, "etcdserver: user name is empty"]);
  expect(await post("kv/range", "bad")).toEqual([401, "etcdserver: invalid auth token"]);
  expect(await post("kv/range", node.tokens.get("READ"))).toEqual([200, undefined]);
  expect(await post("kv/put", `Bearer ${node.tokens.get("READ")}`)).toEqual([
    403,
    "etcdserver: permission denied",
  ]);
});
