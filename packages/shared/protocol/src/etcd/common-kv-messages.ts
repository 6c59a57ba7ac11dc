import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { PutRequest__Output } from "../generated/etcdserverpb/PutRequest.ts";
import type { PutResponse } from "../generated/etcdserverpb/PutResponse.ts";
import type { RangeRequest__Output } from "../generated/etcdserverpb/RangeRequest.ts";
import type { RangeResponse } from "../generated/etcdserverpb/RangeResponse.ts";
import {
  bytesField,
  headerBytes,
  isHeader,
  isPair,
  nestedBytes,
  numberField,
  pairBytes,
  varintBytes,
  write,
  writeHeader,
  writePair,
} from "./message-fields.ts";

/**
 * Returns `etcdserverpb.KV` with faster code for the most common messages: a put without options, a
 * read of one key, and the response of a range. The results are the same as those of the generated
 * code, which still handles all other messages.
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
      responseSerialize: (message) => encodePairs(message) ?? range.responseSerialize(message),
    },
  };
}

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

/**
 * Reads a field of bytes; `undefined` if it has another tag, is cut off, or its length is not in
 * the shortest form of 1 or 2 bytes.
 */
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

function encodePlainPut({ header, prev_kv }: PutResponse): Buffer | undefined {
  if (prev_kv !== undefined || !isHeader(header)) return undefined;
  const bytes = Buffer.allocUnsafe(nestedBytes(headerBytes(header)));
  writeHeader(bytes, header);
  return bytes;
}

/** A part of a large response has only `kvs`. */
function encodePairs({ header, kvs, more, count }: RangeResponse): Buffer | undefined {
  if (kvs === undefined || !kvs.every(isPair)) return undefined;
  const isWhole = isHeader(header) && more !== undefined && typeof count === "number";
  if (!isWhole && (header ?? more ?? count) !== undefined) return undefined;
  let length = isWhole ? nestedBytes(headerBytes(header)) + 3 + varintBytes(count) : 0;
  for (const pair of kvs) length += nestedBytes(pairBytes(pair));
  const bytes = Buffer.allocUnsafe(length);
  let at = isWhole ? writeHeader(bytes, header) : 0;
  for (const pair of kvs) at = writePair(bytes, at, bytesField(2), pair);
  if (!isWhole) return bytes;
  at = write(bytes, at, numberField(3), Number(more));
  write(bytes, at, numberField(4), count);
  return bytes;
}
