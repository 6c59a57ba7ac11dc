import { once } from "node:events";
import { connect as connectHttp2, type IncomingHttpHeaders } from "node:http2";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setLogger, status } from "@grpc/grpc-js";
import { BytePool } from "@holdfast/base";
import { encodeMessage } from "@holdfast/grpc-http2";
import { freePorts } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { createSharedLimits } from "../../src/client-port/shared-limits.ts";
import { bytes, openEdge } from "../open-edge.ts";
import { SecuredNode } from "../permissions/auth-fixture.ts";

const WATCH = "/etcdserverpb.Watch/Watch";
const HEALTH = "/grpc.health.v1.Health/Check";
const EMPTY = encodeMessage(Buffer.alloc(0));
const SECRET = "31415926";

/** One HTTP/2 connection. Its calls read no responses. */
async function dial(url: string, initialWindowSize = 65_535) {
  const session = connectHttp2(url, { maxSessionMemory: 100, settings: { initialWindowSize } }).on(
    "error",
    () => undefined,
  );
  onTestFinished(() => session.destroy());
  await once(session, "remoteSettings");
  const open = (path: string, headers: object = {}) =>
    session
      .request({ ":method": "POST", ":path": path, "content-type": "application/grpc", ...headers })
      .on("error", () => undefined);
  /** The first headers of the response. They have a status only if the node rejects the call. */
  const ask = async (path: string, headers: object = {}): Promise<IncomingHttpHeaders> =>
    (await once(open(path, headers).end(EMPTY), "response"))[0];
  return { session, open, ask };
}

test.each([
  ["without a login", false, 40],
  ["of a user", true, 600],
])("the headers of open calls %s are limited until the calls end", async (_, isUser, count) => {
  const node = await SecuredNode.open();
  const { open, ask } = await dial(node.edge.url);
  const token = isUser ? node.tokens.get("READ") : "wrong";

  const calls = Array.from({ length: count }, (_, at) =>
    open(WATCH, { token, pad: `${at}`.padEnd(30_000, "x") }),
  );

  expect(await ask(HEALTH)).toHaveProperty("grpc-status", `${status.RESOURCE_EXHAUSTED}`);
  await node.call("etcdserverpb.KV/Put", { key: bytes("a") }, "root");
  for (const call of calls) call.destroy(new Error("cancelled"));
  await expect.poll(() => ask(HEALTH)).not.toHaveProperty("grpc-status");
});

test("a user may open thousands of streams with the same long headers", async () => {
  const node = await SecuredNode.open();
  const { open, ask } = await dial(node.edge.url);
  const headers = { token: node.tokens.get("READ"), pad: "x".repeat(10_000) };

  for (let at = 0; at < 2_000; at++) open(WATCH, headers);

  expect(await ask(HEALTH)).not.toHaveProperty("grpc-status");
});

test("the first requests of a user's connection do not count as anonymous", async () => {
  const { edge, tokens } = await SecuredNode.open();
  const shared = { ...createSharedLimits(), anonymous: new BytePool(100_000) };
  const { kv, url } = await openEdge({ shared }, { replica: edge.replica });
  const metadata = { authorization: tokens.get("root") as string };
  const value = Buffer.alloc(1_000_000);
  const body = JSON.stringify({ key: "YQ==", value: value.toString("base64") });
  const post = (headers: Record<string, string>) =>
    fetch(`${url}/v3/kv/put`, { method: "POST", body, headers });

  await expect(post({})).rejects.toThrow("fetch failed");
  expect((await post(metadata)).status).toBe(200);
  await Promise.all(
    Array.from({ length: 12 }, () => kv("Put", { key: bytes("a"), value }, { metadata })),
  );
});

test("the node stops reading requests for reflection while their responses are unread", async () => {
  const { open, ask } = await dial((await openEdge()).url, 0);
  const call = open("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo");
  // A host of 100 characters, and `list_services`.
  const request = encodeMessage(Buffer.from(`\nd${"x".repeat(100)}:\0`));

  call.write(Buffer.alloc(request.length * 2_000, request));
  await once(call, "response");
  // Each round trip would enlarge the window of the stream.
  for (let trip = 0; trip < 20; trip++) await ask(HEALTH);

  expect(call.writableLength).toBeGreaterThan(0);
});

test("unread responses use up the budget of a connection without a login", async () => {
  const { session, open, ask } = await dial((await SecuredNode.open()).edge.url, 0);
  const create = encodeMessage(Buffer.from("\n\x03\n\x01k"));

  const watch = open(WATCH);
  const round = (): Promise<IncomingHttpHeaders> => {
    watch.write(Buffer.alloc(create.length * 200, create));
    return ask(HEALTH);
  };

  await expect
    .poll(round, { timeout: 20_000 })
    .toHaveProperty("grpc-status", `${status.RESOURCE_EXHAUSTED}`);
  expect(session.destroyed).toBe(false);
});

test.each([1_025, 1_000_000])(
  "a login with a password of %d bytes is rejected before it waits",
  async (length) => {
    const { auth } = (await SecuredNode.open()).edge;

    const logIn = auth("Authenticate", { name: "root", password: "x".repeat(length) });

    await expect(logIn).rejects.toMatchObject({ code: status.INVALID_ARGUMENT });
    await expect(logIn).rejects.toThrowErrorMatchingSnapshot();
  },
);

test("a token with added text is invalid", async () => {
  const { edge, tokens } = await SecuredNode.open();
  const metadata = { token: `${tokens.get("root")}.more` };

  await expect(edge.kv("Range", { key: bytes("a") }, { metadata })).rejects.toThrow(
    "invalid auth token",
  );
});

test("the rejection of an unknown method repeats only the beginning of its path", async () => {
  const { ask } = await dial((await openEdge()).url);

  const rejection = await ask(`/${"x".repeat(30_000)}`);

  expect(decodeURI(String(rejection["grpc-message"]))).toMatch(/\/x{199}…/);
});

test("an error shortens and escapes the text of a client", async () => {
  const { open } = await dial((await openEdge()).url);

  const [rejection] = await once(
    open(HEALTH).end(encodeMessage(Buffer.from("\n\x03a\n\x1b"))),
    "response",
  );

  expect(decodeURI(rejection["grpc-message"])).toContain("a\\u{a}\\u{1b}");
});

test("a header that gRPC forbids is dropped without any output", async () => {
  const printed: unknown[] = [];
  setLogger({ error: (line) => printed.push(line) });
  onTestFinished(() => setLogger(console));
  const { ask } = await dial((await openEdge()).url);

  const response = await ask(HEALTH, { token: `${SECRET}é`, "odd!name": SECRET });

  expect(response).not.toHaveProperty("grpc-status");
  expect(printed).toEqual([]);
});

test.each<[string, RequestInit]>([
  ["/console/node", { headers: { authorization: `${SECRET}é` } }],
  [`/%?token=${SECRET}`, {}],
  ["/v3/kv/range", { method: "POST", body: "{}", headers: { authorization: `${SECRET}é` } }],
  ["/v3/auth/authenticate", { method: "POST", body: `{"password":${SECRET}}` }],
  ["/v3/auth/authenticate", { method: "POST", body: `{"password":x${SECRET}}` }],
])("the error for %s with %j contains no credential", async (path, init) => {
  const response = await fetch((await openEdge()).url + path, init);

  expect(response.status).toBe(400);
  expect(await response.text()).not.toContain(SECRET);
});

/** Sends requests in one write. Returns all responses when the node has closed the connection. */
function pipeline(port: number | undefined, paths: readonly string[]): Promise<string> {
  const socket = connect(port as number, "127.0.0.1");
  const heads = paths.map((path) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n`);
  socket.write(`${heads.join("\r\n")}Connection: close\r\n\r\n`);
  return text(socket);
}

test.each([
  ["the client port", "/livez"],
  ["the client port", "/v3/watch"],
  ["the metrics port", "/livez"],
])("%s answers a few pipelined requests after %s, and rejects the rest", async (name, first) => {
  const [port = 0] = await freePorts(1);
  const { edge } = await openEdge({ metrics: `127.0.0.1:${port}` });

  const paths = [first, ...new Array(40).fill("/livez"), ...new Array(500).fill("/metrics")];
  const responses = await pipeline(
    name === "the metrics port" ? port : edge.listening?.port,
    paths,
  );

  expect(responses.match(/(?<=HTTP\/1.1 )\d+/g)?.slice(1)).toEqual([
    ...new Array(32).fill("200"),
    "429",
  ]);
});

test("concurrent scrapes share a rendering, and a later scrape sees later requests", async () => {
  const { edge } = await openEdge();
  const scrape = (...before: string[]) => pipeline(edge.listening?.port, [...before, "/metrics"]);

  const scrapes = await Promise.all(Array.from({ length: 40 }, () => scrape()));

  const cpuTimes = scrapes.map((one) => /^process_cpu_seconds_total .+/m.exec(one)?.[0]);
  expect(cpuTimes).not.toContain(undefined);
  expect(new Set(cpuTimes).size).toBeLessThan(20);
  expect(await scrape("/health")).toMatch(/^etcd_server_health_success\w* 1$/m);
});
