import { once } from "node:events";
import {
  type ClientHttp2Session,
  connect as connectHttp2,
  type SecureClientSessionOptions,
} from "node:http2";
import type { ServiceDefinition } from "@grpc/grpc-js";
import { connect } from "@holdfast/client";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { eventually } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { goProgram } from "../performance/load-process.ts";
import { framed, messagesIn } from "../support/grpc-call.ts";
import { requireTool } from "../support/require-tool.ts";
import { sharedCluster, untilAllCaughtUp } from "../support/shared-cluster.ts";

const password = "secret";
const NO_LEADER = "14 etcdserver: no leader";
const NO_CONNECTION = "14 there is no connection available";
const CLIENTV3 = { "client-api-version": "3.7" };
const SHED = { key: btoa("shed") };
const STALE = { key: btoa("kept"), serializable: true };
/** With empty caches, Go first downloads and compiles etcd's client. */
const COLD_BUILD = { timeout: 400_000 };

const cluster = sharedCluster({ enableFaults: true });
const isolated = () => cluster().node("n1");
let token = "";
let watches: Record<"clientv3" | "other", readonly string[]>;

function post(path: string, request: object): Promise<Response> {
  const headers = token === "" ? {} : { authorization: token };
  const body = JSON.stringify(request);
  return fetch(`http://${isolated().client}/v3/${path}`, { method: "POST", headers, body });
}

function open(address = isolated().client): ClientHttp2Session {
  const session = connectHttp2(`http://${address}`);
  onTestFinished(() => session.destroy());
  return session;
}

/** Resolves with the gRPC status or the HTTP/2 reset, which a gRPC library would hide. */
function call(
  session: ClientHttp2Session,
  name: string,
  request: object,
  headers: object = CLIENTV3,
  received: (response: { readonly created?: boolean }) => void = () => undefined,
): Promise<string> {
  const method = Object.values(CLIENT_DEFINITION)
    .flatMap((service) => Object.values(service as ServiceDefinition))
    .find((one) => one?.path?.endsWith(`.${name}`)) as ServiceDefinition[string];
  const stream = session.request({
    ":method": "POST",
    ":path": method.path,
    "content-type": "application/grpc",
    token,
    ...headers,
  });
  stream.on("data", (part: Buffer) => {
    for (const message of messagesIn(part)) received(method.responseDeserialize(message));
  });
  stream.end(framed(method.requestSerialize(request)));
  return new Promise((resolve) => {
    const note = ({ "grpc-status": code, "grpc-message": text }: Record<string, unknown>) =>
      code !== undefined && resolve(code === "0" ? "OK" : `${code} ${decodeURI(String(text))}`);
    stream.on("response", note).on("trailers", note);
    stream.on("error", () => resolve(`reset ${stream.rstCode}`));
  });
}

/** Returns an array to which the responses and the end of a quiet watch are added. */
function watch(session: ClientHttp2Session, headers: object): readonly string[] {
  const seen: string[] = [];
  session.on("goaway", () => seen.push("GOAWAY"));
  void call(session, "Watch/Watch", { create_request: SHED }, headers, ({ created }) =>
    seen.push(created ? "created" : "progress"),
  ).then((end) => seen.push(end));
  return seen;
}

beforeAll(async () => {
  await post("kv/put", { key: STALE.key, value: btoa("old") });
  await post("auth/user/add", { name: "root", password });
  await post("auth/role/add", { name: "root" });
  await post("auth/user/grant", { user: "root", role: "root" });
  await post("auth/enable", {});
  const login = await post("auth/authenticate", { name: "root", password });
  ({ token } = (await login.json()) as { token: string });
  vi.stubEnv("HOLDFAST_USER", "root").stubEnv("HOLDFAST_PASSWORD", password);
  const [first, second] = [
    connectHttp2(`http://${isolated().client}`),
    connectHttp2(`http://${isolated().client}`),
  ];
  const seen = { clientv3: watch(first, CLIENTV3), other: watch(second, {}) };
  await eventually(() => seen.clientv3.length + seen.other.length === 2);
  await cluster().partition(isolated());
  await isolated().untilLogged({ mode: "isolated" });
  await cluster().leader();
  expect(seen.clientv3, "in a short partition").toEqual(["created"]);
  await eventually(() => seen.clientv3.length === 4, { within: 30_000 });
  watches = structuredClone(seen);
  for (const session of [first, second]) session.destroy();
});

afterAll(() => void vi.unstubAllEnvs());

test.each([
  [CLIENTV3, NO_CONNECTION],
  [{ ...CLIENTV3, hasleader: "true" }, NO_LEADER],
])("a write with %j gets GOAWAY, and then %s", async (headers, expected) => {
  const seen: string[] = [];
  const session = open().on("goaway", () => seen.push("GOAWAY"));
  seen.push(await call(session, "KV/Put", SHED, headers));
  expect(seen).toEqual(["GOAWAY", expected]);
});

test("only the watch of clientv3 was ended, after its progress", () => {
  expect(watches).toEqual({
    clientv3: ["created", "GOAWAY", "progress", "14 etcdserver: server stopped"],
    other: ["created"],
  });
});

test("a new watch is accepted, because its client may have no other endpoint", async () => {
  // Except in the moment in which the ended watches are reopened.
  await eventually(async () => {
    const seen = watch(open(), CLIENTV3);
    return (await eventually(() => seen[0])) === "created";
  });
});

test("only calls that need a quorum are shed, even on the same connection", async () => {
  const calls = [
    ["KV/Range", SHED, NO_CONNECTION],
    ["KV/Txn", { success: [{ request_range: STALE }, { request_put: SHED }] }, NO_CONNECTION],
    ["KV/Txn", { success: Array(300).fill({ request_put: SHED }) }, NO_CONNECTION],
    ["Lock/Lock", { name: SHED.key }, NO_CONNECTION],
    ["Cluster/MemberList", { linearizable: true }, NO_CONNECTION],
    ["Auth/Authenticate", { name: "app", password }, NO_CONNECTION],
    ["Auth/Authenticate", { name: "root", password }, "OK"],
    ["Cluster/MemberList", {}, "OK"],
    ["Maintenance/Status", {}, "OK"],
    ["KV/Range", STALE, "OK"],
    ["KV/Txn", { success: [{ request_range: STALE }] }, "OK"],
  ] as const;
  const session = open();
  const results = calls.map(async ([name, request]) => [name, await call(session, name, request)]);
  expect(await Promise.all(results)).toEqual(calls.map(([name, , expected]) => [name, expected]));
});

test("a shed client cannot reconnect at once", async () => {
  await call(open(), "KV/Put", SHED);
  const start = performance.now();
  await once(open(), "remoteSettings");
  expect(performance.now() - start).toBeGreaterThan(250);
});

test("the connections of other hosts are not delayed", async () => {
  await call(open(), "KV/Put", SHED);
  const shed = once(open(), "remoteSettings").then(() => "shed");
  const options = { localAddress: "127.0.0.2" } as SecureClientSessionOptions;
  const other = connectHttp2(`http://${isolated().client}`, options);
  onTestFinished(() => other.destroy());

  expect(await Promise.race([shed, once(other, "remoteSettings").then(() => "other")])).toBe(
    "other",
  );
  await shed;
});

test("the gateway serves serializable reads", async () => {
  expect(await (await post("kv/range", STALE)).json()).toMatchObject({ count: "1" });
});

test("an SDK that reaches only this node gets stale reads and a clear error", async () => {
  const limits = { addressesMax: 1 };
  await using client = await connect(isolated().client, { user: "root", password, limits });
  expect((await client.get("kept", { serializable: true }))?.text()).toBe("old");
  await expect(client.put("shed", "", { timeoutMs: 1500 })).rejects.toThrow(/n[23], n[23]/);
});

test("concurrent writes of clientv3 with all endpoints succeed", COLD_BUILD, async (context) => {
  requireTool("go", context);
  await using program = await goProgram();
  const { endpoints } = cluster();
  const { outcomes } = await program.load({ endpoints, password }, "put:32", { seconds: 1.5 });
  expect(Object.keys(outcomes)).toEqual(["OK"]);
});

test("after the partition, no shed write has run, and calls wait through an election", async () => {
  await cluster().heal();
  await untilAllCaughtUp(cluster());
  await isolated().untilLogged({ mode: "local" });
  const read = await post("kv/range", SHED);
  expect(Object.keys((await read.json()) as object)).toEqual(["header"]);

  const leader = await cluster().leader();
  leader.pause();
  const reads = cluster()
    .others(leader)
    .map(({ client }) => call(open(client), "KV/Range", SHED));
  expect(await Promise.all(reads)).toEqual(["OK", "OK"]);
});
