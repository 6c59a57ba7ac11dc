import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

/** Takes effect at once; the garbage is collected later (decision 26). */
export const COMPACT: OperationRules<"compact"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => ["corrupt"],
  apply({ revision }, { writer }) {
    const { compactRevision } = writer;
    if (revision <= compactRevision) return writer.failed({ reason: "compacted", compactRevision });
    if (revision > writer.revision) return writer.failed({ reason: "future-revision" });
    writer.compactRevision = revision;
    return { kind: "compact", revision: writer.revision };
  },
};
