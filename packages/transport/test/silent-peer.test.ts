import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import type { MemberId, StoreId } from "@holdfast/base";
import { expect, onTestFinished, test } from "vitest";
import { PeerCluster } from "./conformance/peer-cluster.ts";
import { grpcFixture } from "./support/grpc-fixture.ts";
import { realClock, until } from "./support/real-time.ts";

const HANDSHAKE_MS = 2_000;

test("a peer that accepts connections without responding, like a paused process, gets few of them", async () => {
  const sockets: Socket[] = [];
  const silent = createServer((socket) => {
    sockets.push(socket);
    socket.on("error", () => undefined);
  }).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const cluster = new PeerCluster(grpcFixture({ handshakeTimeoutMs: HANDSHAKE_MS }));
  onTestFinished(async () => {
    await cluster[Symbol.asyncDispose]();
    for (const socket of sockets) socket.destroy();
    silent.close();
  });
  const [dialling] = await cluster.form(1);
  const { port } = silent.address() as AddressInfo;
  const profile = { name: "silent", peerAddress: `127.0.0.1:${port}`, clientAddress: "" };
  const since = realClock.now();

  dialling?.network.setPeers([
    { ...profile, id: 77 as MemberId, storeId: "f".repeat(32) as StoreId },
  ]);
  await until(() => realClock.now() - since > HANDSHAKE_MS, "one attempt is over");

  expect(sockets.length).toBeGreaterThan(0);
  expect(sockets.length).toBeLessThanOrEqual(10);
});
