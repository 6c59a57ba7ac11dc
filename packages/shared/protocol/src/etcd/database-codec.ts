import { emptyBytes, toByteString } from "@holdfast/base";
import protobuf from "protobufjs/minimal.js";
import type { KeyEvent, KeyValue, Permission, RoleName } from "../commands/index.ts";

const { Reader, Writer } = protobuf;
/** Protobuf's wire types for numbers and for bytes. */
const NUMBER = 0;
const BYTES = 2;
/** By their numbers in `authpb.Permission`. */
const PERMISSION_TYPES = ["read", "write", "readwrite"] as const;

const tag = (field: number, wireType: number): number => (field << 3) | wireType;

/**
 * Encodes a change as etcd's database stores it: a `mvccpb.KeyValue`, which has only the key for a
 * deletion.
 */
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

/**
 * Decodes a `mvccpb.KeyValue`. Like the following decoders, it throws an `Error` for malformed
 * bytes.
 */
export function decodeStoredPair(bytes: Uint8Array): KeyValue {
  const pair = new StoredMessage(bytes);
  return {
    key: pair.bytes(1),
    createRevision: pair.count(2),
    modRevision: pair.count(3),
    version: pair.count(4),
    value: pair.bytes(5),
    lease: pair.int64(6),
  };
}

/** Decodes a `leasepb.Lease`. Without a checkpoint, its whole time remains. */
export function decodeStoredLease(bytes: Uint8Array): {
  readonly id: bigint;
  readonly ttlSeconds: number;
  readonly remainingSeconds: number;
} {
  const lease = new StoredMessage(bytes);
  const ttlSeconds = lease.count(2);
  const remainingSeconds = lease.int64(3) > 0n ? lease.count(3) : ttlSeconds;
  return { id: lease.int64(1), ttlSeconds, remainingSeconds };
}

/**
 * Decodes an `authpb.User`. `password` is a hash, or empty if the user must not log in with a
 * password.
 */
export function decodeStoredUser(bytes: Uint8Array): {
  readonly password: Uint8Array;
  readonly roles: readonly RoleName[];
} {
  const user = new StoredMessage(bytes);
  const hasPassword = new StoredMessage(user.bytes(4)).count(1) === 0;
  const roles = user.list(3).map((role) => toByteString(role));
  return { password: hasPassword ? user.bytes(2) : emptyBytes(), roles };
}

/**
 * Decodes the permissions of an `authpb.Role`. It leaves out those of an unknown type, which permit
 * nothing in etcd.
 */
export function decodeStoredPermissions(bytes: Uint8Array): readonly Permission[] {
  return new StoredMessage(bytes).list(2).flatMap((encoded) => {
    const permission = new StoredMessage(encoded);
    const type = PERMISSION_TYPES[permission.count(1)];
    return type ? { type, key: permission.bytes(2), rangeEnd: permission.bytes(3) } : [];
  });
}

/** The fields of a message by their numbers, with protobuf's defaults. */
class StoredMessage {
  readonly #numbers = new Map<number, bigint>();
  readonly #bytes: { readonly field: number; readonly value: Uint8Array }[] = [];

  constructor(bytes: Uint8Array) {
    const reader = Reader.create(bytes);
    while (reader.pos < reader.len) {
      const head = reader.uint32();
      const field = head >>> 3;
      if (head === tag(field, BYTES)) this.#bytes.push({ field, value: reader.bytes() });
      else if (head === tag(field, NUMBER))
        this.#numbers.set(field, BigInt(String(reader.int64())));
      else throw new RangeError(`field ${field} has an unknown type`);
    }
  }

  int64(field: number): bigint {
    return this.#numbers.get(field) ?? 0n;
  }

  count(field: number): number {
    const count = Number(this.int64(field));
    if (count < 0 || !Number.isSafeInteger(count))
      throw new RangeError(`field ${field} is ${count}`);
    return count;
  }

  bytes(field: number): Uint8Array {
    return this.#bytes.findLast((found) => found.field === field)?.value ?? emptyBytes();
  }

  list(field: number): readonly Uint8Array[] {
    return this.#bytes.filter((found) => found.field === field).map(({ value }) => value);
  }
}
