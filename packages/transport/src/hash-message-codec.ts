import type { HashMessage } from "@holdfast/replica";
import { countAt, exactFields, flagAt, memberIdAt } from "./codec/peer-fields.ts";

/** Message kinds of peer format 1, as in peer-codec.ts. */
export const HASH_REQUEST = 9;
export const HASH_RESPONSE = 10;
export const HASH_VERDICT = 11;

/** Encodes a message about hashes as positional fields (docs/reference/formats/peer-messages.md). */
export function hashMessageFields(message: HashMessage): readonly unknown[] {
  const { from, id } = message;
  if (message.kind === "hash-request")
    return [HASH_REQUEST, from, id, message.index, message.revision];
  if (message.kind === "hash-verdict") return [HASH_VERDICT, from, id];
  const { rolling, kv } = message.hashes;
  return [
    HASH_RESPONSE,
    from,
    id,
    rolling !== undefined,
    rolling ?? 0,
    kv !== undefined,
    kv?.hash ?? 0,
    (kv?.compactRevision ?? -1) + 1,
  ];
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function hashRequestOf(value: unknown): HashMessage {
  const what = "hash-request";
  const fields = exactFields(value, 5, what);
  return {
    kind: what,
    from: memberIdAt(fields, 1, what),
    id: countAt(fields, 2, what),
    index: countAt(fields, 3, what),
    revision: countAt(fields, 4, what),
  };
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function hashResponseOf(value: unknown): HashMessage {
  const what = "hash-response";
  const fields = exactFields(value, 8, what);
  const rolling = countAt(fields, 4, what);
  const kv = { hash: countAt(fields, 6, what), compactRevision: countAt(fields, 7, what) - 1 };
  return {
    kind: what,
    from: memberIdAt(fields, 1, what),
    id: countAt(fields, 2, what),
    hashes: {
      rolling: flagAt(fields, 3, what) ? rolling : undefined,
      kv: flagAt(fields, 5, what) ? kv : undefined,
    },
  };
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function hashVerdictOf(value: unknown): HashMessage {
  const what = "hash-verdict";
  const fields = exactFields(value, 3, what);
  return { kind: what, from: memberIdAt(fields, 1, what), id: countAt(fields, 2, what) };
}
