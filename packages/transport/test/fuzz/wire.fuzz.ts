import type { MethodDefinition } from "@grpc/grpc-js";
import {
  type BootId,
  below,
  type ClusterId,
  emptyBytes,
  isWireId,
  type MemberId,
  type Random,
  type StoreId,
} from "@holdfast/base";
import { bytesTarget, type FuzzTarget, mutateBytes, pick } from "@holdfast/base/fuzz";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { encodeMembership } from "../../src/codec/membership-codec.ts";
import { MalformedPeerDataError } from "../../src/codec/peer-fields.ts";
import { decodeIdentity, encodeIdentity } from "../../src/grpc/identity-codec.ts";
import { PEER_SERVICE } from "../../src/grpc/peer-wire.ts";
import {
  decodeSnapshotChunk,
  decodeSnapshotRequest,
  encodeSnapshotChunk,
  encodeSnapshotRequest,
} from "../../src/grpc/snapshot-codec.ts";
import {
  rejectionOfCaller,
  rejectionOfResponse,
  rejectionOfSnapshot,
} from "../../src/handshake.ts";
import type { PeerIdentity } from "../../src/interface/peer-network.ts";

const IDENTITY: PeerIdentity = {
  name: "n1",
  storeId: "1".repeat(32) as StoreId,
  bootId: "2".repeat(32) as BootId,
  clusterId: 77 as ClusterId,
  memberId: 1_000 as MemberId,
  membership: NO_MEMBERSHIP,
  membershipCommitted: true,
  membershipConfirmed: true,
  readsLevel: 6,
  isRebuilt: false,
  heartbeatMs: 100,
  electionTimeoutMs: 1_000,
  peerAddress: "h:1",
  clientAddress: "h:2",
};
const REQUEST = {
  ...{ from: 1_000 as MemberId, to: 2_000 as MemberId, term: 3, epoch: 1 },
  ...{ last: { term: 2, index: 9 }, sequence: 4 },
  keyspace: { id: 78 as ClusterId, member: 3_000 as MemberId },
};
const CHUNK = { sequence: 4, bytes: Uint8Array.of(1, 2), crc: 9, end: { rows: 1, bytes: 2 } };

/** Protobuf guarantees the types of fields, but not their values. */
const DECIMALS = ["0", "1", "9007199254740991", "9007199254740992", "18446744073709551615"];
const TEXTS = ["", "null", "n1\n", "\0", "\ud800", "é".repeat(300), "1".repeat(32), "x y"];
const NUMBERS = [0, 1, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1];
const BYTES = [emptyBytes(), Uint8Array.of(1), Uint8Array.of(1, 0x91, 0xc0)];
const memberships = [encodeMembership(NO_MEMBERSHIP)];

type Wire = Readonly<Record<string, unknown>>;

/** Replaces one field by another value of its type. */
function edited<Given extends object>(random: Random, wire: Given): Given {
  const [name, value] = pick(random, Object.entries(wire as Wire));
  return { ...wire, [name]: otherOf(random, value) };
}

function otherOf(random: Random, value: unknown): unknown {
  if (typeof value === "string") {
    return pick(random, /^\d{1,20}$/.test(value) ? DECIMALS : TEXTS);
  }
  switch (typeof value) {
    case "number":
      return pick(random, NUMBERS);
    case "boolean":
      return !value;
    default:
      if (value instanceof Uint8Array)
        return pick(random, [...BYTES, mutateBytes(random, memberships)]);
      return value === null || value === undefined ? null : edited(random, value);
  }
}

/** Decodes bytes like gRPC, which rejects invalid protobuf itself. */
function received<Wire>(deserialize: (bytes: Buffer) => unknown, bytes: Uint8Array): Wire {
  try {
    return deserialize(Buffer.from(bytes)) as Wire;
  } catch (cause) {
    throw new MalformedPeerDataError("invalid protobuf", { cause });
  }
}

/** A protobuf message that the peer port reads. */
function wireTarget<Wire extends object>(target: {
  readonly name: string;
  readonly example: Wire;
  readonly others?: readonly Wire[];
  readonly serialize: (wire: Wire) => Buffer;
  readonly deserialize: (bytes: Buffer) => unknown;
  /** Decodes and processes the message, then encodes it again. */
  use(wire: Wire): Wire;
}): FuzzTarget {
  const { name, example, others, serialize, deserialize, use } = target;
  const examples = [Uint8Array.from(serialize(example))];
  return bytesTarget({
    name,
    inputCount: 1_000,
    rejections: [MalformedPeerDataError],
    examples,
    ...(others === undefined ? {} : { others }),
    make: (random) =>
      below(random, 2) === 0
        ? mutateBytes(random, examples)
        : Uint8Array.from(serialize(edited(random, example))),
    read: (bytes) => use(received(deserialize, bytes)),
    write: (wire) => serialize(wire),
  });
}

const { hello, fetchSnapshot } = methods();

/** The service methods by name. */
function methods() {
  const definition = PEER_SERVICE as Readonly<Record<string, MethodDefinition<object, object>>>;
  const { Hello, FetchSnapshot } = definition;
  if (Hello === undefined || FetchSnapshot === undefined) throw new Error("no such methods");
  return { hello: Hello, fetchSnapshot: FetchSnapshot };
}

export const WIRE_TARGETS: readonly FuzzTarget[] = [
  wireTarget({
    name: "peer-identity",
    example: encodeIdentity(IDENTITY),
    serialize: hello.requestSerialize,
    deserialize: hello.requestDeserialize,
    use: (wire) => {
      const caller = decodeIdentity(wire);
      for (const ms of [caller.heartbeatMs, caller.electionTimeoutMs]) {
        if (!Number.isSafeInteger(ms) || ms < 0) throw new Error(`a timing of ${ms} ms`);
      }
      for (const id of [caller.clusterId, caller.memberId]) {
        if (id !== undefined && !isWireId(id)) throw new Error(`an id of ${id}`);
      }
      rejectionOfCaller(IDENTITY, caller);
      const { name, storeId } = IDENTITY;
      rejectionOfResponse(IDENTITY, { id: 5 as MemberId, name, storeId }, caller);
      return encodeIdentity(caller);
    },
  }),
  wireTarget({
    name: "snapshot-request",
    example: encodeSnapshotRequest(REQUEST, IDENTITY),
    serialize: fetchSnapshot.requestSerialize,
    deserialize: fetchSnapshot.requestDeserialize,
    use: (wire) => {
      const { caller, request } = decodeSnapshotRequest(wire);
      rejectionOfSnapshot(IDENTITY, caller);
      return encodeSnapshotRequest(request, IDENTITY);
    },
  }),
  wireTarget({
    name: "snapshot-chunk",
    example: encodeSnapshotChunk(CHUNK),
    others: [encodeSnapshotChunk({ ...CHUNK, end: undefined })],
    serialize: fetchSnapshot.responseSerialize,
    deserialize: fetchSnapshot.responseDeserialize,
    use: (wire) => encodeSnapshotChunk(decodeSnapshotChunk(wire)),
  }),
];
