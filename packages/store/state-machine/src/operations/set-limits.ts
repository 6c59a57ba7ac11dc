import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

/** Data above the new limits stays. Only further growth is rejected (decision 81). */
export const SET_LIMITS: OperationRules<"set-limits"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => [],
  *apply(limits, { writer }) {
    const isFirst = writer.limits.current === undefined;
    writer.limits.set(limits);
    if (isFirst) yield* writer.leases.markShared(writer.work);
    return { kind: "set-limits", revision: writer.revision };
  },
};
