import type { Revision } from "@holdfast/base";
import type { ApplyFailure } from "./command.ts";
import type { KeyValue, RangeResult } from "./query.ts";

/**
 * The result of one operation. `revision` is the store's revision after the operation. Inside a
 * transaction it increases with the first write, as in etcd.
 */
export type OperationResult =
  | PutResult
  | DeleteRangeResult
  | TxnResult
  | { readonly kind: "compact"; readonly revision: Revision }
  | { readonly kind: "raise-revision"; readonly revision: Revision }
  | { readonly kind: "session-open"; readonly revision: Revision }
  | { readonly kind: "session-expire"; readonly revision: Revision }
  | LeaseResult
  | AlarmResult
  | { readonly kind: "auth"; readonly revision: Revision }
  | FailedResult
  | AnswerGoneResult;

export interface PutResult {
  readonly kind: "put";
  readonly revision: Revision;
  readonly prevKv: KeyValue | undefined;
  /** The value that an addition has written. */
  readonly sum?: number;
}

export interface DeleteRangeResult {
  readonly kind: "delete-range";
  readonly revision: Revision;
  readonly deleted: number;
  readonly prevKvs: readonly KeyValue[];
}

export interface RangeOperationResult {
  readonly kind: "range";
  readonly range: RangeResult;
}

export interface TxnResult {
  readonly kind: "txn";
  readonly revision: Revision;
  readonly succeeded: boolean;
  readonly responses: readonly (PutResult | DeleteRangeResult | RangeOperationResult | TxnResult)[];
}

export type LeaseResult =
  | { readonly kind: "lease-grant"; readonly revision: Revision }
  | { readonly kind: "lease-revoke"; readonly revision: Revision; readonly deleted: number }
  /** The time to live of each lease, in seconds; 0 if the lease does not exist. */
  | { readonly kind: "lease-renew"; readonly revision: Revision; readonly ttls: readonly number[] }
  | { readonly kind: "lease-checkpoint"; readonly revision: Revision };

/** `found`: the alarm is raised now, or was raised until this operation ended it. */
export interface AlarmResult {
  readonly kind: "alarm";
  readonly revision: Revision;
  readonly found: boolean;
}

/** The operation did nothing. */
export interface FailedResult {
  readonly kind: "failed";
  readonly revision: Revision;
  readonly failure: ApplyFailure;
}

/**
 * The operation was applied at `revision`, but its result is lost: it was too large to be returned,
 * or to be kept for a retry (decision 29).
 */
export interface AnswerGoneResult {
  readonly kind: "answer-gone";
  readonly revision: Revision;
}

const RESULT_OVERHEAD_BYTES = 16;
const PAIR_OVERHEAD_BYTES = 32;
const TTL_BYTES = 8;

/**
 * The approximate encoded size of a result, in bytes. It decides which results sessions store, so
 * it is part of the state's format.
 */
export function resultBytes(result: OperationResult | RangeOperationResult): number {
  switch (result.kind) {
    case "put":
      return RESULT_OVERHEAD_BYTES + (result.prevKv === undefined ? 0 : pairBytes(result.prevKv));
    case "delete-range":
      return RESULT_OVERHEAD_BYTES + pairsBytes(result.prevKvs);
    case "range":
      return RESULT_OVERHEAD_BYTES + pairsBytes(result.range.kvs);
    case "txn":
      return result.responses.reduce(
        (bytes, response) => bytes + resultBytes(response),
        RESULT_OVERHEAD_BYTES,
      );
    case "lease-renew":
      return RESULT_OVERHEAD_BYTES + TTL_BYTES * result.ttls.length;
    default:
      return RESULT_OVERHEAD_BYTES;
  }
}

function pairsBytes(pairs: readonly KeyValue[]): number {
  return pairs.reduce((bytes, pair) => bytes + pairBytes(pair), 0);
}

function pairBytes(pair: KeyValue): number {
  return PAIR_OVERHEAD_BYTES + pair.key.length + pair.value.length;
}
