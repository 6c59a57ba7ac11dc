import {
  type Clock,
  type EventLoop,
  type Logger,
  type MemberId,
  type Millis,
  type Random,
  TICK_MS,
} from "@holdfast/base";
import type { ReplicaOptions } from "./replica-options.ts";

/**
 * What all classes of one member share. It contains none of these classes: they receive each other
 * as arguments.
 */
export interface MemberContext {
  readonly self: MemberId;
  readonly clock: Clock;
  /** Returns the time in ms since 1970. It may jump, so no lock depends on it (decision 76). */
  readonly wallClock: () => number;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  /** Some options change while the member runs, so read them when you need them. */
  readonly options: ReplicaOptions;
  readonly electionTimeoutMs: Millis;
  /** Stops the member after a failure from which it cannot recover (decision 27). */
  fail(failure: unknown): void;
}

/** The interval at which a member checks the deadlines of requests, in ms. */
export const SWEEP_MS: Millis = 100;

/** The time until the first check of a request. Most end before it, so it needs no own timer. */
export function firstSweepMs(clock: Clock, deadline: Millis): Millis {
  return deadline - clock.now() > TICK_MS ? TICK_MS : SWEEP_MS;
}
