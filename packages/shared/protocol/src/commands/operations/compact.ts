import type { Revision } from "@holdfast/base";
import { wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/** Removes the history before `revision`, which becomes the oldest readable revision. */
export interface CompactOperation {
  readonly kind: "compact";
  readonly revision: Revision;
}

export const COMPACT: OperationFormat<CompactOperation, RevisionResult<"compact">> = {
  level: 1,
  tag: 6,
  encode: (tag, { revision }) => [tag, wholeNumber(revision)],
  decode(fields) {
    fieldsOf(fields, "compact", 2);
    return { kind: "compact", revision: countAt(fields, 1, "revision") };
  },
  validate: () => undefined,
  bytes: () => 0,
  result: revisionResult("compact", 8),
  namespace: undefined,
};
