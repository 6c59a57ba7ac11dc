import { toByteString } from "@holdfast/base";
import { decodeBatch, MalformedCommandError, type Operation } from "@holdfast/protocol/commands";
import type { ReplicaLeases } from "../replica-api.ts";

/**
 * An urgent batch has at most this size. It fits the largest lease renewal, or 1,024 small ones.
 */
export const URGENT_BATCH_BYTES_MAX: number = 64 * 1024;
/** Pending urgent batches may exceed a replica's limits by this much. */
export const URGENT_RESERVE = { operations: 8_192, bytes: 1_048_576 } as const;
const LOCK_KEY_BYTES_MAX = 1024;
/** etcd's lock and election recipes name each key after its lease. */
const LEASE_SUFFIX = /\/(-?)([0-9a-f]{1,16})$/;

type Leases = Pick<ReplicaLeases, "find">;

/**
 * Whether an operation must not wait behind bulk writes (decision 22): a keep-alive, a lock
 * release, or an operation that relieves space pressure.
 */
export function isUrgent(operation: Operation, leases: Leases): boolean {
  switch (operation.kind) {
    case "lease-renew":
    case "compact":
    case "alarm":
      return true;
    case "lease-revoke":
      // Mass expiry is bulk work.
      return operation.expiry === undefined;
    case "delete-range":
      return operation.rangeEnd.length === 0 && isLockKey(operation.key, leases);
    case "txn": {
      const { compares, success, failure } = operation;
      if (compares.length > 1 || success.length !== 1 || failure.length > 0) return false;
      const [step] = success;
      return (
        step?.kind === "delete-range" &&
        compares.every(
          ({ target, key }) => target !== "value" && key.length <= LOCK_KEY_BYTES_MAX,
        ) &&
        isUrgent(step, leases)
      );
    }
    default:
      return false;
  }
}

/** Whether an encoded batch has only urgent operations, or opens a session that they may need. */
export function isUrgentBatch(batch: Uint8Array, leases: Leases): boolean {
  if (batch.length > URGENT_BATCH_BYTES_MAX) return false;
  try {
    return decodeBatch(batch).operations.every(
      (operation) => operation.kind === "session-open" || isUrgent(operation, leases),
    );
  } catch (error) {
    if (error instanceof MalformedCommandError) return false;
    throw error;
  }
}

function isLockKey(key: Uint8Array, leases: Leases): boolean {
  if (key.length > LOCK_KEY_BYTES_MAX) return false;
  const [, sign, hex] = LEASE_SUFFIX.exec(toByteString(key)) ?? [];
  if (hex === undefined) return false;
  const magnitude = BigInt(`0x${hex}`);
  return leases.find(sign === "" ? magnitude : -magnitude) !== undefined;
}
