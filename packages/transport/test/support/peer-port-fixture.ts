import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import {
  type ClientDuplexStream,
  credentials,
  makeClientConstructor,
  type StatusObject,
} from "@grpc/grpc-js";
import { SeededRandom } from "@holdfast/base";
import { expect, onTestFinished } from "vitest";
import { GrpcPeerNetwork } from "../../src/grpc/grpc-peer-network.ts";
import type { PeerTls } from "../../src/grpc/peer-tls.ts";
import { PEER_SERVICE, type WireFrame } from "../../src/grpc/peer-wire.ts";
import type { PeerIdentity } from "../../src/interface/peer-network.ts";
import { parsePeerAddress } from "../../src/peer-address.ts";
import type { PeerLimits } from "../../src/peer-limits.ts";
import { PeerCluster, type PeerProcess } from "../conformance/peer-cluster.ts";
import { grpcFixture } from "./grpc-fixture.ts";
import { realClock, until } from "./real-time.ts";
import { type LogLine, recordingLogger } from "./recording-logger.ts";

export function clusterOf(limits: Partial<PeerLimits> = {}): PeerCluster {
  const cluster = new PeerCluster(grpcFixture(limits));
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  return cluster;
}

export async function pair(
  limits: Partial<PeerLimits> = {},
): Promise<{ readonly a: PeerProcess; readonly b: PeerProcess }> {
  const [a, b] = await clusterOf(limits).form(2);
  if (a === undefined || b === undefined) throw new Error("too few processes");
  return { a, b };
}

/** A network that ignores received messages and logs to `lines`. It stops when the test ends. */
export function networkOf(
  identity: PeerIdentity,
  lines: LogLine[],
  limits: Partial<PeerLimits> = {},
  tls?: PeerTls,
): GrpcPeerNetwork {
  const network = new GrpcPeerNetwork({
    identity: () => identity,
    events: {
      received: () => undefined,
      connected: () => undefined,
      disconnected: () => undefined,
      gone: () => undefined,
      identityRequested: () => Promise.resolve(false),
      snapshotRequested: () => Promise.resolve({ kind: "gone", reason: "nothing is served" }),
    },
    clock: realClock,
    random: new SeededRandom(1),
    logger: recordingLogger(lines),
    limits,
    tls,
  });
  onTestFinished(() => network.stop());
  return network;
}

type WireStream = ClientDuplexStream<WireFrame, WireFrame>;

const PeerClient = makeClientConstructor(PEER_SERVICE, "Peer");

/** Opens a stream with grpc-js. */
export function dial({ address }: PeerProcess, by: string = address): WireStream {
  const client = new PeerClient(by, credentials.createInsecure(), {
    "grpc.use_local_subchannel_pool": 1,
  });
  onTestFinished(() => client.close());
  const stream: WireStream = client["exchange"]?.();
  stream.on("error", () => undefined);
  stream.on("data", () => undefined);
  return stream;
}

export function statusOf(stream: WireStream): Promise<StatusObject> {
  return new Promise((resolve) => stream.once("status", resolve));
}

/** A proxy to a process. It can drop all data while both connections stay open. */
export async function relayTo(process: PeerProcess) {
  const outward = rawDial(process);
  let inward: Socket | undefined;
  const server = createServer((socket) => {
    inward = socket;
    socket.on("error", () => undefined);
    socket.pipe(outward);
    outward.pipe(socket);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => {
    inward?.destroy();
    server.close();
  });
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** The connection to the process. */
    outward,
    swallowAll: () => {
      inward?.unpipe(outward);
      outward.unpipe(inward);
      inward?.resume();
      outward.resume();
    },
  };
}

export async function passMs(ms: number): Promise<void> {
  const end = performance.now() + ms;
  await until(() => performance.now() > end, "time passes");
}

export function rawDial(process: PeerProcess): Socket {
  const socket = connect(parsePeerAddress(process.address));
  onTestFinished(() => {
    socket.destroy();
  });
  socket.on("error", () => undefined);
  socket.resume();
  return socket;
}

/** Checks that messages still arrive. */
export async function talks(from: PeerProcess, to: PeerProcess): Promise<void> {
  const before = to.recorded.length;
  from.network.send(to.id, [heartbeat(from, to)]);
  await until(() => to.recorded.length > before, "a message arrived");
  expect(to.recorded.at(-1)?.kind).toBe("received");
}

export function heartbeat(from: PeerProcess, to: PeerProcess) {
  return {
    kind: "raft",
    message: {
      kind: "heartbeat-response",
      from: from.id,
      to: to.id,
      term: 1,
      epoch: 1,
      round: 1,
    },
  } as const;
}

export function randomBytes(length: number): Buffer {
  const random = new SeededRandom(length);
  return Buffer.from(Array.from({ length }, () => random.uint32() & 255));
}
