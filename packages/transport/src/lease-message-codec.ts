import type { LeaseMessage } from "@holdfast/replica";
import {
  bytesAt,
  countAt,
  exactFields,
  fieldsOf,
  flagAt,
  MalformedPeerDataError,
  memberIdAt,
} from "./codec/peer-fields.ts";

/** Message kinds of peer format 1; peer-codec.ts has the others. */
export const LEASE_REQUEST = 7;
export const LEASE_RESPONSE = 8;

const ID_BYTES = 8;

/** Encodes a message about leases as positional fields (docs/reference/formats/peer-messages.md). */
export function leaseMessageFields(message: LeaseMessage): readonly unknown[] {
  const { from, id } = message;
  if (message.kind === "lease-request") return [LEASE_REQUEST, from, id, idBytes(message.leases)];
  const { remainingMs } = message;
  return [
    LEASE_RESPONSE,
    from,
    id,
    remainingMs !== undefined,
    remainingMs?.map((ms) => ms + 1) ?? [],
  ];
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function leaseRequestOf(value: unknown): LeaseMessage {
  const fields = exactFields(value, 4, "lease-request");
  const leases = idsOf(bytesAt(fields, 3, "lease-request"));
  const from = memberIdAt(fields, 1, "lease-request");
  return { kind: "lease-request", from, id: countAt(fields, 2, "lease-request"), leases };
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function leaseResponseOf(value: unknown): LeaseMessage {
  const fields = exactFields(value, 5, "lease-response");
  const encoded = fieldsOf(fields[4], "lease-response");
  const remainingMs = encoded.map((_, at) => countAt(encoded, at, "lease-response") - 1);
  return {
    kind: "lease-response",
    from: memberIdAt(fields, 1, "lease-response"),
    id: countAt(fields, 2, "lease-response"),
    remainingMs: flagAt(fields, 3, "lease-response") ? remainingMs : undefined,
  };
}

/** The maximum encoded size of the leases in a message, without its other fields. */
export function leaseMessageBytes(message: LeaseMessage): number {
  const leases = message.kind === "lease-request" ? message.leases : (message.remainingMs ?? []);
  return leases.length * (ID_BYTES + 1);
}

function idBytes(leases: readonly bigint[]): Uint8Array {
  const bytes = new Uint8Array(leases.length * ID_BYTES);
  const view = new DataView(bytes.buffer);
  for (const [at, id] of leases.entries()) view.setBigInt64(at * ID_BYTES, id);
  return bytes;
}

function idsOf(bytes: Uint8Array): readonly bigint[] {
  if (bytes.length % ID_BYTES !== 0) {
    throw new MalformedPeerDataError("lease-request: incomplete lease id");
  }
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return Array.from({ length: bytes.length / ID_BYTES }, (_, at) =>
    view.getBigInt64(at * ID_BYTES),
  );
}
