import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

export const AUTH: OperationRules<"auth"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: ({ change }) => change.action === "token-key",
  rejectedBy: () => [],
  apply({ change }, { writer, auth }) {
    const failure = auth.apply(change);
    if (failure !== undefined) return writer.failed(failure);
    return { kind: "auth", revision: writer.revision };
  },
};
