import {
  type ByteString,
  emptyBytes,
  fromByteString,
  type Steps,
  toByteString,
} from "@holdfast/base";
import {
  type ApplyFailure,
  type FailedResult,
  type KeyValue,
  PART_COPIED_BYTES,
  type PutOperation,
  type PutResult,
  REVISION_COPIED_BYTES_MAX,
  sumOf,
} from "@holdfast/protocol/commands";
import { toPair, withValues } from "../read/range-steps.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** Applies a put outside a transaction. The key's record was prefetched. */
export function* applyPut(
  put: PutOperation,
  writer: RevisionWriter,
): Steps<PutResult | FailedResult> {
  const failure =
    leaseFailure(put, writer) ??
    keyFailure(put, writer) ??
    (put.ignoreValue ? yield* copyFailure([put], writer) : undefined) ??
    (put.amount === undefined ? undefined : yield* additionFailure(put, writer));
  if (failure !== undefined) return { kind: "failed", revision: writer.revision, failure };
  return yield* writePut(put, writer);
}

/** Like {@link applyPut}, for a put without options. It reads no rows, and returns `undefined` if it would have to. */
export function applyPlainPut(
  key: ByteString,
  put: PutOperation,
  writer: RevisionWriter,
): PutResult | undefined {
  const previous = writer.known(key);
  if (previous === undefined) return undefined;
  writer.put(key, previous ?? undefined, put);
  return { kind: "put", revision: writer.revision, prevKv: undefined };
}

/** Why a put in a transaction fails, checked on the state before the transaction. */
export function putFailure(put: PutOperation, writer: RevisionWriter): ApplyFailure | undefined {
  return keyFailure(put, writer) ?? leaseFailure(put, writer);
}

/** Why a put cannot add its amount to the key's value. */
export function* additionFailure(
  put: PutOperation,
  writer: RevisionWriter,
): Steps<ApplyFailure | undefined> {
  const sum = yield* readSum(put, writer);
  return typeof sum === "number" ? undefined : { reason: sum };
}

/** Why one revision cannot have these puts with `ignoreValue`. Its rows must fit in memory (decision 10). */
export function* copyFailure(
  puts: readonly PutOperation[],
  writer: RevisionWriter,
): Steps<ApplyFailure | undefined> {
  const tooMany = { reason: "too-many-copies" } as const;
  // A full part has not ended, so this entry cannot have parts.
  if (writer.copiedBytes >= PART_COPIED_BYTES) return tooMany;
  // One value is no larger than the request that wrote it.
  if (puts.length === 1) return undefined;
  let bytes = 0;
  for (const put of puts) {
    bytes += (yield* storedValue(put, writer))?.length ?? 0;
    if (bytes > REVISION_COPIED_BYTES_MAX) return tooMany;
  }
  return undefined;
}

/** Writes a put that has passed all checks. */
export function* writePut(put: PutOperation, writer: RevisionWriter): Steps<PutResult> {
  if (put.amount !== undefined) return yield* writeSum(put, writer);
  const key = toByteString(put.key);
  const previous = writer.records.get(key);
  let prevKv: KeyValue | undefined;
  let value = put.value;
  if (previous === undefined) {
    if (put.ignoreValue) value = emptyBytes();
  } else if (put.ignoreValue || (put.prevKv && !writer.budget.isExceeded)) {
    const [full] = yield* withValues(writer, [{ ...previous, key }]);
    const before = full?.value ?? emptyBytes();
    if (put.ignoreValue) value = before;
    if (put.prevKv) {
      prevKv = toPair({ ...previous, key }, before);
      writer.budget.spendPair(key.length, before.length);
    }
  }
  if (put.ignoreValue) writer.copiedBytes += value.length;
  const lease = put.ignoreLease ? (previous?.lease ?? 0n) : newLease(put, writer);
  writer.put(key, previous, { key: put.key, value, lease });
  return { kind: "put", revision: writer.revision, prevKv };
}

function* writeSum(put: PutOperation, writer: RevisionWriter): Steps<PutResult> {
  const key = toByteString(put.key);
  const previous = writer.records.get(key);
  const sum = yield* readSum(put, writer);
  // Only a transaction that puts the key twice gets here without a sum, and nodes propose none.
  if (typeof sum !== "number") return { kind: "put", revision: writer.revision, prevKv: undefined };
  const lease = previous?.lease ?? newLease(put, writer);
  writer.put(key, previous, { key: put.key, value: fromByteString(String(sum)), lease });
  return { kind: "put", revision: writer.revision, prevKv: undefined, sum };
}

function* readSum(put: PutOperation, writer: RevisionWriter): Steps<ReturnType<typeof sumOf>> {
  return sumOf(yield* storedValue(put, writer), put.amount ?? 0);
}

function* storedValue(put: PutOperation, writer: RevisionWriter): Steps<Uint8Array | undefined> {
  const key = toByteString(put.key);
  const record = writer.records.get(key);
  const [full] = record === undefined ? [] : yield* withValues(writer, [{ ...record, key }]);
  return full?.value;
}

function newLease({ lease, ttlSeconds }: PutOperation, writer: RevisionWriter): bigint {
  return ttlSeconds === undefined ? lease : writer.leases.share(ttlSeconds, writer.revision);
}

function keyFailure(put: PutOperation, writer: RevisionWriter): ApplyFailure | undefined {
  const needsKey = put.ignoreValue || put.ignoreLease;
  if (!needsKey || writer.records.get(toByteString(put.key)) !== undefined) return undefined;
  return { reason: "key-not-found" };
}

/**
 * Returns why the key cannot be attached to the lease. A lease has a maximum number of keys, because one revision must be able to
 * delete them all. Keys that the running transaction has attached are not counted yet, so it can exceed the maximum a little.
 */
function leaseFailure(put: PutOperation, writer: RevisionWriter): ApplyFailure | undefined {
  if (put.ttlSeconds !== undefined && !writer.leases.canShare(put.ttlSeconds)) {
    const keepsLease =
      put.amount !== undefined && writer.records.get(toByteString(put.key)) !== undefined;
    if (!keepsLease) return { reason: "too-many-leases" };
  }
  if (put.lease === 0n) return undefined;
  const lease = writer.leases.find(put.lease);
  if (lease === undefined) return { reason: "lease-not-found" };
  if (lease.keys < writer.deletionsMax) return undefined;
  const attachedTo = writer.records.get(toByteString(put.key))?.lease;
  return attachedTo === put.lease ? undefined : { reason: "lease-full" };
}
