import { wholeBigint } from "../codec/message-codec.ts";
import { fieldsOf, leaseIdAt, listOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/**
 * Deletes a batch of the keys that are due at the time of its entry (decision 60). Without `ids`,
 * it also ends the delays and timeouts of jobs (decision 91).
 */
export interface ExpireDueOperation {
  readonly kind: "expire-due";
  /** The deadlines for which a read is waiting. If there are none, the earliest ones expire. */
  readonly ids: readonly bigint[];
}

const ID_BYTES = 9;

export const EXPIRE_DUE: OperationFormat<ExpireDueOperation, RevisionResult<"expire-due">> = {
  level: 7,
  tag: 17,
  encode: (tag, { ids }) => [tag, ids.map(wholeBigint)],
  decode(fields) {
    const ids = listOf(fieldsOf(fields, "expire-due", 2)[1], "deadlines");
    return { kind: "expire-due", ids: ids.map((_, at) => leaseIdAt(ids, at)) };
  },
  validate: () => "lease-operation",
  bytes: ({ ids }) => ID_BYTES * ids.length,
  result: revisionResult("expire-due", 20),
  namespace: undefined,
};
