import { wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf, leaseIdAt } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";
import { isDeadlineId } from "../shared-lease-ids.ts";
import { LEASE_TTL_SECONDS_MAX } from "../validate/operation-limits.ts";

/** Creates a lease (decision 13). Its id is any 64-bit number except 0n. */
export interface LeaseGrantOperation {
  readonly kind: "lease-grant";
  readonly id: bigint;
  readonly ttlSeconds: number;
}

export const LEASE_GRANT: OperationFormat<LeaseGrantOperation, RevisionResult<"lease-grant">> = {
  level: 1,
  tag: 7,
  encode: (tag, { id, ttlSeconds }) => [tag, wholeBigint(id), wholeNumber(ttlSeconds)],
  decode(fields) {
    fieldsOf(fields, "lease-grant", 3);
    return { kind: "lease-grant", id: leaseIdAt(fields, 1), ttlSeconds: countAt(fields, 2, "ttl") };
  },
  validate({ id, ttlSeconds }) {
    if (ttlSeconds > LEASE_TTL_SECONDS_MAX) return "lease-ttl";
    if (isDeadlineId(id)) return "reserved-lease-id";
    return id === 0n || ttlSeconds < 1 ? "lease-operation" : undefined;
  },
  bytes: () => 0,
  result: revisionResult("lease-grant", 9),
  namespace: undefined,
};
