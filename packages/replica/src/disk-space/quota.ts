import {
  type Clock,
  type Logger,
  type MemberId,
  type Millis,
  messageOf,
  RepeatedTask,
  type Revision,
} from "@holdfast/base";
import type { Alarm, AlarmOperation, CompactOperation } from "@holdfast/protocol/commands";
import type { StateMachine } from "@holdfast/state-machine";
import type { StateStore } from "@holdfast/storage";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { DiskSpace } from "../ports/disk-space.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { ReplicaOptions } from "../replica-options.ts";
import type { FullDiskGuard } from "./full-disk-guard.ts";
import {
  longKeyShare,
  quotaShare,
  quotaWarning,
  type StateSize,
  warningLevel,
} from "./state-size.ts";

export interface QuotaMonitorParts {
  readonly self: MemberId;
  readonly options: Pick<ReplicaOptions, "quotaBytes">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly core: Pick<CoreLoop, "isLeader">;
  readonly session: Pick<NodeSession, "propose">;
  readonly diskSpace: Omit<DiskSpace, "onChange">;
  readonly disks: Pick<FullDiskGuard, "fullVoter">;
  readonly budgets: { readonly meanStateBytes: number };
  readonly state: {
    readonly files: { readonly store: Pick<StateStore, "whenDurable"> };
    readonly machine: Pick<
      StateMachine,
      "revision" | "compactRevision" | "collected" | "limits"
    > & {
      readonly alarms: Pick<StateMachine["alarms"], "all" | "automatic">;
    };
  };
  /** Returns the size of the active state; `undefined` before it is open. */
  size(): Pick<StateSize, "bytes" | "longKeyBytes" | "compact"> | undefined;
}

export const QUOTA_CHECK_MS: Millis = 500;
/** From this share of the quota on, members free the disk space of deleted rows. */
const COMPACT_ENGINE_FROM = 0.8;
/** From this share on, the leader compacts history. */
const COMPACT_HISTORY_FROM = 0.9;
/** From this share on, the leader raises the alarm, unless disk space is still being freed. */
const FULL = 1;
/** From this share on, the leader raises the alarm in any case. */
const FULL_IN_ANY_CASE = 1.1;
/** Below this share the alarm ends. The distance to {@link FULL} prevents frequent changes. */
const CLEAR_BELOW = 0.85;
/**
 * An alarm of the quota lasts at least this long, in ms. A small quota can fill and empty between
 * two checks, and a refused client must still find the alarm.
 */
const ALARM_MS_MIN = 2_000;
/** Lower than any collected revision. */
const NONE_FREED: Revision = -1;
/** The minimum time between two compactions of the history, and of the engine, in ms. */
const PAUSE_MS = 2_000;
/**
 * The pause after a compaction of the engine is at least this many times as long as the compaction,
 * unless an alarm stops the writes.
 */
const PAUSE_PER_COMPACTION = 20;
const PROPOSAL_MS = 10_000;

/**
 * Keeps the state within its quota, its disk and the memory for long keys (decision 16).
 * Every member warns its operator, and frees the disk space of deleted rows before a limit is
 * reached. The leader compacts history. If that is not enough, it raises the alarm NOSPACE, which
 * stops puts, and ends it when there is space again.
 */
export class QuotaMonitor {
  readonly #parts: QuotaMonitorParts;
  #warnedLevel = 0;
  /**
   * The store's revision at the previous check. The leader compacts only up to it, so that watches
   * that are up to date do not lose events.
   */
  #previousRevision: Revision = 0;
  /** Up to this revision the engine has freed the space of the collected history. */
  #freedUpTo: Revision = NONE_FREED;
  /** Set while open snapshots keep the engine from freeing all space. */
  #heldUntil: Promise<void> | undefined;
  /** The last compaction of the engine, until it has ended. */
  #compacting: Promise<void> | undefined;
  /**
   * Whether the state has reached its quota, and has not fallen below {@link CLEAR_BELOW} since.
   */
  #isOverQuota = false;
  /** The end and the duration of the last compaction of the engine. */
  #engineCompacted = { at: Number.NEGATIVE_INFINITY, tookMs: 0 };
  #historyCompactedAt: Millis = Number.NEGATIVE_INFINITY;
  #raisedAt: Millis = Number.NEGATIVE_INFINITY;
  #isProposing = false;
  #isStopped = false;
  readonly #task: RepeatedTask;

  constructor(parts: QuotaMonitorParts) {
    this.#parts = parts;
    this.#task = new RepeatedTask(parts.clock, () => {
      this.#check();
      return QUOTA_CHECK_MS;
    });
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
    const { self, core } = this.#parts;
    if (this.#longKeyShare < FULL || !core.isLeader || this.#isFull || this.#isProposing) return;
    this.#isOverQuota = true;
    const why = "the memory for long keys is used up";
    void this.#propose(this.#alarmOperation("raise", BigInt(self), why));
  }

  /** Frees the disk space of all history that is collected, and resolves when it is free. */
  async freeSpace(): Promise<void> {
    await this.#compacting?.catch(() => undefined);
    // Callers that have waited together share the next compaction.
    await (this.#compacting ?? this.#compactEngine());
    if (this.#heldUntil === undefined) return;
    await this.#heldUntil;
    await (this.#compacting ?? this.#compactEngine());
  }

  get #bytes(): number {
    return this.#parts.size()?.bytes ?? 0;
  }

  get #longKeyShare(): number {
    return longKeyShare(this.#parts.size()?.longKeyBytes ?? 0, this.#parts.state.machine.limits);
  }

  #check(): void {
    this.flushed();
    const { options, core, state, diskSpace, budgets } = this.#parts;
    const bytes = this.#bytes;
    const usedQuota = quotaShare(bytes, options.quotaBytes);
    const share = Math.max(usedQuota, this.#longKeyShare);
    this.#isOverQuota = share >= (this.#isOverQuota ? CLEAR_BELOW : FULL);
    diskSpace.isSmallKeyspace = bytes < budgets.meanStateBytes;
    const { roomBytes = Number.POSITIVE_INFINITY } = diskSpace;
    // The state can grow to its quota, or until the disk has no room.
    const diskShare = roomBytes === 0 ? FULL : bytes / (bytes + roomBytes);
    this.#warn(usedQuota);
    if (Math.max(share, diskShare) >= COMPACT_ENGINE_FROM || this.#isFull) this.#freeSpaceIfDue();
    if (core.isLeader && !this.#isProposing) {
      // If only the leader's disk is full, another voter takes over, and the history stays.
      const operation = this.#remedy(share, roomBytes === 0 ? 0 : diskShare);
      if (operation !== undefined) void this.#propose(operation);
    }
    this.#previousRevision = state.machine.revision;
  }

  /** Whether a leader or a client has raised the alarm. */
  get #isFull(): boolean {
    return this.#parts.state.machine.alarms.all().some(({ kind }) => kind === "nospace");
  }

  #warn(share: number): void {
    const { options, logger } = this.#parts;
    const { quotaBytes } = options;
    const level = warningLevel(share);
    if (level > this.#warnedLevel) {
      const stateBytes = this.#bytes;
      const fields = { event: "quota", stateBytes, quotaBytes };
      logger.warn(fields, quotaWarning(stateBytes, quotaBytes) ?? "");
    }
    this.#warnedLevel = level;
  }

  /** The next operation that a leader should propose. */
  #remedy(share: number, diskShare: number): CompactOperation | AlarmOperation | undefined {
    const { self, clock, state, disks } = this.#parts;
    const { alarms, compactRevision } = state.machine;
    const { fullVoter } = disks;
    const active = alarms.automatic().find(({ kind }) => kind === "nospace");
    const mayClear = clock.now() - this.#raisedAt >= ALARM_MS_MIN;
    if (active !== undefined && !this.#isOverQuota && fullVoter === undefined)
      return mayClear ? this.#alarmOperation("clear", active.member) : undefined;
    if (fullVoter !== undefined && !this.#isFull)
      return this.#alarmOperation("raise", BigInt(fullVoter), "no majority has disk space");
    const needsSpace = Math.max(share, diskShare) >= COMPACT_HISTORY_FROM || active !== undefined;
    const hasPaused = clock.now() - this.#historyCompactedAt >= PAUSE_MS;
    const revision = this.#previousRevision;
    if (needsSpace && hasPaused && revision > Math.max(compactRevision, 0)) {
      return { kind: "compact", revision };
    }
    if (share < FULL || this.#isFull) return undefined;
    if (!this.#isAllFreed() && share < FULL_IN_ANY_CASE) return undefined;
    this.#raisedAt = clock.now();
    return this.#alarmOperation("raise", BigInt(self), "the quota is used up");
  }

  #alarmOperation(
    action: "raise" | "clear",
    member: Alarm["member"],
    why?: string,
  ): AlarmOperation {
    const { options, logger } = this.#parts;
    const { quotaBytes } = options;
    const figures = { event: "alarm", stateBytes: this.#bytes, quotaBytes };
    if (action === "raise") logger.warn(figures, `${why}: raising alarm NOSPACE`);
    else logger.info(figures, "there is space again: ending alarm NOSPACE");
    return { kind: "alarm", action: `leader-${action}`, alarm: { member, kind: "nospace" } };
  }

  #isAllFreed(): boolean {
    const { compactRevision, collected } = this.#parts.state.machine;
    return (
      collected >= compactRevision && this.#freedUpTo >= collected && this.#heldUntil === undefined
    );
  }

  #freeSpaceIfDue(): void {
    const { state, logger } = this.#parts;
    const isDone = state.machine.collected <= this.#freedUpTo;
    if (isDone || this.#compacting !== undefined || this.#isEngineResting()) return;
    // The next check tries again.
    this.#compactEngine().catch((failure: unknown) => {
      if (this.#isStopped) return;
      logger.warn({ why: messageOf(failure) }, "could not free the disk space of deleted rows");
    });
  }

  #compactEngine(): Promise<void> {
    const { clock, state } = this.#parts;
    const size = this.#parts.size();
    const { collected } = state.machine;
    let startedAt: Millis | undefined;
    // The garbage collection has deleted the rows only in the overlay so far.
    this.#compacting = state.files.store
      .whenDurable()
      .then(async () => {
        startedAt = clock.now();
        // The wait for the compaction of another keyspace must not lengthen the pause.
        const result = await size?.compact(() => {
          startedAt = clock.now();
        });
        if (result === undefined) return;
        this.#freedUpTo = collected;
        this.#heldUntil = result.heldUntil?.then(() => {
          this.#heldUntil = undefined;
          this.#freedUpTo = NONE_FREED;
        });
      })
      .finally(() => {
        this.#compacting = undefined;
        const at = clock.now();
        this.#engineCompacted = { at, tookMs: at - (startedAt ?? at) };
      });
    return this.#compacting;
  }

  /**
   * The long pause leaves the disk to the clients' writes. During an alarm it would only delay
   * their return.
   */
  #isEngineResting(): boolean {
    const { clock, diskSpace } = this.#parts;
    const { at, tookMs } = this.#engineCompacted;
    const isFull = this.#isFull || diskSpace.diskFullReason !== undefined;
    return clock.now() - at < Math.max(PAUSE_MS, isFull ? 0 : PAUSE_PER_COMPACTION * tookMs);
  }

  async #propose(operation: CompactOperation | AlarmOperation): Promise<void> {
    const { clock, session, logger } = this.#parts;
    this.#isProposing = true;
    if (operation.kind === "compact") this.#historyCompactedAt = clock.now();
    try {
      await session.propose(operation, { deadline: clock.now() + PROPOSAL_MS });
    } catch (failure) {
      const { kind } = operation;
      logger.warn(
        { kind, why: messageOf(failure) },
        "could not keep the state below its quota yet",
      );
    } finally {
      this.#isProposing = false;
    }
  }
}
