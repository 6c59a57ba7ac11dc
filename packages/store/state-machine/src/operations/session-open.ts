import { none, type OperationRules } from "../operation-rules.ts";

/** Each operation runs in a session, so `StateMachine` opens it first, and checks no rule. */
export const SESSION_OPEN: OperationRules<"session-open"> = {
  keys: none,
  access: none,
  needsNoUser: () => true,
  rejectedBy: () => [],
  apply: (_, { writer }) => ({ kind: "session-open", revision: writer.revision }),
};
