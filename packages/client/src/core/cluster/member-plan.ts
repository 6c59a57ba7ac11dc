import { clusterSafety, LEARNERS_MAX } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import type { AdminNode, ClusterMember } from "./cluster-admin.ts";
import type { KeyspaceDescription, Keyspaces } from "./keyspaces.ts";

/** A node of a cluster file. */
export interface WantedNode {
  readonly id: string;
  readonly peer: string;
  readonly role: "voter" | "standby" | "read-replica";
  readonly region?: string | undefined;
}

/** The cluster, as a quorum of `default` has confirmed it. */
export interface MemberState {
  readonly members: readonly Omit<ClusterMember, "zone" | "clientAddress" | "replaces">[];
  readonly keyspaces: readonly Pick<
    KeyspaceDescription,
    "name" | "replicas" | "quorum" | "nodes" | "members"
  >[];
  readonly drainedNodes: readonly string[];
}

/** One request to the cluster. `add` adds a learner, so that no quorum depends on the new node. */
export type MemberStep =
  | { readonly kind: "add"; readonly name: string; readonly peerAddress: string }
  | { readonly kind: "drain" | "undrain" | "remove"; readonly name: string }
  | { readonly kind: "set-voters"; readonly names: readonly string[] };

/**
 * Lists the steps that reconcile the membership with a cluster file. It depends only on the
 * current state, so a caller can stop after any step and plan again.
 *
 * @throws RequestError `MEMBER_DIFFERS` if a node needs a restart with the file first, or
 * `TOO_FEW_NODES` if a keyspace would lose a voter.
 */
export function planMembers(wanted: readonly WantedNode[], state: MemberState): MemberStep[] {
  checkMembers(wanted, state);
  checkKeyspaces(wanted, state);
  const { members, keyspaces, drainedNodes } = state;
  const isWanted = (name: string): boolean => wanted.some(({ id }) => id === name);
  const goal = wanted.filter(({ role }) => role === "voter").map(({ id }) => id);
  const present = new Set(members.map(({ name }) => name));
  const voters = new Set(members.flatMap(({ name, isLearner }) => (isLearner ? [] : name)));
  const steps = drainedNodes
    .filter(isWanted)
    .map((name): MemberStep => ({ kind: "undrain", name }));
  const hasJoined = (node: string): boolean =>
    members.some(({ name, isStarted }) => name === node && isStarted);
  const leaving = (): string[] => [...present].filter((name) => !isWanted(name)).sort();
  // All drains come first, so that no replica moves to a node that leaves next.
  const retire = (names: readonly string[]): void => {
    for (const name of keyspaces.length === 0 ? [] : names.filter(hasJoined)) {
      if (!drainedNodes.includes(name)) steps.push({ kind: "drain", name });
    }
    for (const name of names) {
      steps.push({ kind: "remove", name });
      present.delete(name);
      voters.delete(name);
    }
  };
  const setVoters = (names: readonly string[]): void => {
    if (names.length === voters.size && names.every((name) => voters.has(name))) return;
    steps.push({ kind: "set-voters", names: names.toSorted() });
    voters.clear();
    for (const name of names) voters.add(name);
  };
  const isFull = (): boolean => present.size - voters.size >= LEARNERS_MAX;
  // Promoting a node that is down would wait for it, and the file demotes it anyway.
  const votesMeanwhile = (node: string): boolean =>
    goal.includes(node) ||
    (voters.has(node) && members.some(({ name, isConnected }) => name === node && isConnected));

  retire(leaving().filter((name) => !hasJoined(name)));
  for (const { id: name, peer } of wanted.filter(({ id }) => !present.has(id))) {
    if (isFull()) setVoters([...present].filter(votesMeanwhile));
    const excess = Math.max(0, present.size - voters.size - LEARNERS_MAX + 1);
    retire(
      leaving()
        .filter((each) => !voters.has(each))
        .slice(0, excess),
    );
    steps.push({ kind: "add", name, peerAddress: peer });
    present.add(name);
  }
  setVoters(goal);
  retire(leaving());
  return steps;
}

/**
 * Returns the first step of {@link planMembers} if it is safe now, or else why the caller must
 * wait. Returns `done` when the keyspaces have followed too. The leader checks each step again.
 */
export function nextMemberStep(
  wanted: readonly WantedNode[],
  state: MemberState,
): MemberStep | { readonly kind: "wait"; readonly reason: string } | { readonly kind: "done" } {
  const [step] = planMembers(wanted, state);
  const reason = step === undefined ? whyUnfinished(wanted, state) : whyUnsafe(step, state);
  return reason === undefined ? (step ?? { kind: "done" }) : { kind: "wait", reason };
}

/**
 * Sends the request of a step that {@link nextMemberStep} has returned for this state.
 *
 * @throws RequestError with the leader's rejection
 */
export function takeMemberStep(
  step: MemberStep,
  { members }: MemberState,
  {
    admin,
    keyspaces,
  }: { readonly admin: Pick<AdminNode, "change">; readonly keyspaces: Keyspaces },
  call: { readonly timeoutMs: number },
): Promise<unknown> {
  const idOf = (node: string): number => members.find(({ name }) => name === node)?.id ?? 0;
  switch (step.kind) {
    case "add":
      return admin.change({ ...step, learner: true }, call);
    case "set-voters":
      return admin.change({ kind: "set-voters", ids: step.names.map(idOf) }, call);
    case "remove":
      return admin.change({ kind: "remove", id: idOf(step.name) }, call);
    default:
      return keyspaces.drain(step.name, { undo: step.kind === "undrain" });
  }
}

/** Describes a step for operators. */
export function describeStep(step: MemberStep): string {
  switch (step.kind) {
    case "add":
      return `add ${step.name} at ${step.peerAddress} as a non-voter`;
    case "set-voters":
      return `make ${step.names.join(", ")} the voters`;
    case "drain":
      return `move the replicas off ${step.name}`;
    case "undrain":
      return `undrain ${step.name}`;
    case "remove":
      return `remove ${step.name}`;
  }
}

function checkMembers(wanted: readonly WantedNode[], { members }: MemberState): void {
  for (const { name, peerAddress, isStarted, isConnected, region, isReadReplica } of members) {
    const node = wanted.find(({ id }) => id === name);
    if (node === undefined) continue;
    const differs = (what: string): RequestError => {
      const next = isStarted ? `restart ${name} with it` : `run holdfast member remove ${name}`;
      const message = `${name} has ${what} than in the file: correct the file, or first ${next}`;
      return new RequestError(rejected("MEMBER_DIFFERS", message));
    };
    if (node.peer !== peerAddress) throw differs(`a different peer address (${peerAddress})`);
    if (!isConnected) continue;
    if (node.region !== region) throw differs(`another region (${region ?? "none"})`);
    if (isReadReplica && node.role !== "read-replica") throw differs("another role (read-replica)");
  }
}

/** The names of the nodes that get the voters of keyspaces, and of those that get standbys. */
function hostsOf(wanted: readonly WantedNode[]): { near: string[]; remote: string[] } {
  const regions = wanted.filter(({ role }) => role === "voter").map(({ region }) => region);
  const hosts = wanted.filter(({ role }) => role !== "read-replica");
  return {
    near: hosts.filter(({ region }) => regions.includes(region)).map(({ id }) => id),
    remote: hosts.filter(({ region }) => !regions.includes(region)).map(({ id }) => id),
  };
}

function checkKeyspaces(wanted: readonly WantedNode[], { keyspaces, members }: MemberState): void {
  const { near } = hostsOf(wanted);
  const leaves = (node: string): boolean =>
    !near.includes(node) && members.some(({ name }) => name === node);
  const short = keyspaces.find(
    ({ replicas, nodes }) => near.length < replicas && nodes.some(leaves),
  );
  if (short === undefined) return;
  const message = `keyspace "${short.name}" requires ${short.replicas} nodes for its voters, but the file leaves ${near.length} (${near.join(", ")}): keep more nodes`;
  throw new RequestError(rejected("TOO_FEW_NODES", message));
}

function whyUnsafe(step: MemberStep, state: MemberState): string | undefined {
  if (state.members.some(({ jointHalf }) => jointHalf !== undefined))
    return "a voter change is in progress";
  if (step.kind === "set-voters") return whyAbsent(step.names, state);
  if (step.kind !== "remove") return undefined;
  // A node without replicas holds no last copy, and no quorum needs it.
  const left = state.keyspaces.filter(({ members }) =>
    members.some(({ node }) => node === step.name),
  );
  if (left.length === 0) return undefined;
  // While many nodes are down, no replica moves. So a node that is down leaves first, if it can.
  const isDown = !state.members.some(({ name, isConnected }) => name === step.name && isConnected);
  if (isDown && clusterSafety(left).of(step.name).diskNeededBy.length === 0) return undefined;
  return `${step.name} still hosts replicas of ${left.map(({ name }) => name).join(", ")}`;
}

function whyAbsent(names: readonly string[], { members }: MemberState): string | undefined {
  const absent = names.filter(
    (node) => !members.some(({ name, isConnected }) => name === node && isConnected),
  );
  const unjoined = members.filter(({ name, isStarted }) => absent.includes(name) && !isStarted);
  if (unjoined.length > 0)
    return `waiting for ${unjoined.map(({ name }) => name).join(", ")} to join: start each node with the file; a previously removed node needs a new directory, or serve --rejoin`;
  if (absent.length > 0) return `no connection to ${absent.join(", ")}`;
  const joining = members.find(({ becomesVoter }) => becomesVoter);
  return joining && `${joining.name} has not caught up`;
}

function whyUnfinished(wanted: readonly WantedNode[], state: MemberState): string | undefined {
  const { near, remote } = hostsOf(wanted);
  const unfinished = state.keyspaces.filter(({ members, replicas }) => {
    // Only a restore brings back a keyspace without any replica, and that needs the new nodes.
    // A node that is still starting also reports no replica, although it may have the last copy.
    const isLost = members.every(
      ({ role, isBehind }) => role === "unreachable" || (role === "joining" && !isBehind),
    );
    if (isLost) return false;
    const count = (nodes: readonly string[], ...roles: readonly string[]): number =>
      members.filter(({ node, role }) => nodes.includes(node) && roles.includes(role)).length;
    return (
      count(near, "leader") === 0 ||
      count(near, "leader", "follower") < Math.min(replicas, near.length) ||
      count(remote, "standby") < remote.length
    );
  });
  const absent = whyAbsent(
    wanted.map(({ id }) => id),
    state,
  );
  if (absent !== undefined || unfinished.length === 0) return absent;
  return `the replicas of ${unfinished.map(({ name }) => name).join(", ")} are not in place`;
}
