import { type MemberId, NEWEST_LEVEL, newerBuildMessage, type StoreId } from "@holdfast/base";
import type { MemberProfile, Membership, MembershipCodec, Promotion } from "@holdfast/raft";
import { packPeerData, unpackPeerData } from "./peer-data.ts";
import {
  countAt,
  exactFields,
  fieldsOf,
  flagAt,
  MalformedPeerDataError,
  memberIdAt,
  textAt,
} from "./peer-fields.ts";

/**
 * Each later format must start with the cluster version too, so that this build can say that it is
 * too old.
 */
const FORMAT = 1;

/**
 * Encodes a membership for log entries, WAL headers, snapshot offers and handshakes: a format
 * byte, then a MessagePack array (docs/reference/formats/peer-messages.md).
 */
export function encodeMembership(membership: Membership): Uint8Array {
  const packed = packPeerData([
    membership.clusterVersion,
    membership.voters,
    membership.outgoing,
    membership.learners,
    membership.learnersNext,
    membership.autoLeave,
    membership.profiles.map(profileFields),
    membership.promotions.map(promotionFields),
    membership.healingPaused === true,
    ...(membership.catalogue === undefined ? [] : [membership.catalogue]),
  ]);
  const bytes = new Uint8Array(1 + packed.length);
  bytes[0] = FORMAT;
  bytes.set(packed, 1);
  return bytes;
}

/** @throws MalformedPeerDataError if the bytes have a newer format or are not a membership */
export function decodeMembership(bytes: Uint8Array): Membership {
  const format = bytes[0] ?? 0;
  const unpacked = unpackPeerData(bytes, 1);
  if (format > FORMAT) {
    const written = countAt(fieldsOf(unpacked, "membership"), 0, "membership");
    throw new MalformedPeerDataError(newerBuildMessage(NEWEST_LEVEL, written));
  }
  if (format !== FORMAT) {
    throw new MalformedPeerDataError(`unknown membership format ${format}`);
  }
  const hasCatalogue = fieldsOf(unpacked, "membership").length === 10;
  const fields = exactFields(unpacked, hasCatalogue ? 10 : 9, "membership");
  const membership: Membership = {
    clusterVersion: countAt(fields, 0, "membership"),
    voters: memberIds(fields[1], "voters"),
    outgoing: memberIds(fields[2], "outgoing voters"),
    learners: memberIds(fields[3], "learners"),
    learnersNext: memberIds(fields[4], "next learners"),
    autoLeave: flagAt(fields, 5, "membership"),
    profiles: fieldsOf(fields[6], "profiles").map(profileOf),
    promotions: fieldsOf(fields[7], "promotions").map(promotionOf),
    ...(flagAt(fields, 8, "membership") && { healingPaused: true }),
    ...(hasCatalogue && { catalogue: textAt(fields, 9, "membership") }),
  };
  checkAscending(
    membership.profiles.map(({ id }) => id),
    "profiles",
  );
  checkAscending(
    membership.promotions.map(({ learner }) => learner),
    "promotions",
  );
  return membership;
}

/**
 * A separate flag says whether the promotion replaces a member, because the format has no id for
 * "none".
 */
function promotionFields({ learner, replaces }: Promotion): readonly unknown[] {
  return [learner, replaces !== undefined, replaces ?? 1];
}

function promotionOf(value: unknown): Promotion {
  const fields = exactFields(value, 3, "promotion");
  const replaced = memberIdAt(fields, 2, "promotion");
  return {
    learner: memberIdAt(fields, 0, "promotion"),
    replaces: flagAt(fields, 1, "promotion") ? replaced : undefined,
  };
}

function profileFields(profile: MemberProfile): readonly unknown[] {
  return [profile.id, profile.name, profile.storeId, profile.peerAddress, profile.clientAddress];
}

function profileOf(value: unknown): MemberProfile {
  const fields = exactFields(value, 5, "member profile");
  const storeId = textAt(fields, 2, "member profile");
  if (!/^[0-9a-f]{32}$/.test(storeId)) {
    throw new MalformedPeerDataError("member profile: a store id must be 32 hexadecimal digits");
  }
  return {
    id: memberIdAt(fields, 0, "member profile"),
    name: textAt(fields, 1, "member profile"),
    storeId: storeId as StoreId,
    peerAddress: textAt(fields, 3, "member profile"),
    clientAddress: textAt(fields, 4, "member profile"),
  };
}

function memberIds(value: unknown, what: string): readonly MemberId[] {
  const fields = fieldsOf(value, what);
  const ids = fields.map((_, at) => memberIdAt(fields, at, what));
  checkAscending(ids, what);
  return ids;
}

/** A duplicate would count twice in quorums. */
function checkAscending(ids: readonly MemberId[], what: string): void {
  for (let at = 1; at < ids.length; at++) {
    if ((ids[at - 1] as number) >= (ids[at] as number)) {
      throw new MalformedPeerDataError(`${what} are not in strictly ascending order`);
    }
  }
}

export const MEMBERSHIP_CODEC: MembershipCodec = {
  encode: encodeMembership,
  decode: decodeMembership,
};
