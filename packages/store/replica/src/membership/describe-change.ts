import { hexId, type MemberId } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";

/** A membership change, for operators. */
export interface DescribedChange {
  /** The kind of event. */
  readonly event: "member" | "cluster-version" | "healing";
  readonly code: string;
  /** The name of the member that has changed. */
  readonly subject?: string;
  readonly text: string;
}

const MEMBER_CHANGES = {
  "member-added": (role: string) => `was added as a ${role}`,
  "member-removed": () => "was removed",
  "member-promoted": () => "votes now",
  "member-demoted": () => "is no longer a voter",
  "rejoin-started": () =>
    "has rejoined without its data, and is receiving it from the other members",
  "rejoin-abandoned": () => "did not finish rejoining",
  "store-replaced": () => "has replaced its former store",
};

type MemberChange = keyof typeof MEMBER_CHANGES;

/** Describes what `after` changes in `before`. */
export function describeChange(before: Membership, after: Membership): readonly DescribedChange[] {
  const profiles = new Map([...before.profiles, ...after.profiles].map((each) => [each.id, each]));
  const members = [...profiles].flatMap(([id, { name, peerAddress }]) => {
    const hasNamesake =
      name !== "" && [...profiles.values()].some((each) => each.name === name && each.id !== id);
    const code = (hasNamesake ? changeOfReturned : changeOf)(id, before, after);
    if (code === undefined) return [];
    const subject = name || peerAddress || hexId(id);
    const change = MEMBER_CHANGES[code](after.voters.includes(id) ? "voter" : "learner");
    return [{ event: "member", code, subject, text: `${subject} ${change}` } as const];
  });
  const version: readonly DescribedChange[] =
    before.clusterVersion === after.clusterVersion
      ? []
      : [
          {
            event: "cluster-version",
            code: "cluster-version-changed",
            text: `the cluster version is ${after.clusterVersion}`,
          },
        ];
  const state = after.healingPaused ? "paused" : "resumed";
  const healing: readonly DescribedChange[] =
    before.healingPaused === after.healingPaused
      ? []
      : [{ event: "healing", code: `healing-${state}`, text: `healing is ${state}` }];
  return [...members, ...version, ...healing];
}

function changeOf(id: MemberId, before: Membership, after: Membership): MemberChange | undefined {
  if (!isIn(after, id)) return "member-removed";
  const votes = after.voters.includes(id);
  if (!isIn(before, id)) return "member-added";
  if (votes === before.voters.includes(id)) return undefined;
  return votes ? "member-promoted" : "member-demoted";
}

/**
 * A node that returns with a new store is two members for a while (decision 28). For an operator it
 * stays one node.
 */
function changeOfReturned(
  id: MemberId,
  before: Membership,
  after: Membership,
): MemberChange | undefined {
  if (!isIn(before, id)) return "rejoin-started";
  if (!isIn(after, id)) {
    if (before.promotions.some(({ learner }) => learner === id)) return "rejoin-abandoned";
    // A learner is replaced in the change that adds its new store.
    return before.learners.includes(id) ? undefined : "store-replaced";
  }
  return after.voters.includes(id) && !before.voters.includes(id) ? "member-promoted" : undefined;
}

function isIn({ profiles }: Membership, id: MemberId): boolean {
  return profiles.some((each) => each.id === id);
}
