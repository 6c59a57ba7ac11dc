// Writes the protobuf fields that etcd's most common responses share, with the same bytes as the
// generated code.
import type { ResponseHeader } from "../generated/etcdserverpb/ResponseHeader.ts";
import type { KeyValue } from "../generated/mvccpb/KeyValue.ts";

/** The first byte of a field is its number and its wire type. */
export const numberField = (field: number): number => field << 3;
export const bytesField = (field: number): number => (field << 3) | 2;

/** The messages as `kv-response-codec.ts` creates them if all their numbers are below 2^53. */
type Header = { readonly [Field in keyof ResponseHeader]-?: number };
type Pair = { readonly key: Uint8Array; readonly value: Uint8Array } & {
  readonly [Field in Exclude<keyof KeyValue, "key" | "value">]-?: number;
};

export function isHeader(header: ResponseHeader | null | undefined): header is Header {
  if (header === undefined || header === null) return false;
  const { cluster_id, member_id, revision, raft_term } = header;
  return isWhole(cluster_id) && isWhole(member_id) && isWhole(revision) && isWhole(raft_term);
}

export function isPair(pair: KeyValue): pair is Pair {
  const { key, create_revision, mod_revision, version, value, lease } = pair;
  if (!(key instanceof Uint8Array && value instanceof Uint8Array)) return false;
  return isWhole(create_revision) && isWhole(mod_revision) && isWhole(version) && isWhole(lease);
}

function isWhole(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

export function headerBytes({ cluster_id, member_id, revision, raft_term }: Header): number {
  const ids = numberBytes(cluster_id) + numberBytes(member_id);
  return ids + numberBytes(revision) + numberBytes(raft_term);
}

export function pairBytes({
  key,
  create_revision,
  mod_revision,
  version,
  value,
  lease,
}: Pair): number {
  const revisions = numberBytes(create_revision) + numberBytes(mod_revision);
  const numbers = revisions + numberBytes(version) + numberBytes(lease);
  return nestedBytes(key.length) + nestedBytes(value.length) + numbers;
}

/** Each function that writes returns the position after its field. */
export function writeHeader(bytes: Buffer, header: Header): number {
  let at = write(bytes, 0, bytesField(1), headerBytes(header));
  at = write(bytes, at, numberField(1), header.cluster_id);
  at = write(bytes, at, numberField(2), header.member_id);
  at = write(bytes, at, numberField(3), header.revision);
  return write(bytes, at, numberField(4), header.raft_term);
}

export function writePair(bytes: Buffer, from: number, tag: number, pair: Pair): number {
  let at = write(bytes, from, tag, pairBytes(pair));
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
export function write(bytes: Buffer, from: number, tag: number, value: number): number {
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

export function nestedBytes(length: number): number {
  return numberBytes(length) + length;
}

export function varintBytes(value: number): number {
  let bytes = 1;
  for (let limit = 0x80; value >= limit; limit *= 0x80) bytes++;
  return bytes;
}
