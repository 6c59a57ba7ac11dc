import { hexId, type MemberId } from "@holdfast/base";
import type { Membership } from "@holdfast/raft";

/** A membership change, for operators. */
export interface DescribedChange {
  /** The kind of event. */
  readonly event: "member" | "cluster-version" | "healing";
  readonly text: string;
}

/** Describes what `after` changes in `before`. */
export function describeChange(before: Membership, after: Membership): readonly DescribedChange[] {
  const profiles = new Map([...before.profiles, ...after.profiles].map((each) => [each.id, each]));
  const members = [...profiles].flatMap(([id, { name, peerAddress }]) => {
    const hasNamesake =
      name !== "" && [...profiles.values()].some((each) => each.name === name && each.id !== id);
    const text = (hasNamesake ? changeOfReturned : changeOf)(id, before, after);
    const shown = name || peerAddress || hexId(id);
    return text === undefined ? [] : [{ event: "member", text: `${shown} ${text}` } as const];
  });
  const version: readonly DescribedChange[] =
    before.clusterVersion === after.clusterVersion
      ? []
      : [{ event: "cluster-version", text: `the cluster version is ${after.clusterVersion}` }];
  const healing: readonly DescribedChange[] =
    before.healingPaused === after.healingPaused
      ? []
      : [{ event: "healing", text: `healing is ${after.healingPaused ? "paused" : "resumed"}` }];
  return [...members, ...version, ...healing];
}

function changeOf(id: MemberId, before: Membership, after: Membership): string | undefined {
  if (!isIn(after, id)) return "was removed";
  const votes = after.voters.includes(id);
  if (!isIn(before, id)) return `was added as a ${votes ? "voter" : "learner"}`;
  if (votes === before.voters.includes(id)) return undefined;
  return votes ? "votes now" : "is no longer a voter";
}

/**
 * A node that returns with a new store is two members for a while (decision 28). For an operator it
 * stays one node.
 */
function changeOfReturned(id: MemberId, before: Membership, after: Membership): string | undefined {
  if (!isIn(before, id)) {
    return "has rejoined without its data, and is receiving it from the other members";
  }
  if (!isIn(after, id)) {
    if (before.promotions.some(({ learner }) => learner === id)) return "did not finish rejoining";
    // A learner is replaced in the change that adds its new store.
    return before.learners.includes(id) ? undefined : "has replaced its former store";
  }
  return after.voters.includes(id) && !before.voters.includes(id) ? "votes now" : undefined;
}

function isIn({ profiles }: Membership, id: MemberId): boolean {
  return profiles.some((each) => each.id === id);
}
