import { type ClusterId, FIRST_GROUP, type GroupId, type Outcome } from "@holdfast/base";
import { ENTRY_OVERHEAD_BYTES, entryBytes } from "@holdfast/raft";
import { packPeerData, packPeerDataInParts, unpackPeerData } from "./codec/peer-data.ts";
import {
  bytesAt,
  countAt,
  exactFields,
  fieldsOf,
  flagAt,
  MalformedPeerDataError,
  memberIdAt,
  textAt,
} from "./codec/peer-fields.ts";
import { decodeMessage, encodeMessage } from "./codec/raft-message-codec.ts";
import type { ForwardRejection, PeerMessage, RequestFailure } from "./interface/peer-messages.ts";

/** The first byte of every frame. */
const PEER_FORMAT_VERSION = 1;

/** Message kinds of peer format 1. */
const RAFT = 1;
const FORWARD = 2;
const FORWARD_REJECTED = 3;
const REQUEST = 4;
const RESPONSE = 5;
const DISK_SPACE = 6;
const NOTIFICATION = 7;
const KEYSPACE = 8;

/** The maximum request id length. The receiver keeps the id and sends it back. */
const REQUEST_ID_LENGTH_MAX = 64;

const REASONS: readonly ForwardRejection[] = ["not-leader", "overloaded", "no-space"];
const OUTCOMES: readonly Outcome[] = ["not-applied", "applied", "unknown"];

/** A received frame: messages that the sender has sent together. */
export interface PeerFrame {
  readonly groupId: GroupId;
  readonly messages: readonly PeerMessage[];
}

/**
 * Encodes a frame: a version byte, then MessagePack of `[groupId, [message, …]]`
 * (docs/reference/formats/peer-messages.md).
 */
export function encodePeerFrame(frame: PeerFrame): Uint8Array {
  return Buffer.concat(encodePeerFrameInParts(frame));
}

/** Like {@link encodePeerFrame}, without a copy of large entries and batches. */
export function encodePeerFrameInParts(frame: PeerFrame): readonly Uint8Array[] {
  const fields = [frame.groupId, frame.messages.map(fieldsOfMessage)];
  return packPeerDataInParts(PEER_FORMAT_VERSION, fields);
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
    case "forward-rejected":
      return peerMessage.session.length + SMALL_MESSAGE_BYTES;
    case "request":
    case "response":
    case "notification":
      // A body may have any shape. These messages are rare, so the additional encoding costs
      // little.
      return packPeerData(fieldsOfMessage(peerMessage)).length + SMALL_MESSAGE_BYTES;
    case "disk-space":
      return SMALL_MESSAGE_BYTES;
    case "keyspace":
      return peerMessageBytes(peerMessage.message) + ENVELOPE_BYTES;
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
    const { profiles, promotions, catalogue = "" } = message.meta.membership;
    bytes += promotions.length * PROMOTION_BYTES + 3 * catalogue.length;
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
/** Three ids, a kind and a header. */
const ENVELOPE_BYTES = 32;
/** Two ids, a flag and a header. */
const PROMOTION_BYTES = 24;

function fieldsOfMessage(peerMessage: PeerMessage): readonly unknown[] {
  switch (peerMessage.kind) {
    case "raft":
      return [RAFT, encodeMessage(peerMessage.message)];
    case "forward":
      return [FORWARD, peerMessage.from, peerMessage.batch];
    case "forward-rejected": {
      const { from, session, firstSequence, reason } = peerMessage;
      return [FORWARD_REJECTED, from, session, firstSequence, REASONS.indexOf(reason)];
    }
    case "request": {
      const { from, id, name, timeoutMs, body } = peerMessage;
      return [REQUEST, from, id, name, timeoutMs, body];
    }
    case "response": {
      const { from, id, body, failure } = peerMessage;
      return [RESPONSE, from, id, body, failure && failureFields(failure)];
    }
    case "notification":
      return [NOTIFICATION, peerMessage.from, peerMessage.name, peerMessage.body];
    case "disk-space":
      return [DISK_SPACE, peerMessage.from, peerMessage.hasSpace];
    case "keyspace": {
      const { from, keyspace, to, message } = peerMessage;
      return [KEYSPACE, from, keyspace, to, fieldsOfMessage(message)];
    }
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
    case FORWARD_REJECTED:
      return forwardRejected(exactFields(value, 5, "forward-rejected"));
    case KEYSPACE:
      return keyspaceMessage(exactFields(value, 5, "keyspace"));
    case REQUEST:
      return request(exactFields(value, 6, "request"));
    case RESPONSE:
      return response(exactFields(value, 5, "response"));
    case NOTIFICATION: {
      const fields = exactFields(value, 4, "notification");
      const from = memberIdAt(fields, 1, "notification");
      return {
        kind: "notification",
        from,
        name: textAt(fields, 2, "notification"),
        body: fields[3],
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
    default:
      throw new MalformedPeerDataError(`unknown peer message kind ${kind}`);
  }
}

function keyspaceMessage(fields: readonly unknown[]): PeerMessage {
  const message = messageOfFields(fields[4]);
  if (message.kind === "keyspace") {
    throw new MalformedPeerDataError("keyspace: nested keyspace message");
  }
  return {
    kind: "keyspace",
    from: memberIdAt(fields, 1, "keyspace"),
    keyspace: countAt(fields, 2, "keyspace") as ClusterId,
    to: memberIdAt(fields, 3, "keyspace"),
    message,
  };
}

function request(fields: readonly unknown[]): PeerMessage {
  const id = textAt(fields, 2, "request");
  if (id.length > REQUEST_ID_LENGTH_MAX) {
    throw new MalformedPeerDataError(`request: the id exceeds ${REQUEST_ID_LENGTH_MAX} characters`);
  }
  return {
    kind: "request",
    from: memberIdAt(fields, 1, "request"),
    id,
    name: textAt(fields, 3, "request"),
    timeoutMs: countAt(fields, 4, "request"),
    body: fields[5],
  };
}

function response(fields: readonly unknown[]): PeerMessage {
  return {
    kind: "response",
    from: memberIdAt(fields, 1, "response"),
    id: textAt(fields, 2, "response"),
    body: fields[3],
    failure: fields[4] === undefined ? undefined : failureOf(exactFields(fields[4], 4, "failure")),
  };
}

function failureFields({ code, message, outcome, retryable }: RequestFailure): readonly unknown[] {
  return [code, message, OUTCOMES.indexOf(outcome), retryable];
}

function failureOf(fields: readonly unknown[]): RequestFailure {
  const outcome = OUTCOMES[countAt(fields, 2, "failure")];
  if (outcome === undefined) throw new MalformedPeerDataError("failure: unknown outcome");
  return {
    code: textAt(fields, 0, "failure"),
    message: textAt(fields, 1, "failure"),
    outcome,
    retryable: flagAt(fields, 3, "failure"),
  };
}

function forwardRejected(fields: readonly unknown[]): PeerMessage {
  const reason = REASONS[countAt(fields, 4, "forward-rejected")];
  if (reason === undefined) {
    throw new MalformedPeerDataError("forward-rejected: unknown reason");
  }
  return {
    kind: "forward-rejected",
    from: memberIdAt(fields, 1, "forward-rejected"),
    session: bytesAt(fields, 2, "forward-rejected"),
    firstSequence: countAt(fields, 3, "forward-rejected"),
    reason,
  };
}
