import { isDeepStrictEqual } from "node:util";
import type { ClusterId, FeatureLevel, MemberId, StoreId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import type { PeerMessage } from "../../src/interface/peer-messages.ts";
import {
  isConnected,
  membershipOf,
  type NetworkFixture,
  type PeerCluster,
  type PeerProcess,
  profileOf,
} from "./peer-cluster.ts";

/** One requirement for implementations of `PeerNetwork`. */
export interface PeerNetworkProperty {
  readonly name: string;
  /** Rejects or resolves to `false` if the implementation does not meet it. */
  holds(cluster: PeerCluster, fixture: NetworkFixture): Promise<boolean>;
}

/** The requirements for implementations of `PeerNetwork`, as data for any test runner. */
export const PEER_NETWORK_PROPERTIES: readonly PeerNetworkProperty[] = [
  {
    name: "reports each peer as connected, with its boot id",
    holds: async (cluster) => {
      const [a, b, c] = await three(cluster);
      return isConnected(a, b) && isConnected(a, c) && isConnected(c, a);
    },
  },
  {
    name: "delivers every message of a stream once and in order",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      const sent = Array.from({ length: 500 }, (_, at) => append(a, b, at + 1));
      for (let at = 0; at < sent.length; at += 7) a.network.send(b.id, sent.slice(at, at + 7));
      await until(() => received(b).length >= sent.length, "all messages arrived");
      return JSON.stringify(received(b)) === JSON.stringify(sent);
    },
  },
  {
    name: "carries forwarded batches and rejections unchanged",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      const session = new Uint8Array(16).fill(7);
      const sent: readonly PeerMessage[] = [
        { kind: "forward", from: a.id, batch: Uint8Array.of(0, 255, 1) },
        { kind: "forward-rejected", from: a.id, session, firstSequence: 3, reason: "overloaded" },
      ];
      a.network.send(b.id, sent);
      await until(() => received(b).length === 2, "both messages arrived");
      return comparable(received(b)) === comparable(sent);
    },
  },
  {
    name: "delivers nothing synchronously",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      a.network.send(b.id, [heartbeat(a, b, 1)]);
      const early = received(b).length;
      await until(() => received(b).length === 1, "the message arrived");
      return early === 0;
    },
  },
  {
    name: "drops messages to an unknown member without an event",
    holds: async (cluster, { settle }) => {
      const [a] = await three(cluster);
      a.network.send(77 as MemberId, [{ kind: "forward", from: a.id, batch: new Uint8Array(1) }]);
      await settle();
      return a.recorded.every(({ kind }) => kind === "connected");
    },
  },
  {
    name: "drops messages with a wrong sender or receiver",
    holds: async (cluster, { until }) => {
      const [a, b, c] = await three(cluster);
      a.network.send(b.id, [heartbeat(c, b, 1), heartbeat(a, c, 2), heartbeat(a, b, 3)]);
      await until(() => received(b).length > 0, "the right message arrived");
      return comparable(received(b)) === comparable([heartbeat(a, b, 3)]);
    },
  },
  {
    name: "reports a killed process as disconnected and then once as gone",
    holds: async (cluster, { until, settle }) => {
      const [a, b] = await three(cluster);
      await b.kill();
      await until(() => eventKinds(a, b).includes("gone"), "the process is reported as gone");
      await settle();
      return eventKinds(a, b).join(" ") === "connected disconnected gone";
    },
  },
  {
    name: "reconnects to a restarted process",
    holds: async (cluster, { until }) => {
      const [a, b, c] = await three(cluster);
      await b.kill();
      await until(() => eventKinds(a, b).includes("gone"), "the process is reported as gone");
      const again = await cluster.start(2, b.address);
      cluster.introduce([a, again, c]);
      await until(() => isConnected(a, again) && isConnected(again, a), "connected again");
      again.network.send(a.id, [heartbeat(again, a, 1)]);
      await until(() => received(a).length === 1, "its message arrived");
      return eventKinds(a, again).join(" ") === "connected disconnected gone connected";
    },
  },
  {
    name: "returns the identity of an uninitialized process, but does not connect to it",
    holds: async (cluster, { settle }) => {
      const [a, b] = await three(cluster);
      const joining = await cluster.start(4);
      const response = await a.network.hello(joining.address, 5_000);
      a.network.setPeers([profileOf(b), profileOf(joining)]);
      await settle();
      return response.clusterId === undefined && response.name === "n4" && !isConnected(a, joining);
    },
  },
  {
    name: "returns the membership to a joining node and reports its request to the member",
    holds: async (cluster) => {
      const [a, b, c] = await three(cluster);
      const joining = await cluster.start(4);
      const response = await joining.network.hello(a.address, 5_000);
      return (
        response.clusterId === a.identity.clusterId &&
        isDeepStrictEqual(response.membership, membershipOf([a, b, c])) &&
        a.recorded.some((event) => event.kind === "join-requested" && event.name === "n4")
      );
    },
  },
  {
    name: "returns whether the membership is confirmed for this caller",
    holds: async (cluster) => {
      const [a] = await three(cluster);
      const [n4, n5] = [await cluster.start(4), await cluster.start(5)];
      const toOther = await n4.network.hello(a.address, 5_000);
      const toIt = await n5.network.hello(a.address, 5_000);
      return !toOther.membershipConfirmed && toIt.membershipConfirmed;
    },
  },
  {
    name: "rejects a hello without a response",
    holds: async (cluster) => {
      const [a, b] = await three(cluster);
      await b.kill();
      const code = await a.network.hello(b.address, 2_000).then(
        () => "answered",
        (failure: { readonly code?: string }) => failure.code,
      );
      return code === "PEER_SILENT";
    },
  },
  {
    name: "accepts a member that was added later",
    holds: async (cluster, { until }) => {
      const { called, caller } = await startCaller(cluster, ({ identity }) => identity);
      await until(() => isConnected(caller, called), "the caller has connected");
      caller.network.send(called.id, [heartbeat(caller, called, 1)]);
      await until(() => received(called).length === 1, "its message arrived");
      return true;
    },
  },
  {
    name: "rejects a member of another cluster",
    holds: rejectsCaller((caller) => ({
      ...caller.identity,
      clusterId: 99 as ClusterId,
    })),
  },
  {
    name: "accepts and answers an unknown member whose membership contains this node",
    holds: async (cluster, { until }) => {
      const { called, caller } = await cluster.addedWhileAway({ knowsMember: true });
      await until(() => isConnected(called, caller), "the called node has connected");
      await until(() => isConnected(caller, called), "the caller has connected");
      caller.network.send(called.id, [heartbeat(caller, called, 1)]);
      await until(() => received(called).length === 1, "its message arrived");
      called.network.send(caller.id, [heartbeat(called, caller, 2)]);
      await until(() => received(caller).length === 1, "the response arrived");
      return true;
    },
  },
  {
    name: "rejects an unknown member whose membership does not contain this node",
    holds: async (cluster, { settle }) => {
      const { called, caller } = await cluster.addedWhileAway({ knowsMember: false });
      await settle();
      caller.network.send(called.id, [heartbeat(caller, called, 1)]);
      await settle();
      return received(called).length === 0 && !isConnected(called, caller);
    },
  },
  {
    name: "rejects a member id that is not in the membership",
    holds: rejectsCaller((caller) => ({ ...caller.identity, memberId: 5_000 as MemberId })),
  },
  {
    name: "rejects a member whose store id differs from the membership",
    holds: rejectsCaller((caller) => ({
      ...caller.identity,
      storeId: "f".repeat(32) as StoreId,
    })),
  },
  {
    name: "rejects a caller with this node's store id",
    holds: rejectsCaller((caller, called) => ({
      ...caller.identity,
      storeId: called.identity.storeId,
    })),
  },
  {
    name: "rejects a caller whose build cannot read this cluster's version",
    holds: rejectsCaller((caller, called) => {
      setClusterVersion(called, 8);
      return { ...caller.identity, readsLevel: 7 };
    }),
  },
  {
    name: "rejects a caller whose cluster version this node cannot read",
    holds: rejectsCaller((caller, called) => {
      called.identity = { ...called.identity, readsLevel: 7 };
      setClusterVersion(caller, 8);
      return { ...caller.identity, readsLevel: 8 };
    }),
  },
  {
    name: "closes the connection to a peer whose build cannot read a new cluster version",
    holds: async (cluster, { until }) => {
      const [a, b, c] = await three(cluster);
      for (const newer of [a, c]) newer.identity = { ...newer.identity, readsLevel: 8 };
      b.identity = { ...b.identity, readsLevel: 7 };
      a.network.setPeers([]);
      a.network.setPeers([profileOf(b), profileOf(c)]);
      await until(() => isConnected(a, b) && isConnected(a, c), "both are connected");
      setClusterVersion(a, 8);
      a.network.setPeers([profileOf(b), profileOf(c)]);
      await until(() => !isConnected(a, b), "the older build is disconnected");
      return isConnected(a, c);
    },
  },
  {
    name: "rejects an uninitialized caller",
    holds: rejectsCaller((caller) => ({
      ...caller.identity,
      clusterId: undefined,
      memberId: undefined,
    })),
  },
  {
    name: "distinguishes two members with the same address and reports neither as gone",
    holds: async (cluster, { until, settle }) => {
      const [a, b, c] = await three(cluster);
      // While it is connected, it would announce its right address.
      c.network.setPeers([]);
      a.network.setPeers([]);
      await settle();
      a.recorded.length = 0;
      const duplicate = { ...profileOf(c), peerAddress: b.address };
      a.network.setPeers([profileOf(b), duplicate]);
      await until(() => isConnected(a, b), "the right one is connected");
      await settle();
      return eventKinds(a, b).join(" ") === "connected" && eventKinds(a, c).length === 0;
    },
  },
  {
    name: "disconnects from a removed peer once the peer has disconnected",
    holds: async (cluster, { settle, until }) => {
      const [a, b, c] = await three(cluster);
      a.network.setPeers([profileOf(a), profileOf(c)]);
      b.network.setPeers([profileOf(b), profileOf(c)]);
      await until(() => !isConnected(a, b), "it is reported as disconnected");
      a.network.send(b.id, [heartbeat(a, b, 1)]);
      await settle();
      return received(b).length === 0;
    },
  },
  {
    name: "answers a removed peer as long as the peer is connected",
    holds: async (cluster, { until }) => {
      const [a, b, c] = await three(cluster);
      a.network.setPeers([profileOf(a), profileOf(c)]);
      await until(() => !isConnected(a, b), "the peer is disconnected");
      b.network.send(a.id, [heartbeat(b, a, 1)]);
      await until(() => received(a).length === 1, "its message arrives");
      await until(() => isConnected(a, b), "the peer is connected again");
      a.network.send(b.id, [heartbeat(a, b, 2)]);
      await until(() => received(b).length === 1, "the response arrives");
      return true;
    },
  },
  {
    name: "accepts and answers a member with a reserved place",
    holds: async (cluster, { until }) => {
      const { called, caller } = await cluster.addedWhileAway({
        knowsMember: true,
        isReserved: true,
      });
      await until(() => isConnected(called, caller), "the called node has connected");
      await until(() => isConnected(caller, called), "the caller has connected");
      called.network.send(caller.id, [heartbeat(called, caller, 1)]);
      await until(() => received(caller).length === 1, "the response arrived");
      return true;
    },
  },
  {
    name: "finds a moved peer at another address that the replica knows",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      const moved = await cluster.move(b);
      a.network.setPeers([{ ...profileOf(b), otherAddresses: [moved.address] }]);
      await until(() => isConnected(a, moved), "the peer is connected at its new address");
      return eventKinds(a, b).join(" ") === "connected disconnected gone connected";
    },
  },
  {
    name: "finds a moved peer at the address that it announces",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      const moved = await cluster.move(b);
      moved.network.setPeers([profileOf(a)]);
      await until(() => isConnected(a, moved), "the peer is connected at its new address");
      return eventKinds(a, b).join(" ") === "connected disconnected gone connected";
    },
  },
  {
    name: "finds a moved peer that is still connected, after a membership without it and one with its old address",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      const moved = await cluster.move(b);
      moved.network.setPeers([profileOf(a)]);
      await until(() => isConnected(a, moved), "the peer is connected at its new address");
      a.network.setPeers([]);
      await until(() => !isConnected(a, moved), "the peer is disconnected");
      a.network.setPeers([profileOf(b)]);
      await until(() => isConnected(a, moved), "the peer is connected again");
      return true;
    },
  },
  {
    name: "keeps a connection while the recorded address changes",
    holds: async (cluster, { settle }) => {
      const [a, b] = await three(cluster);
      a.network.setPeers([{ ...profileOf(b), peerAddress: "127.0.0.1:1" }]);
      await settle();
      return isConnected(a, b) && eventKinds(a, b).join(" ") === "connected";
    },
  },
  {
    name: "reports a killed peer as disconnected after its address has changed",
    holds: async (cluster, { until }) => {
      const [a, b] = await three(cluster);
      a.network.setPeers([{ ...profileOf(b), peerAddress: "127.0.0.1:1" }]);
      await b.kill();
      await until(() => !isConnected(a, b), "it is reported as disconnected");
      return true;
    },
  },
];

/** Sets the cluster version that a process knows. */
function setClusterVersion(process: PeerProcess, clusterVersion: FeatureLevel): void {
  const { membership = NO_MEMBERSHIP } = process.identity;
  process.identity = { ...process.identity, membership: { ...membership, clusterVersion } };
}

type ChangeIdentity = (caller: PeerProcess, called: PeerProcess) => PeerProcess["identity"];

/** Starts a third member, which calls the first one with a changed identity. */
async function startCaller(cluster: PeerCluster, changeIdentity: ChangeIdentity) {
  const called = await cluster.start(1);
  const other = await cluster.start(2);
  const caller = await cluster.start(3);
  cluster.introduce([called, other]);
  const membership = membershipOf([called, other, caller]);
  called.identity = { ...called.identity, membership };
  const { clusterId } = called.identity;
  caller.identity = { ...caller.identity, clusterId, memberId: caller.id, membership };
  caller.identity = changeIdentity(caller, called);
  caller.network.setPeers([profileOf(called)]);
  return { called, caller };
}

function rejectsCaller(changeIdentity: ChangeIdentity): PeerNetworkProperty["holds"] {
  return async (cluster, { settle }) => {
    const { called, caller } = await startCaller(cluster, changeIdentity);
    await settle();
    caller.network.send(called.id, [heartbeat(caller, called, 1)]);
    await settle();
    return caller.recorded.length === 0 && received(called).length === 0;
  };
}

async function three(
  cluster: PeerCluster,
): Promise<readonly [PeerProcess, PeerProcess, PeerProcess]> {
  const [a, b, c] = await cluster.form(3);
  if (a === undefined || b === undefined || c === undefined) throw new Error("too few processes");
  return [a, b, c];
}

function received(process: PeerProcess): readonly PeerMessage[] {
  const messages: PeerMessage[] = [];
  for (const event of process.recorded) {
    if (event.kind === "received") messages.push(event.message);
  }
  return messages;
}

/** The kinds of a process's events about a peer, without messages. */
function eventKinds(process: PeerProcess, peer: PeerProcess): readonly string[] {
  return process.recorded
    .filter((event) => "peer" in event && event.peer === peer.id)
    .map(({ kind }) => kind);
}

function append(from: PeerProcess, to: PeerProcess, index: number): PeerMessage {
  return {
    kind: "raft",
    message: {
      kind: "append-accepted",
      from: from.id,
      to: to.id,
      term: 1,
      epoch: 1,
      round: index,
      match: index,
    },
  };
}

function heartbeat(from: PeerProcess, to: PeerProcess, round: number): PeerMessage {
  return {
    kind: "raft",
    message: {
      kind: "heartbeat-request",
      from: from.id,
      to: to.id,
      term: 1,
      epoch: 1,
      round,
      commit: 0,
      floor: 0,
    },
  };
}

/** Messages as text. Buffers and Uint8Arrays with equal contents are equal. */
function comparable(messages: readonly PeerMessage[]): string {
  return JSON.stringify(messages, (_key, value: unknown) =>
    isBuffered(value) ? value.data : value instanceof Uint8Array ? [...value] : value,
  );
}

/** The JSON form of a Node.js Buffer. */
function isBuffered(value: unknown): value is { readonly data: readonly number[] } {
  return typeof value === "object" && value !== null && "type" in value && value.type === "Buffer";
}
