import type { LogIndex, Term } from "@holdfast/base";
import { wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf, leaseIdAt } from "../codec/message-fields.ts";
import type { OperationFormat, RevisionResult } from "../operation-format.ts";

/** Ends a lease and deletes its keys, in one revision. */
export interface LeaseRevokeOperation {
  readonly kind: "lease-revoke";
  readonly id: bigint;
  /**
   * Set if the leader of `term` found that the lease, last renewed at `renewedIndex`, has expired;
   * `undefined` if a client revokes it.
   */
  readonly expiry: { readonly renewedIndex: LogIndex; readonly term: Term } | undefined;
}

export interface LeaseRevokeResult extends RevisionResult<"lease-revoke"> {
  readonly deleted: number;
}

export const LEASE_REVOKE: OperationFormat<LeaseRevokeOperation, LeaseRevokeResult> = {
  level: 1,
  tag: 8,
  encode(tag, { id, expiry }) {
    if (expiry === undefined) return [tag, wholeBigint(id)];
    return [tag, wholeBigint(id), wholeNumber(expiry.renewedIndex), wholeNumber(expiry.term)];
  },
  decode(fields) {
    const id = leaseIdAt(fieldsOf(fields, "lease-revoke", 2, 4), 1);
    if (fields.length === 2) return { kind: "lease-revoke", id, expiry: undefined };
    const expiry = {
      renewedIndex: countAt(fields, 2, "renewed index"),
      term: countAt(fields, 3, "term"),
    };
    return { kind: "lease-revoke", id, expiry };
  },
  validate: ({ id, expiry }) => (expiry === undefined && id !== 0n ? undefined : "lease-operation"),
  bytes: () => 0,
  result: {
    tag: 10,
    encode: (tag, { revision, deleted }) => [tag, wholeNumber(revision), wholeNumber(deleted)],
    decode: (fields) => ({
      kind: "lease-revoke",
      revision: countAt(fields, 1, "revision"),
      deleted: countAt(fields, 2, "deleted"),
    }),
    bytes: () => 0,
  },
  namespace: undefined,
};
