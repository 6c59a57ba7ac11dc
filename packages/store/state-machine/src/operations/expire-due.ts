import { expireDeadlines, expireEarliest } from "../apply/expiry.ts";
import { none, type OperationRules, rootOnly } from "../operation-rules.ts";
import { advanceQueues } from "../queues/timers.ts";

export const EXPIRE_DUE: OperationRules<"expire-due"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  // Reads work during that alarm, and may have to wait for these deadlines.
  rejectedBy: ({ ids }) => (ids.length === 0 ? ["corrupt"] : []),
  *apply({ ids }, { writer }) {
    yield* ids.length === 0 ? expireEarliest(writer) : expireDeadlines([...new Set(ids)], writer);
    if (ids.length === 0) yield* advanceQueues(writer);
    return { kind: "expire-due", revision: writer.revision };
  },
};
