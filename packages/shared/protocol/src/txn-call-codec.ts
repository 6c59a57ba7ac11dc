// Translates `holdfast.v1.KV/Txn`.

import { status } from "@grpc/grpc-js";
import { assert, emptyBytes, toByteString, toText } from "@holdfast/base";
import { InvalidCallError, integerOf } from "./call-fields.ts";
import {
  appendStem,
  type Compare,
  type OperationResult,
  type PutOperation,
  putsOf,
  sumInByteOrder,
  type TxnBranchOperation,
  type TxnOperation,
  type TxnResult,
} from "./commands/index.ts";
import { COMPARE_RESULTS } from "./etcd/kv-request-codec.ts";
import { bigintOf } from "./etcd/safe-integer.ts";
import type { WireStatus } from "./etcd/status-codec.ts";
import type { Comparison__Output } from "./generated/holdfast/v1/Comparison.ts";
import type { TxnCall__Output } from "./generated/holdfast/v1/TxnCall.ts";
import type { TxnReply } from "./generated/holdfast/v1/TxnReply.ts";
import type { Write__Output } from "./generated/holdfast/v1/Write.ts";
import type { WriteResult } from "./generated/holdfast/v1/WriteResult.ts";
import { encodeAddedJob, QUEUE_CALLS } from "./queue-call-codec.ts";
import { withDetail } from "./status-details.ts";

/** A status message travels in a header, so it shows only this much of a key. */
const KEY_BYTES_SHOWN_MAX = 256;
const TARGETS = {
  integer: "integer",
  version: "version",
  create_revision: "create",
  mod_revision: "mod",
  lease: "lease",
} as const;

/** @throws HoldfastError `INVALID_ARGUMENT` */
export function decodeTxnCall({ compare, success, failure }: TxnCall__Output): TxnOperation {
  return {
    kind: "txn",
    compares: compare.map(decodeComparison),
    success: success.map(decodeWrite),
    failure: failure.map(decodeWrite),
  };
}

/**
 * Call this only for a transaction within the limits: it matches each addition with each
 * comparison.
 *
 * @throws HoldfastError `INVALID_ARGUMENT`
 */
export function checkSums(txn: TxnOperation): void {
  const sum = sumInByteOrder(txn);
  if (sum === undefined) return;
  throw new InvalidCallError(
    `the call adds to ${quoted(sum)}, but orders its value as bytes, where "5" is greater than "29": compare its integer, or give the addition a min or max`,
  );
}

export function encodeTxnReply(txn: TxnOperation, result: TxnResult): TxnReply {
  const { revision, succeeded, responses } = result;
  const resultOf = (response: TxnResult["responses"][number], at: number): WriteResult => {
    const write = (succeeded ? txn.success : txn.failure)[at];
    if (response.kind === "job-add" && write?.kind === "job-add")
      return { job: encodeAddedJob(write, response) };
    if (response.kind === "delete-range") return { deleted: response.deleted };
    if (response.kind !== "put") return {};
    if (response.key !== undefined) return { key: response.key };
    return response.sum === undefined ? {} : { sum: response.sum };
  };
  return { revision, succeeded, results: responses.map(resultOf) };
}

/** Returns a status with the key and its value, if a bound has rejected the transaction. */
export function statusOfBounds(result: OperationResult, txn: TxnOperation): WireStatus | undefined {
  if (result.kind !== "failed" || result.failure.reason !== "out-of-bounds") return undefined;
  const { position, value } = result.failure;
  const addition = putsOf(txn)[position];
  assert(addition !== undefined, "a bound belongs to an addition");
  const { key } = addition;
  const index = (txn.success.includes(addition) ? txn.success : txn.failure).indexOf(addition);
  const details = `holdfast: ${quoted(key)} is ${value}, and the addition would leave it outside its bounds`;
  return withDetail({ code: status.OUT_OF_RANGE, details }, { key, value, index });
}

function decodeComparison(comparison: Comparison__Output): Compare {
  const { key, range_end: rangeEnd, operand } = comparison;
  const result = COMPARE_RESULTS[comparison.result];
  if (result === undefined || operand === undefined)
    throw new InvalidCallError("a comparison needs a known result, and an operand such as integer");
  if (operand === "value")
    return { key, rangeEnd, result, target: "value", operand: comparison.value ?? emptyBytes() };
  const number = bigintOf(comparison[operand] ?? "0");
  return { key, rangeEnd, result, target: TARGETS[operand], operand: number };
}

function decodeWrite(write: Write__Output): TxnBranchOperation {
  const { put, add, append, delete: deletion } = write;
  if (write.add_job) return QUEUE_CALLS.Add(write.add_job);
  if (write.finish_job) return QUEUE_CALLS.Finish(write.finish_job);
  if (put) return putOf(put);
  if (deletion)
    return { kind: "delete-range", key: deletion.key, rangeEnd: deletion.range_end, prevKv: false };
  if (append) {
    if (append.prefix.length === 0) throw new InvalidCallError("an append needs a prefix");
    return { ...putOf({ ...append, key: appendStem(append.prefix) }), isAppend: true };
  }
  if (!add)
    throw new InvalidCallError(
      "a write needs one of put, add, append, delete, add_job and finish_job",
    );
  const addition = {
    ...putOf({ ...add, value: emptyBytes(), lease: "0" }),
    amount: integerOf("amount", add.amount),
  };
  if ((add.min ?? add.max) === undefined) return addition;
  const min = add.min === undefined ? Number.MIN_SAFE_INTEGER : integerOf("min", add.min);
  const max = add.max === undefined ? Number.MAX_SAFE_INTEGER : integerOf("max", add.max);
  if (min > max) throw new InvalidCallError("min must not be greater than max");
  return { ...addition, bounds: { min, max } };
}

function putOf(write: {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: string;
  readonly ttl_seconds: string;
}): PutOperation {
  const { key, value } = write;
  const ttlSeconds = integerOf("ttl_seconds", write.ttl_seconds);
  if (ttlSeconds < 0) throw new InvalidCallError("ttl_seconds must not be negative");
  const flags = { prevKv: false, ignoreValue: false, ignoreLease: false };
  const put = { kind: "put", key, value, lease: bigintOf(write.lease), ...flags } as const;
  return ttlSeconds === 0 ? put : { ...put, ttlSeconds };
}

function quoted(key: Uint8Array): string {
  return JSON.stringify(toText(toByteString(key.subarray(0, KEY_BYTES_SHOWN_MAX))));
}
