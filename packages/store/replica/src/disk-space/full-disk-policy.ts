// The policy of FullDiskGuard, as pure functions of what a leader knows (decision 16).
import type { LogIndex, MemberId } from "@holdfast/base";
import { majority } from "../membership/plan-change.ts";
import { SPACE_LEVELS } from "./space-policy.ts";

/**
 * What a leader does with proposals: it accepts them, holds them while it transfers leadership to a
 * voter with disk space, or rejects those that need space.
 */
export type ProposalPolicy = "accept" | "hold" | "reject";

/** What the leader knows about another voter. */
export interface VoterDisk {
  readonly id: MemberId;
  readonly isConnected: boolean;
  /** `undefined` if the leader cannot know it. */
  readonly hasSpace: boolean | undefined;
  readonly usedShare: number;
  /** Whether a recent leadership transfer to it has failed. */
  readonly wasTried: boolean;
  readonly isReplicating: boolean;
  readonly match: LogIndex;
}

/** A follower with a full disk, if a leader with space needs it for a quorum. */
export function fullFollower(voters: readonly VoterDisk[]): MemberId | undefined {
  if (1 + voters.filter(mayHaveSpace).length >= majority(1 + voters.length)) return undefined;
  return voters.find(({ hasSpace }) => hasSpace === false)?.id;
}

/**
 * The policy of a leader whose own disk is full.
 *
 * @param isSettling Whether the leader still waits for new reports.
 */
export function policyOnFullDisk(
  voters: readonly VoterDisk[],
  isSettling: boolean,
): ProposalPolicy {
  return voters.some(isSettling ? mayHaveSpace : canTakeOver) ? "hold" : "reject";
}

/**
 * The voter with disk space that has the longest log. One that is low on space takes over only from
 * a full disk, so that similar disks do not pass leadership around.
 */
export function successor(voters: readonly VoterDisk[], isFull: boolean): MemberId | undefined {
  const able = voters.filter(canTakeOver).sort((one, other) => other.match - one.match);
  // A transfer blocks writes until its target has caught up.
  const roomy = able.find((one) => one.isReplicating && one.usedShare < SPACE_LEVELS.low);
  return (roomy ?? (isFull ? able[0] : undefined))?.id;
}

function mayHaveSpace({ isConnected, hasSpace }: VoterDisk): boolean {
  return isConnected && hasSpace !== false;
}

function canTakeOver({ isConnected, hasSpace, wasTried }: VoterDisk): boolean {
  return isConnected && hasSpace === true && !wasTried;
}
