import { type ByteString, emptyBytes, type Steps, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  FailedResult,
  KeyValue,
  PutOperation,
  PutResult,
} from "@holdfast/protocol/commands";
import { toPair, withValues } from "../read/range-steps.ts";
import type { RevisionWriter } from "./revision-writer.ts";

/** Applies a put outside a transaction. The key's record was prefetched. */
export function* applyPut(
  put: PutOperation,
  writer: RevisionWriter,
): Steps<PutResult | FailedResult> {
  const failure = leaseFailure(put, writer) ?? keyFailure(put, writer);
  if (failure !== undefined) return { kind: "failed", revision: writer.revision, failure };
  return yield* writePut(put, writer);
}

/** Like {@link applyPut}, for a put without options. It cannot fail, and reads no rows. */
export function applyPlainPut(
  key: ByteString,
  put: PutOperation,
  writer: RevisionWriter,
): PutResult {
  writer.put(key, writer.records.get(key), put);
  return { kind: "put", revision: writer.revision, prevKv: undefined };
}

/** Why a put in a transaction fails, checked on the state before the transaction. */
export function putFailure(put: PutOperation, writer: RevisionWriter): ApplyFailure | undefined {
  return keyFailure(put, writer) ?? leaseFailure(put, writer);
}

/** Writes a put that has passed all checks. */
export function* writePut(put: PutOperation, writer: RevisionWriter): Steps<PutResult> {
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
  const lease = put.ignoreLease ? (previous?.lease ?? 0n) : put.lease;
  writer.put(key, previous, { key: put.key, value, lease });
  return { kind: "put", revision: writer.revision, prevKv };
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
  if (put.lease === 0n) return undefined;
  const lease = writer.leases.find(put.lease);
  if (lease === undefined) return { reason: "lease-not-found" };
  if (lease.keys < writer.deletionsMax) return undefined;
  const attachedTo = writer.records.get(toByteString(put.key))?.lease;
  return attachedTo === put.lease ? undefined : { reason: "lease-full" };
}
