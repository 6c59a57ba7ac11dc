import { toByteString } from "@holdfast/base";
import { decodeBatch, MalformedCommandError, type Operation } from "@holdfast/protocol/commands";

/**
 * An urgent batch has at most this size. It fits the largest lease renewal, or 1,024 small ones.
 */
export const URGENT_BATCH_BYTES_MAX: number = 64 * 1024;
/** Pending urgent batches may exceed a replica's limits by this much. */
export const URGENT_RESERVE = { operations: 8_192, bytes: 1_048_576 } as const;
const LOCK_KEY_BYTES_MAX = 1024;
/** etcd's lock and election recipes name each key after its lease. */
const LEASE_SUFFIX = /\/(-?)([0-9a-f]{1,16})$/;

/** Revoking a lease with more keys is bulk work. */
const REVOKED_KEYS_MAX = 128;

interface Leases {
  find(id: bigint): { readonly keys: number } | undefined;
}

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
      return (
        operation.expiry === undefined &&
        (leases.find(operation.id)?.keys ?? Infinity) <= REVOKED_KEYS_MAX
      );
    case "delete-range":
      return operation.rangeEnd.length === 0 && isLockKey(operation.key, leases);
    case "txn": {
      const { compares, success, failure } = operation;
      if (compares.length > 1 || success.length !== 1 || failure.length > 0) return false;
      const [step] = success;
      return (
        step?.kind === "delete-range" &&
        compares.every(
          ({ target, key, rangeEnd }) =>
            target !== "value" && rangeEnd.length === 0 && key.length <= LOCK_KEY_BYTES_MAX,
        ) &&
        isUrgent(step, leases)
      );
    }
    default:
      return false;
  }
}

/** Whether a batch has only urgent operations, or opens a session that they may need. */
export function areUrgent(operations: readonly Operation[], leases: Leases): boolean {
  // A release whose lease has just ended must not hold up the keep-alives in its batch.
  const anyLease = { find: () => ({ keys: 0 }) };
  return (
    operations[0]?.kind === "session-open" ||
    (operations.every((one) => isUrgent(one, anyLease)) &&
      operations.some((one) => isUrgent(one, leases)))
  );
}

/** {@link areUrgent} for an encoded batch. */
export function isUrgentBatch(batch: Uint8Array, leases: Leases): boolean {
  if (batch.length > URGENT_BATCH_BYTES_MAX) return false;
  try {
    return areUrgent(decodeBatch(batch).operations, leases);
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
