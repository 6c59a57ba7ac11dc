import { alternatives, countOf } from "@holdfast/base";
import type { EndpointStatus, SnapshotTransferReport } from "@holdfast/client";
import { isCurrentVoter, type Tolerance, toleranceMembers } from "@holdfast/client/tolerance";
import {
  type ClusterView,
  type Condition,
  causeOf,
  clusterVerdict,
  degradedNodes,
  type Finding,
  findingsOf,
  snapshotTransfers,
  clusterTolerance as toleranceOf,
  transferFinding,
  transferTo,
} from "@holdfast/health";
import { duration } from "./format.ts";
import { keyspacesSummary } from "./keyspace-state.ts";
import type { LoadSample, NodeReport, ReportedKeyspace, ReportedMember } from "./node-report.ts";
import type { RequestFailure } from "./request-failure.ts";
import { LOADING, type Source } from "./source.ts";

/** A node as this browser sees it. */
export interface SeenNode {
  readonly name: string;
  /** The URL for requests; empty for the node that serves the console. */
  readonly url: string;
  /** `undefined` if the node is not a member yet. */
  readonly member: ReportedMember | undefined;
  /** The last report; `undefined` if there was none. */
  readonly report: NodeReport | undefined;
  /** Whether the node responded to the last request of this browser. */
  readonly isUp: boolean;
  /** Why the last request failed. */
  readonly failure?: RequestFailure | undefined;
  /** When it responded last, on the clock of `performance.now()`. */
  readonly respondedAt: number;
  /** How long the last response took, in ms. */
  readonly responseMs: number;
  /** The oldest first. */
  readonly load: readonly LoadSample[];
  /**
   * The entries that another node had applied before the last request, and this one had not in its
   * response. `undefined` if there was no earlier report.
   */
  readonly behind?: number | undefined;
  readonly progress?: Progress | undefined;
}

/**
 * The index that a node must apply to count as caught up, and when the console began to wait for
 * it.
 */
interface Progress {
  readonly index: number;
  readonly since: number;
}

/** The time in which a node must apply the entries that another node has applied, in ms. */
const CATCHES_UP_WITHIN_MS = 3_000;

/**
 * Call this with each new report of a node. `latest` is the applied index of the node that knows
 * most.
 */
export function progressOf({ progress, report, respondedAt }: SeenNode, latest: number): Progress {
  const isDue = progress !== undefined && (report?.applied ?? 0) < progress.index;
  return isDue ? progress : { index: latest, since: respondedAt };
}

/** Whether a node responds but does not catch up, for example because its disk has stalled. */
function isBehind({ isUp, progress, respondedAt }: SeenNode): boolean {
  return isUp && progress !== undefined && respondedAt - progress.since > CATCHES_UP_WITHIN_MS;
}

export interface ClusterState {
  readonly nodes: readonly SeenNode[];
  /** Why the node that serves the console has named no members. */
  readonly failure?: string | undefined;
}

/** The state is stale if no node responds. */
export function clusterSource(cluster: ClusterState): Source<ClusterState> {
  const { nodes, failure } = cluster;
  if (nodes.length === 0)
    return failure === undefined ? LOADING : { state: "failed", reason: failure };
  if (bestReport(cluster) !== undefined) return { state: "live", value: cluster };
  const readAt = performance.timeOrigin + Math.max(...nodes.map((node) => node.respondedAt));
  return { state: "stale", value: cluster, reason: "no node responds", readAt };
}

/**
 * Returns the URL of the node that should answer the requests of the pages. A node with a leader is
 * best, then the one that serves the console, then the current one. But if a majority rejects the
 * login, one of those nodes must end it and issue the next: the others may be isolated.
 */
export function gatewayOf({ nodes }: ClusterState, current: string): string {
  const rank = ({ url, report }: SeenNode): number =>
    (report?.leaderId ? 4 : 0) + (url === "" ? 2 : 0) + (url === current ? 1 : 0);
  const [best] = nodes.filter(({ isUp }) => isUp).sort((a, b) => rank(b) - rank(a));
  const voters = nodes.filter(isVoter);
  const rejecting = voters.filter(({ failure }) => failure?.needsLogin).map(({ url }) => url);
  if (best?.report?.leaderId || rejecting.length <= voters.length / 2) return best?.url ?? current;
  return rejecting.find((url) => url === current) ?? rejecting[0] ?? current;
}

/** The cluster state in one sentence, with one more for details. */
export interface Summary {
  readonly state: "good" | "warning" | "bad";
  readonly sentence: string;
  readonly detail: string;
}

/**
 * Returns the report of the responding node that knows most: the one with the latest term and the
 * most committed entries.
 */
export function bestReport({ nodes }: ClusterState): NodeReport | undefined {
  return latestReport(nodes.filter(({ isUp }) => isUp));
}

function latestReport(nodes: readonly SeenNode[]): NodeReport | undefined {
  return nodes
    .flatMap(({ report }) => report ?? [])
    .toSorted((a, b) => b.term - a.term || b.committed - a.committed)[0];
}

/** Whether the user has the role `root`, or authentication is off. Stale reports count too. */
export function isRootIn({ nodes }: ClusterState): boolean {
  return latestReport(nodes)?.isRoot === true;
}

/** Returns the named keyspaces, by name. */
export function keyspacesOf(cluster: ClusterState): readonly ReportedKeyspace[] {
  // A node that is cut off takes all keyspaces for unavailable, and may have as many entries as the
  // leader.
  const leader = leaderOf(cluster);
  const report = leader?.isUp ? leader.report : bestReport(cluster);
  return (report?.keyspaces ?? []).toSorted((a, b) => a.name.localeCompare(b.name));
}

export function leaderOf(cluster: ClusterState): SeenNode | undefined {
  const leaderId = bestReport(cluster)?.leaderId ?? 0;
  if (leaderId === 0) return undefined;
  return cluster.nodes.find(({ member }) => member?.id === leaderId);
}

/** Whether a node takes part in the cluster: it responds, or another node is connected to it. */
export function isWorking(node: SeenNode): boolean {
  const { isUp, member, report } = node;
  if (report?.isDiskFull === true || isCutOff(node)) return false;
  return isUp ? report?.role !== "stopped" : member?.isConnected === true;
}

/** Whether a node is still to receive its data. Until then, it sends no reports. */
function isJoining({ member }: SeenNode): boolean {
  return member?.becomesVoter === true;
}

/** Whether a node responds here, but has lost the other nodes. */
function isCutOff({ isUp, member, report }: SeenNode): boolean {
  return isUp && report?.leaderId === 0 && member?.isConnected === false;
}

/** Converts the reports to the form in which the command gets them, with names as addresses. */
function viewOf(cluster: ClusterState): ClusterView {
  const members = cluster.nodes.flatMap((node) =>
    node.member ? { ...node.member, clientAddress: node.name, isConnected: isWorking(node) } : [],
  );
  const keyspaces = keyspacesOf(cluster).map((one) => ({
    id: 0,
    stateBytes: 0,
    replicas: one.nodes.length,
    ...one,
  }));
  return {
    nodes: cluster.nodes.map(statusOf),
    known: { members, isConfirmed: false },
    behind: new Set(cluster.nodes.filter(isBehind).flatMap(({ member }) => member?.id ?? [])),
    placement: { keyspaces, drainedNodes: [], absent: bestReport(cluster)?.absentKeyspaces ?? [] },
  };
}

function statusOf(node: SeenNode): EndpointStatus {
  const { name: endpoint, isUp, report } = node;
  if (!isUp || report === undefined || report.role === "stopped" || isCutOff(node))
    return {
      kind: "down",
      endpoint,
      reason: (isUp && report?.errors.join("; ")) || "it is not responding",
    };
  const { role, term, lastIndex, applied, coded } = report;
  return {
    stateBytes: 0,
    ...report,
    kind: "up",
    endpoint,
    clusterId: 0,
    isLeader: report.leaderId === report.memberId,
    isLearner: role === "learner",
    raftTerm: term,
    raftIndex: lastIndex,
    raftAppliedIndex: applied,
    problems: coded.problems,
    description: { ...report, ...coded, commit: "unknown", bootId: "" },
  };
}

export function clusterTolerance(cluster: ClusterState): Tolerance {
  return toleranceOf(viewOf(cluster));
}

/** Returns the snapshots of all keyspaces that a node is receiving. */
export function transfersTo(
  node: SeenNode,
  { nodes }: ClusterState,
): readonly SnapshotTransferReport[] {
  // The sender keeps a transfer for a while after the receiver has failed.
  if (!isWorking(node)) return [];
  return snapshotTransfers(nodes.map(statusOf)).filter(({ receiver }) => receiver === node.name);
}

/** Lists each node once. A wiped node is two members until the new one has replaced the old. */
export function distinctNodes({ nodes }: ClusterState): readonly SeenNode[] {
  return nodes.filter(
    ({ name, member }) =>
      member === undefined ||
      !nodes.some((other) => other.name === name && other.member?.replaces === member.id),
  );
}

/** Formats `n1, n2 and n3`. */
const NAMES = new Intl.ListFormat("en-GB");

/** Words the verdict of `holdfast status` for the overview. */
export function summaryOf(cluster: ClusterState): Summary {
  const report = bestReport(cluster);
  if (report === undefined)
    return bad("No node responds.", "The cluster state is unknown. Retrying.");
  if (report.members.length === 0)
    return bad("This node has not joined a cluster yet.", report.errors.join("; "));
  const { condition } = clusterVerdict(viewOf(cluster));
  const tolerance = clusterTolerance(cluster);
  const leader = leaderOf(cluster);
  if (condition === "NO QUORUM" || condition === "UNREACHABLE") {
    const missing = countOf(tolerance.missing, "more node");
    return bad(
      `No quorum. Writes are blocked until ${missing} ${tolerance.missing === 1 ? "works" : "work"}.`,
      `${NAMES.format(tolerance.failedNodes)} failed. Stale reads still work.`,
    );
  }
  if (condition === "NO LEADER" || leader === undefined)
    return bad(
      "No leader.",
      "An election is in progress. Requests are blocked until it completes.",
    );
  if (condition === "NO PUTS")
    return bad("The cluster is rejecting writes.", "An alarm is active. Reads still work.");
  if (condition === "NO SPACE")
    return bad(
      "The cluster is rejecting writes.",
      "Disks are full. Reads and deletions still work.",
    );
  return servingSummary(cluster, condition, leader, tolerance);
}

function servingSummary(
  cluster: ClusterState,
  condition: Condition,
  leader: SeenNode,
  tolerance: Tolerance,
): Summary {
  const keyspaces = keyspacesSummary(keyspacesOf(cluster));
  if (condition === "KEYSPACE DOWN" || keyspaces.state === "bad")
    return bad("Some keyspaces are not accepting writes.", keyspaces.sentence);
  const isWhole = tolerance.failedNodes.length === 0;
  const [degraded] = degradedNodes(viewOf(cluster).nodes);
  if (isWhole && degraded !== undefined)
    return {
      state: "warning",
      sentence: `Degraded. ${degraded.name}: ${causeOf(degraded)}.`,
      detail: `${leader.name} is the leader. If another node fails, writes may have to wait for ${degraded.name}.`,
    };
  if (isWhole && condition === "DEGRADED")
    return {
      state: "warning",
      sentence: `Degraded. ${reasonOfDegradation(keyspacesOf(cluster))}`,
      detail:
        keyspacesOf(cluster).length > 0 ? keyspaces.sentence : `${leader.name} is the leader.`,
    };
  const spare = Math.min(tolerance.nodes, keyspaces.spareNodes);
  const none = isWhole ? "Cannot tolerate a node failure." : "Cannot tolerate another failure.";
  const some = `Tolerates ${countOf(spare, isWhole ? "node failure" : "more node failure")}.`;
  return {
    state: isWhole ? "good" : "warning",
    sentence: `${isWhole ? "Healthy" : "Degraded"}. ${spare === 0 ? none : some}`,
    detail: `${leader.name} is the leader. ${whenLeaderFails(cluster, leader, tolerance)}`,
  };
}

function reasonOfDegradation(keyspaces: readonly ReportedKeyspace[]): string {
  if (keyspacesSummary(keyspaces).state !== "good") return "A replica is missing.";
  const isCatchingUp = keyspaces.some(({ members }) => members.some((one) => one.isBehind));
  return isCatchingUp ? "A replica is catching up." : "See the problems below.";
}

function whenLeaderFails(cluster: ClusterState, leader: SeenNode, tolerance: Tolerance): string {
  if (tolerance.criticalNodes.includes(leader.name))
    return "If it fails, writes are blocked until it recovers.";
  const others = cluster.nodes.filter(
    (node) => node !== leader && isWorking(node) && !isBehind(node) && isVoter(node),
  );
  const timeout = duration(2 * (bestReport(cluster)?.electionTimeoutMs ?? 0));
  const names = alternatives(others.map(({ name }) => name));
  return `If it fails, ${names} takes over within ${timeout}, and no acknowledged write is lost.`;
}

function isVoter({ member }: SeenNode): boolean {
  if (member === undefined) return false;
  return toleranceMembers([member], () => true).every(({ role }) => isCurrentVoter(role));
}

/** Returns the role of a node for people. */
export function roleOf(node: SeenNode, cluster: ClusterState): string {
  // The cause may as well be this browser's connection.
  if (bestReport(cluster) === undefined) return "unknown";
  if (!node.isUp && !isWorking(node)) return "down";
  if (!node.isUp) return isJoining(node) ? "joining" : "unreachable";
  if (node === leaderOf(cluster)) return "leader";
  if (isCutOff(node)) return "cut off";
  const role = node.report?.role ?? "unknown";
  if (role === "learner") return node.member?.isReadReplica ? "read replica" : "standby";
  // A leader that does not know of the next term yet.
  return role === "leader" ? "former leader" : role;
}

/** The summary or {@link connectionProblems} already shows the findings with these codes. */
const SHOWN_ELSEWHERE = ["no-quorum", "no-leader", "unreachable", "client-address"];

/** Returns the findings of `holdfast doctor` that the reports allow, the worst first. */
export function problemsOf(cluster: ClusterState): readonly Finding[] {
  if (bestReport(cluster) === undefined) return [];
  const view = viewOf(cluster);
  const none = new Map<string, number>();
  const nodes = view.nodes
    .filter((status) => status.kind === "up")
    .map((status) => ({
      name: status.endpoint,
      status,
      before: none,
      after: none,
      clockOffsetMs: undefined,
      allowsFaults: false,
    }));
  const cutOff = cluster.nodes.filter(isCutOff).map(({ name }) => name);
  // A node without data does not respond to this page until its snapshot has arrived.
  const transfers = cluster.nodes
    .filter((node) => !node.isUp && isWorking(node))
    .flatMap(({ name }) => transferTo(name, view.nodes) ?? []);
  const receiving = transfers.map(({ receiver }) => receiver);
  const omitted = [...cutOff, ...receiving];
  const found = findingsOf({
    view: { ...view, nodes: view.nodes.filter(({ endpoint }) => !omitted.includes(endpoint)) },
    nodes,
    events: [],
    isOpen: false,
    now: Date.now(),
  }).filter(({ code }) => !SHOWN_ELSEWHERE.includes(code));
  // Both members of a wiped node have the same findings.
  const distinct = new Map(found.map((one) => [`${one.problem}: ${one.cause}`, one]));
  const degraded = degradedNodes(view.nodes).map(({ name }) => name);
  const unexplained = distinctNodes(cluster).filter(
    ({ name }) => ![...degraded, ...receiving].includes(name),
  );
  return [
    ...unexplained.flatMap(connectionProblems),
    ...transfers.filter(({ missingBytes }) => missingBytes === undefined).map(transferFinding),
    ...mergeKeyspaces([...distinct.values()]),
  ].toSorted((a, b) => a.severity.localeCompare(b.severity));
}

/** Keeps one finding of each kind, because a failed node affects many keyspaces. */
function mergeKeyspaces(findings: readonly Finding[]): readonly Finding[] {
  return findings.flatMap((finding) => {
    const [first, ...others] = findings.filter(({ code }) => code === finding.code);
    if (others.length === 0 || !/^(keyspace-|last-copy)/.test(finding.code)) return finding;
    const problem = `${finding.problem} (and ${countOf(others.length, "more keyspace")})`;
    return finding === first ? { ...finding, problem } : [];
  });
}

function connectionProblems(node: SeenNode): Finding | readonly Finding[] {
  const { name, isUp, member, failure } = node;
  if (isCutOff(node)) {
    return {
      code: "peer-unreachable",
      severity: "error",
      problem: `${name} is isolated`,
      cause: "it is reachable from here, but the other nodes have lost the connection to it",
      next: "check the network between the nodes",
    };
  }
  if (isUp || !isWorking(node) || isJoining(node)) return [];
  if (failure?.status !== undefined) {
    return {
      code: "no-report",
      severity: "warning",
      problem: `the state of ${name} is unknown`,
      cause: `it responds with an error: ${failure.message}`,
      next: "wait if it has just started or lost its data; otherwise read its log",
    };
  }
  return {
    code: "client-address",
    severity: "warning",
    problem: `this browser cannot reach ${name}`,
    cause: `the other nodes are connected to it, but ${member?.clientAddress} is not responding here`,
    next: "open that address in a new tab: the cause may be the network or its certificate",
  };
}

function bad(sentence: string, detail: string): Summary {
  return { state: "bad", sentence, detail };
}
