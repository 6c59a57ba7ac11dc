import type { BootId, ClusterId, MemberId, StoreId } from "@holdfast/base";
import { expect, test } from "vitest";
import { encodeMembership } from "../src/codec/membership-codec.ts";
import { encodeIdentity } from "../src/grpc/identity-codec.ts";
import { FORWARDING_PREFACE } from "../src/grpc/peer-server.ts";
import { encodeWireFrame, PEER_SERVICE } from "../src/grpc/peer-wire.ts";
import { encodeSnapshotChunk, encodeSnapshotRequest } from "../src/grpc/snapshot-codec.ts";
import type { PeerMessage } from "../src/interface/peer-messages.ts";
import type { PeerIdentity } from "../src/interface/peer-network.ts";
import { encodePeerFrame } from "../src/peer-codec.ts";
import { MEMBERSHIP } from "./peer-examples.ts";

const from = 1_000 as MemberId;
const to = 2_000 as MemberId;
const keyspace = 0x1f_1234_5678_9abc as ClusterId;

/** No field has protobuf's default value, which would be left out. */
const IDENTITY: PeerIdentity = {
  name: "n1",
  storeId: "a".repeat(32) as StoreId,
  bootId: "b".repeat(32) as BootId,
  clusterId: 5_000_000_000 as ClusterId,
  memberId: from,
  membership: MEMBERSHIP,
  heartbeatMs: 100,
  electionTimeoutMs: 1_000,
  peerAddress: "h:2380",
  clientAddress: "h:2379",
  membershipCommitted: false,
  membershipConfirmed: true,
  readsLevel: 1,
  isRebuilt: true,
  problem: "p",
  zone: "z",
  isReadReplica: true,
};

test("the peer RPC wire format never changes", async () => {
  const fetch = PEER_SERVICE["FetchSnapshot"];
  const request = {
    from,
    to,
    term: 3,
    epoch: 4,
    last: { term: 2, index: 9 },
    sequence: 5,
    keyspace: { id: keyspace, member: from },
  };
  const chunk = { sequence: 5, bytes: Uint8Array.of(1, 2), crc: 7, end: { rows: 8, bytes: 9 } };
  const message: PeerMessage = {
    kind: "keyspace",
    from,
    keyspace,
    to,
    message: { kind: "disk-space", from, hasSpace: true },
  };

  const samples = {
    identity: Buffer.concat(encodeWireFrame({ identity: encodeIdentity(IDENTITY) })),
    "keyspace-message": Buffer.concat(
      encodeWireFrame({ messages: [encodePeerFrame({ groupId: 1, messages: [message] })] }),
    ),
    "snapshot-request": fetch?.requestSerialize(encodeSnapshotRequest(request, IDENTITY)),
    "snapshot-chunk": fetch?.responseSerialize(encodeSnapshotChunk(chunk)),
    "membership-with-catalogue": encodeMembership({
      ...MEMBERSHIP,
      healingPaused: true,
      catalogue: "{}",
    }),
    "forwarding-preface": FORWARDING_PREFACE,
    "identity-with-region": Buffer.concat(
      encodeWireFrame({ identity: encodeIdentity({ ...IDENTITY, region: "r" }) }),
    ),
  };

  const lines = Object.entries(samples).map(([name, bytes]) => `${name} ${bytes?.toHex()}\n`);
  await expect(lines.join("")).toMatchFileSnapshot("golden/peer-calls-1.txt");
});
