import {
  type BootId,
  type ClusterId,
  ENDPOINTS_LENGTH_MAX,
  emptyBytes,
  isWireId,
  type MemberId,
  type StoreId,
} from "@holdfast/base";
import { decodeMembership, encodeMembership } from "../codec/membership-codec.ts";
import { MalformedPeerDataError } from "../codec/peer-fields.ts";
import { PEER_PROTOCOL } from "../handshake.ts";
import type { PeerIdentity } from "../interface/peer-network.ts";
import type { WireIdentity } from "./peer-wire.ts";

const NAME_LENGTH_MAX = 253;
/** A longer problem that another node reports is truncated. */
const PROBLEM_LENGTH_MAX = 1_000;

/** Includes the membership, from which a joining node learns the cluster. */
export function encodeIdentity(identity: PeerIdentity): WireIdentity {
  const { membership } = identity;
  return {
    protocol: PEER_PROTOCOL,
    name: identity.name,
    store_id: identity.storeId,
    boot_id: identity.bootId,
    cluster_id: String(identity.clusterId ?? 0),
    member_id: String(identity.memberId ?? 0),
    membership: membership === undefined ? emptyBytes() : encodeMembership(membership),
    heartbeat_ms: identity.heartbeatMs,
    election_timeout_ms: identity.electionTimeoutMs,
    peer_address: identity.peerAddress,
    client_address: identity.clientAddress,
    membership_uncommitted: !identity.membershipCommitted,
    membership_confirmed: identity.membershipConfirmed,
    reads_level: identity.readsLevel,
    rebuilt: identity.isRebuilt,
    problem: identity.problem ?? "",
    ...(identity.generation && { generation: identity.generation }),
    zone: identity.zone ?? "",
    ...(identity.region && { region: identity.region }),
    read_replica: identity.isReadReplica === true,
  };
}

/** @throws MalformedPeerDataError if the protocol version is unknown or a field is invalid. */
export function decodeIdentity(wire: WireIdentity): PeerIdentity {
  const node = `node ${JSON.stringify(wire.name.slice(0, NAME_LENGTH_MAX))}`;
  if (wire.protocol !== PEER_PROTOCOL) {
    throw new MalformedPeerDataError(
      `${node} uses peer protocol ${wire.protocol}, this build uses ${PEER_PROTOCOL}`,
    );
  }
  if (!/^[\w.-]{1,253}$/.test(wire.name)) {
    throw new MalformedPeerDataError("identity: the name is invalid");
  }
  const membership = wire.membership.length === 0 ? undefined : decodeMembership(wire.membership);
  for (const place of ["zone", "region"] as const) {
    if (!/^[\w.-]{0,253}$/.test(wire[place] ?? ""))
      throw new MalformedPeerDataError(`identity: the ${place} is invalid`);
  }
  return {
    name: wire.name,
    storeId: hexId(wire.store_id, "store id") as StoreId,
    bootId: hexId(wire.boot_id, "boot id") as BootId,
    clusterId: wireId(wire.cluster_id, "cluster id") as ClusterId | undefined,
    memberId: wireId(wire.member_id, "member id") as MemberId | undefined,
    membership,
    heartbeatMs: wire.heartbeat_ms,
    electionTimeoutMs: wire.election_timeout_ms,
    peerAddress: address(wire.peer_address, "peer address"),
    clientAddress: address(wire.client_address, "client address"),
    membershipCommitted: !wire.membership_uncommitted,
    membershipConfirmed: wire.membership_confirmed,
    readsLevel: wire.reads_level,
    isRebuilt: wire.rebuilt,
    ...(wire.generation && { generation: wire.generation }),
    ...(wire.zone === "" ? {} : { zone: wire.zone }),
    ...(wire.region && { region: wire.region }),
    ...(wire.read_replica && { isReadReplica: true }),
    ...(wire.problem === "" ? {} : { problem: wire.problem.slice(0, PROBLEM_LENGTH_MAX) }),
  };
}

function hexId(text: string, what: string): string {
  if (/^[0-9a-f]{32}$/.test(text)) return text;
  throw new MalformedPeerDataError(`identity: the ${what} is not 32 hexadecimal digits`);
}

function address(text: string, what: string): string {
  if (text.length <= ENDPOINTS_LENGTH_MAX && !/\s/.test(text)) return text;
  throw new MalformedPeerDataError(`identity: the ${what} is invalid`);
}

function wireId(text: string, what: string): number | undefined {
  const value = Number(text);
  if (value === 0) return undefined;
  if (isWireId(value)) return value;
  throw new MalformedPeerDataError(`identity: the ${what} ${text} is not below 2^53`);
}
