import { type Clock, type Millis, SEVENTH_LEVEL, type Term } from "@holdfast/base";
import type { TtlTime } from "@holdfast/protocol/commands";
import { resumeTtlClock } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { ClusterClock } from "../cluster-clock.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberReport, MemberReports } from "../peers/member-reports.ts";
import type { PutTime } from "../replica-api.ts";
import { NoLeaderError } from "../replica-errors.ts";
import { SLEW_RATE, type TtlClock, UNCERTAINTY_MS_MAX } from "./ttl-clock.ts";

export interface PutDatesDeps {
  readonly clock: Clock;
  readonly core: Pick<CoreLoop, "leader" | "term" | "status">;
  readonly state: Pick<ActiveState, "machine">;
  readonly clusterClock: Pick<ClusterClock, "earliest" | "latest" | "hasJumpedSince">;
  readonly reports: Pick<MemberReports, "ask">;
  readonly ttlClock: Pick<TtlClock, "now">;
}

/** The fraction by which the leader's clock may run faster than that of another member. */
const DRIFT_RATE = 2 * SLEW_RATE;

/**
 * Below feature level 7, the node that receives a put with a TTL must date it, because a leader of
 * version 0.6.0 does not. A follower estimates the leader's clock from the leader's reports.
 */
export class PutDates {
  readonly #deps: PutDatesDeps;
  /** An upper bound of a leader's clock, at a time of this member's monotonic clock. */
  #reported: (TtlTime & { readonly term: Term; readonly at: Millis }) | undefined;

  constructor(deps: PutDatesDeps) {
    this.#deps = deps;
  }

  /** See {@link import("../replica-api.ts").ReplicaLeases.putTime}. */
  putTime(): PutTime | undefined {
    const { core, ttlClock } = this.#deps;
    if (core.status().membership.clusterVersion >= SEVENTH_LEVEL) return undefined;
    const time = ttlClock.now() ?? this.#estimate();
    if (time === undefined)
      throw new NoLeaderError("this node is waiting for the leader's clock, which a TTL needs");
    return { writtenAtMs: Math.ceil(time.timeMs), clockOffsetMs: time.offsetMs };
  }

  /** The time that a leader reports to the members that date puts. */
  report(): MemberReport["ttlTime"] {
    const { core, ttlClock } = this.#deps;
    if (core.status().membership.clusterVersion >= SEVENTH_LEVEL) return undefined;
    const time = ttlClock.now();
    return time && { ...time, term: core.term };
  }

  received({ ttlTime, askedAt }: MemberReport): void {
    if (ttlTime !== undefined && ttlTime.term >= (this.#reported?.term ?? 0))
      this.#reported = { ...ttlTime, at: askedAt };
  }

  /** A time that the leader's clock has not passed; `undefined` if it is unknown. */
  #estimate(): TtlTime | undefined {
    const { core, state, clusterClock, reports } = this.#deps;
    const known = this.#upperBound();
    if (known !== undefined && this.#reported?.term === core.term) return known;
    if (core.leader !== undefined) reports.ask(core.leader);
    // The leader of this term starts its clock from the wall clocks, or from the former leader's.
    const [earliest, latest] = [clusterClock.earliest(), clusterClock.latest()];
    if (earliest === undefined || latest === undefined) return known;
    const isPrecise = latest - earliest <= UNCERTAINTY_MS_MAX;
    const resumed = resumeTtlClock(state.machine.deadlines.clock, isPrecise ? latest : earliest);
    if (known === undefined) return isPrecise ? resumed : undefined;
    return known.timeMs > resumed.timeMs ? known : resumed;
  }

  /** `undefined` if this machine may have been suspended, which stops its monotonic clock. */
  #upperBound(): TtlTime | undefined {
    const { clock, clusterClock } = this.#deps;
    if (this.#reported === undefined) return undefined;
    const { at, timeMs, offsetMs } = this.#reported;
    if (clusterClock.hasJumpedSince(at)) return undefined;
    return { timeMs: timeMs + (1 + DRIFT_RATE) * (clock.now() - at), offsetMs };
  }
}
