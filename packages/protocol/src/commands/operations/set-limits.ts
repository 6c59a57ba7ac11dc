import { THIRD_LEVEL } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/** The limits of a keyspace that follow from the memory of its smallest member (decision 81). */
export interface KeyspaceLimits {
  /** The memory for the keys that one revision deletes, in bytes. Copied values count twice. */
  readonly revisionBytes: number;
  /** The number of leases, and that of sessions. */
  readonly items: number;
}

/** Replaces the limits for all later operations. Only a leader proposes it. */
export interface SetLimitsOperation extends KeyspaceLimits {
  readonly kind: "set-limits";
}

export const SET_LIMITS: OperationFormat<SetLimitsOperation, RevisionResult<"set-limits">> = {
  level: THIRD_LEVEL,
  tag: 15,
  encode: (tag, { revisionBytes, items }) => [tag, wholeNumber(revisionBytes), wholeNumber(items)],
  decode(fields) {
    fieldsOf(fields, "set-limits", 3);
    const revisionBytes = countAt(fields, 1, "revision bytes");
    return { kind: "set-limits", revisionBytes, items: countAt(fields, 2, "items") };
  },
  validate: () => "limits-operation",
  bytes: () => 0,
  result: revisionResult("set-limits", 17),
  namespace: undefined,
};
