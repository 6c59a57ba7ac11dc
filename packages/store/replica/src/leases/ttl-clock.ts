import type { Clock, Millis, Term } from "@holdfast/base";
import { type TtlTime, timeOfEntry } from "@holdfast/protocol/commands";
import type { Effects } from "@holdfast/raft";
import { resumeTtlClock } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";

export interface TtlClockDeps {
  readonly clock: Clock;
  readonly core: Pick<CoreLoop, "isLeader" | "term">;
  readonly state: Pick<ActiveState, "machine">;
  readonly clusterClock: Pick<ClusterClock, "earliest" | "latest">;
}

/** The leader follows the wall clocks up to this difference, in ms. A larger one is a jump. */
const TOLERANCE_MS: Millis = 100;
/** The fraction by which the leader changes its clock's speed to follow them. NTP has the same. */
export const SLEW_RATE = 0.0005;
/** The wall clocks disagree if they differ by more than this, in ms. */
export const UNCERTAINTY_MS_MAX: Millis = 2_000;

interface Reading extends TtlTime {
  readonly term: Term;
  /** On this member's monotonic clock. */
  readonly at: Millis;
}

/** The leader's clock, with which it dates the entries of the log (decision 76). */
export class TtlClock {
  readonly #deps: TtlClockDeps;
  #reading: Reading | undefined;
  #electedAt: Millis = 0;
  /** The time of the last entry that this process has appended, and when it did so. */
  #appended: (TtlTime & { readonly at: Millis }) | undefined;

  constructor(deps: TtlClockDeps) {
    this.#deps = deps;
  }

  leaderChanged(): void {
    this.#electedAt = this.#deps.clock.now();
  }

  /** Call this with each write to the log. A snapshot may be newer than the entries before it. */
  appended({ install, entries }: NonNullable<Effects["persist"]>): void {
    if (install !== undefined) this.#appended = undefined;
    const last = entries.findLast(({ kind }) => kind === "commands");
    const time = last && timeOfEntry(last.payload);
    if (time !== undefined) this.#appended = { ...time, at: this.#deps.clock.now() };
  }

  /** `undefined` unless this member leads and has started its clock. */
  now(): TtlTime | undefined {
    const { core, state, clusterClock } = this.#deps;
    // The state has the log's last time only once an entry of this term is applied.
    const hasLastTime = this.#appended !== undefined || state.machine.applied.term === core.term;
    if (!core.isLeader || !hasLastTime) return undefined;
    if (this.#reading?.term !== core.term) this.#resume(clusterClock.earliest(this.#electedAt));
    return this.#reading?.term === core.term ? this.#advance(this.#reading) : undefined;
  }

  /** The offset on any member, even if no entry has recorded the last jump of the wall clocks. */
  offsetMs(): number {
    const { clock, state, clusterClock } = this.#deps;
    const [last, wallMs] = [this.#appended, clusterClock.latest()];
    const loggedMs = state.machine.deadlines.clock?.offsetMs ?? 0;
    if (last === undefined || wallMs === undefined) return loggedMs;
    const countedMs = Math.floor(last.timeMs + clock.now() - last.at - wallMs);
    return Math.abs(countedMs - loggedMs) > UNCERTAINTY_MS_MAX ? countedMs : loggedMs;
  }

  /** Makes the leader count the time that the wall clocks have gained, as a new leader does. */
  followWallClock(): void {
    const before = this.now();
    if (before !== undefined) this.#resume(this.#deps.clusterClock.earliest(), before.timeMs);
  }

  #resume(wallMs: number | undefined, reachedMs = 0): void {
    if (wallMs === undefined) return;
    const { clock, core, state } = this.#deps;
    const { deadlines } = state.machine;
    const last = this.#appended;
    const { timeMs, offsetMs } = resumeTtlClock(last ?? deadlines.clock, wallMs);
    const at = clock.now();
    // This much time has passed, even if a wall clock is behind. Without deadlines, the last entry
    // may be months old, and the monotonic clock would have drifted too far.
    const hasDeadlines = state.machine.nextDueMs !== Number.POSITIVE_INFINITY;
    const countedMs = hasDeadlines && last !== undefined ? last.timeMs + at - last.at : 0;
    const startMs = Math.max(timeMs, countedMs, reachedMs);
    this.#reading = { term: core.term, at, timeMs: startMs, offsetMs };
  }

  /** Slewing corrects the drift of the monotonic clock, which adds up to minutes in a year. */
  #advance(reading: Reading): TtlTime {
    const { clock, clusterClock } = this.#deps;
    // One reading ends the last interval and begins the next, so that no time is lost between them.
    const at = clock.now();
    const elapsedMs = at - reading.at;
    let { timeMs, offsetMs } = reading;
    timeMs += elapsedMs;
    const wallMs = timeMs - offsetMs;
    const [earliest, latest] = [clusterClock.earliest() ?? wallMs, clusterClock.latest() ?? wallMs];
    // A stall since `at` must not count as a clock jump.
    const stallMs = clock.now() - at;
    let behindMs = Math.min(Math.max(wallMs, earliest - stallMs), latest) - wallMs;
    // A successor adds the offset to a wall clock, and must not get ahead of this leader. So if the
    // wall clocks disagree, the offset is that from the one that is furthest ahead.
    if (Math.abs(behindMs) > TOLERANCE_MS || latest - stallMs - wallMs > UNCERTAINTY_MS_MAX)
      [offsetMs, behindMs] = [Math.floor(timeMs - latest), 0];
    timeMs += Math.sign(behindMs) * Math.min(Math.abs(behindMs), SLEW_RATE * elapsedMs);
    this.#reading = { term: reading.term, at, timeMs, offsetMs };
    // For the same reason, the offset includes what this leader has yet to catch up.
    const unslewedMs = Math.max(0, Math.floor(behindMs));
    return { timeMs: Math.max(0, Math.floor(timeMs)), offsetMs: offsetMs - unslewedMs };
  }
}
