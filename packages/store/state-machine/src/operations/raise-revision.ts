import { none, type OperationRules, rootOnly } from "../operation-rules.ts";
import { endAllWorkers } from "../queues/claims.ts";

export const RAISE_REVISION: OperationRules<"raise-revision"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => false,
  rejectedBy: () => ["corrupt"],
  *apply({ revision }, { writer }) {
    writer.raiseTo(revision);
    // Only a recovery writes this without a time. Workers may have seen entries that it has lost.
    if (!writer.leases.deadlines.isEntryDated) yield* endAllWorkers(writer);
    return { kind: "raise-revision", revision: writer.revision };
  },
};
