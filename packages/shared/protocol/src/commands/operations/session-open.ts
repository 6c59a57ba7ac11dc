import type { LogIndex } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/**
 * Creates the session of its batch, which has no other operation. It does nothing if the session
 * exists, and fails if the session may have ended (decision 18).
 */
export interface SessionOpenOperation {
  readonly kind: "session-open";
  /**
   * The last entry that the proposing node had applied when it requested the session. Missing
   * in a client's batch: the node adds it.
   */
  readonly appliedIndex?: LogIndex | undefined;
}

export const SESSION_OPEN: OperationFormat<SessionOpenOperation, RevisionResult<"session-open">> = {
  level: 1,
  tag: 4,
  encode: (tag, { appliedIndex }) =>
    appliedIndex === undefined ? [tag] : [tag, wholeNumber(appliedIndex)],
  decode(fields) {
    if (fieldsOf(fields, "session-open", 1, 2).length === 1) return { kind: "session-open" };
    return { kind: "session-open", appliedIndex: countAt(fields, 1, "applied index") };
  },
  validate: () => undefined,
  bytes: () => 0,
  result: revisionResult("session-open", 4),
  namespace: undefined,
};
