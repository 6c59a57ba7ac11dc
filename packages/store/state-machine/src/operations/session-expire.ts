import { none, type OperationRules, rootOnly } from "../operation-rules.ts";

export const SESSION_EXPIRE: OperationRules<"session-expire"> = {
  keys: none,
  access: rootOnly,
  needsNoUser: () => true,
  rejectedBy: () => [],
  *apply(operation, { writer, sessions, session }) {
    yield* sessions.expire(operation, session);
    return { kind: "session-expire", revision: writer.revision };
  },
};
