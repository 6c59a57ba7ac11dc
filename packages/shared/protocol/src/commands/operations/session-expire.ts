import { fromByteString, type LogIndex, toByteString } from "@holdfast/base";
import { type MessageField, wholeNumber } from "../codec/message-codec.ts";
import { bytesAt, countAt, fieldsOf, listOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";
import { OPERATION_OVERHEAD_BYTES } from "../validate/operation-limits.ts";
import type { UserName } from "./auth.ts";

/** Ends sessions that are idle, or that their clients have closed. */
export interface SessionExpireOperation {
  readonly kind: "session-expire";
  readonly sessions: readonly SessionEnd[];
}

export interface SessionEnd {
  readonly session: Uint8Array;
  /** The session stays if it has a batch after this entry. */
  readonly idleSince: LogIndex;
  /**
   * The user of the client that has closed the session. The session stays if it belongs to another
   * user.
   */
  readonly closedBy?: UserName | undefined;
}

export const SESSION_EXPIRE: OperationFormat<
  SessionExpireOperation,
  RevisionResult<"session-expire">
> = {
  level: 1,
  tag: 5,
  encode: (tag, { sessions }) => [tag, sessions.map(sessionEndFields)],
  decode(fields) {
    fieldsOf(fields, "session-expire", 2);
    const sessions = listOf(fields[1], "sessions").map((value) => {
      const one = fieldsOf(value, "idle session", 2, 3);
      const end = { session: bytesAt(one, 0, "session"), idleSince: countAt(one, 1, "idle since") };
      return one.length === 2
        ? end
        : { ...end, closedBy: toByteString(bytesAt(one, 2, "closed by")) };
    });
    return { kind: "session-expire", sessions };
  },
  validate: () => "session-operation",
  bytes: ({ sessions }) => 2 * OPERATION_OVERHEAD_BYTES * sessions.length,
  result: revisionResult("session-expire", 5),
  namespace: undefined,
};

function sessionEndFields({ session, idleSince, closedBy }: SessionEnd): MessageField[] {
  const fields = [session, wholeNumber(idleSince)];
  return closedBy === undefined ? fields : [...fields, fromByteString(closedBy)];
}
