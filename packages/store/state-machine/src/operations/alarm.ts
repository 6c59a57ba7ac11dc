import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

export const ALARM: OperationRules<"alarm"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: ({ action }) => action === "leader-raise" || action === "leader-clear",
  rejectedBy: () => [],
  apply(operation, { writer, alarms }) {
    const found = alarms.apply(operation);
    if (typeof found !== "boolean") return writer.failed(found);
    return { kind: "alarm", revision: writer.revision, found };
  },
};
