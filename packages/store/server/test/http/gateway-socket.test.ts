import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";
import { status, type UntypedHandleCall } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket, WebSocketServer } from "ws";
import { serveSocket } from "../../src/gateway/gateway-sockets.ts";
import { type Answer, bytes, openEdge } from "../open-edge.ts";
import { RawWebSocket, upgradeOf } from "./raw-web-socket.ts";

const KEY = Buffer.from("key").toString("base64");

/**
 * Opens a WebSocket of the gateway. `next` resolves with the next message, or with `undefined`
 * after the end.
 */
async function opened(path: string) {
  const edge = await openEdge();
  const socket = new WebSocket(`ws://${edge.target}${path}`);
  onTestFinished(() => socket.terminate());
  const received: (Answer | undefined)[] = [];
  let wake = (): void => undefined;
  const add = (answer: Answer | undefined): void => {
    received.push(answer);
    wake();
  };
  let closedWith = 0;
  socket.on("message", (data: Buffer) => add(JSON.parse(data.toString())));
  socket.on("close", (code) => {
    closedWith = code;
    add(undefined);
  });
  await once(socket, "open");
  const next = async (): Promise<Answer | undefined> => {
    while (received.length === 0) await new Promise<void>((resolve) => (wake = resolve));
    return received.shift();
  };
  return {
    ...edge,
    socket,
    next,
    ask: (message: object) => socket.send(JSON.stringify(message)),
    closedWith: () => closedWith,
  };
}

test("a watch over a WebSocket accepts requests at any time and returns events", async () => {
  const { ask, next, kv } = await opened("/v3/watch");
  ask({ create_request: { key: KEY } });
  expect(await next()).toMatchObject({ result: { created: true } });
  await kv("Put", { key: bytes("key"), value: bytes("1") });
  expect(await next()).toMatchObject({ result: { events: [{ kv: { mod_revision: "2" } }] } });

  ask({ create_request: { key: KEY, start_revision: 2, watch_id: 7 } });

  expect(await next()).toMatchObject({ result: { created: true, watch_id: "7" } });
  expect(await next()).toMatchObject({ result: { watch_id: "7", events: [{}] } });
  ask({ cancel_request: { watch_id: 7 } });
  expect(await next()).toMatchObject({ result: { canceled: true, watch_id: "7" } });
});

test("a lease is kept alive over a WebSocket with the path of an older client", async () => {
  const { ask, next, lease } = await opened("/v3beta/lease/keepalive");
  const { ID } = await lease("LeaseGrant", { TTL: 60 });

  ask({ ID });
  ask({ ID: 12 });

  expect(await next()).toMatchObject({ result: { ID, TTL: "60" } });
  expect(await next()).toMatchObject({ result: { ID: "12" } });
});

test("a method that takes one request closes the WebSocket after its last response", async () => {
  const { ask, next, closedWith, kv } = await opened("/v3/maintenance/snapshot");
  await kv("Put", { key: bytes("key"), value: bytes("1") });

  ask({});

  const blobs: Buffer[] = [];
  for (let answer = await next(); answer !== undefined; answer = await next()) {
    blobs.push(Buffer.from(answer.result.blob ?? "", "base64"));
  }
  expect(Buffer.concat(blobs).length % 512).toBe(32);
  expect(closedWith()).toBe(1000);
});

test("a malformed request ends the call with the reason", async () => {
  const { socket, next, closedWith } = await opened("/v3/watch");

  socket.send('{"create_request":{"key":1}}');

  expect(await next()).toMatchObject({ error: { code: 3 } });
  expect(await next()).toBeUndefined();
  expect(closedWith()).toBe(1011);
});

test("closing the WebSocket ends the call", async () => {
  const { ask, next, socket, edge } = await opened("/v3/watch");
  ask({ create_request: { key: KEY } });
  await next();

  socket.close();

  await expect
    .poll(() => edge.metrics.text())
    .toContain("etcd_debugging_mvcc_watch_stream_total 0");
});

test("a draining node ends the watches over WebSockets", async () => {
  const { ask, next, edge } = await opened("/v3/watch");
  ask({ create_request: { key: KEY } });
  await next();

  const draining = edge.drain(5_000);

  while ((await next()) !== undefined);
  await draining;
});

test.each([
  ["/v3/kv/range", "websocket"],
  ["/v3/nothing", "websocket"],
  ["/v3/watch", "h2c"],
])("%s rejects an upgrade to %s", async (path, upgrade) => {
  const { url } = await openEdge();
  const requested = request(`${url}${path}`, { headers: { connection: "upgrade", upgrade } });
  requested.end();

  const [response] = (await once(requested, "response")) as [{ readonly statusCode: number }];

  expect(response.statusCode).toBe(404);
});

test("a client that offers HTTP/2 gets its response over HTTP/1.1", async () => {
  const { url } = await openEdge();
  const body = JSON.stringify({ key: KEY, value: KEY });
  const requested = request(`${url}/v3/kv/put`, {
    method: "POST",
    headers: {
      connection: "Upgrade, HTTP2-Settings",
      upgrade: "h2c",
      "http2-settings": "AAMAAABkAAQAAP__",
    },
  });
  requested.end(body);

  const [response] = (await once(requested, "response")) as [{ readonly statusCode: number }];

  expect(response.statusCode).toBe(200);
});

test("a connection is closed after a rejected upgrade, even if the client sends more data", async () => {
  const { target, url, edge } = await openEdge({ connectionsMax: 5 });
  const rejected = Array.from({ length: 5 }, () => new RawWebSocket(target, "/v3/nothing"));
  for (const one of rejected) {
    await one.waitFor("404 Not Found");
    one.socket.end("x");
    await once(one.socket, "close");
  }

  await expect.poll(() => edge.metrics.text()).toMatch(/^holdfast_client_connections 0$/m);
  expect((await fetch(`${url}/version`)).status).toBe(200);
});

test("requests after an error are ignored", async () => {
  const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
  onTestFinished(() => server.close());
  await once(server, "listening");
  const requested: unknown[] = [];
  const client = new WebSocket(`ws://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const [socket, upgrade] = (await once(server, "connection")) as [WebSocket, IncomingMessage];
  serveSocket(socket, {
    handler: ((call: Duplex) => {
      call.on("data", () => call.emit("error", { code: status.ABORTED, details: "enough" }));
    }) as unknown as UntypedHandleCall,
    codec: {
      request: (json) => {
        requested.push(JSON.parse(json));
        return {};
      },
      response: async function* (message) {
        yield JSON.stringify(message);
      },
    },
    requestStream: true,
    requestBytesMax: 1000,
    request: upgrade,
  });
  const failed = once(client, "message");
  await once(client, "open");

  client.send('{"at":1}');
  // The client closes the socket after it has received the close frame. What it sends before that
  // arrives after the error.
  client.once("message", () => {
    client.send('{"at":2}{"at":3}');
    client.send('{"at":4}');
  });

  expect(String((await failed)[0])).toContain("enough");
  await once(socket, "close");
  expect(requested).toEqual([{ at: 1 }]);
});

test("a header that is not valid as metadata ends the call with the reason", async () => {
  const { target } = await openEdge();

  const socket = new RawWebSocket(target, "/v3/watch", ["Grpc-Metadata-a-bin: AA=="]);

  await socket.waitFor('{"error":{"code":3,"message":"');
});

test("an upgrade after another request is rejected, and the connection is closed", async () => {
  const { target } = await openEdge();
  const [host, port] = target.split(":");
  const socket = connect({ host: host as string, port: Number(port) });
  onTestFinished(() => void socket.destroy());
  let responses = "";
  socket.on("data", (chunk) => (responses += chunk));
  socket.write("GET /version HTTP/1.1\r\nHost: node\r\n\r\n");
  await expect.poll(() => responses).toContain("etcdserver");

  socket.write(upgradeOf("/v3/watch"));
  await once(socket, "close");

  expect(responses).toMatch(/HTTP\/1.1 501 .*connection: close/is);
});
