import { hexId, type Problem } from "@holdfast/base";
import type { KnownMembers } from "./cluster-verdict.ts";

/** Returns etcd's name of an alarm, and the name or ID of its member. `undefined`: not an alarm. */
export function alarmOf(
  problem: Problem,
  known: KnownMembers | undefined,
): { readonly alarm: "NOSPACE" | "CORRUPT"; readonly member: string } | undefined {
  if (problem.code !== "alarm-nospace" && problem.code !== "alarm-corrupt") return undefined;
  const member = known?.members.find(({ id }) => String(id) === problem.memberId);
  return {
    alarm: problem.code === "alarm-corrupt" ? "CORRUPT" : "NOSPACE",
    member: member?.name || hexId(BigInt(problem.memberId)),
  };
}
