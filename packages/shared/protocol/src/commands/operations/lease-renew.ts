import { wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf, leaseIdAt, listOf } from "../codec/message-fields.ts";
import type { OperationFormat, RevisionResult } from "../operation-format.ts";
import { LEASE_IDS_MAX, OPERATION_OVERHEAD_BYTES } from "../validate/operation-limits.ts";

/** Restarts the TTL of each lease. */
export interface LeaseRenewOperation {
  readonly kind: "lease-renew";
  readonly ids: readonly bigint[];
}

export interface LeaseRenewResult extends RevisionResult<"lease-renew"> {
  /** The TTL of each lease, in seconds; 0 if the lease does not exist. */
  readonly ttls: readonly number[];
}

const TTL_BYTES = 8;

export const LEASE_RENEW: OperationFormat<LeaseRenewOperation, LeaseRenewResult> = {
  level: 1,
  tag: 9,
  encode: (tag, { ids }) => [tag, ids.map(wholeBigint)],
  decode(fields) {
    const ids = listOf(fieldsOf(fields, "lease-renew", 2)[1], "leases");
    return { kind: "lease-renew", ids: ids.map((_, at) => leaseIdAt(ids, at)) };
  },
  validate: ({ ids }) =>
    ids.length <= LEASE_IDS_MAX && !ids.includes(0n) ? undefined : "lease-operation",
  // Each lease costs as much as an operation.
  bytes: ({ ids }) => OPERATION_OVERHEAD_BYTES * ids.length,
  result: {
    tag: 11,
    encode: (tag, { revision, ttls }) => [tag, wholeNumber(revision), ttls.map(wholeNumber)],
    decode: (fields) => ({
      kind: "lease-renew",
      revision: countAt(fields, 1, "revision"),
      ttls: listOf(fields[2], "ttls").map((_, at, ttls) => countAt(ttls, at, "ttl")),
    }),
    bytes: ({ ttls }) => TTL_BYTES * ttls.length,
  },
  namespace: undefined,
};
