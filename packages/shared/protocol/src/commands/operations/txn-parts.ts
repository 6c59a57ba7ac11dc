import { compareBytes } from "@holdfast/base";
import type { Operation } from "../command.ts";
import type { PutOperation } from "./put.ts";
import type { Compare, TxnBranchOperation } from "./txn.ts";

type AnyOperation = Operation | TxnBranchOperation;

/** The puts of an operation at any depth, with each success branch before its failure branch. */
export function putsOf(
  operation: AnyOperation,
  into: PutOperation[] = [],
): readonly PutOperation[] {
  if (operation.kind === "put") into.push(operation);
  for (const inner of branchesOf(operation)) putsOf(inner, into);
  return into;
}

/** The comparisons of an operation at any depth. */
function comparesOf(operation: AnyOperation, into: Compare[] = []): readonly Compare[] {
  if (operation.kind === "txn") into.push(...operation.compares);
  for (const inner of branchesOf(operation)) comparesOf(inner, into);
  return into;
}

/**
 * Whether an operation uses a queue, has a deletion that spares claims, or resets root's password.
 */
export function needsSeventhLevel(operation: AnyOperation): boolean {
  if (operation.kind === "delete-range") return operation.sparesClaims === true;
  if ("queue" in operation) return true;
  if (operation.kind === "auth") return operation.change.action === "root-password";
  return branchesOf(operation).some(needsSeventhLevel);
}

/** Returns an operation for a cluster below feature level 7, where no deletion spares claims. */
export function belowSeventhLevel<One extends AnyOperation>(operation: One): One;
export function belowSeventhLevel(operation: AnyOperation): AnyOperation {
  if (operation.kind === "delete-range") {
    const { sparesClaims: _, ...deletion } = operation;
    return deletion;
  }
  if (operation.kind !== "txn") return operation;
  const { success, failure } = operation;
  return {
    ...operation,
    success: success.map((inner) => belowSeventhLevel(inner)),
    failure: failure.map((inner) => belowSeventhLevel(inner)),
  };
}

/** Whether an operation may change a queue. No level below 7 has a form of it. */
export function isOnQueues(operation: AnyOperation): boolean {
  const { kind } = operation;
  if (kind === "txn")
    return operation.success.some(isOnQueues) || operation.failure.some(isOnQueues);
  return kind === "job-add" || kind === "job-claim" || kind === "queue";
}

/**
 * Returns a key that an operation adds to, and also orders against bytes. By that order, "5" is
 * greater than "29".
 */
export function sumInByteOrder(operation: Operation): Uint8Array | undefined {
  const ordered = comparesOf(operation).filter(
    ({ target, result }) => target === "value" && (result === "less" || result === "greater"),
  );
  if (ordered.length === 0) return undefined;
  return putsOf(operation).find(
    ({ key, amount }) => amount !== undefined && ordered.some((range) => isInRange(range, key)),
  )?.key;
}

/** Whether a key is among those that a comparison or a deletion selects. */
export function isInRange(range: Pick<Compare, "key" | "rangeEnd">, key: Uint8Array): boolean {
  const [order, { rangeEnd }] = [compareBytes(key, range.key), range];
  if (rangeEnd.length === 0) return order === 0;
  const isEndless = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return order >= 0 && (isEndless || compareBytes(key, rangeEnd) < 0);
}

function branchesOf(operation: AnyOperation): readonly TxnBranchOperation[] {
  return operation.kind === "txn" ? [...operation.success, ...operation.failure] : [];
}
