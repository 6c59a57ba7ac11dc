import {
  type FeatureLevel,
  hexId,
  type MemberId,
  newerBuildMessage,
  OLDEST_LEVEL,
  type StoreId,
  skippedReleaseMessage,
} from "@holdfast/base";
import { isReserved, type MemberProfile } from "@holdfast/raft";
import type { PeerMessage } from "./interface/peer-messages.ts";
import type { PeerIdentity } from "./interface/peer-network.ts";

/** Version of the peer protocol, sent with every identity. */
export const PEER_PROTOCOL = 1;

/** The member that a node wants to reach. */
export interface ExpectedPeer {
  readonly id: MemberId;
  readonly name: string;
  readonly storeId: StoreId;
}

/**
 * Why a node rejects messages from a caller; `undefined` if it accepts them.
 *
 * The caller need not be in this node's membership if this node is in the caller's. It may be a
 * leader that was added while this node was away, and only its messages contain the new membership
 * (Raft, section 6). A removed member that does not know of its removal is accepted too, but its
 * vote requests are rejected.
 */
export function rejectionOfCaller(own: PeerIdentity, caller: PeerIdentity): string | undefined {
  if (caller.storeId === own.storeId) {
    return ownStoreReason(own, caller);
  }
  if (own.clusterId === undefined || own.memberId === undefined) {
    return `node ${own.name} is uninitialized: it cannot accept messages until it joins a cluster`;
  }
  if (caller.clusterId === undefined || caller.memberId === undefined) {
    return `node ${caller.name} is uninitialized: it cannot send messages until it joins a cluster`;
  }
  if (caller.clusterId !== own.clusterId) {
    return `node ${caller.name} belongs to cluster ${hexId(caller.clusterId)}, this one to ${hexId(own.clusterId)}`;
  }
  if (caller.generation !== own.generation) return otherGeneration(caller);
  const tooOld = versionProblem(own, caller) ?? versionProblem(caller, own);
  if (tooOld !== undefined) return tooOld;
  const profile = own.membership?.profiles.find(({ id }) => id === caller.memberId);
  // A reserved place has no store id yet, so anyone could claim it.
  if (profile === undefined || isReserved(profile)) {
    if (knows(caller, own) && knows(caller, caller)) return undefined;
    return `member ${hexId(caller.memberId)} (${caller.name}) is not in the membership of node ${own.name}`;
  }
  if (profile.storeId !== caller.storeId) {
    return `the data directory of node ${caller.name} has changed since it became a member`;
  }
  return undefined;
}

/**
 * Whether the caller's cluster has admitted this node's store, and this node has not learned of
 * that yet.
 */
export function isAboutToJoin(own: PeerIdentity, { membership }: PeerIdentity): boolean {
  const isAdmitted = membership?.profiles.some(({ storeId }) => storeId === own.storeId) ?? false;
  return isAdmitted && own.clusterId === undefined;
}

/**
 * A node that was removed and added again can reach itself: old memberships have its former self at
 * its address.
 */
function ownStoreReason({ name, storeId, bootId }: PeerIdentity, caller: PeerIdentity): string {
  return caller.bootId === bootId
    ? `node ${name} connected to itself: another member has the same address`
    : `store ${storeId} belongs to this node: two nodes are using copies of the same data directory`;
}

/** Why `reader` may not receive data of `writer`'s cluster; `undefined` if it may. */
function versionProblem(writer: PeerIdentity, reader: PeerIdentity): string | undefined {
  const { name, readsLevel: reads } = reader;
  const written = versionOf(writer);
  if (reads < OLDEST_LEVEL) return skippedReleaseMessage(name, reads);
  // In a cluster below `OLDEST_LEVEL`, the previous release uses formats that this build no longer
  // supports, and accepts still older peers (decision 20).
  if (reads === OLDEST_LEVEL && Math.max(written, versionOf(reader)) < OLDEST_LEVEL) {
    return (
      `node ${name} runs the previous release, but a rolling upgrade needs cluster version ${OLDEST_LEVEL}: ` +
      `upgrade all nodes at once, or run the previous release on node ${writer.name} until every member has connected or been removed`
    );
  }
  return written > reads ? `node ${name}: ${newerBuildMessage(reads, written)}` : undefined;
}

function versionOf({ membership }: PeerIdentity): FeatureLevel {
  return membership?.clusterVersion ?? 0;
}

/** Whether the first identity's membership contains the second one with its store. */
function knows({ membership }: PeerIdentity, { memberId, storeId }: PeerIdentity): boolean {
  return (
    membership?.profiles.some(
      (profile) => profile.id === memberId && profile.storeId === storeId,
    ) ?? false
  );
}

/** The profile of a caller that is not in this node's membership. */
export function profileOfCaller(caller: PeerIdentity): MemberProfile | undefined {
  const { memberId: id, name, storeId, peerAddress, clientAddress } = caller;
  return id === undefined ? undefined : { id, name, storeId, peerAddress, clientAddress };
}

/**
 * Maximum number of callers outside its membership that a node connects to. Others get no
 * responses.
 */
export const UNKNOWN_PEERS_MAX = 16;

/**
 * Whether the sender expects a response. Then this node must connect to the sender, even if its
 * membership is too old to contain it.
 */
export function wantsResponse(peerMessage: PeerMessage): boolean {
  if (peerMessage.kind !== "raft") return false;
  const { kind } = peerMessage.message;
  return kind.endsWith("-request") || kind === "snapshot-offer";
}

/** The sender of a snapshot request. */
export interface SnapshotCaller {
  readonly clusterId: number;
  readonly from: MemberId;
  readonly storeId: string;
  readonly to: MemberId;
}

/** Why a node rejects a snapshot request; `undefined` if it accepts it. */
export function rejectionOfSnapshot(own: PeerIdentity, caller: SnapshotCaller): string | undefined {
  if (own.clusterId === undefined || own.memberId === undefined) {
    return `node ${own.name} is uninitialized: it has no snapshot`;
  }
  if (caller.clusterId !== own.clusterId) {
    return `the caller belongs to cluster ${hexId(caller.clusterId)}, this node to ${hexId(own.clusterId)}`;
  }
  if (caller.to !== own.memberId) {
    return `expected member ${hexId(caller.to)}, but this node is member ${hexId(own.memberId)}`;
  }
  const profile = own.membership?.profiles.find(({ id }) => id === caller.from);
  if (profile?.storeId !== caller.storeId) {
    return `member ${hexId(caller.from)} with store ${caller.storeId} is not in the membership of node ${own.name}`;
  }
  return undefined;
}

/** Why a node sends no messages to the peer that it has dialled; `undefined` if it does. */
export function rejectionOfResponse(
  own: PeerIdentity,
  expected: ExpectedPeer,
  response: PeerIdentity,
): string | undefined {
  if (response.clusterId === undefined || response.memberId === undefined) {
    return `node ${response.name} is uninitialized`;
  }
  if (response.clusterId !== own.clusterId) {
    return `node ${response.name} belongs to cluster ${hexId(response.clusterId)}, this one to ${own.clusterId === undefined ? "none yet" : hexId(own.clusterId)}`;
  }
  if (response.memberId !== expected.id || response.storeId !== expected.storeId) {
    return response.name === expected.name
      ? `node ${response.name} has a new data directory, so it is no longer the same member`
      : `node ${response.name} responded at this address instead of ${expected.name || `member ${hexId(expected.id)}`}`;
  }
  if (response.generation !== own.generation) return otherGeneration(response);
  return versionProblem(own, response) ?? versionProblem(response, own);
}

function otherGeneration({ name }: PeerIdentity): string {
  return `node ${name} and this node belong to different recovery generations`;
}

/**
 * Different timings are allowed. They only make some members start elections earlier than others.
 */
export function sameTimings(a: PeerIdentity, b: PeerIdentity): boolean {
  return a.heartbeatMs === b.heartbeatMs && a.electionTimeoutMs === b.electionTimeoutMs;
}

/** Whether a message has the given sender and, if it names one, the given receiver. */
export function isAddressed(
  peerMessage: PeerMessage,
  from: MemberId | undefined,
  to: MemberId | undefined,
): boolean {
  if (peerMessage.kind !== "raft") return peerMessage.from === from;
  return peerMessage.message.from === from && peerMessage.message.to === to;
}
