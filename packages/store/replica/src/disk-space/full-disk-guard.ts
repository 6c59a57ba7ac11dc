import {
  type Clock,
  type Logger,
  type MemberId,
  type Millis,
  RepeatedTask,
  type Revision,
} from "@holdfast/base";
import type { PeerNetwork } from "@holdfast/transport/interface";
import { z } from "zod";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MembershipAdmin } from "../membership/membership-admin.ts";
import { majority } from "../membership/plan-change.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import type { PeerNotification } from "../peers/request-declaration.ts";
import type { DiskSpace } from "./disk-space.ts";
import {
  fullFollower,
  type ProposalPolicy,
  policyOnFullDisk,
  successor,
  type VoterDisk,
} from "./full-disk-policy.ts";
import { SPACE_LEVELS } from "./space-policy.ts";

export interface DiskUsage {
  /** The used share of the size that the member's disk allows its state. */
  readonly share: number;
  /** `share` reflects the compactions up to this revision. Absent while space is being freed. */
  readonly reclaimedUpTo?: Revision | undefined;
  /** The disk lacks more space than all states on it take, so no compaction can help. */
  readonly needsOperator?: boolean | undefined;
}

/** A follower repeats it to the leader while its disk is low on space. */
export const DISK_USAGE: PeerNotification<DiskUsage> = {
  name: "disk-usage",
  request: z.object({
    share: z.number().min(0).max(1),
    reclaimedUpTo: z.int().optional(),
    needsOperator: z.boolean().optional(),
  }),
};

export interface FullDiskGuardDeps {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly diskSpace: DiskSpace;
  readonly core: Pick<CoreLoop, "leader" | "status">;
  readonly presence: Pick<PeerPresence, "isConnected">;
  readonly admin: Pick<MembershipAdmin, "request">;
  readonly network: Pick<PeerNetwork, "send">;
  readonly requests: Pick<PeerRequests, "listen" | "notify">;
  readonly electionTimeoutMs: Millis;
}

/**
 * The interval at which followers report a full disk to the leader, in ms. They report changes at
 * once.
 */
export const REPORT_EVERY_MS: Millis = 500;
/** The time after which a report is outdated, in ms. */
const REPORT_VALID_MS = 3 * REPORT_EVERY_MS;
/**
 * The time that a leader with a full disk waits for new reports before it transfers its leadership,
 * in ms. Disks of similar nodes become full at the same time.
 */
export const SETTLE_MS: Millis = 1.5 * REPORT_EVERY_MS;
/** The pause before a voter that did not take over is tried again, in ms. */
const RETRY_VOTER_MS = 10_000;

interface Report {
  readonly hasSpace: boolean;
  readonly at: Millis;
}

/**
 * Moves leadership away from a member whose disk is nearly full, to the voter with disk space
 * that has the longest log (decision 16). If no majority has disk space, or no voter takes over,
 * the leader rejects puts.
 */
export class FullDiskGuard {
  readonly #deps: FullDiskGuardDeps;
  /** The latest report of each voter, since the last leader change. */
  readonly #reports = new Map<MemberId, Report>();
  readonly #usages = new Map<MemberId, DiskUsage & { readonly at: Millis }>();
  #usage: DiskUsage = { share: 0 };
  /** When this member last tried to transfer its leadership to each voter. */
  readonly #triedAt = new Map<MemberId, Millis>();
  /** Since when this member leads with a full or nearly full disk. */
  #fullSince: Millis | undefined;
  #isTransferring = false;
  readonly #task: RepeatedTask;

  constructor(deps: FullDiskGuardDeps) {
    this.#deps = deps;
    this.#task = new RepeatedTask(deps.clock, () => {
      this.#check();
      return this.isLow ? REPORT_EVERY_MS : undefined;
    });
    deps.diskSpace.onChange(() => void this.#task.runNow());
    deps.requests.listen(DISK_USAGE, (usage, from) => {
      if (this.#isVoter(from)) this.#usages.set(from, { ...usage, at: deps.clock.now() });
    });
  }

  start(): void {
    void this.#task.runNow();
  }

  stop(): void {
    void this.#task.stop();
  }

  leaderChanged(): void {
    this.#reports.clear();
    this.#usages.clear();
    this.#triedAt.clear();
    this.#fullSince = undefined;
    void this.#task.runNow();
  }

  /** Call this when a follower reports whether its disk has space. */
  reported(from: MemberId, hasSpace: boolean): void {
    if (!this.#isLeader || !this.#otherVoters().includes(from)) return;
    this.#reports.set(from, { hasSpace, at: this.#deps.clock.now() });
  }

  /** Call this after each measurement of this member's disk. */
  measured(usage: DiskUsage): void {
    const wasLow = this.isLow;
    this.#usage = usage;
    if (this.isLow && !wasLow) void this.#task.runNow();
  }

  /** Whether this member's disk is too full to take over leadership. */
  get isLow(): boolean {
    return this.#usage.share >= SPACE_LEVELS.low || this.diskFullReason !== undefined;
  }

  /**
   * The used share of the fullest disk in the quorum with the most space. A voter counts as empty
   * if it is silent, or has not freed the history up to `compactRevision` yet. Returns 0 if
   * compaction cannot help any quorum.
   */
  quorumShare(compactRevision: Revision): number {
    const shares = [this.#usage, ...this.#otherVoters().map((id) => this.#usageOf(id))]
      .map(({ share, reclaimedUpTo = -Infinity, needsOperator }) => {
        if (needsOperator) return Number.MAX_VALUE;
        return reclaimedUpTo >= compactRevision ? share : 0;
      })
      .sort((a, b) => a - b);
    const share = shares[majority(shares.length) - 1] ?? 0;
    return share > SPACE_LEVELS.full ? 0 : share;
  }

  get diskFullReason(): string | undefined {
    return this.#deps.diskSpace.diskFullReason;
  }

  /** Whether the disk of this member, or of a follower of it, is known to be full. */
  isFull(id: MemberId): boolean {
    if (id === this.#deps.self) return this.diskFullReason !== undefined;
    return this.#hasSpace(id) === false;
  }

  /** A voter whose full disk makes this leader reject puts. */
  get fullVoter(): MemberId | undefined {
    if (this.proposalPolicy !== "reject") return undefined;
    return this.diskFullReason === undefined ? this.#fullFollower() : this.#deps.self;
  }

  /** Always `accept` on a follower. */
  get proposalPolicy(): ProposalPolicy {
    if (!this.#isLeader) return "accept";
    if (this.diskFullReason === undefined)
      return this.#fullFollower() === undefined ? "accept" : "reject";
    return this.#isTransferring ? "hold" : policyOnFullDisk(this.#voterDisks(), this.#isSettling);
  }

  #fullFollower(): MemberId | undefined {
    // Each proposal asks, so the usual case must not observe the voters.
    for (const { hasSpace } of this.#reports.values())
      if (!hasSpace) return fullFollower(this.#voterDisks());
    return undefined;
  }

  #voterDisks(): readonly VoterDisk[] {
    const { clock, core, presence } = this.#deps;
    const { peers } = core.status();
    return this.#otherVoters().map((id) => {
      const peer = peers.find((one) => one.id === id);
      return {
        id,
        isConnected: presence.isConnected(id),
        hasSpace: this.#hasSpace(id),
        usedShare: this.#usageOf(id).share,
        wasTried: clock.now() - (this.#triedAt.get(id) ?? -Infinity) < RETRY_VOTER_MS,
        isReplicating: peer?.state === "replicate",
        match: peer?.match ?? 0,
      };
    });
  }

  #usageOf(id: MemberId): DiskUsage {
    const usage = this.#usages.get(id);
    if (usage !== undefined && this.#deps.clock.now() - usage.at <= REPORT_VALID_MS) return usage;
    // The two reports are separate messages, and either may be lost.
    return { share: this.isFull(id) ? SPACE_LEVELS.full : 0 };
  }

  get #isLeader(): boolean {
    return this.#deps.core.leader === this.#deps.self;
  }

  get #isSettling(): boolean {
    const since = this.#fullSince;
    return since === undefined || this.#deps.clock.now() - since < SETTLE_MS;
  }

  #check(): void {
    const { self, clock, core, network, requests } = this.#deps;
    const { leader } = core;
    const hasSpace = this.diskFullReason === undefined;
    if (leader !== self) {
      if (leader !== undefined) {
        if (this.isLow) requests.notify(leader, DISK_USAGE, this.#usage);
        network.send(leader, [{ kind: "disk-space", from: self, hasSpace: hasSpace }]);
      }
      return;
    }
    if (hasSpace && this.#usage.share < SPACE_LEVELS.critical) this.#fullSince = undefined;
    else {
      this.#fullSince ??= clock.now();
      this.#transferLeadership();
    }
  }

  #transferLeadership(): void {
    const { admin, clock, logger, electionTimeoutMs } = this.#deps;
    if (this.#isSettling || this.#isTransferring) return;
    const to = successor(this.#voterDisks(), this.diskFullReason !== undefined);
    if (to === undefined) return;
    this.#isTransferring = true;
    this.#triedAt.set(to, clock.now());
    logger.info(
      { code: "transfer-for-disk-space", event: "transfer", successor: to },
      "transferring leadership: disk nearly full",
    );
    const deadline = clock.now() + 2 * electionTimeoutMs;
    admin
      .request({ kind: "transfer-leadership", to }, { deadline })
      .catch(() => undefined)
      .finally(() => {
        this.#isTransferring = false;
      });
  }

  /** Returns `undefined` if the leader cannot know it. */
  #hasSpace(id: MemberId): boolean | undefined {
    const report = this.#reports.get(id);
    if (report === undefined || this.#deps.clock.now() - report.at > REPORT_VALID_MS) {
      const { peers } = this.#deps.core.status();
      const isLive = peers.some((peer) => peer.id === id && peer.isLive);
      return isLive ? true : undefined;
    }
    return report.hasSpace;
  }

  #isVoter(id: MemberId): boolean {
    return this.#deps.core.status().membership.voters.includes(id);
  }

  #otherVoters(): readonly MemberId[] {
    const { self, core } = this.#deps;
    return core.status().membership.voters.filter((id) => id !== self);
  }
}
