import type { ClusterMember } from "./cluster-admin.ts";

/**
 * A member's role in quorums.
 *
 * - `voter`, `learner`: it votes, or it does not. A learner is a standby that can replace a voter.
 * - `read-replica`: it never votes automatically. A standby in another region counts as one.
 * - `joining`, `leaving`: during a joint change it votes only in the new or only in the old half.
 * - `promoted`: a learner that becomes a voter when it has caught up.
 * - `replaced`: a voter that leaves when its successor becomes a voter.
 */
export type QuorumRole =
  "voter" | "learner" | "read-replica" | "joining" | "leaving" | "promoted" | "replaced";

/** A member for {@link faultTolerance}. */
export interface ToleranceMember {
  readonly name: string;
  /** Empty if it has none. */
  readonly zone: string;
  readonly role: QuorumRole;
  readonly isWorking: boolean;
}

/** What may fail before writes stop. */
export interface Tolerance {
  /** The number of voters that must come back before writes resume; 0 if there is a quorum. */
  readonly missing: number;
  /** Any set of this many nodes may fail simultaneously. */
  readonly nodes: number;
  /** The zones with healthy voters. Any one of them may fail, but not two. */
  readonly zones: readonly string[];
  /** This many nodes may fail one after the other, if standbys replace failed voters in between. */
  readonly nodesAfterHealing: number;
  /** The healthy learners. */
  readonly standbys: readonly string[];
  /** The voters that have failed. */
  readonly failedNodes: readonly string[];
  /** Writes stop if any one of these nodes fails. */
  readonly criticalNodes: readonly string[];
  /** Weaknesses in the cluster's layout. They exist even when all nodes are up. */
  readonly warnings: readonly string[];
}

type Voters = readonly ToleranceMember[];

/** Returns what may fail before the cluster loses its quorum. */
export function faultTolerance(members: readonly ToleranceMember[]): Tolerance {
  const halves = [
    members.filter(({ role }) => role !== "joining" && isCurrentVoter(role)),
    members.filter(({ role }) => role !== "leaving" && isCurrentVoter(role)),
  ];
  const spare = spareVoters(halves, () => true);
  const hasQuorum = spare >= 0;
  const survives = (remains: (member: ToleranceMember) => boolean): boolean =>
    spareVoters(halves, remains) >= 0;
  const working = members.filter(({ isWorking }) => isWorking);
  const voting = working.filter(({ role }) => isCurrentVoter(role));
  const zones = [...new Set(voting.map(({ zone }) => zone).filter((zone) => zone !== ""))];
  const standbys = namesOf(working.filter(({ role }) => role === "learner"));
  const later = members.filter(({ role }) => votesLater(role));
  return {
    missing: Math.max(0, -spare),
    nodes: Math.max(0, spare),
    zones: zones.filter((lost) => survives(({ zone }) => zone !== lost)).sort(),
    nodesAfterHealing: hasQuorum ? afterHealing(later, standbys.length) : 0,
    standbys,
    failedNodes: namesOf(
      members.filter(({ role, isWorking }) => isCurrentVoter(role) && !isWorking),
    ),
    criticalNodes: hasQuorum
      ? namesOf(voting.filter((lost) => !survives((each) => each !== lost)))
      : [],
    warnings: layoutWarnings(later),
  };
}

/** Returns the members for {@link faultTolerance}. */
export function toleranceMembers(
  members: readonly ClusterMember[],
  isWorking: (member: ClusterMember) => boolean,
): readonly ToleranceMember[] {
  return members.map((member) => ({
    name: member.name === "" ? member.peerAddress : member.name,
    zone: member.zone,
    role: roleOf(member, members),
    isWorking: isWorking(member),
  }));
}

function roleOf(member: ClusterMember, members: readonly ClusterMember[]): QuorumRole {
  if (member.becomesVoter) return "promoted";
  if (member.isLearner) {
    const isRemote =
      member.region !== undefined &&
      members.every(({ isLearner, region }) => isLearner || region !== member.region);
    return member.isReadReplica === true || isRemote ? "read-replica" : "learner";
  }
  if (member.jointHalf !== undefined) return member.jointHalf === "new" ? "joining" : "leaving";
  return members.some(({ replaces }) => replaces === member.id) ? "replaced" : "voter";
}

function namesOf(members: readonly ToleranceMember[]): readonly string[] {
  return members.map(({ name }) => name).sort();
}

export function isCurrentVoter(role: QuorumRole): boolean {
  return role !== "learner" && role !== "read-replica" && role !== "promoted";
}

/** Whether a member votes when the changes in progress are complete. */
function votesLater(role: QuorumRole): boolean {
  return role === "voter" || role === "joining" || role === "promoted";
}

/**
 * The number of working voters beyond a majority, in the half that has fewer; negative without a
 * quorum.
 */
function spareVoters(
  halves: readonly Voters[],
  remains: (member: ToleranceMember) => boolean,
): number {
  return Math.min(
    ...halves.map(
      (half) =>
        half.filter((member) => member.isWorking && remains(member)).length - majority(half.length),
    ),
  );
}

function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * Standbys keep the number of working voters up until fewer than a majority of the voters and
 * standbys remain.
 */
function afterHealing(voters: Voters, standbys: number): number {
  // One or two voters lose their quorum with the first failure, before a standby can take over.
  if (voters.length < 3) return 0;
  const working = voters.filter(({ isWorking }) => isWorking).length;
  return Math.max(0, working + standbys - majority(voters.length));
}

function layoutWarnings(voters: Voters): readonly string[] {
  const count = voters.length;
  const warnings: string[] = [];
  if (count > 0 && count % 2 === 0) {
    warnings.push(
      `${count} voters tolerate no more failures than ${count - 1}: add a voter, or remove one`,
    );
  }
  for (const zone of new Set(voters.map((voter) => voter.zone))) {
    const inZone = voters.filter((voter) => voter.zone === zone).length;
    if (zone === "" || count === 1 || count - inZone >= majority(count)) continue;
    warnings.push(
      `zone ${zone} has ${inZone} of ${count} voters, so writes stop if it fails: spread the voters over at least three zones`,
    );
  }
  return warnings;
}
