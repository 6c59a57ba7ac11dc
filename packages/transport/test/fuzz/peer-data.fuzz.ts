import { below, type Random } from "@holdfast/base";
import { bytesTarget, editValue, type FuzzTarget, mutateBytes, pick } from "@holdfast/base/fuzz";
import { decodeMembership, encodeMembership } from "../../src/codec/membership-codec.ts";
import { packPeerData, unpackPeerData } from "../../src/codec/peer-data.ts";
import { MalformedPeerDataError } from "../../src/codec/peer-fields.ts";
import { decodeMessage, encodeMessage } from "../../src/codec/raft-message-codec.ts";
import { A, B, MEMBERSHIP, MESSAGES } from "../peer-examples.ts";

const rejections = [MalformedPeerDataError];
const inputCount = 1_500;
const messages = MESSAGES.map((message) => packPeerData(encodeMessage(message)));
const [LEARNER] = MEMBERSHIP.learners;
const promotions =
  LEARNER === undefined
    ? []
    : [
        { learner: LEARNER, replaces: undefined },
        { learner: A, replaces: B },
      ];
const memberships = [MEMBERSHIP, { ...MEMBERSHIP, promotions, catalogue: "{}" }].map(
  encodeMembership,
);

/** Half of the values are messages with one or two changes, to get past the first checks. */
function editedMessage(random: Random): Uint8Array {
  if (below(random, 2) === 0) return mutateBytes(random, messages);
  let fields: unknown = encodeMessage(pick(random, MESSAGES));
  for (let edits = 1 + below(random, 2); edits > 0; edits--) fields = editValue(random, fields);
  return packPeerData(Array.isArray(fields) ? fields : [fields]);
}

function editedMembership(random: Random): Uint8Array {
  const bytes = pick(random, memberships);
  if (below(random, 2) === 0) return mutateBytes(random, memberships);
  const fields = editValue(random, unpackPeerData(bytes.subarray(1)));
  return Uint8Array.of(bytes[0] ?? 1, ...packPeerData(Array.isArray(fields) ? fields : [fields]));
}

export const PEER_DATA_TARGETS: readonly FuzzTarget[] = [
  bytesTarget({
    name: "raft-message",
    inputCount,
    rejections,
    examples: messages,
    make: editedMessage,
    read: (bytes) => decodeMessage(unpackPeerData(bytes)),
    write: (message) => packPeerData(encodeMessage(message)),
  }),
  bytesTarget({
    name: "membership",
    inputCount,
    rejections,
    examples: memberships,
    make: editedMembership,
    read: decodeMembership,
    write: encodeMembership,
  }),
];
