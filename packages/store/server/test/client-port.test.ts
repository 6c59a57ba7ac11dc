import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { connect, type Socket } from "node:net";
import {
  type Client,
  credentials,
  loadPackageDefinition,
  type MethodDefinition,
  type ServiceDefinition,
  type sendUnaryData,
  status,
} from "@grpc/grpc-js";
import { silentLogger } from "@holdfast/base";
import { ALLOW_ALL, ServedMethods } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { describe, expect, onTestFinished, test } from "vitest";
import { ClientPort, type ClientPortOptions } from "../src/client-port/client-port.ts";
import { OverloadedMethods } from "../src/grpc/overloaded-methods.ts";
import { RpcMetrics } from "../src/requests/rpc-metrics.ts";

const HOST = "127.0.0.1";
const KV = "etcdserverpb.KV";
const PINGS = { pingMs: 100, pingTimeoutMs: 100 };
/** The beginning of an HTTP/2 connection: the preface and an empty SETTINGS frame. */
const HTTP2_OPENING = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0", "latin1");

/**
 * Opens a port. Its gRPC puts wait until the test answers them. Its HTTP responses contain the
 * path.
 */
async function openPort(options: Partial<ClientPortOptions> = {}) {
  const rpcMetrics = new RpcMetrics(silentLogger);
  const calls = rpcMetrics.method({ service: KV, method: "Put", type: "unary" });
  const waiting: sendUnaryData<object>[] = [];
  let arrived = () => {};
  const methods = new ServedMethods(ALLOW_ALL);
  methods.addService(CLIENT_DEFINITION[KV] as ServiceDefinition, {
    Put: (_call: unknown, callback: sendUnaryData<object>) => {
      calls.started();
      waiting.push(callback);
      arrived();
    },
    Range: (_call: unknown, callback: sendUnaryData<object>) => callback(null, { count: 42 }),
  });
  const server = createHttpServer((request, response) => response.end(`asked ${request.url}`));
  const http = { http: server, sockets: server };
  const overload = new OverloadedMethods({ rejects: () => false }, rpcMetrics);
  const port = new ClientPort(
    { methods, overload, http, calls: rpcMetrics, logger: silentLogger },
    { listen: `${HOST}:0`, ...PINGS, ...options },
  );
  await port.start();
  onTestFinished(() => port.stop());
  const clients = loadPackageDefinition(CLIENT_DEFINITION);
  // biome-ignore lint/suspicious/noExplicitAny: clients of a loaded definition are untyped by nature
  const Kv = (clients["etcdserverpb"] as any).KV;
  const client: Client & Record<string, Call> = new Kv(
    `${HOST}:${port.listening.port}`,
    credentials.createInsecure(),
    { "grpc.use_local_subchannel_pool": 1 },
  );
  onTestFinished(() => client.close());
  return {
    port,
    put: () => call(client, "Put"),
    range: () => call(client, "Range"),
    putArrived: () =>
      new Promise<void>((resolve) => {
        arrived = resolve;
        if (waiting.length > 0) resolve();
      }),
    respondToPuts: () => {
      for (const callback of waiting.splice(0)) {
        callback(null, {});
        calls.ended(status.OK);
      }
    },
    connect: () => connection(port),
  };
}

type Call = (request: object, done: (failure: unknown, answer: object) => void) => void;

function call(client: Client & Record<string, Call>, method: string) {
  return new Promise<object>((resolve, reject) => {
    client[method]?.({ key: Buffer.from("a") }, (failure, answer) =>
      failure ? reject(failure) : resolve(answer),
    );
  });
}

async function connection(port: ClientPort): Promise<Socket> {
  const socket = connect({ host: HOST, port: port.listening.port ?? 0 });
  onTestFinished(() => {
    socket.destroy();
  });
  await once(socket, "connect");
  return socket;
}

/** Returns all received data when the other side has closed the connection. */
async function readToEnd(socket: Socket): Promise<string> {
  let text = "";
  socket.on("data", (chunk) => {
    text += chunk;
  });
  // A reset closes the connection too. `events.once` would reject.
  socket.on("error", () => {});
  await new Promise((resolve) => socket.on("close", resolve));
  return text;
}

test("gRPC and HTTP/1.1 are served on one port", async () => {
  const { port, range } = await openPort();

  const response = await fetch(`http://${HOST}:${port.listening.port}/health`);

  expect(await response.text()).toBe("asked /health");
  expect(await range()).toMatchObject({ count: "42" });
});

test("a request that arrives byte by byte is answered", async () => {
  const socket = await (await openPort()).connect();
  socket.setNoDelay(true);

  for (const byte of "PUT /slow HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n") {
    await new Promise((resolve) => socket.write(byte, resolve));
  }

  expect(await readToEnd(socket)).toContain("asked /slow");
});

test("a second request that arrives with the first one is not lost", async () => {
  const socket = await (await openPort()).connect();

  socket.write(
    "GET /one HTTP/1.1\r\nHost: a\r\n\r\nGET /two HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n",
  );
  const text = await readToEnd(socket);

  expect(text).toContain("asked /one");
  expect(text).toContain("asked /two");
});

test("invalid data gets the status 400, and the port continues", async () => {
  const { connect: open, range } = await openPort();
  const socket = await open();

  socket.write(Buffer.from([0x16, 3, 1, 0, 200, 1, 0, 0, 196, 3, 3]));
  const text = await readToEnd(socket);

  expect(text).toMatch(/^HTTP\/1\.1 400 /);
  expect(await range()).toMatchObject({ count: "42" });
});

test("invalid data after an HTTP/2 preface closes only its own connection", async () => {
  const { connect: open, range } = await openPort();
  const socket = await open();

  socket.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
  socket.write(Buffer.alloc(1000, 0xff));
  await readToEnd(socket);

  expect(await range()).toMatchObject({ count: "42" });
});

test("a connection whose protocol stays unknown is closed", async () => {
  const { connect: open, port } = await openPort({ peekTimeoutMs: 20 });
  const silent = await open();
  const slow = await open();
  slow.write("PRI * HT");

  await Promise.all([readToEnd(silent), readToEnd(slow)]);

  await expect.poll(() => port.connections).toBe(0);
});

test("a connection that ends before its protocol is known is removed", async () => {
  const { connect: open, port, range } = await openPort();

  const socket = await open();
  socket.write("PR");
  socket.end();
  await readToEnd(socket);

  await expect.poll(() => port.connections).toBe(0);
  expect(await range()).toMatchObject({ count: "42" });
});

test("connections above the limit are closed and counted, and the others continue", async () => {
  const { port, connect: open } = await openPort({ connectionsMax: 1 });
  const first = await open();
  const second = await open();

  await readToEnd(second);
  first.write("GET /still HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");

  expect(await readToEnd(first)).toContain("asked /still");
  expect(port.connectionsRejected).toBe(1);
});

test("a drain waits for calls in flight and accepts no new connections", async () => {
  const { port, put, putArrived, respondToPuts } = await openPort();
  const inFlight = put();
  await putArrived();

  const drained = port.drain(10_000);
  await expect(connection(port)).rejects.toMatchObject({ code: "ECONNREFUSED" });
  respondToPuts();

  await expect(inFlight).resolves.toMatchObject({});
  await drained;
  expect(port.connections).toBe(0);
});

test("a drain ends after its timeout even if a call does not", async () => {
  const { port, put, putArrived } = await openPort();
  const inFlight = put();
  const failed = expect(inFlight).rejects.toMatchObject({ code: expect.any(Number) });
  await putArrived();

  await port.drain(30);

  await failed;
  expect(port.connections).toBe(0);
});

test("a drain and two stops at the same time succeed", async () => {
  const { port } = await openPort();

  await Promise.all([port.drain(1000), port.stop(), port.stop()]);

  expect(port.connections).toBe(0);
});

test("methods without a handler return UNIMPLEMENTED", async () => {
  const { port } = await openPort();
  // biome-ignore lint/suspicious/noExplicitAny: clients of a loaded definition are untyped by nature
  const all = loadPackageDefinition(CLIENT_DEFINITION)["etcdserverpb"] as any;
  const methods = ["KV", "Lease", "Auth", "Maintenance", "Cluster"].flatMap((name) =>
    Object.values(
      CLIENT_DEFINITION[`etcdserverpb.${name}`] as Record<string, MethodDefinition<object, object>>,
    )
      .filter(({ requestStream, responseStream, path }) => {
        const served = ["/etcdserverpb.KV/Put", "/etcdserverpb.KV/Range"].includes(path);
        return !requestStream && !responseStream && !served;
      })
      .map(({ path }) => ({ service: name, method: path.split("/").at(-1) as string })),
  );

  for (const { service, method } of methods) {
    const client = new all[service](`${HOST}:${port.listening.port}`, credentials.createInsecure());
    await expect(call(client, method)).rejects.toMatchObject({ code: status.UNIMPLEMENTED });
    client.close();
  }
});

test("a client that does not answer pings is disconnected, and one that answers is not", async () => {
  const { port, put, putArrived, respondToPuts, connect: raw } = await openPort();
  const answered = put();
  await putArrived();
  const silent = await raw();
  const since = performance.now();

  // The client accepts data but answers nothing, like the operating system of a process that hangs.
  silent.write(HTTP2_OPENING);
  await readToEnd(silent);

  expect(performance.now() - since).toBeGreaterThanOrEqual(PINGS.pingMs + PINGS.pingTimeoutMs - 5);
  respondToPuts();
  expect(await answered).toMatchObject({});
  expect(port.connections).toBe(1);
});

describe("a client of grpc-go", () => {
  /** The type of the frame that the client waits for, and its acknowledgement. */
  const SETTINGS_FRAME = 4;
  const ACK = Buffer.from("000000040100000000", "hex");
  /** The status request of etcdctl 3.4.23 with `--endpoints=http://127.0.0.1:36633`. */
  const HEADERS = Buffer.from(
    "0000770104000000018386459760a924882d9dcb6571afa066a925a87510ac6e48d36a3f41909d29aee30c044eae05c0b86e32e38cb35f8b" +
      "1d75d0620d263d4c4d65647a8b9acac8b4c7602bb2caecff40027465864d833505b11f40899acac8b24d494f6a7f867df69f0356ff408d" +
      "25062d495875996ee5b1063d5f03332e34",
    "hex",
  );
  const DATA = Buffer.from("0000050001000000010000000000", "hex");
  const HEADERS_FRAME = 1;
  const RESET_FRAME = 3;

  /**
   * Sends the frames after the server's settings. Returns the type of the response: HEADERS or
   * RST_STREAM.
   */
  async function answerTo(socket: Socket, frames: readonly Buffer[]): Promise<number> {
    socket.write(HTTP2_OPENING);
    let seen = Buffer.alloc(0);
    let asked = false;
    return new Promise((resolve, reject) => {
      socket.on("close", () => reject(new Error("the connection was closed")));
      socket.on("data", (chunk: Buffer) => {
        seen = Buffer.concat([seen, chunk]);
        if (!asked && typesOf(seen)[0] === SETTINGS_FRAME) {
          asked = true;
          socket.write(Buffer.concat(frames));
        }
        for (const type of typesOf(seen)) {
          if (type === HEADERS_FRAME || type === RESET_FRAME) resolve(type);
        }
      });
    });
  }

  function typesOf(bytes: Buffer): readonly number[] {
    const types: number[] = [];
    for (let at = 0; at + 9 <= bytes.length; at += 9 + bytes.readUIntBE(at, 3))
      types.push(bytes[at + 3] ?? -1);
    return types;
  }

  test.each([
    ["after", [ACK, HEADERS, DATA]],
    ["before", [HEADERS, ACK, DATA]],
    ["long before", [HEADERS, DATA, ACK]],
  ])(
    "may send a URL as the authority, even if its call arrives %s its settings acknowledgement",
    async (_, frames) => {
      const socket = await (await openPort()).connect();

      expect(await answerTo(socket, frames)).toBe(HEADERS_FRAME);
    },
  );
});
