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

/** An expired certificate is an error, unlike the other warnings. */
function problemOfWarning(text: string): Problem {
  const pattern =
    /^the (?:certificate|CA "(.*)") of the (\w+) port (?:has expired|expires in (\d+) days)$/;
  const [, ca = "", port, days] = pattern.exec(text) ?? [];
  if (port === undefined) return uncoded(text);
  // The days are rounded down, and 0 means that the certificate has expired.
  const daysLeft = days === undefined ? 0 : Math.max(0.5, Number(days));
  return { code: "certificate-expiry", port, ca, daysLeft };
}

/** Converts the other texts of a node. `problems` is empty. */
export function uncodedProblems(texts: {
  readonly warnings: readonly string[];
  readonly restartProblems: readonly string[];
  readonly putsRefused: string;
}): NodeProblems {
  return {
    problems: [],
    warnings: texts.warnings.map(problemOfWarning),
    restartProblems: texts.restartProblems.map(uncoded),
    putsRejection: texts.putsRefused === "" ? undefined : uncoded(texts.putsRefused),
    forcedCompactions: [],
    isHealingPaused: false,
  };
}
