import { buildName, byteCount, type Problem, problemText, withCode } from "@holdfast/base";
import type { ClusterMember, EndpointStatus, NodeUp } from "@holdfast/client";
import {
  alarmOf,
  causeOf,
  clockProblem,
  degradedNodes,
  isUninitialized,
  type KnownMembers,
  limitWarnings,
  unexplainedProblems,
} from "@holdfast/health";

export const STATUS_HEAD: readonly string[] = [
  "NODE",
  "ENDPOINT",
  "MEMBER",
  "ZONE",
  "ROLE",
  "TERM",
  "REVISION",
  "APPLIED",
  "LAG",
  "VERSION",
  "DB SIZE",
  "MEMORY",
  "PROBLEMS",
];

/** Sorts by member name, then by address, so that the order does not depend on `--endpoints`. */
export function sortedByName(
  nodes: readonly EndpointStatus[],
  known: KnownMembers | undefined,
): readonly EndpointStatus[] {
  const { compare } = new Intl.Collator("en", { numeric: true });
  const nameOf = (node: EndpointStatus): string => memberOf(node, known)?.name ?? "";
  return nodes.toSorted((a, b) => compare(nameOf(a), nameOf(b)) || compare(a.endpoint, b.endpoint));
}

function memberOf(
  node: EndpointStatus,
  known: KnownMembers | undefined,
): ClusterMember | undefined {
  return known?.members.find(({ id, clientAddress }) =>
    node.kind === "up" ? id === node.memberId : clientAddress === node.endpoint,
  );
}

/**
 * Formats one node. Its lag is the distance from its applied index to the longest log of all nodes.
 */
export function statusRow(
  node: EndpointStatus,
  all: readonly EndpointStatus[],
  known?: KnownMembers,
): readonly string[] {
  const member = memberOf(node, known);
  const degraded = degradedNodes(all).find(({ name }) => name === member?.name);
  const rootCause = degraded && `${causeOf(degraded)}: ${degraded.detail}`;
  if (node.kind === "down") {
    const works = member?.isConnected === true;
    const unknown = STATUS_HEAD.slice(5, -1).map(() => "-");
    return [
      member?.name || "-",
      node.endpoint,
      member?.id.toString(16) ?? "-",
      zoneOf(member),
      works ? "unreachable" : "down",
      ...unknown,
      rootCause ??
        `${works ? "is running, but unreachable from here: " : ""}${firstLine(node.reason)}`,
    ];
  }
  const furthest = Math.max(...all.map((other) => (other.kind === "up" ? other.raftIndex : 0)));
  return [
    member?.name || "-",
    node.endpoint,
    isUninitialized(node) ? "-" : node.memberId.toString(16),
    zoneOf(member),
    roleOf(node, all, known),
    String(node.raftTerm),
    String(node.revision),
    String(node.raftAppliedIndex),
    `${Math.max(0, furthest - node.raftAppliedIndex)}${standbyLag(node)}`,
    versionOf(node, all),
    byteCount(node.stateBytes),
    memoryOf(node),
    [
      ...(rootCause === undefined ? overload(node) : [rootCause]),
      ...unexplainedProblems(node, member?.name, all).map((one) => problemOf(one, known)),
      ...(node.description?.warnings ?? []).map(problemText),
      ...limits(node),
    ].join("; "),
  ];
}

/** The problems of a node cover its quota, and a disk that is full. */
function limits(node: NodeUp): readonly string[] {
  const covered = withCode(node.problems, "quota", "disk-full").map(({ code }) =>
    code === "quota" ? "quota" : "disk",
  );
  const clock = clockProblem(node);
  return limitWarnings(node)
    .filter(({ limit }) => !covered.some((one) => one === limit))
    .map(({ text }) => text)
    .concat(clock === undefined ? [] : `its clock is ${clock}`);
}

function memoryOf({ description }: NodeUp): string {
  const { memoryUsedBytes = 0, memoryBudgetBytes = 0 } = description ?? {};
  const [used, budget] = [memoryUsedBytes, memoryBudgetBytes].map((bytes) =>
    Math.round(bytes / 2 ** 20),
  );
  return budget === 0 ? "-" : `${used}/${budget} MiB`;
}

function standbyLag({ description }: NodeUp): string {
  const seconds = description?.standbyLagSeconds ?? 0;
  if (seconds === 0) return "";
  return Number.isFinite(seconds) ? ` (${seconds.toFixed(1)} s)` : " (no current copy)";
}

/** The problems of a node cover its higher degradation levels. */
function overload({ description }: NodeUp): readonly string[] {
  if (description?.degradationLevel === 1) return ["overloaded: rejecting background requests"];
  return description?.degradationLevel === 2 ? ["overloaded: rejects requests"] : [];
}

/** Formats an alarm with the name of the member. etcd's form has its decimal id. */
function problemOf(problem: Problem, known: KnownMembers | undefined): string {
  const active = alarmOf(problem, known);
  return active ? `alarm ${active.alarm} of ${active.member}` : firstLine(problemText(problem));
}

function roleOf(
  node: NodeUp,
  all: readonly EndpointStatus[],
  known: KnownMembers | undefined,
): string {
  const { isLeader, isLearner, leaderId, memberId, clusterId } = node;
  if (isUninitialized(node)) return "not joined";
  if (known?.members.every(({ id }) => id !== memberId)) {
    const isElsewhere = all.some(
      (other) =>
        other.kind === "up" &&
        other.clusterId !== clusterId &&
        known.members.some(({ id }) => id === other.memberId),
    );
    return isElsewhere ? "other cluster" : "removed";
  }
  if (isLeader) return "leader";
  const member = known?.members.find(({ id }) => id === memberId);
  if (isLearner) return member?.isReadReplica === true ? "read replica" : "standby";
  return leaderId === 0 ? "no leader" : "follower";
}

/** A node without a `description` is an etcd server, or was too slow to send one. */
function versionOf(
  { description, version, clusterId }: NodeUp,
  all: readonly EndpointStatus[],
): string {
  if (description !== undefined) return buildName(description);
  const isHoldfast = all.some(
    (one) => one.kind === "up" && one.clusterId === clusterId && one.description,
  );
  return isHoldfast ? "-" : `etcd ${version}`;
}

function zoneOf(member: ClusterMember | undefined): string {
  return [member?.region, member?.zone].filter(Boolean).join("/") || "-";
}

function firstLine(text: string): string {
  return text.split("\n")[0] ?? "";
}
