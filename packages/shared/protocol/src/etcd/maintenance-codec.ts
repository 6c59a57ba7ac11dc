import type { Alarm, AlarmKind, HashKv } from "../commands/index.ts";
import type { AlarmMember } from "../generated/etcdserverpb/AlarmMember.ts";
import type { AlarmRequest__Output } from "../generated/etcdserverpb/AlarmRequest.ts";
import type { AlarmResponse } from "../generated/etcdserverpb/AlarmResponse.ts";
import type { HashKVRequest__Output } from "../generated/etcdserverpb/HashKVRequest.ts";
import type { HashKVResponse } from "../generated/etcdserverpb/HashKVResponse.ts";
import type { ResponseHeader } from "../generated/etcdserverpb/ResponseHeader.ts";
import { revisionOf } from "./safe-integer.ts";

/** The revision to hash; 0 for the latest. */
export function decodeHashKv(request: HashKVRequest__Output): number {
  return Math.max(0, revisionOf(request.revision));
}

export function encodeHashKv(header: ResponseHeader, found: HashKv): HashKVResponse {
  return {
    header,
    hash: found.hash,
    compact_revision: found.compactRevision,
    hash_revision: found.revision,
  };
}

/**
 * A request of `Maintenance.Alarm`. `no-alarm`: the request would change an alarm but names no
 * kind.
 */
export type AlarmRequest =
  | { readonly kind: "list"; readonly of: AlarmKind | undefined }
  | {
      readonly kind: "change";
      readonly action: "activate" | "deactivate";
      readonly alarm: Alarm;
    }
  | { readonly kind: "no-alarm" };

const WIRE_KINDS = { nospace: "NOSPACE", corrupt: "CORRUPT" } as const;

export function decodeAlarmRequest(request: AlarmRequest__Output): AlarmRequest {
  const kind = kindOf(request.alarm);
  if (request.action === "GET") return { kind: "list", of: kind };
  if (kind === undefined) return { kind: "no-alarm" };
  const action = request.action === "ACTIVATE" ? "activate" : "deactivate";
  return { kind: "change", action, alarm: { member: BigInt(request.memberID), kind } };
}

export function encodeAlarms(header: ResponseHeader, alarms: readonly Alarm[]): AlarmResponse {
  return { header, alarms: alarms.map(encodeAlarm) };
}

function encodeAlarm({ member, kind }: Alarm): AlarmMember {
  return { memberID: member.toString(), alarm: WIRE_KINDS[kind] };
}

function kindOf(wire: string): AlarmKind | undefined {
  if (wire === WIRE_KINDS.nospace) return "nospace";
  return wire === WIRE_KINDS.corrupt ? "corrupt" : undefined;
}
