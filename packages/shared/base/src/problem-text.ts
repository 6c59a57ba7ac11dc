import type { Problem, ProblemOf } from "./problem.ts";

function alarmOf(alarm: string, members: readonly string[], cause: string): string {
  return `alarm ${alarm} of ${members.join(", ")}: ${cause}`;
}

/**
 * Nodes also send these texts as etcd's `Status.errors`. Those that `problemOfStatusError` knows
 * must stay as they are: etcd's clients match them.
 */
const TEXTS: { readonly [Code in Problem["code"]]: (problem: ProblemOf<Code>) => string } = {
  "no-leader": () => "etcdserver: no leader",
  "awaiting-leader": ({ reason }) => reason,
  "not-serving": ({ reason }) => reason,
  "peer-not-serving": ({ peer, reason }) => `${peer}: ${reason}`,
  rebuilding: ({ reason }) => `this member is being rebuilt from its peers: ${reason}`,
  "write-throttle": ({ members }) =>
    `writes are throttled so that ${members.join(", ")} can catch up`,
  quota: ({ stateBytes, quotaBytes }) =>
    `the state takes ${Math.floor(100 * (stateBytes / quotaBytes))}% of its ${quotaBytes}-byte quota: delete keys, or raise limits.quotaBytes`,
  "disk-full": ({ reason }) => `NOSPACE: ${reason}`,
  "alarm-nospace": ({ memberId }) => `memberID:${memberId} alarm:NOSPACE`,
  "alarm-corrupt": ({ memberId }) => `memberID:${memberId} alarm:CORRUPT`,
  "quota-exhausted": ({ members }) =>
    alarmOf(
      "NOSPACE",
      members,
      "the data has reached limits.quotaBytes; delete keys, or raise the quota",
    ),
  "disks-full": ({ members }) =>
    alarmOf(
      "NOSPACE",
      members,
      "no quorum of voters has disk space; delete keys, or free disk space, and restart any voter that is down",
    ),
  "long-keys": ({ members }) =>
    alarmOf(
      "NOSPACE",
      members,
      "very long keys have exhausted their memory budget; delete them, or give the smallest member more memory",
    ),
  "raised-by-client": ({ members }) =>
    alarmOf(
      "NOSPACE",
      members,
      "a client raised it; run `holdfast cluster alarm disarm` to clear it",
    ),
  "data-diverged": ({ members }) =>
    alarmOf(
      "CORRUPT",
      members,
      "the members' data has diverged; run `holdfast cluster hash` to compare them, see docs/guides/troubleshoot.md#alarms",
    ),
  "certificate-expiry": ({ port, ca, daysLeft }) => {
    const what = ca === "" ? "the certificate" : `the CA "${ca}"`;
    return daysLeft <= 0
      ? `${what} of the ${port} port has expired`
      : `${what} of the ${port} port expires in ${Math.floor(daysLeft)} days`;
  },
  "certificate-unusable": ({ port, reason }) => `tls.${port}: ${reason}`,
  "certificate-files-invalid": ({ port, reason }) =>
    `the new tls.${port} files are invalid: ${reason}`,
  "shared-ca": () => "the peer port accepts client certificates",
  "dns-no-record": ({ host }) => `no DNS record for ${host}`,
  "dns-timeout": ({ host }) => `DNS lookup timed out for ${host}`,
  "compacted-for-quota": ({ keyspace, revision }) =>
    `keyspace ${keyspace} nearly exhausted its quota, so its history before revision ${revision} was compacted early; to keep more history, delete keys or raise the quota`,
  "compacted-for-disk": ({ keyspace, revision }) =>
    `the disks were nearly full, so the history of keyspace ${keyspace} before revision ${revision} was compacted early; to keep more history, delete keys or add disk space`,
  "compacted-for-long-keys": ({ keyspace, revision }) =>
    `very long keys in keyspace ${keyspace} nearly exhausted their memory budget, so its history before revision ${revision} was compacted early; to keep more history, use shorter keys or give the smallest member more memory`,
  uncoded: ({ text }) => text,
};

/** Returns a problem as a sentence for people. The wording may change in any release. */
export function problemText(problem: Problem): string {
  const text = TEXTS[problem.code] as ((problem: Problem) => string) | undefined;
  // The console may get the report of a newer node.
  return text?.(problem) ?? problem.code;
}
