// The adapter for servers that report only text: etcd, and Holdfast before 0.5.0.

import type { NodeProblems, Problem } from "./problem.ts";

function uncoded(text: string): Problem {
  return { code: "uncoded", text };
}

/**
 * Converts an entry of etcd's `Status.errors`. It recognizes the texts on which decisions depend:
 * during an upgrade, a node with a full disk must not count as a working voter.
 */
export function problemOfStatusError(text: string, stateBytes: number): Problem {
  if (text === "etcdserver: no leader") return { code: "no-leader" };
  const [, memberId, alarm] = /^memberID:(\d+) alarm:(NOSPACE|CORRUPT) ?$/.exec(text) ?? [];
  if (memberId !== undefined)
    return { code: alarm === "CORRUPT" ? "alarm-corrupt" : "alarm-nospace", memberId };
  const [, reason] = /^NOSPACE: (.*)$/s.exec(text) ?? [];
  if (reason !== undefined) return { code: "disk-full", reason };
  const [, members] = /^writes are throttled so that (.+) can catch up$/.exec(text) ?? [];
  if (members !== undefined) return { code: "write-throttle", members: members.split(", ") };
  const [, quota] = /^the state takes \d+% of its (\d+)-byte quota/.exec(text) ?? [];
  if (quota !== undefined) return { code: "quota", stateBytes, quotaBytes: Number(quota) };
  return uncoded(text);
}

/** Converts the other texts of a node, which stay as they are. `problems` is empty. */
export function uncodedProblems(texts: {
  readonly warnings: readonly string[];
  readonly restartProblems: readonly string[];
  readonly putsRefused: string;
}): NodeProblems {
  return {
    problems: [],
    warnings: texts.warnings.map(uncoded),
    restartProblems: texts.restartProblems.map(uncoded),
    putsRejection: texts.putsRefused === "" ? undefined : uncoded(texts.putsRefused),
    forcedCompactions: [],
    isHealingPaused: false,
  };
}
