import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { PeerMessage } from "../src/interface/peer-messages.ts";
import { parsePeerAddress } from "../src/peer-address.ts";
import { profileOf } from "./conformance/peer-cluster.ts";
import { clusterOf } from "./support/peer-port-fixture.ts";
import { until } from "./support/real-time.ts";

const LARGE_BYTES = 8_192;

/**
 * Two processes. Like TCP on a path with a wrong MTU, a connection from `a` to `b` delivers nothing
 * more after its first large packet. `open` has the connections that have carried data.
 */
async function behindBlackHole() {
  const cluster = clusterOf({ pingTimeoutMs: 60_000 });
  const [a, b] = [await cluster.start(1), await cluster.start(2)];
  const open = new Set<Socket>();
  const path = createServer((inward) => {
    const outward = connect(parsePeerAddress(b.address));
    let isBlocked = false;
    inward.on("data", (packet) => {
      open.add(inward);
      isBlocked ||= packet.length >= LARGE_BYTES;
      if (!isBlocked) outward.write(packet);
    });
    outward.pipe(inward);
    for (const socket of [inward, outward]) socket.on("error", () => undefined);
    inward.on("close", () => {
      open.delete(inward);
      outward.destroy();
    });
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void path.close());
  await once(path, "listening");
  cluster.introduce([a, b]);
  const peerAddress = `127.0.0.1:${(path.address() as AddressInfo).port}`;
  b.identity = { ...b.identity, peerAddress };
  a.network.setPeers([]);
  a.network.setPeers([{ ...profileOf(b), peerAddress }]);
  await cluster.connected([a, b]);
  const request = (id: string, usesSideConnection: boolean): PeerMessage => {
    return { kind: "request", from: a.id, id, name: "", timeoutMs: 1, body: 0, usesSideConnection };
  };
  const received = () =>
    b.recorded.flatMap((event) =>
      event.kind === "received" && event.message.kind === "request" ? event.message.id : [],
    );
  /** Repeats a request until it has arrived, as its sender would. */
  const deliver = (id: string) =>
    until(() => {
      a.network.send(b.id, [request(id, true)]);
      return received().includes(id);
    }, `the request "${id}" has arrived`);
  const block = () =>
    a.network.send(b.id, [
      { kind: "forward", from: a.id, batch: new Uint8Array(4 * LARGE_BYTES) },
      request("blocked", false),
    ]);
  return { a, b, open, request, received, deliver, block };
}

test("a request passes a large message that is never delivered", async () => {
  const { a, open, received, deliver, block } = await behindBlackHole();
  expect(open.size).toBe(1);

  block();
  await deliver("small");

  expect(received()).not.toContain("blocked");
  expect(open.size).toBe(2);
  a.network.setPeers([]);
  await until(() => open.size === 0, "both connections are closed");
});

test("a request uses the main connection until the side connection is open", async () => {
  const { a, b, request, received } = await behindBlackHole();

  a.network.send(b.id, [request("first", true), request("second", false)]);

  await until(() => received().length === 2, "both requests have arrived");
  expect(received()).toEqual(["first", "second"]);
});

test("each of the two connections outlasts the other", async () => {
  const { a, b, open, request, received, deliver, block } = await behindBlackHole();
  const events = () => a.recorded.map(({ kind }) => kind);
  block();
  await deliver("before");
  const [main, side] = open;

  side?.destroy();
  await deliver("after");
  expect(events()).toEqual(["connected"]);

  main?.destroy();
  await until(() => events().length === 3, "the peer has reconnected");
  block();
  a.network.send(b.id, [request("once", true)]);
  await until(() => received().includes("once"), "the request has arrived");
});
