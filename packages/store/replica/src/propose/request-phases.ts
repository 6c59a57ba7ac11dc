import type { Clock, LogIndex, Millis } from "@holdfast/base";

/**
 * When the phases of a request ended, on the replica's clock. The requests of one batch or one read
 * index share this object.
 */
export interface RequestPhases {
  /**
   * When this node knew that the entry was committed, or that the leader had confirmed the read
   * index.
   */
  readonly committedAt: Millis;
  readonly appliedAt: Millis;
  /** For how long this node wrote its log before the commit. */
  readonly diskMs: Millis;
}

/**
 * Maximum number of commits whose times are known. Beyond it, later commits count as part of the
 * last one.
 */
const COMMITS_MAX = 1_024;

interface Commit {
  readonly at: Millis;
  readonly writtenMs: Millis;
  index: LogIndex;
}

/** Measures the phases of writes. It costs a few operations for each batch. */
export class PhaseTimes {
  readonly #clock: Clock;
  /** The commits of entries that were not applied yet, the oldest first. */
  readonly #commits: Commit[] = [];
  #writtenMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The total duration of all durable writes to the log. */
  get writtenMs(): Millis {
    return this.#writtenMs;
  }

  logWritten(ms: Millis): void {
    this.#writtenMs += ms;
  }

  /** Call this when the entries up to `index` are committed. */
  committed(index: LogIndex, applied: LogIndex): void {
    const commits = this.#commits;
    while (commits[0] !== undefined && commits[0].index <= applied) commits.shift();
    const last = commits.at(-1);
    if (index <= Math.max(applied, last?.index ?? 0)) return;
    if (last !== undefined && commits.length >= COMMITS_MAX) last.index = index;
    else commits.push({ index, at: this.#clock.now(), writtenMs: this.#writtenMs });
  }

  /**
   * Call this when the entry of a batch was applied. `writtenBefore` is {@link writtenMs} when the
   * batch was proposed.
   */
  applied(index: LogIndex, writtenBefore: Millis): RequestPhases {
    const appliedAt = this.#clock.now();
    const commit = this.#commits.find((one) => one.index >= index);
    return {
      committedAt: commit?.at ?? appliedAt,
      appliedAt,
      diskMs: (commit?.writtenMs ?? this.#writtenMs) - writtenBefore,
    };
  }
}
