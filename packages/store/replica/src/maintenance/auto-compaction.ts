import { type Cancel, type Clock, type Millis, messageOf, type Revision } from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
import type { RevisionTime, RevisionTimes } from "@holdfast/storage";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { NodeSession } from "../propose/node-session.ts";
import type { CompactionRule } from "../replica-options.ts";

/** The interval of compaction by revisions, in ms; the same as in etcd. */
export const REVISION_CHECK_MS: Millis = 300_000;
const PROPOSAL_MS: Millis = 10_000;

/**
 * Compacts the history by etcd's rules while this member leads (decision 15).
 *
 * Periodic compaction removes the revisions that are older than the retention period: once per
 * period, or once per hour if the period is longer. Followers record revisions too, so that a new
 * leader can continue. Compaction by revisions keeps a number of revisions, and runs every five
 * minutes. A failed compaction is repeated at the next check.
 */
export class AutoCompaction {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "isLeader">;
  readonly #state: { readonly machine: Pick<StateMachine, "revision" | "compactRevision"> };
  readonly #session: Pick<NodeSession, "propose">;
  readonly #file: RevisionTimes;
  /** The reads and writes of the file, in order. Never rejects. */
  #fileWork: Promise<void> | undefined;
  #isStopped = false;
  #rule: CompactionRule;
  #history: RevisionSampler | undefined;
  #succeededAt: Millis = Number.NEGATIVE_INFINITY;
  #isCompacting = false;
  #cancel: Cancel = () => undefined;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "isLeader">,
    state: { readonly machine: Pick<StateMachine, "revision" | "compactRevision"> },
    session: Pick<NodeSession, "propose">,
    file: RevisionTimes,
  ) {
    this.#file = file;
    this.#context = context;
    this.#core = core;
    this.#state = state;
    this.#session = session;
    this.#rule = context.options.compaction;
    this.#history = this.#createHistory([]);
  }

  start(): void {
    if (this.#rule.mode === "off") return;
    this.#record();
    this.#setTimer();
  }

  /** Resolves when the file is closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancel();
    await this.#fileWork;
  }

  /** Counts the time that a test has skipped, in ms, and compacts at once if that is due. */
  async compactIfDue(skippedMs: Millis = 0): Promise<void> {
    await this.#fileWork;
    if (this.#isStopped) return;
    this.#history?.skip(skippedMs);
    this.#succeededAt = Number.NEGATIVE_INFINITY;
    await this.#check();
  }

  /**
   * Continues with another rule. The recorded revisions remain, so that a shorter period takes
   * effect soon.
   */
  changeRule(rule: CompactionRule): void {
    this.#cancel();
    this.#rule = rule;
    this.#history = this.#createHistory(this.#history?.records ?? []);
    this.start();
  }

  #createHistory(records: readonly RevisionRecord[]): RevisionSampler | undefined {
    if (this.#rule.mode !== "periodic") return undefined;
    return new RevisionSampler(this.#context, this.#rule.retentionMs, records);
  }

  #setTimer(): void {
    this.#cancel = this.#context.clock.timer(
      this.#history?.recordEveryMs ?? REVISION_CHECK_MS,
      () => {
        void this.#check();
        this.#setTimer();
      },
    );
  }

  #record(): void {
    if (this.#history === undefined) return;
    this.#history.record(this.#state.machine.revision);
    this.#fileWork ??= this.#file.read().then((saved) => this.#history?.restore(saved));
    this.#fileWork = this.#fileWork
      .then(() => this.#file.write(this.#history?.dated() ?? []))
      .catch((failure: unknown) =>
        this.#context.logger.debug({ why: messageOf(failure) }, "failed to save the history age"),
      );
  }

  async #check(): Promise<void> {
    const { revision, compactRevision } = this.#state.machine;
    this.#record();
    if (!this.#core.isLeader || this.#isCompacting) return;
    const target = this.#target(revision);
    if (target !== undefined && target > Math.max(compactRevision, 0)) await this.#compact(target);
  }

  #target(revision: Revision): Revision | undefined {
    const { clock } = this.#context;
    if (this.#rule.mode === "revision") return revision - this.#rule.revisions;
    const everyMs = this.#history?.compactEveryMs ?? 0;
    return clock.now() - this.#succeededAt < everyMs ? undefined : this.#history?.onePeriodAgo();
  }

  async #compact(revision: Revision): Promise<void> {
    const { clock, logger } = this.#context;
    this.#isCompacting = true;
    try {
      const deadline = clock.now() + PROPOSAL_MS;
      const result = await this.#session.propose({ kind: "compact", revision }, { deadline });
      this.#succeededAt = clock.now();
      if (result.kind === "compact") logger.info({ revision, mode: this.#rule.mode }, "compacted");
    } catch (error) {
      logger.warn({ revision, why: messageOf(error) }, "compaction failed; will retry");
    } finally {
      this.#isCompacting = false;
    }
  }
}

const HOUR_MS: Millis = 3_600_000;
/** The number of records per compaction; the same as in etcd. */
const RECORDS_PER_COMPACTION = 10;
/** The maximum number of records. Periods above 100 hours have fewer records per hour. */
export const RECORDS_MAX = 1000;

interface RevisionRecord {
  readonly revision: Revision;
  /** On the monotonic clock. */
  readonly at: Millis;
}

/** Records the store's revision regularly, to find the one that was current a period ago. */
export class RevisionSampler {
  readonly recordEveryMs: Millis;
  /** The interval of compactions, in ms. The first compaction runs after one whole period. */
  readonly compactEveryMs: Millis;
  readonly #clock: Clock;
  readonly #retentionMs: Millis;
  readonly #wallClock: () => number;
  #records: RevisionRecord[];

  constructor(
    { clock, wallClock }: Pick<MemberContext, "clock" | "wallClock">,
    retentionMs: Millis,
    records: readonly RevisionRecord[] = [],
  ) {
    this.#clock = clock;
    this.#wallClock = wallClock;
    this.#records = [...records];
    this.#retentionMs = retentionMs;
    this.compactEveryMs = Math.min(retentionMs, HOUR_MS);
    this.recordEveryMs = Math.max(
      this.compactEveryMs / RECORDS_PER_COMPACTION,
      retentionMs / RECORDS_MAX,
    );
  }

  get records(): readonly RevisionRecord[] {
    return this.#records;
  }

  /** Dates all records by one reading of the wall clock, so that their distances stay true. */
  dated(): readonly RevisionTime[] {
    const offsetMs = this.#wallClock() - this.#clock.now();
    return this.#records.map(({ at, revision }) => ({ wallMs: at + offsetMs, revision }));
  }

  /**
   * Adds the records of an earlier run. The wall clock may have jumped since, so the time without a
   * process counts as at most one interval of the records.
   */
  restore(saved: readonly RevisionTime[]): void {
    let at = this.#records[0]?.at ?? this.#clock.now();
    let next = this.#wallClock() - (this.#clock.now() - at);
    let stepMsMax = this.recordEveryMs;
    for (const { wallMs, revision } of saved
      .toSorted((a, b) => a.revision - b.revision)
      .reverse()) {
      at -= Math.min(stepMsMax, Math.max(0, next - wallMs));
      this.#records.unshift({ at, revision });
      next = wallMs;
      // Files of version 0.2.0 may have a jump between two records.
      stepMsMax = 2 * this.recordEveryMs;
    }
    this.#thinOut();
  }

  /** Makes each record older by `ms`. */
  skip(ms: Millis): void {
    this.#records = this.#records.map(({ at, revision }) => ({ at: at - ms, revision }));
  }

  /** Each start adds a record, and a program may start every second. */
  #thinOut(): void {
    const earlier = this.#records.at(-3);
    if (earlier !== undefined && this.#clock.now() - earlier.at < this.recordEveryMs)
      this.#records.splice(-2, 1);
  }

  record(revision: Revision): void {
    const now = this.#clock.now();
    this.#records.push({ at: now, revision });
    this.#thinOut();
    const old = this.#records.findLastIndex(({ at }) => now - at >= this.#retentionMs);
    if (old > 0) this.#records.splice(0, old);
  }

  /**
   * Returns the newest recorded revision that is at least a period old; `undefined` if there is
   * none.
   */
  onePeriodAgo(): Revision | undefined {
    const [oldest] = this.#records;
    if (oldest === undefined) return undefined;
    return this.#clock.now() - oldest.at >= this.#retentionMs ? oldest.revision : undefined;
  }
}
