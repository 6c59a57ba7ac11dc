import { below, FIRST_GROUP, type Random } from "@holdfast/base";
import { bytesTarget, editValue, type FuzzTarget, mutateBytes, pick } from "@holdfast/base/fuzz";
import { packPeerData, unpackPeerData } from "../../src/codec/peer-data.ts";
import { MalformedPeerDataError } from "../../src/codec/peer-fields.ts";
import type { PeerMessage } from "../../src/interface/peer-messages.ts";
import { decodePeerFrame, encodePeerFrame, peerMessageBytes } from "../../src/peer-codec.ts";
import { PEER_MESSAGES } from "./peer-examples.ts";

const frames = [PEER_MESSAGES, ...PEER_MESSAGES.map((message) => [message])].map((messages) =>
  encodePeerFrame({ groupId: FIRST_GROUP, messages }),
);

/** Half of the frames are valid MessagePack with one wrong field. */
function editedFrame(random: Random): Uint8Array {
  if (below(random, 2) === 0) return mutateBytes(random, frames);
  let fields = unpackPeerData(pick(random, frames).subarray(1));
  for (let edits = 1 + below(random, 2); edits > 0; edits--) fields = editValue(random, fields);
  return Uint8Array.of(1, ...packPeerData(Array.isArray(fields) ? fields : [fields]));
}

/** A body may have any shape here. The target "hostile-messages" tests the checks of bodies. */
function withoutBody(message: PeerMessage): PeerMessage {
  if (message.kind === "keyspace") return { ...message, message: withoutBody(message.message) };
  return "body" in message ? { ...message, body: 0 } : message;
}

export const PEER_FRAME_TARGETS: readonly FuzzTarget[] = [
  bytesTarget({
    name: "peer-frame",
    inputCount: 1_500,
    rejections: [MalformedPeerDataError],
    examples: frames,
    make: editedFrame,
    read: (bytes) => {
      const frame = decodePeerFrame(bytes);
      // The size of received messages must be computable too.
      const weight = frame.messages.reduce((sum, message) => sum + peerMessageBytes(message), 0);
      if (!Number.isSafeInteger(weight)) throw new Error(`a frame weighs ${weight}`);
      return { ...frame, messages: frame.messages.map(withoutBody) };
    },
    write: encodePeerFrame,
  }),
];
