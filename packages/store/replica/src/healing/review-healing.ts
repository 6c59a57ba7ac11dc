import { hexId, type MemberId, type Millis } from "@holdfast/base";
import { isReserved, type Membership, type MembershipTarget } from "@holdfast/raft";
import { majority } from "../membership/plan-change.ts";

/**
 * A standby must have been healthy for this time, in ms, and there is at least this time between
 * two replacements.
 */
export const STABLE_MS = 10_000;

/** The condition of a member, and how long the leader has observed it without an interruption. */
export interface Observed {
  readonly condition: "healthy" | "behind" | "disconnected" | "never votes";
  readonly forMs: Millis;
}

/** What the leader knows about the members besides their profiles. */
export interface HealingView {
  /** Affects only the placement of leaders, never the membership (decision 86). */
  readonly isDegraded?: ((node: string) => boolean) | undefined;
  /** Whether the last membership change is not complete. */
  readonly isChanging: boolean;
  readonly deadAfterMs: Millis;
  readonly promoteStandbys: boolean;
  /** The time since this leader last replaced a voter; `undefined` if it has not. */
  readonly sinceReplacementMs: Millis | undefined;
  observed(id: MemberId): Observed;
  /**
   * One delayed response makes a member look connected for an election timeout. True until that
   * time has passed.
   */
  wasJustMissing(id: MemberId): boolean;
  /** `undefined` if the node has no zone. */
  zoneOf(name: string): string | undefined;
  /** Whether the node is in a region without voters. */
  isRemote(name: string): boolean;
}

/** A standby takes the place of a failed voter, which becomes a standby. */
export interface Replacement {
  readonly dead: MemberId;
  readonly standby: MemberId;
}

export interface HealingReview {
  /** One sentence for each decision, with its inputs. */
  readonly decisions: readonly string[];
  readonly replacement: Replacement | undefined;
}

/** Decides whether the leader replaces a voter (decision 37). */
export function reviewHealing(membership: Membership, view: HealingView): HealingReview {
  const { voters } = membership;
  const missing = voters
    .filter((id) => view.observed(id).condition === "disconnected")
    .sort((a, b) => view.observed(b).forMs - view.observed(a).forMs);
  const standbys = standbysOf(membership).map((id) => describeStandby(membership, id, view));
  if (missing.length === 0) {
    const which = voters.length === 1 ? "the only voter is" : `all ${voters.length} voters are`;
    const paused = membership.healingPaused === true ? ["healing is paused"] : [];
    const decisions = [...paused, `${which} connected`, ...standbys];
    return { decisions, replacement: undefined };
  }
  const decisions: string[] = [];
  let replacement: Replacement | undefined;
  for (const dead of missing) {
    const reason =
      replacement === undefined
        ? whyNotReplaced(membership, dead, view)
        : "another voter is being replaced first";
    const standby = reason === undefined ? chooseStandby(membership, dead, view) : undefined;
    const name = nameOf(membership, dead);
    if (standby === undefined) {
      decisions.push(`${name} is not being replaced: ${reason ?? "no standby is ready"}`);
    } else {
      replacement = { dead, standby };
      decisions.push(`${name} is being replaced by ${nameOf(membership, standby)}`);
    }
  }
  return { decisions: [...decisions, ...standbys], replacement };
}

/**
 * The membership after a replacement. The failed voter keeps its data and receives the log when it
 * returns.
 */
export function replaced(
  { voters, learners, promotions, profiles }: Membership,
  { dead, standby }: Replacement,
): MembershipTarget {
  return {
    voters: [...voters.filter((id) => id !== dead), standby],
    learners: [...learners.filter((id) => id !== standby), dead],
    promotions,
    profiles,
  };
}

/**
 * The members that receive the log, do not vote, and are not about to become voters, by their
 * names.
 */
function standbysOf({ learners, promotions, profiles }: Membership): readonly MemberId[] {
  return profiles
    .filter((profile) => {
      const isPromoted = promotions.some(({ learner }) => learner === profile.id);
      return learners.includes(profile.id) && !isReserved(profile) && !isPromoted;
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ id }) => id);
}

export function isStandby(membership: Membership, id: MemberId): boolean {
  return standbysOf(membership).includes(id);
}

function whyNotReplaced(
  membership: Membership,
  dead: MemberId,
  view: HealingView,
): string | undefined {
  const { voters, profiles, promotions, healingPaused } = membership;
  const { deadAfterMs, sinceReplacementMs } = view;
  if (healingPaused === true) return "healing is paused";
  if (!view.promoteStandbys) return "only an operator can promote a standby in this cluster";
  if (view.isChanging) return "another membership change is in progress";
  const isMissing = (id: MemberId): boolean =>
    view.observed(id).condition === "disconnected" || view.wasJustMissing(id);
  const connected = voters.filter((id) => !isMissing(id)).length;
  const needed = majority(voters.length);
  if (connected < needed) return `only ${connected} of ${voters.length} voters are connected`;
  // The loss of the standby region must not stop the healing among the voters.
  const joined = profiles.filter((profile) => !isReserved(profile) && !view.isRemote(profile.name));
  const lost = joined.filter(({ id }) => isMissing(id)).length;
  // The absence of many members may have a common cause, such as a network fault, and then
  // replacements would not help.
  if (3 * lost > joined.length) {
    return `${lost} of ${joined.length} members are disconnected, which is more than a third`;
  }
  const { forMs } = view.observed(dead);
  if (forMs < deadAfterMs) {
    return `disconnected for ${seconds(forMs)} of ${seconds(deadAfterMs)}`;
  }
  if (promotions.some(({ replaces }) => replaces === dead)) return "its new store is catching up";
  const pauseMs = stableMs(view);
  if (sinceReplacementMs !== undefined && sinceReplacementMs < pauseMs) {
    return `the last replacement was ${seconds(sinceReplacementMs)} ago, and the backoff is ${seconds(pauseMs)}`;
  }
  return undefined;
}

/** Prefers the zone of the failed voter, then the zone with the fewest voters. */
function chooseStandby(
  membership: Membership,
  dead: MemberId,
  view: HealingView,
): MemberId | undefined {
  const zoneOf = (id: MemberId): string | undefined => view.zoneOf(nameOf(membership, id));
  const lostZone = zoneOf(dead);
  const rank = (id: MemberId): number => {
    const zone = zoneOf(id);
    if (zone === lostZone) return -1;
    return membership.voters.filter((voter) => voter !== dead && zoneOf(voter) === zone).length;
  };
  const ready = standbysOf(membership).filter(
    (id) => !view.isRemote(nameOf(membership, id)) && whyNotReady(id, view) === undefined,
  );
  return ready.sort((a, b) => rank(a) - rank(b))[0];
}

function whyNotReady(standby: MemberId, view: HealingView): string | undefined {
  const { condition, forMs } = view.observed(standby);
  if (condition === "disconnected") return "it is disconnected";
  if (condition === "behind") return "it has not caught up";
  if (condition === "never votes") return "it is a read replica";
  const neededMs = stableMs(view);
  return forMs < neededMs ? `healthy for ${seconds(forMs)} of ${seconds(neededMs)}` : undefined;
}

function describeStandby(membership: Membership, id: MemberId, view: HealingView): string {
  const reason = whyNotReady(id, view);
  const name = nameOf(membership, id);
  if (view.isRemote(name)) return `standby ${name} cannot replace a voter: it is in another region`;
  return reason === undefined
    ? `standby ${name} is ready`
    : `standby ${name} is not ready: ${reason}`;
}

export function stableMs({ deadAfterMs }: HealingView): Millis {
  return Math.min(STABLE_MS, deadAfterMs);
}

export function nameOf({ profiles }: Membership, id: MemberId): string {
  return profiles.find((profile) => profile.id === id)?.name || hexId(id);
}

export function seconds(ms: Millis): string {
  return `${Math.floor(ms / 1000)} s`;
}
