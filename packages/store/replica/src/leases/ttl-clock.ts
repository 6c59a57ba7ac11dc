import type { Clock, Millis, Term } from "@holdfast/base";
import { resumeTtlClock, type TtlTime } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberReport, MemberReports } from "../peers/member-reports.ts";

export interface TtlClockDeps {
  readonly clock: Clock;
  readonly core: Pick<CoreLoop, "isLeader" | "leader" | "term">;
  readonly state: Pick<ActiveState, "machine">;
  readonly clusterClock: Pick<ClusterClock, "earliest" | "latest" | "hasJumpedSince">;
  readonly reports: Pick<MemberReports, "ask">;
}

/** The leader follows the wall clocks up to this difference, in ms. A larger one is a jump. */
export const CLOCK_TOLERANCE_MS: Millis = 100;
/** The fraction by which the leader changes its clock's speed to follow them. NTP has the same. */
const SLEW_RATE = 0.0005;
/** The fraction by which the leader's clock may run faster than that of another member. */
const DRIFT_RATE = 2 * SLEW_RATE;
/** A put is not dated by wall clocks that differ more, in ms, because it could expire that late. */
export const UNCERTAINTY_MS_MAX: Millis = 2_000;

/** The bounds of a leader's clock at a time of this member's monotonic clock. */
interface Reading {
  readonly term: Term;
  readonly at: Millis;
  readonly lowMs: number;
  readonly highMs: number;
  readonly offsetMs: number;
}

/**
 * The clock on which keys with a TTL have their deadlines (decision 76). The leader runs it with
 * its monotonic clock, and the other members learn it from the leader's reports.
 */
export class TtlClock {
  readonly #deps: TtlClockDeps;
  #reading: Reading | undefined;
  #electedAt: Millis = 0;

  constructor(deps: TtlClockDeps) {
    this.#deps = deps;
  }

  leaderChanged(): void {
    this.#electedAt = this.#deps.clock.now();
  }

  /** The exact time; `undefined` unless this member leads and has started its clock. */
  ofLeader(): (TtlTime & { readonly term: Term }) | undefined {
    const { core } = this.#deps;
    if (!core.isLeader) return undefined;
    if (this.#reading?.term !== core.term) this.#start();
    if (this.#reading?.term !== core.term) return undefined;
    const { timeMs, offsetMs } = this.#advance(this.#reading);
    return { term: core.term, timeMs: Math.max(0, Math.round(timeMs)), offsetMs };
  }

  /** A time that the leader's clock has not passed, to date a put; `undefined` if it is unknown. */
  latest(): TtlTime | undefined {
    const time = this.ofLeader() ?? this.#estimate();
    return time && { timeMs: Math.ceil(time.timeMs), offsetMs: time.offsetMs };
  }

  received({ ttlTime, askedAt, receivedAt }: MemberReport): void {
    const before = this.#reading;
    if (ttlTime === undefined || ttlTime.term < (before?.term ?? 0)) return;
    const { term, timeMs, offsetMs } = ttlTime;
    const highMs = timeMs + (receivedAt - askedAt);
    // A slow response must not replace a more precise bound that still holds.
    const known = before?.term === term ? this.#upperBound(before) : undefined;
    const bound = known !== undefined && known >= timeMs ? Math.min(known, highMs) : highMs;
    this.#reading = { term, at: receivedAt, lowMs: timeMs, highMs: bound, offsetMs };
  }

  /** Makes the leader count the time that the wall clocks have gained, as a new leader does. */
  followWallClock(): void {
    const wallMs = this.#deps.clusterClock.earliest();
    if (this.ofLeader() !== undefined && wallMs !== undefined) this.#resume(wallMs);
  }

  #start(): void {
    const { core, state, clusterClock } = this.#deps;
    // Only then does the state have the last time of the former leader.
    if (state.machine.applied.term !== core.term) return;
    const wallMs = clusterClock.earliest(this.#electedAt);
    if (wallMs !== undefined) this.#resume(wallMs);
  }

  #resume(wallMs: number): void {
    const { timeMs, offsetMs } = this.#byWallClock(wallMs);
    const before = this.#reading;
    const continued =
      before === undefined ? 0 : before.lowMs + this.#ageMs(before) - this.#setBackMs(before);
    this.#set(this.#deps.clock.now(), Math.max(timeMs, continued), offsetMs);
  }

  /**
   * A leader since that reading may have started behind it, because of a wrong wall clock. It has
   * then logged a lower offset with its keys, which the reading's time would expire early.
   */
  #setBackMs({ term, offsetMs }: Reading): Millis {
    const { core, state } = this.#deps;
    const logged = state.machine.deadlines.clock;
    if (logged === undefined || term >= core.term - 1) return 0;
    return Math.max(0, offsetMs - logged.offsetMs);
  }

  /** Slewing corrects the drift of the monotonic clock, which adds up to minutes in a year. */
  #advance(reading: Reading): TtlTime {
    const { clock, clusterClock } = this.#deps;
    // With a second reading of the clock, each call would lose the time in between.
    const now = clock.now();
    const elapsedMs = now - reading.at;
    const timeMs = reading.lowMs + elapsedMs;
    const [earliest, latest] = [clusterClock.earliest(), clusterClock.latest()];
    if (earliest === undefined || latest === undefined)
      return this.#set(now, timeMs, reading.offsetMs);
    const wallMs = timeMs - reading.offsetMs;
    // A stall since `now` is no jump of the wall clocks.
    const stallMs = clock.now() - now;
    const errorMs = Math.min(Math.max(wallMs, earliest - stallMs), latest) - wallMs;
    // If the clocks disagree, a successor may follow the latest, and must not jump ahead then.
    if (Math.abs(errorMs) > CLOCK_TOLERANCE_MS || latest - stallMs - wallMs > UNCERTAINTY_MS_MAX)
      return this.#set(now, timeMs, Math.floor(timeMs - latest));
    const slewMs = Math.sign(errorMs) * Math.min(Math.abs(errorMs), SLEW_RATE * elapsedMs);
    return this.#set(now, timeMs + slewMs, reading.offsetMs);
  }

  #set(at: Millis, timeMs: number, offsetMs: number): TtlTime {
    this.#reading = { term: this.#deps.core.term, at, lowMs: timeMs, highMs: timeMs, offsetMs };
    return { timeMs, offsetMs };
  }

  #estimate(): TtlTime | undefined {
    const { core, clusterClock, reports } = this.#deps;
    const reading = this.#reading;
    const timeMs = reading && this.#upperBound(reading);
    const known = reading && timeMs !== undefined ? { ...reading, timeMs } : undefined;
    if (known?.term === core.term && known.highMs - known.lowMs <= UNCERTAINTY_MS_MAX) return known;
    if (core.leader !== undefined) reports.ask(core.leader);
    if (known?.term === core.term) return known;
    // The leader of this term starts its clock from the wall clocks, or from the former leader's.
    const [earliest, latest] = [clusterClock.earliest(), clusterClock.latest()];
    if (earliest === undefined || latest === undefined) return known;
    const isPrecise = latest - earliest <= UNCERTAINTY_MS_MAX;
    const resumed = this.#byWallClock(isPrecise ? latest : earliest);
    if (known === undefined) return isPrecise ? resumed : undefined;
    return known.timeMs > resumed.timeMs ? known : resumed;
  }

  /** `undefined` if this machine may have been suspended, which stops its monotonic clock. */
  #upperBound(reading: Reading): number | undefined {
    if (this.#deps.clusterClock.hasJumpedSince(reading.at)) return undefined;
    return reading.highMs + (1 + DRIFT_RATE) * this.#ageMs(reading);
  }

  #byWallClock(wallMs: number): TtlTime {
    return resumeTtlClock(this.#deps.state.machine.deadlines.clock, wallMs);
  }

  #ageMs({ at }: Reading): Millis {
    return this.#deps.clock.now() - at;
  }
}
