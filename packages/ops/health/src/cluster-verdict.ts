import {
  alternatives,
  type ClusterSafety,
  clusterSafety,
  countOf,
  lastCopies,
  problemText,
  withCode,
} from "@holdfast/base";
import type { ClusterMember, EndpointStatus, NodeUp, Placement } from "@holdfast/client";
import {
  faultTolerance,
  isCurrentVoter,
  type Tolerance,
  type ToleranceMember,
  toleranceMembers,
} from "@holdfast/client/tolerance";
import { causeOf, degradedNodes, isDegraded } from "./degraded-nodes.ts";
import { clockProblem, limitWarnings } from "./limit-warnings.ts";
import { transferTo } from "./snapshot-transfers.ts";

export type Condition =
  | "HEALTHY"
  | "DEGRADED"
  | "KEYSPACE DOWN"
  | "NO PUTS"
  | "NO SPACE"
  | "NO LEADER"
  | "NO QUORUM"
  | "UNREACHABLE";

/** Whether a cluster is healthy. */
export interface Verdict {
  /** The sentence begins with it. */
  readonly condition: Condition;
  /**
   * `good`: all voters work, also those of named keyspaces; `degraded`: some do not, or a keyspace
   * rejects some writes; `bad`: the cluster or a keyspace accepts no writes, or no node responds.
   */
  readonly state: "good" | "degraded" | "bad";
  readonly sentence: string;
  /** Whether `default` does. */
  readonly acceptsWrites: boolean;
}

/** The members as one node lists them. */
export interface KnownMembers {
  readonly members: readonly ClusterMember[];
  /** Whether a quorum has confirmed the list. */
  readonly isConfirmed: boolean;
}

/** The state of a cluster as this process sees it. */
export interface ClusterView {
  readonly nodes: readonly EndpointStatus[];
  /** `undefined` if no node could list the members. */
  readonly known?: KnownMembers | undefined;
  /** The ids of the members that do not catch up. */
  readonly behind?: ReadonlySet<number>;
  /** Absent if the cluster has no named keyspaces, or if the view shows one of them. */
  readonly placement?: Placement;
  /** Why `placement` is absent although there are named keyspaces. */
  readonly placementFailure?: unknown;
}

const NONE: ReadonlySet<number> = new Set();

/** A member with the id of its node; 0 if the node did not say it. */
interface SeenMember {
  readonly id: number;
  readonly member: ToleranceMember;
}

/**
 * Returns whether a cluster is healthy, and what else can fail before writes stop.
 *
 * A member that does not respond to this process still counts as working if the node that listed
 * the members is connected to it. Without a list of the members, a node that does not respond or
 * has not joined counts as a voter that is down. A voter with a full disk does not count as
 * working, nor does one that does not catch up, unless fewer than a majority would remain. Learners
 * and removed nodes do not vote.
 */
export function clusterVerdict({ nodes, known, behind = NONE, placement }: ClusterView): Verdict {
  const up = nodes.filter((node) => node.kind === "up");
  if (up.length === 0) return unreachable(nodes.length);
  if (known === undefined && up.every(isUninitialized)) return notFormed(up.length, nodes.length);
  const answering = answeringMembers(nodes, known);
  const members = seenMembers(nodes, answering, known, behind);
  const hasQuorum = toleranceOf(members).missing === 0;
  const usable = withoutFull(members, answering);
  const tolerance = toleranceOf(usable);
  const voters = usable.filter(({ member }) => isCurrentVoter(member.role));
  const total = voters.length;
  const working = voters.filter(({ member }) => member.isWorking).length;
  const takePart = [working, total].includes(1) ? "takes part" : "take part";
  const workingOfTotal = `${working} of ${countOf(total, "node")}`;

  if (!hasQuorum) {
    return bad(
      "NO QUORUM",
      `${workingOfTotal} ${takePart}; writes are blocked until ${missingNodes(tolerance)} back${problemsOf(answering, behind, known)}`,
    );
  }
  const leader = leaderOf(answering);
  const leaderAddress = leader?.endpoint ?? addressOfLeader(answering, known);
  if (leaderAddress === undefined)
    return bad(
      "NO LEADER",
      `${workingOfTotal} ${takePart}; writes are blocked pending an election`,
    );
  const rejection = rejectionOfPuts(answering, leader, tolerance, known);
  if (rejection !== undefined) return rejection;
  const isWhole = working === total;
  const named = clusterSafety(servingKeyspaces(placement));
  if (named.withoutQuorum.length > 0) return keyspacesDown(named, missingOf(voters, answering));
  const keyspaces =
    impairedKeyspaces(placement) +
    notRestored(placement)
      .map((name) => `; keyspace ${name} is not restored`)
      .join("") +
    rejectionsOf(answering, placement, known);
  const isHealthy = isWhole && keyspaces === "" && degradedNodes(answering).length === 0;
  const term = Math.max(...answering.map(({ raftTerm }) => raftTerm));
  const condition = isHealthy ? "HEALTHY" : "DEGRADED";
  const sentence = `${condition}: can lose ${lossesOf({ ...withKeyspaces(tolerance, placement), ...(isHealthy && { criticalNodes: [] }) })}; ${workingOfTotal} ${takePart}, leader ${nameAt(leaderAddress, leader?.memberId, known)}, term ${leader?.raftTerm ?? term}`;
  return {
    condition,
    state: isHealthy ? "good" : "degraded",
    sentence: `${sentence}${missingOf(voters, answering)}${problemsOf(answering, behind, known)}${outOfReach(answering, known)}${keyspaces}`,
    acceptsWrites: true,
  };
}

/** Returns what can fail, by the rules of {@link clusterVerdict}. */
export function clusterTolerance({ nodes, known, behind = NONE }: ClusterView): Tolerance {
  const answering = answeringMembers(nodes, known);
  return toleranceOf(withoutFull(seenMembers(nodes, answering, known, behind), answering));
}

/** Returns what all keyspaces need of each node, by the rules of {@link clusterVerdict}. */
export function safetyOf({ nodes, known, behind = NONE, placement }: ClusterView): ClusterSafety {
  const answering = answeringMembers(nodes, known);
  const seen = withoutFull(seenMembers(nodes, answering, known, behind), answering);
  const members = seen.map(({ member: { name, role, isWorking } }) => {
    if (!isWorking || role === "promoted") return { node: name, role: "unreachable" };
    return { node: name, role: isCurrentVoter(role) ? "follower" : "standby" };
  });
  // This is also right for a joint configuration, whose halves have different majorities.
  const { nodes: spare, missing } = toleranceOf(seen);
  const quorum = members.filter(({ role }) => role === "follower").length - spare + missing;
  return clusterSafety([{ name: "default", quorum, members }, ...(placement?.keyspaces ?? [])]);
}

/** Narrows the tolerance of `default` to what all keyspaces tolerate. */
export function withKeyspaces(tolerance: Tolerance, placement: Placement | undefined): Tolerance {
  const keyspaces = servingKeyspaces(placement);
  const safety = clusterSafety(keyspaces);
  const critical = safety.nodes.filter((node) => safety.of(node).processNeededBy.length > 0);
  const survives = (lost: string): boolean =>
    clusterSafety(
      keyspaces.map((one) => ({
        ...one,
        members: one.members.filter(({ zone }) => zone !== lost),
      })),
    ).withoutQuorum.length === 0;
  return {
    ...tolerance,
    nodes: Math.min(tolerance.nodes, safety.spareNodes),
    zones: tolerance.zones.filter(survives),
    criticalNodes: [...new Set([...tolerance.criticalNodes, ...critical])].sort(),
  };
}

function servingKeyspaces(placement: Placement | undefined): Placement["keyspaces"] {
  return placement?.keyspaces.filter(({ health }) => health !== "creating") ?? [];
}

function missingNodes({ missing }: Tolerance): string {
  return `${countOf(missing, "more node")} ${missing === 1 ? "is" : "are"}`;
}

function keyspacesDown(safety: ClusterSafety, missing: string): Verdict {
  const facts = [`no quorum in ${safety.withoutQuorum.join(", ")}`, ...lastCopies(safety)];
  const sentence = `KEYSPACE DOWN: ${facts.join("; ")}${missing}; the other keyspaces are accepting writes`;
  return { condition: "KEYSPACE DOWN", state: "bad", sentence, acceptsWrites: true };
}

/** Formats what can fail, such as `any 1 node, or zone a, b or c`. */
export function lossesOf({
  nodes,
  zones,
  criticalNodes,
}: Pick<Tolerance, "nodes" | "zones" | "criticalNodes">): string {
  if (nodes === 0) {
    return criticalNodes.length === 0
      ? "no node"
      : `no node (critical: ${criticalNodes.join(", ")})`;
  }
  const losses = `any ${countOf(nodes, "node")}`;
  return zones.length === 0 ? losses : `${losses}, or zone ${alternatives(zones)}`;
}

/** Returns a verdict if a cluster with a quorum and a leader rejects writes. */
function rejectionOfPuts(
  answering: readonly NodeUp[],
  leader: NodeUp | undefined,
  { missing }: Tolerance,
  known: KnownMembers | undefined,
): Verdict | undefined {
  // A leader with a full disk stays the leader only if no other voter with free space can take
  // over.
  if (missing > 0 || (leader !== undefined && isFull(leader))) {
    const full = fullVoters(answering).map(({ endpoint, memberId }) =>
      nameAt(endpoint, memberId, known),
    );
    return bad(
      "NO SPACE",
      `puts are rejected until keys are deleted, or disk space is freed on ${full.join(" or ")}; reads and deletions still work`,
    );
  }
  const [rejection] = latestFirst(answering).flatMap((up) => up.description?.putsRejection ?? []);
  return rejection && bad("NO PUTS", `${problemText(rejection)}; reads still work`);
}

/**
 * Whether the statuses describe a named keyspace, which the options, the user or the port have
 * chosen.
 */
export function isOfNamedKeyspace(nodes: readonly EndpointStatus[]): boolean {
  return nodes.some((node) => node.kind === "up" && node.description?.keyspace !== undefined);
}

/** Returns whether a node has not joined the cluster yet. */
export function isUninitialized({ memberId }: NodeUp): boolean {
  return memberId === 0;
}

function isMember({ memberId }: NodeUp, known: KnownMembers | undefined): boolean {
  return known?.members.some(({ id }) => id === memberId) ?? true;
}

/** The responding members. A node may have been requested with two addresses, and counts once. */
function answeringMembers(
  nodes: readonly EndpointStatus[],
  known: KnownMembers | undefined,
): readonly NodeUp[] {
  return distinct(
    nodes
      .filter((node) => node.kind === "up")
      .filter((node) => !isUninitialized(node) && isMember(node, known)),
  );
}

function seenMembers(
  nodes: readonly EndpointStatus[],
  answering: readonly NodeUp[],
  known: KnownMembers | undefined,
  behind: ReadonlySet<number>,
): readonly SeenMember[] {
  const members =
    known === undefined ? membersSeen(nodes, answering) : membersKnown(known, answering);
  const isolated = degradedNodes(answering).flatMap(({ name, cause }) =>
    cause === "isolated" ? name : [],
  );
  const isBehind = ({ id, member }: SeenMember): boolean =>
    (behind.has(id) || isolated.includes(member.name)) &&
    answering.some((node) => node.memberId === id && !isFull(node));
  // At least a majority is up to date, because a majority has all committed entries.
  return workingUntilQuorum(
    members.map((each) => (isBehind(each) ? withWorking(each, false) : each)),
    members.filter((each) => each.member.isWorking && isBehind(each)),
  );
}

function membersSeen(
  nodes: readonly EndpointStatus[],
  answering: readonly NodeUp[],
): readonly SeenMember[] {
  const working = answering.map(({ memberId, endpoint, isLearner }) => {
    const role = isLearner ? "learner" : "voter";
    return { id: memberId, member: { name: endpoint, zone: "", role, isWorking: true } } as const;
  });
  const absent = nodes
    .filter((node) => node.kind === "down" || isUninitialized(node))
    .map(({ endpoint }) => {
      const member = { name: endpoint, zone: "", role: "voter", isWorking: false } as const;
      return { id: 0, member };
    });
  return [...working, ...absent];
}

function membersKnown(known: KnownMembers, answering: readonly NodeUp[]): readonly SeenMember[] {
  const members = toleranceMembers(
    known.members,
    ({ id, isConnected }) => isConnected || answering.some(({ memberId }) => memberId === id),
  ).map((member, at) => ({ id: known.members[at]?.id ?? 0, member }));
  if (!known.isConfirmed) return members;
  // A quorum has confirmed the list, so it works, even if the responding node has no connection to
  // it.
  const leader = latestFirst(answering)[0]?.leaderId;
  const others = members.filter(({ member }) => !member.isWorking && isCurrentVoter(member.role));
  return workingUntilQuorum(
    members,
    others.toSorted((a, b) => Number(b.id === leader) - Number(a.id === leader)),
  );
}

/** Lets the candidates count as working, one after the other, until there is a quorum. */
function workingUntilQuorum(
  members: readonly SeenMember[],
  candidates: readonly SeenMember[],
): readonly SeenMember[] {
  const [next, ...others] = candidates;
  if (next === undefined || toleranceOf(members).missing === 0) return members;
  return workingUntilQuorum(
    members.map((each) => (each.id === next.id ? withWorking(each, true) : each)),
    others,
  );
}

/** A node with a full disk cannot replace a failed one. */
function withoutFull(
  members: readonly SeenMember[],
  answering: readonly NodeUp[],
): readonly SeenMember[] {
  const full = new Set(answering.filter(isFull).map(({ memberId }) => memberId));
  return members.map((each) => (full.has(each.id) ? withWorking(each, false) : each));
}

function withWorking({ id, member }: SeenMember, isWorking: boolean): SeenMember {
  return { id, member: { ...member, isWorking } };
}

function toleranceOf(members: readonly SeenMember[]): Tolerance {
  return faultTolerance(members.map(({ member }) => member));
}

function fullVoters(answering: readonly NodeUp[]): readonly NodeUp[] {
  return answering.filter((node) => !node.isLearner && isFull(node));
}

function isFull({ problems }: NodeUp): boolean {
  return problems.some(({ code }) => code === "disk-full");
}

/** Lists the voters that neither work nor respond. */
function missingOf(voters: readonly SeenMember[], answering: readonly NodeUp[]): string {
  const names = voters
    .filter(({ id, member }) => !member.isWorking && answering.every((up) => up.memberId !== id))
    .filter(({ member }) => !isDegraded(answering, member.name))
    .map(({ member }) => member.name);
  if (names.length === 0) return "";
  return `; ${names.join(", ")} ${names.length === 1 ? "is" : "are"} missing`;
}

/** Lists the degraded nodes, and the responding ones that do not count as working. */
function problemsOf(
  answering: readonly NodeUp[],
  behind: ReadonlySet<number>,
  known: KnownMembers | undefined,
): string {
  return answering
    .map((node) => {
      const name = nameAt(node.endpoint, node.memberId, known);
      if (isFull(node)) return `; ${name} has a full disk`;
      const transfer = transferTo(name, answering);
      if (transfer?.missingBytes !== undefined) return `; ${name} has no room for its snapshot`;
      if (transfer !== undefined) return `; ${name} is receiving a snapshot`;
      return behind.has(node.memberId) && !isDegraded(answering, name)
        ? `; ${name} is not catching up`
        : "";
    })
    .concat(degradedNodes(answering).map((one) => `; ${one.name} is degraded: ${causeOf(one)}`))
    .join("");
}

/** Lists what the keyspaces reject or throttle, and the nodes whose clocks the others overrule. */
function rejectionsOf(
  answering: readonly NodeUp[],
  placement: Placement | undefined,
  known: KnownMembers | undefined,
): string {
  const alarms = (placement?.keyspaces ?? [])
    .filter(({ alarms }) => alarms.length > 0)
    .map(
      ({ name, alarms }) =>
        `keyspace ${name} is rejecting ${alarms.includes("CORRUPT") ? "writes" : "puts"}`,
    );
  const limits = answering.flatMap(limitWarnings).flatMap(({ rejection }) => rejection ?? []);
  const clocks = answering.flatMap((node) => {
    const problem = clockProblem(node);
    return problem === undefined
      ? []
      : `the clock of ${nameAt(node.endpoint, node.memberId, known)} is ${problem}`;
  });
  const throttles = answering
    .flatMap(({ problems }) => withCode(problems, "write-throttle"))
    .map(problemText);
  return [...new Set([...alarms, ...limits, ...throttles, ...clocks])]
    .map((text) => `; ${text}`)
    .join("");
}

/** Lists the members that work but do not respond to this process. */
function outOfReach(answering: readonly NodeUp[], known: KnownMembers | undefined): string {
  const names = (known?.members ?? [])
    .filter(({ id, isConnected }) => isConnected && answering.every((node) => node.memberId !== id))
    .filter(({ name }) => !isDegraded(answering, name))
    .map(({ name }) => name);
  return names.length === 0 ? "" : `; ${names.join(", ")} cannot be reached from here`;
}

/** Lists the named keyspaces that lack a voter or a leader. */
function impairedKeyspaces(placement: Placement | undefined): string {
  const [first, ...others] = ["unavailable", "degraded"].flatMap(
    (worst) => placement?.keyspaces.filter(({ health }) => health === worst) ?? [],
  );
  const catchingUp = placement?.keyspaces.find(({ members }) =>
    members.some(({ isBehind }) => isBehind),
  );
  if (first === undefined)
    return catchingUp ? `; a replica of keyspace ${catchingUp.name} is catching up` : "";
  const more = others.length === 0 ? "" : `; the table shows ${others.length} more`;
  return `; keyspace ${first.name} is ${first.health}${more}`;
}

function unreachable(count: number): Verdict {
  const nodes = count === 1 ? "the node did not respond" : `none of the ${count} nodes responded`;
  return bad("UNREACHABLE", `${nodes}; the cluster state is unknown`);
}

function notFormed(responding: number, count: number): Verdict {
  const respond = responding === 1 ? "responds" : "respond";
  return bad(
    "NO QUORUM",
    `${responding} of ${countOf(count, "node")} ${respond}, and none has joined a cluster yet; a new cluster requires all nodes in its cluster file`,
  );
}

function bad(condition: Condition, reason: string): Verdict {
  return { condition, state: "bad", sentence: `${condition}: ${reason}`, acceptsWrites: false };
}

/** Removes duplicates: a node may have been requested with two addresses. */
function distinct(nodes: readonly NodeUp[]): readonly NodeUp[] {
  return [...new Map(nodes.map((node) => [node.memberId, node])).values()];
}

/** Returns the leader with the highest term, because an old one may not have stepped down yet. */
function leaderOf(nodes: readonly NodeUp[]): NodeUp | undefined {
  return latestFirst(nodes.filter(({ isLeader }) => isLeader))[0];
}

/** Returns the client address of a leader that does not respond to this process. */
function addressOfLeader(
  nodes: readonly NodeUp[],
  known: KnownMembers | undefined,
): string | undefined {
  const [follower] = latestFirst(nodes.filter(({ leaderId }) => leaderId !== 0));
  return known?.members.find(({ id }) => id === follower?.leaderId && id !== follower.memberId)
    ?.clientAddress;
}

/** Falls back to the address if the member list is unknown. */
function nameAt(
  address: string,
  memberId: number | undefined,
  known: KnownMembers | undefined,
): string {
  const member = known?.members.find(({ id, clientAddress }) =>
    memberId === undefined ? clientAddress === address : id === memberId,
  );
  return member?.name || address;
}

function latestFirst(nodes: readonly NodeUp[]): readonly NodeUp[] {
  return nodes.toSorted((a, b) => b.raftTerm - a.raftTerm);
}

/** Returns the names of the keyspaces that the restore of the cluster has left out. */
export function notRestored(placement: Placement | undefined): readonly string[] {
  return placement?.absent?.flatMap(({ name, reason }) => (reason === "dropped" ? [] : name)) ?? [];
}
