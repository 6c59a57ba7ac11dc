import type { Clock, LogIndex, Millis } from "@holdfast/base";
import type { RaftStatus } from "@holdfast/raft";

type Progress = Pick<RaftStatus, "commit" | "currentAt">;

/**
 * Knows how old the applied state of this member may be: when it last contained all committed
 * entries.
 */
export class StateAge {
  readonly #clock: Clock;
  readonly #core: { status(): Progress };
  /** An earlier commit index, which may not be applied yet, and its time. */
  #awaited: Progress = { commit: 0, currentAt: Number.NEGATIVE_INFINITY };
  #currentAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, core: { status(): Progress }) {
    this.#clock = clock;
    this.#core = core;
  }

  appliedTo(index: LogIndex): void {
    if (index < this.#awaited.commit) return;
    this.#currentAt = this.#awaited.currentAt;
    this.#awaited = this.#core.status();
  }

  /**
   * The age in ms when the state is applied up to `applied`. Infinity if this member has heard from
   * no leader.
   */
  ageMs(applied: LogIndex): Millis {
    const { commit, currentAt } = this.#core.status();
    return this.#clock.now() - (applied >= commit ? currentAt : this.#currentAt);
  }
}
