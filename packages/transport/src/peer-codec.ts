import { FIRST_GROUP, type GroupId } from "@holdfast/base";
import { ENTRY_OVERHEAD_BYTES, entryBytes } from "@holdfast/raft";
import type { ForwardRefusal, PeerMessage } from "@holdfast/replica";
import { unpackPeerData } from "./codec/peer-data-reader.ts";
import { packVersionedPeerData } from "./codec/peer-data-writer.ts";
import {
  bytesAt,
  countAt,
  exactFields,
  fieldsOf,
  flagAt,
  MalformedPeerDataError,
  memberIdAt,
} from "./codec/peer-fields.ts";
import { decodeMessage, encodeMessage } from "./codec/raft-message-codec.ts";
import {
  EVENTS,
  EVENTS_REQUEST,
  eventMessageBytes,
  eventMessageFields,
  eventsOf,
  eventsRequestOf,
} from "./event-message-codec.ts";
import {
  HASH_REQUEST,
  HASH_RESPONSE,
  HASH_VERDICT,
  hashMessageFields,
  hashRequestOf,
  hashResponseOf,
  hashVerdictOf,
} from "./hash-message-codec.ts";
import {
  leaderRequestFields,
  leaderRequestOf,
  leaderResponseFields,
  leaderResponseOf,
} from "./leader-request-codec.ts";
import {
  LEASE_REQUEST,
  LEASE_RESPONSE,
  leaseMessageBytes,
  leaseMessageFields,
  leaseRequestOf,
  leaseResponseOf,
} from "./lease-message-codec.ts";

/** The first byte of every frame. */
const PEER_FORMAT_VERSION = 1;

/** Message kinds of peer format 1. */
const RAFT = 1;
const FORWARD = 2;
const FORWARD_REFUSED = 3;
const LEADER_REQUEST = 4;
const LEADER_RESPONSE = 5;
const DISK_SPACE = 6;

const REASONS: readonly ForwardRefusal[] = ["not-leader", "overloaded", "no-space"];

/** A received frame: messages that the sender has sent together. */
export interface PeerFrame {
  readonly groupId: GroupId;
  readonly messages: readonly PeerMessage[];
}

/** Encodes a frame: a version byte, then MessagePack of `[groupId, [message, …]]` (docs/reference/formats/peer-messages.md). */
export function encodePeerFrame(frame: PeerFrame): Uint8Array {
  const fields = [frame.groupId, frame.messages.map(fieldsOfMessage)];
  return packVersionedPeerData(PEER_FORMAT_VERSION, fields);
}

/**
 * Decodes a frame. Payloads are views of `bytes`.
 *
 * @throws MalformedPeerDataError if the frame is invalid.
 */
export function decodePeerFrame(bytes: Uint8Array): PeerFrame {
  const version = bytes[0];
  if (version !== PEER_FORMAT_VERSION) {
    throw new MalformedPeerDataError(
      `unknown peer frame format ${version ?? "none"}; this build reads format ${PEER_FORMAT_VERSION}`,
    );
  }
  const fields = exactFields(unpackPeerData(bytes, 1), 2, "peer frame");
  const groupId = countAt(fields, 0, "peer frame");
  if (groupId !== FIRST_GROUP) {
    throw new MalformedPeerDataError(`unknown group ${groupId} in a peer frame`);
  }
  return { groupId, messages: fieldsOf(fields[1], "peer frame").map(messageOfFields) };
}

/** An upper bound for the encoded size of a message, used for queues and frames. */
export function peerMessageBytes(peerMessage: PeerMessage): number {
  switch (peerMessage.kind) {
    case "forward":
      return peerMessage.batch.length + SMALL_MESSAGE_BYTES;
    case "forward-refused":
      return peerMessage.session.length + SMALL_MESSAGE_BYTES;
    case "leader-request":
    case "leader-response":
      return LEADER_REQUEST_BYTES;
    case "lease-request":
    case "lease-response":
      return SMALL_MESSAGE_BYTES + leaseMessageBytes(peerMessage);
    case "events-request":
    case "events":
      return SMALL_MESSAGE_BYTES + eventMessageBytes(peerMessage);
    case "disk-space":
    case "hash-request":
    case "hash-response":
    case "hash-verdict":
      return SMALL_MESSAGE_BYTES;
    case "raft":
      break;
  }
  const { message } = peerMessage;
  if (message.kind === "append-request") {
    let bytes = SMALL_MESSAGE_BYTES;
    for (const entry of message.entries) bytes += entryBytes(entry);
    return bytes;
  }
  if (message.kind === "snapshot-offer") {
    let bytes = SMALL_MESSAGE_BYTES;
    const { profiles, promotions } = message.meta.membership;
    bytes += promotions.length * PROMOTION_BYTES;
    for (const { name, peerAddress, clientAddress } of profiles) {
      bytes += 3 * (name.length + peerAddress.length + clientAddress.length) + PROFILE_BYTES;
    }
    return bytes;
  }
  return SMALL_MESSAGE_BYTES;
}

/** Eleven numbers of nine bytes and their headers. */
const SMALL_MESSAGE_BYTES = 96 + ENTRY_OVERHEAD_BYTES;
/** A profile's id, store id and headers, and its id in up to four lists. */
const PROFILE_BYTES = 128;
/** Names, addresses and texts are short, and few such messages are in flight. */
const LEADER_REQUEST_BYTES = 4096;
/** Two ids, a flag and a header. */
const PROMOTION_BYTES = 24;

function fieldsOfMessage(peerMessage: PeerMessage): readonly unknown[] {
  switch (peerMessage.kind) {
    case "raft":
      return [RAFT, encodeMessage(peerMessage.message)];
    case "forward":
      return [FORWARD, peerMessage.from, peerMessage.batch];
    case "forward-refused": {
      const { from, session, firstSequence, reason } = peerMessage;
      return [FORWARD_REFUSED, from, session, firstSequence, REASONS.indexOf(reason)];
    }
    case "leader-request": {
      const { from, id, withinMs, request } = peerMessage;
      return [LEADER_REQUEST, from, id, withinMs, leaderRequestFields(request)];
    }
    case "leader-response":
      return [
        LEADER_RESPONSE,
        peerMessage.from,
        peerMessage.id,
        leaderResponseFields(peerMessage.response),
      ];
    case "disk-space":
      return [DISK_SPACE, peerMessage.from, peerMessage.hasSpace];
    case "hash-request":
    case "hash-response":
    case "hash-verdict":
      return hashMessageFields(peerMessage);
    case "events-request":
    case "events":
      return eventMessageFields(peerMessage);
    default:
      return leaseMessageFields(peerMessage);
  }
}

function messageOfFields(value: unknown): PeerMessage {
  const kind = countAt(fieldsOf(value, "peer message"), 0, "peer message");
  switch (kind) {
    case RAFT:
      return { kind: "raft", message: decodeMessage(exactFields(value, 2, "raft")[1]) };
    case FORWARD: {
      const fields = exactFields(value, 3, "forward");
      const from = memberIdAt(fields, 1, "forward");
      return { kind: "forward", from, batch: bytesAt(fields, 2, "forward") };
    }
    case FORWARD_REFUSED:
      return forwardRefused(exactFields(value, 5, "forward-refused"));
    case LEADER_REQUEST:
      return leaderRequestMessage(exactFields(value, 5, "leader-request"));
    case LEADER_RESPONSE: {
      const fields = exactFields(value, 4, "leader-response");
      const from = memberIdAt(fields, 1, "leader-response");
      return {
        kind: "leader-response",
        from,
        id: countAt(fields, 2, "leader-response"),
        response: leaderResponseOf(fields[3]),
      };
    }
    case DISK_SPACE: {
      const fields = exactFields(value, 3, "disk-space");
      return {
        kind: "disk-space",
        from: memberIdAt(fields, 1, "disk-space"),
        hasSpace: flagAt(fields, 2, "disk-space"),
      };
    }
    case LEASE_REQUEST:
      return leaseRequestOf(value);
    case LEASE_RESPONSE:
      return leaseResponseOf(value);
    case HASH_REQUEST:
      return hashRequestOf(value);
    case HASH_RESPONSE:
      return hashResponseOf(value);
    case HASH_VERDICT:
      return hashVerdictOf(value);
    case EVENTS_REQUEST:
      return eventsRequestOf(value);
    case EVENTS:
      return eventsOf(value);
    default:
      throw new MalformedPeerDataError(`unknown kind ${kind} of a peer message`);
  }
}

function leaderRequestMessage(fields: readonly unknown[]): PeerMessage {
  return {
    kind: "leader-request",
    from: memberIdAt(fields, 1, "leader-request"),
    id: countAt(fields, 2, "leader-request"),
    withinMs: countAt(fields, 3, "leader-request"),
    request: leaderRequestOf(fields[4]),
  };
}

function forwardRefused(fields: readonly unknown[]): PeerMessage {
  const reason = REASONS[countAt(fields, 4, "forward-refused")];
  if (reason === undefined) {
    throw new MalformedPeerDataError("forward-refused: unknown reason");
  }
  return {
    kind: "forward-refused",
    from: memberIdAt(fields, 1, "forward-refused"),
    session: bytesAt(fields, 2, "forward-refused"),
    firstSequence: countAt(fields, 3, "forward-refused"),
    reason,
  };
}
