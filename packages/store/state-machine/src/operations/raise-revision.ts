import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

export const RAISE_REVISION: OperationRules<"raise-revision"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => false,
  rejectedBy: () => ["corrupt"],
  apply({ revision }, { writer }) {
    writer.raiseTo(revision);
    return { kind: "raise-revision", revision: writer.revision };
  },
};
