import type { Revision } from "@holdfast/base";
import { MalformedCommandError, wholeBigint, wholeNumber } from "../codec/message-codec.ts";
import { bigintAt, booleanAt, choiceAt, countAt, fieldsOf } from "../codec/message-fields.ts";
import type { OperationFormat } from "../operation-format.ts";

/** Why a cluster rejects writes (decision 16). */
export type AlarmKind = "nospace" | "corrupt";

export interface Alarm {
  /** The member's id, unsigned. Clients may name any id. */
  readonly member: bigint;
  readonly kind: AlarmKind;
}

/**
 * Raises or ends an alarm; repeating the operation changes nothing. Leaders use `leader-raise` and
 * `leader-clear`, clients `activate` and `deactivate`. `leader-clear` does not end a client's
 * alarm.
 */
export interface AlarmOperation {
  readonly kind: "alarm";
  readonly action: "activate" | "deactivate" | "leader-raise" | "leader-clear";
  readonly alarm: Alarm;
}

/** `found`: the alarm is raised now, or was raised until this operation ended it. */
export interface AlarmResult {
  readonly kind: "alarm";
  readonly revision: Revision;
  readonly found: boolean;
}

const ACTIONS = ["activate", "deactivate", "leader-raise", "leader-clear"] as const;
const KINDS: readonly AlarmKind[] = ["nospace", "corrupt"];

export const ALARM: OperationFormat<AlarmOperation, AlarmResult> = {
  level: 1,
  tag: 11,
  encode(tag, { action, alarm }) {
    const member = wholeBigint(BigInt.asIntN(64, alarm.member));
    return [tag, ACTIONS.indexOf(action), member, KINDS.indexOf(alarm.kind)];
  },
  decode(fields) {
    fieldsOf(fields, "alarm", 4);
    const action = choiceAt(fields, 1, "action", ACTIONS);
    const member = BigInt.asUintN(64, bigintAt(fields, 2, "member"));
    return { kind: "alarm", action, alarm: { member, kind: choiceAt(fields, 3, "alarm", KINDS) } };
  },
  validate: () => "alarm-operation",
  bytes: () => 0,
  result: {
    tag: 13,
    encode: (tag, { revision, found }) => [tag, wholeNumber(revision), found],
    decode(fields) {
      if (fields.length !== 3) throw new MalformedCommandError("alarm result: expected 3 fields");
      return {
        kind: "alarm",
        revision: countAt(fields, 1, "revision"),
        found: booleanAt(fields, 2, "found"),
      };
    },
    bytes: () => 0,
  },
  namespace: undefined,
};
