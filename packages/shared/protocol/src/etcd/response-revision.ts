import protobuf from "protobufjs/minimal.js";
import { bytesField, numberField } from "./message-fields.ts";

const HEADER = bytesField(1);
const REVISION = numberField(3);

/**
 * Returns `header.revision` of an encoded etcd response, without decoding its other fields; 0 if it
 * has none or is malformed.
 */
export function responseRevision(response: Uint8Array): number {
  try {
    const header = find(response, HEADER)?.bytes();
    const revision = Number(header && find(header, REVISION)?.int64().toString());
    return Number.isSafeInteger(revision) && revision > 0 ? revision : 0;
  } catch {
    return 0;
  }
}

/** Returns a reader at the value of the first field with this tag. */
function find(message: Uint8Array, wanted: number): protobuf.Reader | undefined {
  const reader = protobuf.Reader.create(message);
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if (tag === wanted) return reader;
    reader.skipType(tag & 7);
  }
  return undefined;
}
