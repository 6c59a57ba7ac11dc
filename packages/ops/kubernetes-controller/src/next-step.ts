import { clusterSafety, type KeyspaceCopies, type Millis } from "@holdfast/base";
import {
  type MemberState,
  type MemberStep,
  nextMemberStep,
  planMembers,
  type WantedNode,
} from "@holdfast/client/core";
import type { phaseOf } from "./kubernetes-objects.ts";

/** After this long without a leader, new settings may be the fix, in ms. */
export const LEADERLESS_MS_MAX: number = 30_000;

/** A pod and its node's status. */
export interface ObservedPod {
  readonly name: string;
  readonly phase: ReturnType<typeof phaseOf>;
  /** Whether the pod predates the StatefulSet's current template. */
  readonly isOutdated: boolean;
  /** `confirmed`: the node has just served a linearizable read. */
  readonly node: "silent" | "uninitialized" | "unconfirmed" | "confirmed";
  readonly isLeader: boolean;
  /** Why the node is unhealthy, if known. */
  readonly problem?: string | undefined;
  /** Why its node would not work after a restart. */
  readonly restartProblem?: string | undefined;
}

/** The declared and the actual state. */
export interface Observation {
  /** All nodes that the cluster can have, in pod ordinal order. */
  readonly nodes: readonly WantedNode[];
  readonly declaredSize: number;
  /** The number of nodes that may have data. */
  readonly size: number;
  readonly replicas: number;
  /** Whether a controller has ever seen a member. */
  readonly isFounded: boolean;
  readonly pods: readonly ObservedPod[];
  /** `undefined` unless a quorum has confirmed it. */
  readonly cluster: MemberState | undefined;
  /** The time since a pod was last ready or the leader. */
  readonly leaderlessMs: Millis;
}

export type Step =
  | MemberStep
  | { readonly kind: "resize"; readonly size: number; readonly replicas: number }
  | { readonly kind: "delete-pod" | "evict-pod"; readonly name: string }
  | { readonly kind: "wait"; readonly reason: string }
  | { readonly kind: "done" };

/**
 * Returns the next safe step towards the declared state.
 *
 * @throws RequestError if `planMembers` rejects the declared size
 */
export function nextStep(seen: Observation): Step {
  const { cluster, pods } = seen;
  const repair = resize(seen) ?? replaceBrokenPod(seen);
  if (repair !== undefined) return repair;
  if (cluster === undefined) return wait("no quorum", ...podProblems(seen));
  // The leader still counts on a node that is about to stop.
  const stopping = pods.find(
    ({ name, phase }) =>
      phase === "terminating" &&
      cluster.members.some((one) => one.name === name && one.isConnected),
  );
  if (stopping !== undefined) return wait(`${stopping.name} is terminating`);

  const fullPodStep = replaceFullPod(seen, cluster);
  if (fullPodStep?.kind === "evict-pod") return fullPodStep;

  const wanted = seen.nodes.slice(0, seen.declaredSize);
  const step = nextMemberStep(wanted, cluster);
  const problems = podProblems(seen);
  if (step.kind === "set-voters" && !areFewerVotersSafe(step.names, cluster, pods))
    return wait(...problems);
  if (step.kind !== "wait" && step.kind !== "done") return step;
  if (problems.length > 0) return fullPodStep ?? wait(...problems);
  if (planMembers(wanted, cluster).length > 0) return step;
  return (
    replaceReadyPod(pods, cluster, pods.filter(works)) ?? waitForSurplusPod(wanted, pods) ?? step
  );
}

/** The service may route clients to a removed member's pod until that pod has terminated. */
function waitForSurplusPod(
  wanted: readonly WantedNode[],
  pods: readonly ObservedPod[],
): Step | undefined {
  const surplus = pods.find(({ name }) => wanted.every(({ id }) => id !== name));
  return surplus && wait(`${surplus.name} is terminating`);
}

/** The leader checks only that the remaining voters are connected and need no snapshot. */
function areFewerVotersSafe(
  names: readonly string[],
  { members }: MemberState,
  pods: readonly ObservedPod[],
): boolean {
  const voters = members.flatMap(({ name, isLearner }) => (isLearner ? [] : name));
  const remaining = voters.filter((name) => names.includes(name));
  return (
    remaining.length === voters.length ||
    remaining.every((name) => pods.some((pod) => pod.name === name && works(pod)))
  );
}

function resize(seen: Observation): Step | undefined {
  const { nodes, declaredSize, cluster, pods } = seen;
  // The running nodes are waiting for the previous cluster size, so all must restart.
  if (declaredSize < seen.size && cannotBeFounded(seen))
    return { kind: "resize", size: declaredSize, replicas: 0 };
  if (!seen.isFounded && seen.replicas === 0 && pods.length > 0)
    return wait("pods are terminating");
  const needed =
    cluster === undefined
      ? seen.size
      : 1 + nodes.findLastIndex(({ id }) => cluster.members.some(({ name }) => name === id));
  const size = Math.max(declaredSize, needed);
  if (size === seen.size && size === seen.replicas) return undefined;
  return { kind: "resize", size, replicas: size };
}

function cannotBeFounded({ isFounded, pods, size }: Observation): boolean {
  const started = pods.filter(({ phase }) => phase !== "down");
  return (
    !isFounded &&
    started.length > 0 &&
    started.length < size &&
    // A restore waits for all nodes too.
    started.every(({ node, phase }) => node === "uninitialized" || phase === "initializing")
  );
}

/** An initializing pod stays, because it may be restoring a backup. */
function replaceBrokenPod({ pods, cluster, leaderlessMs, size }: Observation): Step | undefined {
  const updated = pods.filter(({ isOutdated, phase }) => !isOutdated && phase !== "initializing");
  // The template may be broken, while a pod with the previous one may only be restarting.
  if (updated.length > 0 && updated.every(({ node }) => node === "silent")) return undefined;
  const isReplacing = pods.filter(({ phase }) => phase !== "terminating").length < size;
  const outdated = pods.filter(({ isOutdated }) => isOutdated);
  const canStop = ({ name, node }: ObservedPod): boolean => {
    if (node === "uninitialized") return true;
    if (cluster === undefined) return leaderlessMs >= LEADERLESS_MS_MAX && !isReplacing;
    return keyspacesThatNeed(name, cluster, pods.filter(works)).length === 0;
  };
  const pod =
    outdated.find(({ phase, node }) => phase === "down" && node === "silent") ??
    outdated.find(
      (one) => ["running", "ready"].includes(one.phase) && !responds(one) && canStop(one),
    );
  return pod && { kind: pod.phase === "ready" ? "evict-pod" : "delete-pod", name: pod.name };
}

/**
 * New settings may be the fix for NOSPACE. Restarting a full node blocks no puts, because it
 * accepts none. For reads and deletes, the other full nodes still count towards the quorum.
 */
function replaceFullPod({ pods, size }: Observation, cluster: MemberState): Step | undefined {
  // One at a time.
  if (pods.filter(({ phase }) => phase === "ready").length < size) return undefined;
  const responding = pods.filter(responds);
  return replaceReadyPod(
    responding.filter((pod) => !works(pod)),
    cluster,
    responding,
  );
}

/** @param available The pods that count towards a quorum. */
function replaceReadyPod(
  candidates: readonly ObservedPod[],
  cluster: MemberState,
  available: readonly ObservedPod[],
): Step | undefined {
  const outdated = candidates.filter(({ isOutdated }) => isOutdated);
  // Each leadership transfer delays writes.
  const pod = outdated.findLast(({ isLeader }) => !isLeader) ?? outdated[0];
  if (pod === undefined) return undefined;
  const { name, restartProblem } = pod;
  if (restartProblem) return wait(`${name} would fail after a restart: ${restartProblem}`);
  const needing = keyspacesThatNeed(name, cluster, available);
  if (needing.length === 0) return { kind: "evict-pod", name };
  return wait(`writes to ${needing.join(", ")} would stop without ${name}`);
}

function keyspacesThatNeed(
  node: string,
  { members, keyspaces }: MemberState,
  available: readonly ObservedPod[],
): readonly string[] {
  const working = available.map(({ name }) => name);
  // During a joint change, each half needs its own majority.
  const halves = ["old", "new"].map((otherHalf): KeyspaceCopies => {
    const voters = members.filter(({ isLearner, becomesVoter, jointHalf }) =>
      jointHalf === undefined ? !isLearner && !becomesVoter : jointHalf !== otherHalf,
    );
    return {
      name: "default",
      quorum: Math.floor(voters.length / 2) + 1,
      members: voters.map(({ name, isConnected }) => ({
        node: name,
        role: isConnected ? "follower" : "unreachable",
      })),
    };
  });
  const replicated = [...halves, ...keyspaces]
    // A keyspace with one replica can never spare it, so it pauses during an upgrade.
    .filter((keyspace) => keyspace.members.length > 1)
    .map((keyspace) => ({
      ...keyspace,
      members: keyspace.members.filter((one) => one.node === node || working.includes(one.node)),
    }));
  return [...new Set(clusterSafety(replicated).of(node).processNeededBy)];
}

function responds({ phase, node }: ObservedPod): boolean {
  return phase === "ready" && node === "confirmed";
}

/** The only problem that a responding pod reports is a full disk. */
function works(pod: ObservedPod): boolean {
  return responds(pod) && pod.problem === undefined;
}

function podProblems({ nodes, size, pods }: Observation): readonly string[] {
  return nodes.slice(0, size).flatMap(({ id }) => {
    const pod = pods.find(({ name }) => name === id);
    if (pod === undefined) return `${id} has no pod`;
    return works(pod) ? [] : `${id} is not ready (${pod.problem ?? pod.phase})`;
  });
}

function wait(...reasons: readonly string[]): Step {
  return { kind: "wait", reason: reasons.join("; ") };
}
