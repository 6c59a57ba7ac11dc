import type { Problem } from "./problem.ts";

/** Converts an entry of etcd's `Status.errors`. Holdfast nodes report their codes separately. */
export function problemOfStatusError(text: string): Problem {
  if (text === "etcdserver: no leader") return { code: "no-leader" };
  const [, memberId, alarm] = /^memberID:(\d+) alarm:(NOSPACE|CORRUPT) ?$/.exec(text) ?? [];
  if (memberId === undefined) return { code: "uncoded", text };
  return { code: alarm === "CORRUPT" ? "alarm-corrupt" : "alarm-nospace", memberId };
}
