import type { Operation, TxnBranchOperation } from "@holdfast/protocol/commands";

type AnyOperation = Operation | TxnBranchOperation;

/** Whether an operation has a put with `ttlSeconds`, at any depth. */
export function hasTtl(operation: AnyOperation): boolean {
  if (operation.kind === "put") return operation.ttlSeconds !== undefined;
  if (operation.kind !== "txn") return false;
  return operation.success.some(hasTtl) || operation.failure.some(hasTtl);
}

/** Adds the time to these puts, so that it is as durable as their keys (decision 76). */
export function withTime<Kind extends AnyOperation>(operation: Kind, writtenAtMs: number): Kind;
export function withTime(operation: AnyOperation, writtenAtMs: number): AnyOperation {
  if (operation.kind === "put" && hasTtl(operation)) return { ...operation, writtenAtMs };
  if (operation.kind !== "txn") return operation;
  return {
    ...operation,
    success: operation.success.map((inner) => withTime(inner, writtenAtMs)),
    failure: operation.failure.map((inner) => withTime(inner, writtenAtMs)),
  };
}
