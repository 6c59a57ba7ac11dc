import { once } from "node:events";
import { status } from "@grpc/grpc-js";
import type { ClusterId, MemberId, StoreId } from "@holdfast/base";
import { expect, test } from "vitest";
import { encodeIdentity } from "../src/grpc/identity-codec.ts";
import type { WireFrame, WireIdentity } from "../src/grpc/peer-wire.ts";
import type { PeerIdentity } from "../src/interface/peer-network.ts";
import { encodePeerFrame } from "../src/peer-codec.ts";
import { PeerAddressError, PeerPortTakenError } from "../src/peer-errors.ts";
import {
  clusterOf,
  dial,
  heartbeat,
  networkOf,
  pair,
  passMs,
  randomBytes,
  rawDial,
  relayTo,
  statusOf,
  talks,
} from "./support/peer-port-fixture.ts";
import { until } from "./support/real-time.ts";
import type { LogLine } from "./support/recording-logger.ts";

/** An empty SETTINGS frame, the first frame of every client. */
const SETTINGS = Buffer.from("000000040000000000", "hex");
const OTHER_STORE = "e".repeat(32) as StoreId;

test.each<{
  readonly who: string;
  readonly changeIdentity: (wire: WireIdentity, called: PeerIdentity) => WireIdentity;
}>([
  {
    who: "a caller without a protocol version",
    changeIdentity: (wire) => ({ ...wire, protocol: 0 }),
  },
  { who: "another protocol", changeIdentity: (wire) => ({ ...wire, protocol: 2 }) },
  { who: "another cluster", changeIdentity: (wire) => ({ ...wire, cluster_id: "99" }) },
  {
    who: "a member that is not in the membership",
    changeIdentity: (wire) => ({ ...wire, member_id: "77" }),
  },
  {
    who: "a member with another store",
    changeIdentity: (wire) => ({ ...wire, store_id: OTHER_STORE }),
  },
  {
    who: "an uninitialized node",
    changeIdentity: (wire) => ({ ...wire, cluster_id: "0", member_id: "0" }),
  },
  {
    who: "a node with the same store",
    changeIdentity: (wire, called) => ({ ...wire, store_id: called.storeId }),
  },
  {
    who: "an invalid member id",
    changeIdentity: (wire) => ({ ...wire, member_id: "9007199254740993" }),
  },
])("$who is rejected with FAILED_PRECONDITION and the reason", async ({ changeIdentity }) => {
  const { a, b } = await pair();
  const stream = dial(a);

  stream.write({ identity: changeIdentity(encodeIdentity(b.identity), a.identity) });
  const end = await statusOf(stream);

  expect(status[end.code]).toBe("FAILED_PRECONDITION");
  expect(end.details).toMatchSnapshot();
});

test("an uninitialized node rejects messages with a reason", async () => {
  const cluster = clusterOf();
  const joining = await cluster.start(4);
  const { b } = await pair();
  const stream = dial(joining);

  stream.write({ identity: encodeIdentity(b.identity) });
  const end = await statusOf(stream);

  expect(end.code).toBe(status.FAILED_PRECONDITION);
  expect(end.details).toMatchInlineSnapshot(
    `"node n4 is uninitialized: it cannot accept messages until it joins a cluster"`,
  );
});

test("a rejection is logged as a sentence, without the gRPC status", async () => {
  const { identity, address } = await clusterOf().start(4);
  const { b } = await pair();
  const lines: LogLine[] = [];
  const { name, storeId, clientAddress } = identity;

  networkOf(b.identity, lines).setPeers([
    { id: 4 as MemberId, name, storeId, peerAddress: address, clientAddress },
  ]);

  const rejection = () =>
    lines.map(({ fields }) => String(fields["reason"])).find((one) => one.includes("n4"));
  await until(() => rejection() !== undefined, "the rejection is logged");
  expect(rejection()?.replace(address, "ADDRESS")).toMatchInlineSnapshot(
    `"ADDRESS: node n4 is uninitialized: it cannot accept messages until it joins a cluster"`,
  );
});

test.each<{ readonly what: string; readonly frames: readonly WireFrame[] }>([
  { what: "invalid bytes", frames: [{ messages: Uint8Array.of(1, 2, 3) }] },
  { what: "another format", frames: [{ messages: Uint8Array.of(9) }] },
  { what: "an empty frame", frames: [{}] },
])("$what ends the stream with a reason, and the node continues", async ({ frames }) => {
  const { a, b } = await pair();
  const stream = dial(a);

  stream.write({ identity: encodeIdentity(b.identity) });
  for (const frame of frames) stream.write(frame);
  const end = await statusOf(stream);

  expect(status[end.code]).toBe("INVALID_ARGUMENT");
  expect(end.details).toMatchSnapshot();
  await talks(b, a);
});

test("a stream with messages before an identity is rejected", async () => {
  const { a, b } = await pair();
  const stream = dial(a);

  stream.write({ messages: encodePeerFrame({ groupId: 1, messages: [heartbeat(b, a)] }) });
  const end = await statusOf(stream);

  expect(end.details).toMatchInlineSnapshot(`"messages arrived before an identity"`);
  expect(a.recorded.filter(({ kind }) => kind === "received")).toEqual([]);
});

test("a stream without an identity is closed", async () => {
  const { a } = await pair({ handshakeTimeoutMs: 100 });
  const stream = dial(a);

  const end = await statusOf(stream);

  expect(end.code).toBe(status.DEADLINE_EXCEEDED);
  expect(end.details).toMatchInlineSnapshot(`"no identity received within 100 ms"`);
});

test("a connection to a vanished peer is closed, one to an idle peer is not", async () => {
  const { a, b } = await pair({ idleMs: 100, pingTimeoutMs: 200 });
  const relay = await relayTo(a);
  const stream = dial(a, relay.address);
  stream.write({ identity: encodeIdentity(b.identity) });
  await once(stream, "data");
  // Long enough for several pings.
  await passMs(600);
  expect(relay.outward.closed).toBe(false);

  relay.swallowAll();

  await once(relay.outward, "close");
  await talks(b, a);
});

const PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

test.each([
  { what: "random bytes", bytes: randomBytes(10_000) },
  { what: "HTTP/1.1", bytes: Buffer.from("GET / HTTP/1.1\r\nHost: x\r\n\r\n") },
  {
    what: "a preface and random bytes",
    bytes: Buffer.concat([Buffer.from(PREFACE), randomBytes(10_000)]),
  },
  { what: "a TLS handshake", bytes: Buffer.from("160301020001000", "hex") },
])("after $what, the peer port closes the connection and the node continues", async ({ bytes }) => {
  const { a, b } = await pair();
  const socket = rawDial(a);

  socket.write(bytes);
  await once(socket, "close");

  await talks(b, a);
});

test.each([
  { what: "silence", bytes: "" },
  { what: "half a preface", bytes: PREFACE.slice(0, 10) },
])(
  "$what on the peer port closes the connection after the handshake timeout",
  async ({ bytes }) => {
    const { a, b } = await pair({ handshakeTimeoutMs: 100 });
    const socket = rawDial(a);

    if (bytes.length > 0) socket.write(bytes);
    await once(socket, "close");

    await talks(b, a);
  },
);

test.each([
  { what: "no call", frames: "" },
  { what: "a call without a request", frames: beginningOf("Hello") },
  { what: "half a request", frames: `${beginningOf("FetchSnapshot")}000005000000000100000010000a` },
  { what: "a stream without an identity", frames: beginningOf("Exchange") },
])("a connection with $what is closed", async ({ frames }) => {
  const { a, b } = await pair({ handshakeTimeoutMs: 50, idleMs: 100 });
  const socket = rawDial(a);

  socket.write(Buffer.concat([Buffer.from(PREFACE), SETTINGS, Buffer.from(frames, "hex")]));
  await new Promise((resolve) => socket.once("close", resolve));

  await talks(b, a);
});

test("connections of identified peers stay open without messages", async () => {
  const { a, b } = await pair({ idleMs: 50 });
  const caller = rawDial(a);
  const met = a.recorded.length;

  // Three times the idle limit.
  for (let round = 0; round < 3; round++) {
    const silent = rawDial(a);
    silent.write(Buffer.concat([Buffer.from(PREFACE), SETTINGS]));
    await new Promise((resolve) => silent.once("close", resolve));
  }
  caller.destroy();

  expect(a.recorded.slice(met)).toEqual([]);
  await talks(b, a);
});

test("a preface may arrive byte by byte", async () => {
  const { a } = await pair();
  const socket = rawDial(a);
  for (const byte of Buffer.concat([Buffer.from(PREFACE), SETTINGS])) {
    socket.write(Buffer.of(byte));
    await new Promise((resolve) => setImmediate(resolve));
  }
  const [response] = (await once(socket, "data")) as [Buffer];

  // The server's SETTINGS frame.
  expect(response[3]).toBe(4);
});

test("the error for a port in use names the address", async () => {
  const { a } = await pair();
  const second = networkOf(a.identity, []);

  const failure = await second.listen(a.address).catch((reason: unknown) => reason);

  expect(failure).toBeInstanceOf(PeerPortTakenError);
  expect(String(failure)).toContain(a.address);
});

test("the address of another host is rejected", async () => {
  const { a } = await pair();

  const failure = await networkOf(a.identity, [])
    .listen("192.0.2.1:0")
    .catch((reason) => reason);

  expect(failure).toBeInstanceOf(PeerAddressError);
});

test("a peer with different timings is connected and causes one warning", async () => {
  const lines: LogLine[] = [];
  const { a, b } = await pair();
  await b.kill();
  const slow = networkOf({ ...b.identity, heartbeatMs: 7 }, lines);
  await slow.listen(b.address);
  slow.setPeers(a.identity.membership?.profiles ?? []);
  await until(() => slow.stats()[0]?.connected === true, "connected");

  const warnings = lines.filter(({ level }) => level === "warn");

  expect(warnings).toMatchObject([{ fields: { heartbeatMs: 100, ownHeartbeatMs: 7 } }]);
});

test("stop can be called twice and releases the port", async () => {
  const { a } = await pair();

  await Promise.all([a.kill(), a.kill()]);
  const next = networkOf({ ...a.identity, clusterId: 3 as ClusterId }, []);

  await next.listen(a.address);
});

/**
 * HTTP/2 frames that begin a call of the Peer service without ending the request, in hexadecimal.
 */
function beginningOf(method: string): string {
  const headers = [
    [":method", "POST"],
    [":scheme", "http"],
    [":authority", "peer"],
    [":path", `/holdfast.v1.Peer/${method}`],
    ["content-type", "application/grpc"],
    ["te", "trailers"],
  ];
  // HPACK literals without indexing and Huffman coding.
  const block = headers.flatMap(([name = "", value = ""]) => [
    Buffer.of(0, name.length),
    Buffer.from(name),
    Buffer.of(value.length),
    Buffer.from(value),
  ]);
  const bytes = Buffer.concat(block);
  return Buffer.concat([Buffer.of(0, 0, bytes.length, 1, 4, 0, 0, 0, 1), bytes]).toString("hex");
}
