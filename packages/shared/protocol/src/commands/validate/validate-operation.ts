import { SESSION_ID_BYTES } from "../codec/batch-header.ts";
import { type CommandBatch, formatOf, type Operation, operationBytes } from "../command.ts";
import { queryRejection } from "../operations/range.ts";
import type { RangeQuery } from "../query.ts";
import { type RequestRejection, requestRejection } from "../rejection.ts";
import { type OperationLimits, SESSION_WINDOW } from "./operation-limits.ts";

/**
 * Why a client's operation cannot be proposed, as in etcd; `undefined` if it can. The state machine
 * checks what depends on the state, such as whether a lease exists.
 */
export function validateOperation(
  operation: Operation,
  limits: OperationLimits,
): RequestRejection | undefined {
  const reason = formatOf(operation.kind).validate(operation, limits);
  if (reason !== undefined) return requestRejection(reason);
  return operationBytes(operation) > limits.requestBytesMax
    ? requestRejection("request-too-large")
    : undefined;
}

/**
 * Why a batch was rejected. `operation` is the position of the invalid operation, if there is one.
 */
export type BatchRejection = RequestRejection & { readonly operation: number | undefined };

/**
 * Why a client's batch cannot be proposed; `undefined` if it can. `session-open` must be alone in
 * its batch, and only the leader may expire sessions.
 */
export function validateBatch(
  batch: CommandBatch,
  limits: OperationLimits,
): BatchRejection | undefined {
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
    const reason = formatOf(operation.kind).validate(operation, limits);
    if (reason !== undefined) return { ...requestRejection(reason), operation: position };
    bytes += operationBytes(operation);
  }
  return bytes > limits.requestBytesMax ? whole("request-too-large") : undefined;
}

function whole(reason: RequestRejection["reason"]): BatchRejection {
  return { ...requestRejection(reason), operation: undefined };
}

/** Why a query is invalid at any revision; `undefined` if it is valid. */
export function validateQuery(query: RangeQuery): RequestRejection | undefined {
  const reason = queryRejection(query);
  return reason && requestRejection(reason);
}
