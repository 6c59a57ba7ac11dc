import { SESSION_ID_BYTES } from "../codec/batch-header.ts";
import type {
  CommandBatch,
  LeaseGrantOperation,
  Operation,
  PutOperation,
  TxnBranchOperation,
  TxnOperation,
} from "../command.ts";
import type { RangeQuery } from "../query.ts";
import { type RequestRefusal, requestRefusal } from "../refusal.ts";
import { hasDuplicateKeys } from "./duplicate-keys.ts";
import {
  LEASE_IDS_MAX,
  LEASE_TTL_SECONDS_MAX,
  type OperationLimits,
  operationBytes,
  SESSION_WINDOW,
} from "./operation-limits.ts";

/**
 * Why a client's operation cannot be proposed, as in etcd; `undefined` if it can. The state machine
 * checks what depends on the state, such as whether a lease exists.
 */
export function validateOperation(
  operation: Operation,
  limits: OperationLimits,
): RequestRefusal | undefined {
  const refusal = refusalOf(operation, limits);
  if (refusal !== undefined) return refusal;
  return operationBytes(operation) > limits.requestBytesMax
    ? requestRefusal("request-too-large")
    : undefined;
}

/** Like {@link validateOperation}, without the size. */
export function refusalOf(
  operation: Operation,
  limits: OperationLimits,
): RequestRefusal | undefined {
  switch (operation.kind) {
    case "put":
    case "delete-range":
      return branchRefusal(operation, 0);
    case "txn":
      return (
        txnRefusal(operation, limits.txnOperationsMax) ??
        (hasDuplicateKeys(operation) ? requestRefusal("duplicate-key") : undefined)
      );
    case "compact":
    case "raise-revision":
    case "session-open":
      return undefined;
    case "session-expire":
      return requestRefusal("session-operation");
    case "lease-grant":
      return grantRefusal(operation);
    case "lease-revoke":
      return operation.expiry === undefined && operation.id !== 0n
        ? undefined
        : requestRefusal("lease-operation");
    case "lease-renew":
      return operation.ids.length <= LEASE_IDS_MAX && !operation.ids.includes(0n)
        ? undefined
        : requestRefusal("lease-operation");
    case "lease-checkpoint":
      return requestRefusal("lease-operation");
    case "alarm":
      return requestRefusal("alarm-operation");
    case "auth":
      return requestRefusal("auth-operation");
  }
}

function txnRefusal(txn: TxnOperation, operationsMax: number): RequestRefusal | undefined {
  const operations = Math.max(txn.compares.length, txn.success.length, txn.failure.length);
  if (operations > operationsMax) return requestRefusal("too-many-operations");
  for (const compare of txn.compares) {
    if (compare.key.length === 0) return requestRefusal("key-not-provided");
  }
  const left = operationsMax - operations;
  for (const branch of [txn.success, txn.failure]) {
    for (const operation of branch) {
      const refusal = branchRefusal(operation, left);
      if (refusal !== undefined) return refusal;
    }
  }
  return undefined;
}

function branchRefusal(
  operation: TxnBranchOperation,
  nestedMax: number,
): RequestRefusal | undefined {
  switch (operation.kind) {
    case "put":
      return putRefusal(operation);
    case "delete-range":
      return operation.key.length === 0 ? requestRefusal("key-not-provided") : undefined;
    case "range":
      return validateQuery(operation.query);
    case "txn":
      return txnRefusal(operation, nestedMax);
  }
}

function grantRefusal({ id, ttlSeconds }: LeaseGrantOperation): RequestRefusal | undefined {
  if (ttlSeconds > LEASE_TTL_SECONDS_MAX) return requestRefusal("lease-ttl");
  return id === 0n || ttlSeconds < 1 ? requestRefusal("lease-operation") : undefined;
}

function putRefusal(put: PutOperation): RequestRefusal | undefined {
  if (put.key.length === 0) return requestRefusal("key-not-provided");
  if (put.ignoreValue && put.value.length > 0) return requestRefusal("value-provided");
  if (put.ignoreLease && put.lease !== 0n) return requestRefusal("lease-provided");
  return additionRefusal(put) ?? ttlRefusal(put);
}

function additionRefusal(put: PutOperation): RequestRefusal | undefined {
  if (put.amount === undefined) return undefined;
  const hasMore = put.value.length > 0 || put.prevKv || put.ignoreValue || put.ignoreLease;
  return hasMore ? requestRefusal("addition") : undefined;
}

function ttlRefusal({ ttlSeconds, lease, ignoreLease }: PutOperation): RequestRefusal | undefined {
  if (ttlSeconds === undefined) return undefined;
  if (lease !== 0n || ignoreLease) return requestRefusal("lease-provided");
  return ttlSeconds > LEASE_TTL_SECONDS_MAX ? requestRefusal("lease-ttl") : undefined;
}

/** Why a batch was rejected. `operation` is the position of the invalid operation, if there is one. */
export type BatchRefusal = RequestRefusal & { readonly operation: number | undefined };

/**
 * Why a client's batch cannot be proposed; `undefined` if it can. `session-open` must be alone in
 * its batch, and only the leader may expire sessions.
 */
export function validateBatch(
  batch: CommandBatch,
  limits: OperationLimits,
): BatchRefusal | undefined {
  const { operations } = batch;
  if (batch.session.length !== SESSION_ID_BYTES) return whole("session-id");
  if (operations.length < 1 || operations.length > limits.batchOperationsMax) {
    return whole("batch-size");
  }
  if (batch.firstSequence + operations.length > batch.ackedBelow + SESSION_WINDOW) {
    return whole("sequence-beyond-window");
  }
  let bytes = 0;
  for (const [position, operation] of operations.entries()) {
    if (operation.kind === "session-open" && operations.length > 1) {
      return whole("session-operation");
    }
    const refusal = refusalOf(operation, limits);
    if (refusal !== undefined) return { ...refusal, operation: position };
    bytes += operationBytes(operation);
  }
  return bytes > limits.requestBytesMax ? whole("request-too-large") : undefined;
}

function whole(reason: RequestRefusal["reason"]): BatchRefusal {
  return { ...requestRefusal(reason), operation: undefined };
}

const SORT_ORDERS: ReadonlySet<unknown> = new Set(["none", "ascend", "descend"]);
const SORT_TARGETS: ReadonlySet<unknown> = new Set(["key", "version", "create", "mod", "value"]);

/** Why a query is invalid at any revision; `undefined` if it is valid. */
export function validateQuery(query: RangeQuery): RequestRefusal | undefined {
  if (query.key.length === 0) return requestRefusal("key-not-provided");
  if (!SORT_ORDERS.has(query.sortOrder) || !SORT_TARGETS.has(query.sortTarget)) {
    return requestRefusal("invalid-sort-option");
  }
  return undefined;
}
