import type { Revision } from "@holdfast/base";
import { MalformedCommandError, wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";
import { RAISED_REVISION_MAX } from "../validate/operation-limits.ts";

/**
 * Sets the store's revision to `revision`, unless it is higher already. The skipped revisions have
 * no changes.
 */
export interface RaiseRevisionOperation {
  readonly kind: "raise-revision";
  readonly revision: Revision;
}

export const RAISE_REVISION: OperationFormat<
  RaiseRevisionOperation,
  RevisionResult<"raise-revision">
> = {
  level: 1,
  tag: 14,
  encode: (tag, { revision }) => [tag, wholeNumber(revision)],
  decode(fields) {
    const revision = countAt(fieldsOf(fields, "raise-revision", 2), 1, "revision");
    if (revision <= RAISED_REVISION_MAX) return { kind: "raise-revision", revision };
    throw new MalformedCommandError(`revision: expected at most ${RAISED_REVISION_MAX}`);
  },
  validate: () => undefined,
  bytes: () => 0,
  result: revisionResult("raise-revision", 15),
  namespace: undefined,
};
