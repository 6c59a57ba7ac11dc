import { toByteString } from "@holdfast/base";
import { type Holdfast, RequestError } from "@holdfast/client";
import { hasCode, KeyTooLargeError } from "./import-errors.ts";

/** Maximum number of changes in a transaction; the default limit of a cluster. */
const OPERATIONS_MAX: number = 128;
/** Maximum size of a transaction, unless a single change is larger. */
const TRANSACTION_BYTES_MAX: number = 1024 * 1024;
/** What a cluster counts for an operation besides its key and value. */
export const OPERATION_BYTES = 192;

/** A put, or a deletion if `value` is `undefined`. */
export interface CopiedChange {
  readonly key: Uint8Array;
  /** The revision in the source. */
  readonly revision: number;
  readonly value: Uint8Array | undefined;
  readonly lease: bigint;
  /** Only without a lease. */
  readonly ttlSeconds?: number | undefined;
}

/** Writes changes of different keys in as few transactions as possible. */
export async function writeChanges(
  target: Holdfast,
  changes: readonly CopiedChange[],
): Promise<void> {
  await Promise.all(Array.from(transactionsOf(changes), (part) => writeTransaction(target, part)));
}

/** A put that depends on the present state of its key. */
export interface ConditionalPut extends CopiedChange {
  readonly value: Uint8Array;
  /** The key's `modRevision` in the target. Default: 0, which means that the key is missing. */
  readonly replaces?: number | undefined;
}

/** Writes each key that is in the expected state, and returns which were. The keys must differ. */
export function writeIfUnchanged(
  target: Holdfast,
  puts: readonly ConditionalPut[],
): Promise<boolean[]> {
  return Promise.all(
    puts.map(async (put) => {
      const { key, value, ttlSeconds, replaces = 0 } = put;
      const compare = [{ key, modRevision: replaces }];
      try {
        return (await target.txn({ compare, then: [{ kind: "put", key, value, ttlSeconds }] }))
          .succeeded;
      } catch (error) {
        if (!hasCode(error, "REQUEST_TOO_LARGE")) throw error;
        return putLarge(target, put).catch(namingKey(key));
      }
    }),
  );
}

/**
 * For a value that leaves no room for a comparison in its request. If another client writes the key
 * between the read and the put, its value is put back.
 */
async function putLarge(
  target: Holdfast,
  { key, value, ttlSeconds, replaces = 0 }: ConditionalPut,
): Promise<boolean> {
  if (((await target.get(key))?.modRevision ?? 0) !== replaces) return false;
  const { previous } = await target.put(key, value, { ttlSeconds, previous: true });
  if (previous === undefined || previous.modRevision === replaces) return true;
  await target.put(key, previous.value, { lease: previous.lease });
  return false;
}

function namingKey(key: Uint8Array): (error: unknown) => never {
  return (error) => {
    throw hasCode(error, "REQUEST_TOO_LARGE") ? new KeyTooLargeError(key, error) : error;
  };
}

/** Divides changes into transactions, in order. */
export function* transactionsOf<Change extends CopiedChange>(
  changes: readonly Change[],
): Generator<readonly Change[]> {
  for (let at = 0; at < changes.length;) {
    const length = transactionLength(changes.slice(at, at + OPERATIONS_MAX + 1));
    yield changes.slice(at, at + length);
    at += length;
  }
}

/**
 * Writes changes in one transaction, or one by one if that exceeds a limit of the target. A put
 * alone may have a larger value. Returns the target's revision afterwards; `undefined` if it is
 * unknown.
 */
export async function writeTransaction(
  target: Holdfast,
  changes: readonly CopiedChange[],
): Promise<number | undefined> {
  const then = changes.map(({ key, value, lease, ttlSeconds }) =>
    value === undefined
      ? ({ kind: "delete", keys: key } as const)
      : ({ kind: "put", key, value, ...lifetimeOf(lease, ttlSeconds) } as const),
  );
  try {
    return await revisionAfter(target.txn({ then }));
  } catch (error) {
    if (!hasCode(error, "REQUEST_TOO_LARGE") && !hasCode(error, "TOO_MANY_OPERATIONS")) throw error;
  }
  let revision: number | undefined;
  for (const { key, value, lease, ttlSeconds } of changes) {
    const write =
      value === undefined
        ? target.delete(key)
        : target.put(key, value, lifetimeOf(lease, ttlSeconds));
    revision = await revisionAfter(write).catch(namingKey(key));
  }
  return revision;
}

function lifetimeOf(lease: bigint, ttlSeconds: number | undefined) {
  return ttlSeconds ? { ttlSeconds } : { lease };
}

async function revisionAfter(
  write: Promise<{ readonly revision: number }>,
): Promise<number | undefined> {
  try {
    return (await write).revision;
  } catch (error) {
    // It has taken effect, and only its result is gone.
    if (error instanceof RequestError && error.outcome === "applied") return undefined;
    throw error;
  }
}

export function bytesOf({ key, value }: CopiedChange): number {
  return OPERATION_BYTES + key.length + (value?.length ?? 0);
}

/**
 * Returns how many of the first changes fit in one transaction, which must not change a key twice.
 * Changes with the same revision stay together, unless a transaction cannot hold them.
 */
export function transactionLength(
  changes: readonly CopiedChange[],
  lengthMax: number = OPERATIONS_MAX,
): number {
  const keys = new Set<string>();
  let bytes = 0;
  let complete = 0;
  for (const [at, change] of changes.entries()) {
    const { key, revision } = change;
    if (changes[at - 1]?.revision !== revision) complete = at;
    const name = toByteString(key);
    bytes += bytesOf(change);
    const isFull = at === lengthMax || bytes > TRANSACTION_BYTES_MAX || keys.has(name);
    if (isFull && at > 0) return complete || at;
    keys.add(name);
  }
  return changes.length;
}
