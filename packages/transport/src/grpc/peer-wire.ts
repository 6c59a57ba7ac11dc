import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { PEER_DEFINITION } from "@holdfast/protocol";

const GENERATED = PEER_DEFINITION["holdfast.v1.Peer"] as ServiceDefinition;
const EXCHANGE = GENERATED["Exchange"] as MethodDefinition<WireFrame, WireFrame>;
/** The protobuf tag of the `messages` field: number 2, followed by a length. */
const MESSAGES_KEY = (2 << 3) | 2;

/** The methods of the `Peer` service. */
export const PEER_SERVICE: ServiceDefinition = {
  ...GENERATED,
  Exchange: { ...EXCHANGE, requestDeserialize: decodeWireFrame },
};

/** Encodes a frame in parts. The generated code would copy the messages. */
export function encodeWireFrame(frame: SentFrame): readonly Uint8Array[] {
  if ("identity" in frame) return [EXCHANGE.requestSerialize(frame)];
  const { messages } = frame;
  const head = [MESSAGES_KEY];
  let length = messages.reduce((sum, part) => sum + part.length, 0);
  for (; length >= 0x80; length >>>= 7) head.push((length & 0x7f) | 0x80);
  head.push(length);
  return [new Uint8Array(head), ...messages];
}

/** Decodes a frame that has only `messages`, as nearly all have, without the generated code. */
function decodeWireFrame(bytes: Buffer): WireFrame {
  let length = 0;
  for (let at = 1; bytes[0] === MESSAGES_KEY && at <= 4 && at < bytes.length; at++) {
    const byte = bytes[at] as number;
    length |= (byte & 0x7f) << (7 * (at - 1));
    if (byte >= 0x80) continue;
    if (at + 1 + length === bytes.length) return { messages: bytes.subarray(at + 1) };
    break;
  }
  return EXCHANGE.requestDeserialize(bytes);
}

/** `PeerIdentity` of `peer.proto`, with 64-bit numbers as decimal strings. */
export interface WireIdentity {
  readonly protocol: number;
  readonly name: string;
  readonly store_id: string;
  readonly boot_id: string;
  readonly cluster_id: string;
  readonly member_id: string;
  readonly membership: Uint8Array;
  readonly heartbeat_ms: number;
  readonly election_timeout_ms: number;
  readonly peer_address: string;
  readonly client_address: string;
  readonly membership_uncommitted: boolean;
  readonly membership_confirmed: boolean;
  readonly reads_level: number;
  readonly rebuilt: boolean;
  readonly problem: string;
  readonly zone: string;
  readonly region?: string;
  readonly read_replica: boolean;
  readonly generation?: string;
}

/** `PeerFrame` of `peer.proto`. A received frame may have neither field. */
export interface WireFrame {
  readonly identity?: WireIdentity | null;
  readonly messages?: Uint8Array | null;
}

/** A {@link WireFrame} whose messages are still in parts. */
export type SentFrame =
  { readonly identity: WireIdentity } | { readonly messages: readonly Uint8Array[] };

export interface WireSnapshotRequest {
  readonly cluster_id: string;
  readonly group_id: number;
  readonly from: string;
  readonly store_id: string;
  readonly to: string;
  readonly term: string;
  readonly epoch: string;
  readonly last_term: string;
  readonly last_index: string;
  readonly sequence: string;
  readonly keyspace_id?: string;
  readonly keyspace_member?: string;
  readonly corrupt?: boolean;
}

export interface WireSnapshotChunk {
  readonly sequence: string;
  readonly rows: Uint8Array;
  readonly crc: number;
  readonly end: { readonly rows: string; readonly bytes: string } | null;
}
