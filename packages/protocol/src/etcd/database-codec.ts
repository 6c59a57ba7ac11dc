import protobuf from "protobufjs/minimal.js";
import type { KeyEvent } from "../commands/index.ts";

const { Writer } = protobuf;
/** Protobuf's wire types for numbers and for bytes. */
const NUMBER = 0;
const BYTES = 2;

const tag = (field: number, wireType: number): number => (field << 3) | wireType;

/** Encodes a change as etcd's database stores it: a `mvccpb.KeyValue`, which has only the key for a deletion. */
export function encodeStoredEvent(event: KeyEvent): Uint8Array {
  const writer = Writer.create().uint32(tag(1, BYTES)).bytes(event.key);
  if (event.kind === "delete") return writer.finish();
  writer.uint32(tag(2, NUMBER)).int64(event.createRevision);
  writer.uint32(tag(3, NUMBER)).int64(event.modRevision);
  writer.uint32(tag(4, NUMBER)).int64(event.version);
  writer.uint32(tag(5, BYTES)).bytes(event.value);
  if (event.lease !== 0n) writer.uint32(tag(6, NUMBER)).int64(String(event.lease));
  return writer.finish();
}

/** Encodes a lease as etcd's database stores it: a `leasepb.Lease`. */
export function encodeStoredLease(id: bigint, ttlSeconds: number): Uint8Array {
  const writer = Writer.create().uint32(tag(1, NUMBER)).int64(String(id));
  return writer.uint32(tag(2, NUMBER)).int64(ttlSeconds).finish();
}
