import type { Clock, EventLoop, Logger } from "@holdfast/base";
import { type StateLimits, StateStore } from "@holdfast/storage";
import { LaggingEngine } from "./lagging-engine.ts";
import { ManualTime } from "./manual-time.ts";

export const silent: Logger = { debug() {}, info() {}, warn() {}, error() {} } as unknown as Logger;

/** The duration of an engine's reads. */
export interface EngineLag {
  /** The duration of a synchronous read, in ms. */
  syncReadMs: number;
  /** The duration of an asynchronous read, in event-loop iterations. */
  asyncReadIterations: number;
}

/**
 * A state store with a slow engine. Its synchronous reads advance the clock. It measures how long
 * they block each event-loop iteration.
 */
export class SlowStoreFixture {
  readonly time: ManualTime = new ManualTime();
  readonly lag: EngineLag;
  readonly engine: LaggingEngine;
  readonly store: StateStore;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  /** The longest time for which reads blocked one event-loop iteration, in ms. */
  longestIterationMs = 0;
  #syncReadMs = 0;
  #current = { eventLoop: 0, ms: 0 };

  constructor(lag: EngineLag, limits: Partial<StateLimits> = {}) {
    this.lag = lag;
    this.eventLoop = this.time;
    this.clock = {
      now: () => this.time.now() + this.#syncReadMs,
      timer: (delayMs, fire) => this.time.timer(delayMs, fire),
    };
    this.engine = new LaggingEngine({
      onSyncRead: () => this.#block(this.lag.syncReadMs),
      beforeAsyncResult: async () => {
        for (let at = 0; at < this.lag.asyncReadIterations; at++) await this.time.next();
      },
    });
    const { engine, clock } = this;
    // Without it, the store would read each row from the engine only once.
    const recentPrefix = "no row";
    this.store = StateStore.open({ engine, clock, logger: silent, limits, recentPrefix });
  }

  /** Advances time until `promise` is settled. */
  async until<Result>(promise: Promise<Result>): Promise<Result> {
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
    };
    promise.then(settle, settle);
    for (let round = 0; round < 10_000 && !isSettled; round++) await this.time.advance(1);
    return promise;
  }

  #block(ms: number): void {
    const { iterations } = this.time;
    this.#syncReadMs += ms;
    this.#current = {
      eventLoop: iterations,
      ms: (this.#current.eventLoop === iterations ? this.#current.ms : 0) + ms,
    };
    this.longestIterationMs = Math.max(this.longestIterationMs, this.#current.ms);
  }
}
