import type { AlarmKind, AlarmOperation } from "../command.ts";
import type { AlarmResult } from "../result.ts";
import {
  MalformedCommandError,
  type MessageField,
  wholeBigint,
  wholeNumber,
} from "./message-codec.ts";
import { bigintAt, booleanAt, choiceAt, countAt, type Fields, fieldsOf } from "./message-fields.ts";

const ALARM = 11;
const ALARM_DONE = 13;

const ACTIONS = ["activate", "deactivate", "leader-raise", "leader-clear"] as const;
const KINDS: readonly AlarmKind[] = ["nospace", "corrupt"];

/** Encodes an operation on an alarm; see docs/reference/formats/commands.md. */
export function alarmFields({ action, alarm }: AlarmOperation): MessageField[] {
  const member = wholeBigint(BigInt.asIntN(64, alarm.member));
  return [ALARM, ACTIONS.indexOf(action), member, KINDS.indexOf(alarm.kind)];
}

/** Decodes an operation on an alarm; `undefined` if it is another operation. */
export function readAlarmOperation(fields: Fields): AlarmOperation | undefined {
  if (fields[0] !== ALARM) return undefined;
  fieldsOf(fields, "alarm", 4);
  const action = choiceAt(fields, 1, "action", ACTIONS);
  const member = BigInt.asUintN(64, bigintAt(fields, 2, "member"));
  return { kind: "alarm", action, alarm: { member, kind: choiceAt(fields, 3, "alarm", KINDS) } };
}

export function alarmResultFields({ revision, found }: AlarmResult): MessageField[] {
  return [ALARM_DONE, wholeNumber(revision), found];
}

/** Decodes the result of an operation on an alarm; `undefined` if it is another result. */
export function readAlarmResult(fields: Fields): AlarmResult | undefined {
  if (fields[0] !== ALARM_DONE) return undefined;
  if (fields.length !== 3) throw new MalformedCommandError("alarm result: expected 3 fields");
  return {
    kind: "alarm",
    revision: countAt(fields, 1, "revision"),
    found: booleanAt(fields, 2, "found"),
  };
}
