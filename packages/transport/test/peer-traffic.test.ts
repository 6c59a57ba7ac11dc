import { once } from "node:events";
import {
  connect as connectHttp2,
  createServer as createHttp2Server,
  type ServerHttp2Session,
  type Settings,
} from "node:http2";
import type { AddressInfo } from "node:net";
import { Server, ServerCredentials } from "@grpc/grpc-js";
import type { MemberProfile } from "@holdfast/raft";
import { expect, onTestFinished, test } from "vitest";
import type { GrpcPeerNetwork } from "../src/grpc/grpc-peer-network.ts";
import { encodeIdentity } from "../src/grpc/identity-codec.ts";
import type { ServerStream } from "../src/grpc/incoming-stream.ts";
import { PeerClient } from "../src/grpc/peer-client.ts";
import { PEER_SERVICE } from "../src/grpc/peer-wire.ts";
import type { PeerMessage } from "../src/interface/peer-messages.ts";
import { type PeerLimits, resolvePeerLimits } from "../src/peer-limits.ts";
import type { PeerProcess } from "./conformance/peer-cluster.ts";
import { clusterOf, networkOf, pair } from "./support/peer-port-fixture.ts";
import { realClock, until } from "./support/real-time.ts";
import type { LogLine } from "./support/recording-logger.ts";

const MEBIBYTE = 1024 * 1024;

test("a 7 MiB message arrives intact", async () => {
  const { a, b } = await pair();
  const payload = new Uint8Array(7 * MEBIBYTE).map((_, at) => at & 255);

  a.network.send(b.id, [append(a, b, [payload])]);
  await until(() => b.recorded.length > 1, "it arrived");

  expect(payloadsOf(b)).toHaveLength(1);
  expect(Buffer.compare(payloadsOf(b)[0] ?? new Uint8Array(0), payload)).toBe(0);
});

test("24 MiB sent in one event-loop iteration arrive in order in several frames", async () => {
  const { a, b } = await pair();
  const sent = Array.from({ length: 24 }, (_, at) => new Uint8Array(MEBIBYTE).fill(at + 1));

  a.network.send(
    b.id,
    sent.map((payload) => append(a, b, [payload])),
  );
  await until(() => payloadsOf(b).length === sent.length, "all arrived", 15_000);

  expect(payloadsOf(b).map((payload) => payload[0])).toEqual(sent.map((payload) => payload[0]));
});

test("more messages than frames may be in flight arrive, although the sender stops immediately", async () => {
  const { a, b } = await pair();
  const sent = Array.from({ length: 50 }, (_, at) => at);

  for (const at of sent) a.network.send(b.id, [append(a, b, [Uint8Array.of(at)])]);
  await (a.network as GrpcPeerNetwork).stop();
  await until(() => payloadsOf(b).length === sent.length, "all arrived");

  expect(payloadsOf(b).map((payload) => payload[0])).toEqual(sent);
});

test("a heartbeat arrives before appends that were sent earlier", async () => {
  const { a, b } = await pair();
  const payload = new Uint8Array(MEBIBYTE);

  a.network.send(
    b.id,
    Array.from({ length: 24 }, () => append(a, b, [payload])),
  );
  a.network.send(b.id, [heartbeat(a, b)]);
  await until(() => payloadsOf(b).length === 24, "all arrived", 15_000);

  const kinds = b.recorded.flatMap((event) =>
    event.kind === "received" && event.message.kind === "raft" ? [event.message.message.kind] : [],
  );
  expect(kinds.indexOf("heartbeat-request")).toBeLessThan(24);
});

test("a message that exceeds the frame limit is dropped, counted and logged as an error", async () => {
  const lines: LogLine[] = [];
  const { network, peer, self } = await towardsDeafPeer({}, lines);

  network.send(peer.id, [{ kind: "forward", from: self, batch: new Uint8Array(13 * MEBIBYTE) }]);

  expect(network.stats()[0]).toMatchObject({ messagesDropped: 1 });
  expect(lines.filter(({ level }) => level === "error")).toHaveLength(1);
});

test("a peer that reads nothing uses no more memory than the queue limit and is logged once a second", async () => {
  const lines: LogLine[] = [];
  const limits = { frameBytesMax: 64 * 1024, queueBytesMax: MEBIBYTE };
  const { network, peer, self } = await towardsDeafPeer(limits, lines);
  const message: PeerMessage = { kind: "forward", from: self, batch: new Uint8Array(16 * 1024) };

  for (let turn = 0; turn < 200; turn++) {
    network.send(peer.id, [message, message, message, message]);
    await new Promise((resolve) => setImmediate(resolve));
  }

  const stats = network.stats()[0];
  expect(stats?.connected).toBe(true);
  expect(stats?.messagesDropped).toBeGreaterThan(600);
  expect(stats?.queuedBytes).toBeLessThan(MEBIBYTE + 3 * 64 * 1024);
  const warnings = lines.filter(({ fields }) => fields["code"] === "peer-queue-full");
  expect(warnings.length).toBeGreaterThanOrEqual(1);
  expect(warnings.length).toBeLessThanOrEqual(3);
});

test("a peer that breaks every connection is redialled with backoff", async () => {
  let streams = 0;
  const startedAt = realClock.now();

  const { network } = await towardsOddPeer({}, [], (call) => {
    streams += 1;
    setImmediate(() => call.emit("error", new Error("no more")));
  });
  await until(() => streams > 4 && realClock.now() > startedAt + 500, "several dials");

  // Two streams with at least 50 ms between two dials.
  const dialsMax = (realClock.now() - startedAt) / 50 + 2;
  expect(streams).toBeLessThanOrEqual(2 * dialsMax);
  expect(network.stats()[0]?.reconnects).toBeLessThan(dialsMax);
});

test("messages to a disconnected peer are dropped and counted", async () => {
  const { a, b } = await pair();
  const network = a.network as GrpcPeerNetwork;
  await b.kill();
  await until(() => network.stats()[0]?.connected === false, "disconnected");

  network.send(b.id, [heartbeat(a, b), heartbeat(a, b)]);

  expect(network.stats()[0]).toMatchObject({ member: b.id, messagesDropped: 2, reconnects: 0 });
});

test("the statistics count sent messages and reconnects", async () => {
  const cluster = clusterOf();
  const [a, b] = await cluster.form(2);
  if (a === undefined || b === undefined) throw new Error("too few processes");
  const network = a.network as GrpcPeerNetwork;
  network.send(b.id, [heartbeat(a, b), heartbeat(a, b), heartbeat(a, b)]);
  await until(() => network.stats()[0]?.messagesSent === 3, "sent");
  const { bytesSent = 0 } = network.stats()[0] ?? {};
  await b.kill();
  await until(() => network.stats()[0]?.connected === false, "disconnected");
  const again = await cluster.start(2, b.address);
  cluster.introduce([a, again]);
  await until(() => network.stats()[0]?.connected === true, "connected again");

  expect(bytesSent).toBeGreaterThan(30);
  expect(network.stats()[0]).toMatchObject({ messagesSent: 3, bytesSent, reconnects: 1 });
});

test("messages sent right before a stop still arrive", async () => {
  const { a, b } = await pair();

  a.network.send(b.id, [heartbeat(a, b)]);
  await a.kill();
  await until(() => b.recorded.some(({ kind }) => kind === "received"), "it arrived");

  expect(b.recorded.filter(({ kind }) => kind === "received")).toHaveLength(1);
});

/** A network connected to a peer that identifies itself and then stops reading. */
async function towardsDeafPeer(limits: Partial<PeerLimits>, lines: LogLine[]) {
  const towards = await towardsOddPeer(limits, lines, (call) => call.pause());
  await until(() => towards.network.stats()[0]?.connected === true, "connected");
  return towards;
}

/** A network whose peer identifies itself and then runs `afterwards`. */
async function towardsOddPeer(
  limits: Partial<PeerLimits>,
  lines: LogLine[],
  afterwards: (call: ServerStream) => void,
) {
  const { a, b } = await pair();
  await b.kill();
  const server = new Server();
  server.addService(PEER_SERVICE, {
    hello: () => undefined,
    exchange: (call: ServerStream) => {
      call.once("data", () => {
        call.write({ identity: encodeIdentity(b.identity) });
        afterwards(call);
      });
    },
  });
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (failure, bound) => {
      if (failure === null) resolve(bound);
      else reject(failure);
    });
  });
  const network = networkOf(a.identity, lines, limits);
  onTestFinished(() => server.forceShutdown());
  const known = a.identity.membership?.profiles.find(({ id }) => id === b.id);
  if (known === undefined) throw new Error("the peer is not a member");
  const peer: MemberProfile = { ...known, peerAddress: `127.0.0.1:${port}` };
  network.setPeers([peer]);
  return { network, peer, self: a.id };
}

/** The payloads of all received entries, in order. */
function payloadsOf(process: PeerProcess): readonly Uint8Array[] {
  return process.recorded.flatMap((event) =>
    event.kind === "received" &&
    event.message.kind === "raft" &&
    event.message.message.kind === "append-request"
      ? event.message.message.entries.map(({ payload }) => payload)
      : [],
  );
}

function append(from: PeerProcess, to: PeerProcess, payloads: readonly Uint8Array[]): PeerMessage {
  return {
    kind: "raft",
    message: {
      kind: "append-request",
      from: from.id,
      to: to.id,
      term: 1,
      epoch: 1,
      round: 1,
      prev: { term: 0, index: 0 },
      entries: payloads.map((payload, at) => ({
        term: 1,
        index: at + 1,
        kind: "commands",
        payload,
      })),
      commit: 0,
      floor: 0,
    },
  };
}

function heartbeat(from: PeerProcess, to: PeerProcess): PeerMessage {
  return {
    kind: "raft",
    message: {
      kind: "heartbeat-request",
      from: from.id,
      to: to.id,
      term: 1,
      epoch: 1,
      round: 1,
      commit: 0,
      floor: 0,
    },
  };
}

test("both sides of a connection allow 512 KiB in flight on each stream", async () => {
  const { a } = await pair();
  const session = connectHttp2(`http://${a.address}`);
  onTestFinished(() => session.destroy());
  const [ofServer] = (await once(session, "remoteSettings")) as [Settings];
  const server = createHttp2Server();
  const connected = once(server, "session") as Promise<[ServerHttp2Session]>;
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const client = new PeerClient(`127.0.0.1:${port}`, realClock, resolvePeerLimits({}));
  onTestFinished(() => client.disconnect());
  const [accepted] = await connected;
  const [ofClient] = (await once(accepted, "remoteSettings")) as [Settings];

  expect(ofServer.initialWindowSize).toBe(512 * 1024);
  expect(ofClient.initialWindowSize).toBe(512 * 1024);
});
