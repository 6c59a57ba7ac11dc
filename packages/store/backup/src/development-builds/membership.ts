import type { Membership } from "@holdfast/raft";
import { decodeMembership, packPeerData, unpackPeerData } from "@holdfast/transport";

/** Formats 3 and 4 begin with a cluster version. */
const FIRST_VERSIONED_FORMAT = 3;

export function hasClusterVersion(membership: Uint8Array): boolean {
  return (membership[0] ?? 0) >= FIRST_VERSIONED_FORMAT;
}

/**
 * Decodes the members in a membership of a development build. All formats have the same six fields
 * for them, which the format of the releases has kept.
 *
 * @throws MalformedPeerDataError
 */
export function membersOf(bytes: Uint8Array): Pick<Membership, "voters" | "outgoing" | "profiles"> {
  const fields = [unpackPeerData(bytes, 1)].flat();
  const members = fields.slice(hasClusterVersion(bytes) ? 1 : 0).slice(0, 6);
  const packed = packPeerData([1, ...members, [], false]);
  return decodeMembership(Buffer.concat([Uint8Array.of(1), packed]));
}
