import { type Cancel, type Clock, type Millis, messageOf, type Revision } from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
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
  #rule: CompactionRule;
  #history: RevisionHistory | undefined;
  #succeededAt: Millis = Number.NEGATIVE_INFINITY;
  #isCompacting = false;
  #cancel: Cancel = () => undefined;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "isLeader">,
    state: { readonly machine: Pick<StateMachine, "revision" | "compactRevision"> },
    session: Pick<NodeSession, "propose">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#state = state;
    this.#session = session;
    this.#rule = context.options.compaction;
    this.#history = this.#createHistory([]);
  }

  start(): void {
    if (this.#rule.mode === "off") return;
    this.#history?.record(this.#state.machine.revision);
    this.#setTimer();
  }

  stop(): void {
    this.#cancel();
  }

  /**
   * Continues with another rule. The recorded revisions remain, so that a shorter period takes
   * effect soon.
   */
  changeRule(rule: CompactionRule): void {
    this.stop();
    this.#rule = rule;
    this.#history = this.#createHistory(this.#history?.records ?? []);
    this.start();
  }

  #createHistory(records: readonly RevisionRecord[]): RevisionHistory | undefined {
    if (this.#rule.mode !== "periodic") return undefined;
    return new RevisionHistory(this.#context.clock, this.#rule.retentionMs, records);
  }

  #setTimer(): void {
    this.#cancel = this.#context.clock.timer(
      this.#history?.recordEveryMs ?? REVISION_CHECK_MS,
      () => {
        this.#check();
        this.#setTimer();
      },
    );
  }

  #check(): void {
    const { revision, compactRevision } = this.#state.machine;
    this.#history?.record(revision);
    if (!this.#core.isLeader || this.#isCompacting) return;
    const target = this.#target(revision);
    if (target !== undefined && target > Math.max(compactRevision, 0)) void this.#compact(target);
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
    } catch (failure) {
      logger.warn({ revision, why: messageOf(failure) }, "could not compact yet");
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
  readonly at: Millis;
  readonly revision: Revision;
}

/** Records the store's revision regularly, to find the one that was current a period ago. */
export class RevisionHistory {
  readonly recordEveryMs: Millis;
  /** The interval of compactions, in ms. The first compaction runs after one whole period. */
  readonly compactEveryMs: Millis;
  readonly #clock: Clock;
  readonly #retentionMs: Millis;
  readonly #records: RevisionRecord[];

  constructor(clock: Clock, retentionMs: Millis, records: readonly RevisionRecord[] = []) {
    this.#clock = clock;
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

  record(revision: Revision): void {
    const now = this.#clock.now();
    this.#records.push({ at: now, revision });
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
