import { byteCount, clusterSafety, lastCopies, messageOf } from "@holdfast/base";
import type { KeyspaceDescription } from "@holdfast/client";
import type { ClusterView } from "./cluster-verdict.ts";
import { keyspaceTolerance } from "./keyspace-tolerance.ts";
import type { Finding } from "./observation.ts";

/** A keyspace should use less than this share of its quota. */
const QUOTA_SHARE = 0.8;

/** Returns the findings about the named keyspaces of a cluster. */
export function keyspaceFindings({ placement, placementFailure }: ClusterView): readonly Finding[] {
  if (placementFailure === undefined) {
    return (placement?.keyspaces ?? []).flatMap((keyspace) =>
      [replicas, lastCopy, alarms, quota, zones].flatMap((rule) => rule(keyspace) ?? []),
    );
  }
  return [
    {
      code: "keyspaces-unchecked",
      severity: "warning",
      problem: "the named keyspaces were not checked",
      cause: messageOf(placementFailure),
      next: "rerun the command as a user with the root role",
    },
  ];
}

function replicas({ name, health, members }: KeyspaceDescription): Finding | undefined {
  if (health === "healthy" || health === "moving") return undefined;
  const what = {
    creating: "is not serving yet",
    degraded: "is missing a replica",
    unavailable: "has no leader",
  };
  const states = members.map(({ node, role, problem }) => `${node}: ${problem ?? role}`);
  return {
    code: `keyspace-${health}`,
    severity: health === "unavailable" ? "error" : "warning",
    problem: `keyspace ${name} ${what[health]}`,
    cause: states.join("; "),
    next: "start the members that are down; run holdfast cluster heal explain to see healing progress; if they are permanently lost: docs/guides/troubleshoot.md#lost-quorum",
  };
}

function lastCopy(keyspace: KeyspaceDescription): Finding | undefined {
  const [problem] = lastCopies(clusterSafety([keyspace]));
  if (problem === undefined || keyspace.health === "creating") return undefined;
  return {
    code: "last-copy",
    severity: "error",
    problem,
    cause: "no other running node has a copy of this keyspace",
    next: `keep that directory, and run holdfast snapshot save FILE --serializable --keyspace ${keyspace.name}`,
  };
}

function alarms({ name, alarms: active }: KeyspaceDescription): Finding | undefined {
  if (active.length === 0) return undefined;
  return {
    code: "keyspace-alarm",
    severity: "error",
    problem: `keyspace ${name} is rejecting ${active.includes("CORRUPT") ? "writes" : "puts"}`,
    cause: `alarm ${active.join(" and ")} is active`,
    next: `holdfast status --keyspace ${name}, then docs/guides/troubleshoot.md#alarms`,
  };
}

function quota({ name, stateBytes, quotaBytes }: KeyspaceDescription): Finding | undefined {
  if (quotaBytes === undefined || stateBytes < QUOTA_SHARE * quotaBytes) return undefined;
  return {
    code: "keyspace-quota",
    fullKeyspace: name,
    severity: "warning",
    problem: `keyspace ${name} is using ${Math.round((100 * stateBytes) / quotaBytes)}% of its quota`,
    cause: `it is using ${byteCount(stateBytes)} of ${byteCount(quotaBytes)}`,
    next: `delete keys and compact, or run holdfast keyspace update ${name} --quota SIZE`,
  };
}

function zones(keyspace: KeyspaceDescription): Finding | undefined {
  const [cause] = keyspaceTolerance(keyspace).warnings;
  if (cause === undefined || keyspace.health !== "healthy") return undefined;
  return {
    code: "keyspace-layout",
    severity: "warning",
    problem: `keyspace ${keyspace.name} depends on a single zone`,
    cause,
    next: "add or start a node in another zone",
  };
}
