import { wholeNumber } from "../codec/message-codec.ts";
import { countAt, fieldsOf } from "../codec/message-fields.ts";
import { type OperationFormat, type RevisionResult, revisionResult } from "../operation-format.ts";

/** The limits of a keyspace that follow from the memory of its smallest member (decision 81). */
export interface KeyspaceLimits {
  /** The memory for the keys that one revision deletes, in bytes. Copied values count twice. */
  readonly revisionBytes: number;
  /** The number of leases, and that of sessions. */
  readonly items: number;
  /** From feature level 4 on. `items` then only caps bursts, and follows the keyspace's usage. */
  readonly shares?: KeyspaceShares | undefined;
}

/** What a keyspace may hold, given the usage of the other keyspaces on its nodes. */
interface KeyspaceShares {
  /** The memory of the smallest member for the leases of all its keyspaces, in bytes. */
  readonly poolBytes: number;
  readonly leases: number;
  readonly sessions: number;
}

/** Replaces the limits for all later operations. Only a leader proposes it. */
export interface SetLimitsOperation extends KeyspaceLimits {
  readonly kind: "set-limits";
}

export const SET_LIMITS: OperationFormat<SetLimitsOperation, RevisionResult<"set-limits">> = {
  level: 3,
  tag: 15,
  encode(tag, { revisionBytes, items, shares }) {
    const more = shares === undefined ? [] : [shares.poolBytes, shares.leases, shares.sessions];
    return [tag, ...[revisionBytes, items, ...more].map(wholeNumber)];
  },
  decode(fields) {
    fieldsOf(fields, "set-limits", fields.length > 3 ? 6 : 3);
    return {
      kind: "set-limits",
      revisionBytes: countAt(fields, 1, "revision bytes"),
      items: countAt(fields, 2, "items"),
      ...(fields.length > 3 && {
        shares: {
          poolBytes: countAt(fields, 3, "pool bytes"),
          leases: countAt(fields, 4, "leases"),
          sessions: countAt(fields, 5, "sessions"),
        },
      }),
    };
  },
  validate: () => "limits-operation",
  bytes: () => 0,
  result: revisionResult("set-limits", 17),
  namespace: undefined,
};
