import type { ByteString } from "@holdfast/base";
import type { Alarm, AlarmKind } from "@holdfast/protocol/commands";
import { CorruptRowError, RowDecoder } from "./row-decoder.ts";
import type { RowLayout } from "./row-layout.ts";

const VERSION = 1;
const AUTOMATIC = 1;

/** The value of an `alarm` row: whether a leader raised the alarm. */
export function encodeAlarm(isAutomatic: boolean): Uint8Array {
  return Uint8Array.of(VERSION, isAutomatic ? AUTOMATIC : 0);
}

/** @throws CorruptRowError on bytes that {@link encodeAlarm} never makes */
export function isAutomaticAlarm(row: Uint8Array): boolean {
  const cause = new RowDecoder(row, "alarm").version(VERSION).byte();
  if (cause > AUTOMATIC) throw new CorruptRowError("an alarm row has an unknown cause");
  return cause === AUTOMATIC;
}

/** The numbers of etcd's `AlarmType`. */
const KINDS: Readonly<Record<AlarmKind, number>> = { nospace: 1, corrupt: 2 };
const MEMBER_BYTES = 8;

/** Sorts by member, then by kind. */
export function alarmKey(layout: RowLayout, { member, kind }: Alarm): ByteString {
  let key = layout.alarmPrefix;
  for (let byte = MEMBER_BYTES - 1; byte >= 0; byte--) {
    key += String.fromCharCode(Number((member >> BigInt(8 * byte)) & 0xffn));
  }
  return key + String.fromCharCode(KINDS[kind]);
}

/** @throws CorruptRowError on a key that {@link alarmKey} never makes */
export function alarmOfKey(layout: RowLayout, rowKey: ByteString): Alarm {
  const at = layout.alarmPrefix.length;
  const number = rowKey.charCodeAt(at + MEMBER_BYTES);
  const kind = (Object.keys(KINDS) as AlarmKind[]).find((known) => KINDS[known] === number);
  if (kind === undefined || rowKey.length !== at + MEMBER_BYTES + 1) {
    throw new CorruptRowError("an alarm row has an invalid key");
  }
  let member = 0n;
  for (let byte = 0; byte < MEMBER_BYTES; byte++) {
    member = (member << 8n) | BigInt(rowKey.charCodeAt(at + byte));
  }
  return { member, kind };
}
