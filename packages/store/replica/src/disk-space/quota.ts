import {
  type Clock,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
  problemText,
  RepeatedTask,
  type Revision,
} from "@holdfast/base";
import type { Alarm, AlarmOperation, CompactOperation } from "@holdfast/protocol/commands";
import type { CompactionEstimate, StateMachine } from "@holdfast/state-machine";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import type { DiskSpace } from "./disk-space.ts";
import type { FullDiskGuard } from "./full-disk-guard.ts";
import { diskShare, isWorthCompacting, SPACE_LEVELS, shareToFree } from "./space-policy.ts";
import { SpaceReclaimer, type SpaceReclaimerDeps } from "./space-reclaimer.ts";
import {
  type AbortScope,
  alarmAction,
  type ForcedCompaction,
  forcedCompaction,
  pauseAfter,
  shouldReclaim,
  snapshotsToAbort,
} from "./space-remedies.ts";
import { longKeyShare, quotaShare, type StateSize, warningLevel } from "./state-size.ts";

export interface QuotaMonitorDeps {
  readonly self: MemberId;
  readonly options: Pick<ReplicaOptions, "quotaBytes">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly core: Pick<CoreLoop, "isLeader">;
  readonly session: Pick<NodeSession, "propose">;
  readonly diskSpace: Omit<DiskSpace, "onChange">;
  readonly disks: Pick<FullDiskGuard, "fullVoter" | "quorumShare" | "measured">;
  readonly budgets: { readonly meanStateBytes: number; readonly replicaCount: number };
  readonly state: {
    readonly files: SpaceReclaimerDeps["state"]["files"];
    hurryCollection?(): void;
    readonly machine: Pick<
      StateMachine,
      "revision" | "compactRevision" | "collected" | "limits"
    > & {
      readonly alarms: Pick<StateMachine["alarms"], "all" | "automatic">;
      readonly queues: SpaceReclaimerDeps["state"]["machine"]["queues"];
    };
  };
  /** Returns the size of the active state; `undefined` before it is open. */
  size(): Pick<StateSize, "bytes" | "pinnedBytes" | "longKeyBytes" | "compact"> | undefined;
  /** Finds the smallest compaction up to `upTo` that frees this share of the state. */
  planCompaction(share: number, upTo: Revision): Promise<CompactionEstimate | undefined>;
  /** Returns the number of aborted snapshots. */
  abortSnapshots(scope: AbortScope): number;
  /** Whether a snapshot of this member does not fit on the disk of a peer. */
  isSnapshotTooLarge?(): boolean;
}

export const QUOTA_CHECK_MS: Millis = 500;
/**
 * The check interval while a forced compaction is in progress, in ms. Writes continue meanwhile.
 */
const BUSY_CHECK_MS: Millis = 50;
/**
 * During an alarm, the leader waits this long for followers to reclaim a compaction, in ms. One
 * with no space at all may never apply it.
 */
const RECLAIM_WAIT_MS = 15_000;
const PROPOSAL_MS = 10_000;

const SHORTAGES = {
  quota: "the quota is nearly exhausted",
  disk: "no quorum has enough disk space",
  "long-keys": "the memory budget for long keys is nearly exhausted",
};

/**
 * Keeps the state within its quota, its disk and the memory for long keys (decision 16). The
 * remedies escalate: members reclaim deleted rows and abort snapshots that pin space, then the
 * leader compacts history, and finally it raises the NOSPACE alarm until there is space again.
 * This class observes and acts; `space-remedies.ts` decides.
 */
export class QuotaMonitor {
  readonly reclaimer: SpaceReclaimer;
  readonly #deps: QuotaMonitorDeps;
  readonly #task: RepeatedTask;
  #warnedLevel = 0;
  /** Compactions stop at `previous`, at least one check ago, so current watches lose no events. */
  #revisions = { previous: 0, latest: 0, at: Number.NEGATIVE_INFINITY };
  /** Whether the state has reached its quota, and has not fallen below the `clear` level since. */
  #isOverQuota = false;
  /** The last plan that found too little history to compact. */
  #futilePlan = { upTo: -1, retryAt: Number.NEGATIVE_INFINITY };
  readonly #inProgress = new Set<"alarm" | "compact">();
  #isStopped = false;

  constructor(deps: QuotaMonitorDeps) {
    this.#deps = deps;
    this.reclaimer = new SpaceReclaimer(deps);
    this.#task = new RepeatedTask(deps.clock, () => this.#check());
  }

  start(): void {
    this.#task.wake(QUOTA_CHECK_MS);
  }

  stop(): void {
    this.#isStopped = true;
    void this.#task.stop();
  }

  /** Call this after each batch of the engine. Long keys can fill the memory between two checks. */
  flushed(): void {
    if (this.#longKeyShare < SPACE_LEVELS.full) return;
    this.#isOverQuota = true;
    this.#raise(this.#deps.self, "the memory budget for long keys is exhausted");
  }

  get #bytes(): number {
    return this.#deps.size()?.bytes ?? 0;
  }

  get #longKeyShare(): number {
    return longKeyShare(this.#deps.size()?.longKeyBytes ?? 0, this.#deps.state.machine.limits);
  }

  /** Whether a leader or a client has raised the alarm. */
  get #hasAlarm(): boolean {
    return this.#deps.state.machine.alarms.all().some(({ kind }) => kind === "nospace");
  }

  /** Whether the effect of the last compaction is known. */
  get #isReclaimed(): boolean {
    return this.reclaimer.last.revision >= this.#deps.state.machine.compactRevision;
  }

  #check(): Millis {
    this.flushed();
    const { options, core, state, diskSpace, budgets, clock } = this.#deps;
    const { latest, at } = this.#revisions;
    if (clock.now() - at > QUOTA_CHECK_MS - BUSY_CHECK_MS)
      this.#revisions = { previous: latest, latest: state.machine.revision, at: clock.now() };
    const bytes = this.#bytes;
    const usedQuota = quotaShare(bytes, options.quotaBytes);
    const share = Math.max(usedQuota, this.#longKeyShare);
    this.#isOverQuota = share >= (this.#isOverQuota ? SPACE_LEVELS.clear : SPACE_LEVELS.full);
    diskSpace.isSmallKeyspace = bytes < budgets.meanStateBytes;
    this.#warn(usedQuota);
    const highest = Math.max(share, this.#checkDisk());
    if (highest >= SPACE_LEVELS.critical || this.#hasAlarm) state.hurryCollection?.();
    // A checkpoint includes the garbage that a roomy disk tolerates.
    this.#reclaimIfDue(Math.max(highest, this.#deps.isSnapshotTooLarge?.() ? SPACE_LEVELS.low : 0));
    if (core.isLeader) {
      this.#checkAlarm();
      this.#compactIfDue(share);
    }
    return !this.#isReclaimed && highest >= SPACE_LEVELS.critical ? BUSY_CHECK_MS : QUOTA_CHECK_MS;
  }

  #warn(share: number): void {
    const { options, logger } = this.#deps;
    const { quotaBytes } = options;
    const level = warningLevel(share);
    if (level > this.#warnedLevel) {
      const problem = { code: "quota", stateBytes: this.#bytes, quotaBytes } as const;
      logger.warn({ event: "quota", ...problem }, problemText(problem));
    }
    this.#warnedLevel = level;
  }

  /** Returns the used share of the size that this member's disk allows. */
  #checkDisk(): number {
    const { diskSpace, disks, logger, clock, budgets } = this.#deps;
    const { roomBytes = Number.POSITIVE_INFINITY, usedShare = 0, deficitBytes = 0 } = diskSpace;
    const share = diskShare(this.#bytes, roomBytes);
    const pinnedBytes = this.#deps.size()?.pinnedBytes ?? 0;
    const scope = snapshotsToAbort({
      diskShare: Math.max(share, usedShare),
      pinnedBytes,
      roomBytes,
      deficitBytes,
      isOverQuota: this.#isOverQuota,
    });
    const snapshots = scope === undefined ? 0 : this.#deps.abortSnapshots(scope);
    if (snapshots > 0) {
      const fields = {
        code: "snapshots-aborted",
        event: "disk",
        snapshots,
        pinnedBytes,
        roomBytes,
      };
      logger.warn(fields, "aborted snapshots that pinned disk space needed for writes");
      // LevelDB deletes unpinned tables only at its next compaction.
      this.reclaimer.needsAnotherPass = true;
    }
    const { revision, endedAt } = this.reclaimer.last;
    // Free space is polled, so it shows the effect of a remedy only after a moment.
    const isSettled = snapshots === 0 && clock.now() - endedAt >= QUOTA_CHECK_MS;
    const needsOperator = deficitBytes > budgets.meanStateBytes * budgets.replicaCount;
    disks.measured({ share, needsOperator, reclaimedUpTo: isSettled ? revision : undefined });
    return share;
  }

  #reclaimIfDue(share: number): void {
    const { clock, logger, state, diskSpace } = this.#deps;
    const { isDue, last, needsAnotherPass } = this.reclaimer;
    const isTime = shouldReclaim({
      share,
      hasAlarm: this.#hasAlarm,
      hasReleasedFiles: needsAnotherPass && (diskSpace.usedShare ?? 0) >= SPACE_LEVELS.low,
      hasNewGarbage: state.machine.collected > last.revision,
      sinceLastPassMs: clock.now() - last.endedAt,
      lastPassMs: last.tookMs,
    });
    if (!isDue || !isTime) return;
    this.reclaimer.run().catch((error: unknown) => {
      if (this.#isStopped) return;
      logger.warn({ why: messageOf(error) }, "failed to reclaim the disk space of deleted rows");
    });
  }

  #checkAlarm(): void {
    const { self, state, disks, options } = this.#deps;
    const { fullVoter } = disks;
    const active = state.machine.alarms.automatic().find(({ kind }) => kind === "nospace");
    const action = alarmAction({
      hasFullQuorum: fullVoter !== undefined,
      stateBytes: this.#bytes,
      quotaBytes: options.quotaBytes,
      isOverQuota: this.#isOverQuota,
    });
    if (action === "raise-for-disk") this.#raise(fullVoter ?? self, "no quorum has disk space");
    if (action === "raise-for-quota") this.#raise(self, "the quota is exhausted");
    if (action === "clear" && active !== undefined) this.#clear(active);
  }

  #compactIfDue(share: number): void {
    const compaction = forcedCompaction({
      quotaShare: share,
      quorumDiskShare: this.#quorumDiskShare(),
      isOverQuota: this.#isOverQuota,
      hasAlarm: this.#hasAlarm,
      // More compaction is no remedy for an engine that fails to free the last one.
      isMeasured: this.#isReclaimed && !this.reclaimer.last.hasFailed,
      hasNewHistory: this.#revisions.previous > this.#futilePlan.upTo,
      mayRetry: this.#deps.clock.now() >= this.#futilePlan.retryAt,
    });
    if (compaction !== undefined) this.#attempt("compact", () => this.#compact(compaction));
  }

  #quorumDiskShare(): number {
    const { clock, state, disks } = this.#deps;
    const hasWaited = clock.now() - this.reclaimer.last.endedAt >= RECLAIM_WAIT_MS;
    const isStuck = hasWaited && this.#hasAlarm && this.#isReclaimed;
    return disks.quorumShare(isStuck ? Number.NEGATIVE_INFINITY : state.machine.compactRevision);
  }

  async #compact({ cause, usedShare }: ForcedCompaction): Promise<void> {
    const { self, clock, core, state, logger } = this.#deps;
    const { compactRevision } = state.machine;
    const upTo = this.#revisions.previous;
    const startedAt = clock.now();
    const isLongKeys = this.#longKeyShare > quotaShare(this.#bytes, this.#deps.options.quotaBytes);
    const limit = cause === "quota" && isLongKeys ? "long-keys" : cause;
    const plan = await this.#deps.planCompaction(shareToFree(usedShare), upTo);
    if (!core.isLeader || state.machine.compactRevision !== compactRevision) return;
    const { freedShare = 0 } = plan ?? {};
    if (cause === "quota" && usedShare * (1 - freedShare) >= SPACE_LEVELS.full)
      this.#raise(self, "the quota is exhausted");
    if (plan === undefined || !(this.#hasAlarm || isWorthCompacting(freedShare, usedShare))) {
      const pauseMs = pauseAfter(clock.now() - startedAt);
      this.#futilePlan = { upTo: plan === undefined ? upTo : -1, retryAt: clock.now() + pauseMs };
      return;
    }
    const { revision } = plan;
    const result = await this.#propose({ kind: "compact", revision });
    if (result.kind !== "compact") return;
    this.#task.wake(BUSY_CHECK_MS);
    const retainedRevisions = result.revision - revision;
    logger.warn(
      {
        code: `compacted-for-${limit}`,
        event: cause,
        revision,
        retainedRevisions,
        usedPercent: Math.floor(100 * usedShare),
      },
      `compacted history beyond the configured retention: ${SHORTAGES[limit]}`,
    );
  }

  #raise(member: MemberId, why: string): void {
    if (this.#hasAlarm || !this.#deps.core.isLeader) return;
    this.#attempt("alarm", () => {
      this.#deps.logger.warn(this.#alarmFields("nospace-raised"), `${why}: raising alarm NOSPACE`);
      const alarm = { member: BigInt(member), kind: "nospace" } as const;
      return this.#propose({ kind: "alarm", action: "leader-raise", alarm });
    });
  }

  #clear({ member, kind }: Alarm): void {
    this.#attempt("alarm", () => {
      this.#deps.logger.info(
        this.#alarmFields("nospace-cleared"),
        "space available again: clearing alarm NOSPACE",
      );
      return this.#propose({ kind: "alarm", action: "leader-clear", alarm: { member, kind } });
    });
  }

  #alarmFields(code: string) {
    return {
      code,
      event: "alarm",
      stateBytes: this.#bytes,
      quotaBytes: this.#deps.options.quotaBytes,
    };
  }

  #propose(operation: CompactOperation | AlarmOperation) {
    const { clock, session } = this.#deps;
    return session.propose(operation, { deadline: clock.now() + PROPOSAL_MS });
  }

  /** Runs one remedy of each kind at a time. After a failure, a later check retries. */
  #attempt(kind: "alarm" | "compact", remedy: () => Promise<unknown>): void {
    if (this.#inProgress.has(kind)) return;
    this.#inProgress.add(kind);
    remedy()
      .catch((error: unknown) => {
        if (this.#isStopped) return;
        const fields = { kind, why: messageOf(error) };
        this.#deps.logger.warn(fields, "quota enforcement failed; will retry");
      })
      .finally(() => this.#inProgress.delete(kind));
  }
}
