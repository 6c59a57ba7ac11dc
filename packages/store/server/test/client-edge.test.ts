import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { createEdge, openEdge } from "./open-edge.ts";

test("a client port that is still opening when the node stops is closed afterwards", async () => {
  const edge = await createEdge();

  const starting = edge.start();
  await Promise.all([edge.drain(0), starting]);

  const { port = 0 } = edge.listening ?? {};
  const [failure] = await once(connect({ port, host: "127.0.0.1" }), "error");
  expect(failure).toMatchObject({ code: "ECONNREFUSED" });
});

test("a drain waits for a forwarded call that has not reached its handler", async () => {
  const { edge, url } = await openEdge();
  const peerPort = createServer((socket) => edge.serveForwarded(socket));
  await once(peerPort.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void peerPort.close());
  const session = connectHttp2(`http://127.0.0.1:${(peerPort.address() as AddressInfo).port}`);
  onTestFinished(() => session.destroy());
  await once(session, "remoteSettings");
  const call = session.request({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/Put",
    "content-type": "application/grpc",
  });
  await new Promise((sent) => call.resume().write(Buffer.from("0000000003", "hex"), sent));
  await new Promise((received) => session.ping(received));
  const order: string[] = [];

  const drained = edge.drain(60_000).then(() => order.push("drained"));
  await expect(fetch(url)).rejects.toThrow();
  call.end(Buffer.from("0a0161", "hex"));
  await Promise.all([drained, once(call, "response").then(() => order.push("response"))]);

  expect(order).toEqual(["response", "drained"]);
});
