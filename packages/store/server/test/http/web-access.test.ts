import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { silentLogger } from "@holdfast/base";
import { parseClusterConfig } from "@holdfast/config";
import { expect, test } from "vitest";
import { bytes, openEdge } from "../open-edge.ts";

const FOREIGN = "https://other.example";
const PUT = "POST /v3/kv/put";
const UPGRADE = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "MDEyMzQ1Njc4OWFiY2RlZg==",
};
const PRIVATE_ROUTES = [
  PUT,
  "POST /v3beta/kv/put",
  "POST /v3/kv/put?/health",
  "POST /v3/auth/enable",
  "POST /v3/lease/keepalive",
  "GET /console",
  "GET /console/node",
];
const PROBES = ["/health", "/livez", "/readyz/non_learner", "/metrics", "/version"].map(
  (path) => `GET ${path}`,
);

/** The member of this node is 127.0.0.1:2379. The cluster file has db2.example:2381. */
async function opened(http = "{}") {
  const node = '{ id: n2, client: "db2.example:2381", peer: "db2.example:2382", data: d }';
  const config = parseClusterConfig(`{ cluster: c, http: ${http}, nodes: [${node}] }`, "file");
  const warnings: string[] = [];
  const logger = {
    ...silentLogger,
    warn: (fields: object, line: string) => void warnings.push(line + JSON.stringify(fields)),
  };
  const edge = await openEdge({}, { settings: () => config, logger });
  const send = async (route: string, headers: Record<string, string> = {}) => {
    const [method, path] = route.split(" ");
    const sent = request(`${edge.url}${path}`, { method, headers, agent: false });
    sent.end(method === "POST" ? '{"key":"aw=="}' : undefined);
    const events = [once(sent, "response"), once(sent, "upgrade")];
    const [response] = (await Promise.race(events)) as [IncomingMessage];
    const body = response.statusCode === 101 ? "" : await text(response);
    return { status: response.statusCode, headers: response.headers, body };
  };
  /** The statuses of a put and of a WebSocket. */
  const statuses = async (headers: Record<string, string>) => [
    (await send(PUT, headers)).status,
    (await send("GET /v3/watch", { ...UPGRADE, ...headers })).status,
  ];
  return { ...edge, send, statuses, warnings };
}
const SERVED = [200, 101];
const REJECTED = [403, 403];

test("a page of another origin can use no route, and changes nothing", async () => {
  const { send, kv, warnings } = await opened();

  for (const route of [...PRIVATE_ROUTES, ...PROBES, "OPTIONS /v3/kv/put"]) {
    const { status, headers, body } = await send(route, { origin: FOREIGN });
    expect(status, route).toBe(403);
    expect(headers).not.toHaveProperty("access-control-allow-origin");
    expect(body).toContain("http.allowedOrigins");
  }

  expect(await kv("Range", { key: bytes("k") })).toMatchObject({ count: "0" });
  expect(warnings.filter((line) => line.includes("http.allowedOrigins"))).toHaveLength(1);
});

test("only the consoles of the cluster and the listed origins are served", async () => {
  const { statuses, url } = await opened(
    '{ allowedOrigins: ["https://App.example:443/"], allowedHosts: [db.example] }',
  );

  for (const origin of [
    url,
    "http://127.0.0.1:2379",
    "http://localhost:2381",
    "http://db2.example:2381",
    "http://db.example:2379",
    "https://app.example",
  ]) {
    expect(await statuses({ origin }), origin).toEqual(SERVED);
  }
  for (const origin of [
    FOREIGN,
    "null",
    "",
    "http://localhost:8080",
    "http://203.0.113.7:2379",
    "http://db2.example",
    "http://db.example",
    "http://app.example",
    "https://app.example.other.example",
  ]) {
    expect(await statuses({ origin }), origin).toEqual(REJECTED);
  }
});

test("a listed page gets its preflight, and may read responses and streams", async () => {
  const { send } = await opened(`{ allowedOrigins: ["${FOREIGN}"] }`);

  for (const route of ["OPTIONS /v3/kv/put", PUT, "POST /v3/lease/keepalive"]) {
    expect(await send(route, { origin: FOREIGN }), route).toMatchObject({
      status: 200,
      headers: {
        "access-control-allow-origin": FOREIGN,
        "access-control-allow-methods": expect.stringContaining("POST"),
        vary: "origin",
      },
    });
  }
});

test("under an unknown host name, a node serves only probes and metrics", async () => {
  const { send } = await opened();
  const host = "other.example";

  for (const route of PRIVATE_ROUTES) {
    const rejection = { status: 403, body: expect.stringContaining("http.allowedHosts") };
    expect(await send(route, { host }), route).toMatchObject(rejection);
  }
  for (const route of PROBES) expect((await send(route, { host })).status, route).toBe(200);
});

test("a node knows addresses, the names of the nodes and the listed names", async () => {
  const { statuses } = await opened("{ allowedHosts: [DB.example] }");
  const ofPage = (host: string) => statuses({ host, origin: `http://${host}` });

  for (const host of ["10.0.0.1:9", "[::1]:9", "localhost", "db2.example:9", "db.Example.:9"]) {
    expect(await ofPage(host), host).toEqual(SERVED);
  }
  for (const host of ["other.example:2379", "127.0.0.1.other.example", "a.db.example", "db"]) {
    expect(await ofPage(host), host).toEqual(REJECTED);
  }
});

test("a star ends only the check of its own list", async () => {
  const hosts = await opened('{ allowedHosts: ["*"] }');
  const origins = await opened('{ allowedOrigins: ["*"] }');

  expect(await hosts.statuses({ host: "other.example" })).toEqual(SERVED);
  expect(await hosts.statuses({ origin: "http://other.example:2379" })).toEqual(REJECTED);
  expect(await origins.statuses({ origin: FOREIGN })).toEqual(SERVED);
  expect(await origins.statuses({ host: "other.example" })).toEqual(REJECTED);
});

test("with authentication, a node accepts every host name, but not every origin", async () => {
  const { statuses, auth } = await opened();
  await auth("UserAdd", { name: "root", password: "pw" });
  await auth("RoleAdd", { name: "root" });
  await auth("UserGrantRole", { user: "root", role: "root" });
  await auth("AuthEnable", {});
  const { token: authorization } = await auth("Authenticate", { name: "root", password: "pw" });

  expect(await statuses({ authorization, host: "other.example" })).toEqual(SERVED);
  expect(await statuses({ authorization, origin: FOREIGN })).toEqual(REJECTED);
});

test("a client of API v2 gets etcd's plain text, and the node logs it once", async () => {
  const { send, warnings } = await opened();
  const logged = () => warnings.filter((line) => line.includes("etcd-v2-request"));
  const notFound = { status: 404, body: "404 page not found\n" };

  expect(await send("GET /unknown")).toMatchObject(notFound);
  expect(logged()).toEqual([]);
  for (const method of ["GET", "PUT", "POST", "DELETE"]) {
    for (const type of ["application/x-www-form-urlencoded", "application/json"]) {
      const headers = { "content-type": type, host: "etcd" };
      expect(await send(`${method} /v2/keys/a`, headers)).toMatchObject(notFound);
    }
  }

  expect(logged()).toHaveLength(1);
});
