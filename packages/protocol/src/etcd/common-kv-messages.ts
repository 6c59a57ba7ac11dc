import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { PutRequest__Output } from "../generated/etcdserverpb/PutRequest.ts";
import type { PutResponse } from "../generated/etcdserverpb/PutResponse.ts";
import type { RangeRequest__Output } from "../generated/etcdserverpb/RangeRequest.ts";
import type { RangeResponse } from "../generated/etcdserverpb/RangeResponse.ts";
import type { ResponseHeader } from "../generated/etcdserverpb/ResponseHeader.ts";
import type { KeyValue } from "../generated/mvccpb/KeyValue.ts";

/**
 * Returns `etcdserverpb.KV` with faster code for the most common messages: a put without options, and a read of one key. The
 * results are the same as those of the generated code, which still handles all other messages.
 */
export function withCommonKvMessages(service: ServiceDefinition): ServiceDefinition {
  const put = service["Put"] as MethodDefinition<object, object>;
  const range = service["Range"] as MethodDefinition<object, object>;
  return {
    ...service,
    Put: {
      ...put,
      requestDeserialize: (bytes) => decodePlainPut(bytes) ?? put.requestDeserialize(bytes),
      responseSerialize: (message) => encodePlainPut(message) ?? put.responseSerialize(message),
    },
    Range: {
      ...range,
      requestDeserialize: (bytes) => decodeOneKey(bytes) ?? range.requestDeserialize(bytes),
      responseSerialize: (message) => encodeOneKey(message) ?? range.responseSerialize(message),
    },
  };
}

/** The first byte of a field is its number and its wire type. */
const numberField = (field: number): number => field << 3;
const bytesField = (field: number): number => (field << 3) | 2;

const NO_BYTES: Buffer = Buffer.alloc(0);

function decodePlainPut(bytes: Buffer): PutRequest__Output | undefined {
  const key = bytesAt(bytes, 0, bytesField(1));
  const value = key && bytesAt(bytes, endOf(key, 0), bytesField(2));
  if (key === undefined || value === undefined) return undefined;
  if (endOf(value, endOf(key, 0)) !== bytes.length) return undefined;
  return { key, value, lease: "0", prev_kv: false, ignore_value: false, ignore_lease: false };
}

function decodeOneKey(bytes: Buffer): RangeRequest__Output | undefined {
  const key = bytesAt(bytes, 0, bytesField(1));
  if (key === undefined) return undefined;
  const at = endOf(key, 0);
  const serializable =
    bytes.length === at + 2 && bytes[at] === numberField(7) && bytes[at + 1] === 1;
  if (!serializable && at !== bytes.length) return undefined;
  return {
    key,
    range_end: NO_BYTES,
    limit: "0",
    revision: "0",
    sort_order: "NONE",
    sort_target: "KEY",
    serializable,
    keys_only: false,
    count_only: false,
    min_mod_revision: "0",
    max_mod_revision: "0",
    min_create_revision: "0",
    max_create_revision: "0",
  };
}

/** Reads a field of bytes; `undefined` if it has another tag, is cut off, or its length is not in the shortest form of 1 or 2 bytes. */
function bytesAt(bytes: Buffer, at: number, tag: number): Buffer | undefined {
  if (at + 2 > bytes.length || bytes[at] !== tag) return undefined;
  let length = bytes[at + 1] as number;
  if (length >= 0x80) {
    const high = bytes[at + 2] ?? 0;
    if (high === 0 || high >= 0x80) return undefined;
    length += (high - 1) * 0x80;
  }
  const from = at + 1 + varintBytes(length);
  return from + length > bytes.length ? undefined : bytes.subarray(from, from + length);
}

/** The position after the field of bytes that starts at `at`. */
function endOf(field: Buffer, at: number): number {
  return at + nestedBytes(field.length);
}

/** The messages as `kv-response-codec.ts` creates them if all their numbers are below 2^53. */
type Header = { readonly [Field in keyof ResponseHeader]-?: number };
type Pair = { readonly key: Uint8Array; readonly value: Uint8Array } & {
  readonly [Field in Exclude<keyof KeyValue, "key" | "value">]-?: number;
};

function encodePlainPut({ header, prev_kv }: PutResponse): Buffer | undefined {
  if (prev_kv !== undefined || !isHeader(header)) return undefined;
  const bytes = Buffer.allocUnsafe(nestedBytes(headerBytes(header)));
  writeHeader(bytes, header);
  return bytes;
}

function encodeOneKey({ header, kvs, more, count }: RangeResponse): Buffer | undefined {
  if (!isHeader(header) || kvs === undefined || more !== false) return undefined;
  if (kvs.length > 1 || count !== kvs.length) return undefined;
  const pair = kvs[0];
  if (pair !== undefined && !isPair(pair)) return undefined;
  const pairLength = pair === undefined ? 0 : nestedBytes(pairBytes(pair));
  const bytes = Buffer.allocUnsafe(nestedBytes(headerBytes(header)) + pairLength + 4);
  let at = writeHeader(bytes, header);
  if (pair !== undefined) at = writePair(bytes, at, pair);
  at = write(bytes, at, numberField(3), 0);
  write(bytes, at, numberField(4), kvs.length);
  return bytes;
}

function isHeader(header: ResponseHeader | null | undefined): header is Header {
  if (header === undefined || header === null) return false;
  const { cluster_id, member_id, revision, raft_term } = header;
  return isWhole(cluster_id) && isWhole(member_id) && isWhole(revision) && isWhole(raft_term);
}

function isPair(pair: KeyValue): pair is Pair {
  const { key, create_revision, mod_revision, version, value, lease } = pair;
  if (!(key instanceof Uint8Array && value instanceof Uint8Array)) return false;
  return isWhole(create_revision) && isWhole(mod_revision) && isWhole(version) && isWhole(lease);
}

function isWhole(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function headerBytes({ cluster_id, member_id, revision, raft_term }: Header): number {
  const ids = numberBytes(cluster_id) + numberBytes(member_id);
  return ids + numberBytes(revision) + numberBytes(raft_term);
}

function pairBytes({ key, create_revision, mod_revision, version, value, lease }: Pair): number {
  const revisions = numberBytes(create_revision) + numberBytes(mod_revision);
  const numbers = revisions + numberBytes(version) + numberBytes(lease);
  return nestedBytes(key.length) + nestedBytes(value.length) + numbers;
}

/** Each function that writes returns the position after its field. */
function writeHeader(bytes: Buffer, header: Header): number {
  let at = write(bytes, 0, bytesField(1), headerBytes(header));
  at = write(bytes, at, numberField(1), header.cluster_id);
  at = write(bytes, at, numberField(2), header.member_id);
  at = write(bytes, at, numberField(3), header.revision);
  return write(bytes, at, numberField(4), header.raft_term);
}

function writePair(bytes: Buffer, from: number, pair: Pair): number {
  let at = write(bytes, from, bytesField(2), pairBytes(pair));
  at = writeBytes(bytes, at, bytesField(1), pair.key);
  at = write(bytes, at, numberField(2), pair.create_revision);
  at = write(bytes, at, numberField(3), pair.mod_revision);
  at = write(bytes, at, numberField(4), pair.version);
  at = writeBytes(bytes, at, bytesField(5), pair.value);
  return write(bytes, at, numberField(6), pair.lease);
}

function writeBytes(bytes: Buffer, from: number, tag: number, field: Uint8Array): number {
  const at = write(bytes, from, tag, field.length);
  bytes.set(field, at);
  return at + field.length;
}

/** Writes a tag and a varint. */
function write(bytes: Buffer, from: number, tag: number, value: number): number {
  let at = from;
  bytes[at++] = tag;
  let left = value;
  for (; left >= 0x80; left = Math.floor(left / 0x80)) bytes[at++] = (left & 0x7f) | 0x80;
  bytes[at++] = left;
  return at;
}

function numberBytes(value: number): number {
  return 1 + varintBytes(value);
}

function nestedBytes(length: number): number {
  return numberBytes(length) + length;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let limit = 0x80; value >= limit; limit *= 0x80) bytes++;
  return bytes;
}
