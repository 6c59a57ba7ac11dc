import { type ByteString, fromByteString, toByteString } from "@holdfast/base";
import {
  type ClaimAction,
  type Compare,
  type DeleteRangeOperation,
  type JobAddOperation,
  type JobClaimOperation,
  type KeyValue,
  type PutOperation,
  pointQuery,
  type QueueChange,
  type QueueOperation,
  type RangeOperation,
  type RangeQuery,
  type TxnBranchOperation,
  type TxnOperation,
} from "@holdfast/protocol/commands";

export function sessionId(seed: number): Uint8Array {
  return new Uint8Array(16).fill(seed);
}

export function bytes(text: ByteString): Uint8Array {
  return Uint8Array.from(fromByteString(text));
}

export function put(
  key: ByteString,
  value: ByteString = "",
  options: Partial<PutOperation> = {},
): PutOperation {
  return {
    kind: "put",
    key: bytes(key),
    value: bytes(value),
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
    ...options,
  };
}

export function del(
  key: ByteString,
  rangeEnd: ByteString = "",
  prevKv = false,
): DeleteRangeOperation {
  return { kind: "delete-range", key: bytes(key), rangeEnd: bytes(rangeEnd), prevKv };
}

export function queryOf(
  query: Partial<RangeQuery> & { readonly from: ByteString; readonly to?: ByteString },
): RangeQuery {
  const { from, to, ...options } = query;
  return { ...pointQuery(bytes(from)), rangeEnd: bytes(to ?? ""), ...options };
}

export function range(
  query: Partial<RangeQuery> & { readonly from: ByteString; readonly to?: ByteString },
): RangeOperation {
  return { kind: "range", query: queryOf(query) };
}

export function txn(
  compares: readonly Compare[],
  success: readonly TxnBranchOperation[],
  failure: readonly TxnBranchOperation[] = [],
): TxnOperation {
  return { kind: "txn", compares, success, failure };
}

export function jobAdd(
  queue: ByteString,
  payload: ByteString,
  options: Partial<JobAddOperation> = {},
): JobAddOperation {
  const plainJob = { idTtlSeconds: 0, group: bytes(""), delayMs: 0, trace: bytes("") };
  const job = { queue: bytes(queue), payload: bytes(payload), id: bytes("id") };
  return { kind: "job-add", ...job, ...plainJob, ...options };
}

export function jobClaim(
  queue: ByteString,
  token: number,
  action: ClaimAction,
  error: ByteString = "",
): JobClaimOperation {
  return { kind: "job-claim", queue: bytes(queue), token, action, error: bytes(error) };
}

export function queueChange(queue: ByteString, change: QueueChange): QueueOperation {
  return { kind: "queue", queue: bytes(queue), change };
}

export function compareNumber(
  key: ByteString,
  target: "version" | "create" | "mod" | "lease",
  result: Compare["result"],
  operand: bigint,
): Compare {
  return { key: bytes(key), rangeEnd: bytes(""), target, result, operand };
}

export function compareValue(
  key: ByteString,
  result: Compare["result"],
  operand: ByteString,
): Compare {
  return { key: bytes(key), rangeEnd: bytes(""), target: "value", result, operand: bytes(operand) };
}

/** Converts each `Uint8Array` in results to a `ByteString`, to compare and print them. */
export function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return toByteString(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value === "object" && value !== null) {
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, plain(one)]));
  }
  return value;
}

export function keysOf(pairs: readonly KeyValue[]): readonly ByteString[] {
  return pairs.map((pair) => toByteString(pair.key));
}
