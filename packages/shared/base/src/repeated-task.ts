import type { Cancel, Clock } from "./clock.ts";
import type { Millis } from "./ids.ts";

/**
 * The distance between the moments at which periodic work runs together, in ms. Waking a process
 * costs more than most of that work (decision 85).
 */
export const TICK_MS: Millis = 250;

/** The pause before the next step, in ms; `undefined` until the task is woken. */
type Pause = Millis | undefined;

interface Tick {
  readonly tasks: Set<() => void>;
  readonly cancel: Cancel;
}

/** The pending ticks of each clock, by their time. */
const TICKS = new WeakMap<Clock, Map<Millis, Tick>>();

/**
 * Runs a step when it is woken, and again after the pause that the step returns. Two steps never
 * overlap.
 *
 * A pause that is a multiple of {@link TICK_MS} ends at the last tick within it, so up to one tick
 * early. All tasks of a clock share the timer of that tick. Other pauses are exact.
 */
export class RepeatedTask {
  readonly #clock: Clock;
  readonly #step: () => Promise<Pause> | Pause;
  readonly #fire = (): void => void this.runNow();
  #state: "waiting" | "running" | "stopped" = "waiting";
  #running: Promise<void> | undefined;
  #dueAt: Millis = Number.POSITIVE_INFINITY;
  #cancelTimer: Cancel | undefined;

  /** @param step Must not throw. */
  constructor(clock: Clock, step: () => Promise<Pause> | Pause) {
    this.#clock = clock;
    this.#step = step;
  }

  /** Runs a step in this call, or directly after the current one. Returns the step in progress. */
  runNow(): Promise<void> | undefined {
    if (this.#state !== "waiting") {
      this.wake();
      return this.#running;
    }
    this.cancel();
    this.#state = "running";
    const pause = this.#step();
    if (typeof pause === "object") this.#running = pause.then((ms) => this.#finish(ms));
    else this.#finish(pause);
    return this.#running;
  }

  /**
   * Runs a step within this time, once for any number of calls. A step that is due sooner stays.
   */
  wake(withinMs: Millis = 0): void {
    this.wakeAt(pauseDeadline(this.#clock.now(), withinMs));
  }

  /** Like {@link wake}, with an exact time of the clock. */
  wakeAt(dueAt: Millis): void {
    if (dueAt >= this.#dueAt) return;
    this.#dueAt = dueAt;
    if (this.#state === "waiting") this.#setTimer();
  }

  /** Drops the step that is due. The task can be woken again. */
  cancel(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#dueAt = Number.POSITIVE_INFINITY;
  }

  /** No further step begins. Resolves when the current one has ended. */
  async stop(): Promise<void> {
    this.#state = "stopped";
    this.cancel();
    await this.#running;
  }

  #finish(pause: Pause): void {
    this.#running = undefined;
    if (this.#state === "stopped") return;
    if (pause !== undefined) this.wake(pause);
    this.#state = "waiting";
    if (Number.isFinite(this.#dueAt)) this.#setTimer();
  }

  #setTimer(): void {
    this.#cancelTimer?.();
    const delayMs = Math.max(0, this.#dueAt - this.#clock.now());
    this.#cancelTimer =
      this.#dueAt % TICK_MS === 0
        ? this.#joinTick(this.#dueAt, delayMs)
        : this.#clock.timer(delayMs, this.#fire);
  }

  #joinTick(at: Millis, delayMs: Millis): Cancel {
    const ticks = TICKS.get(this.#clock) ?? new Map<Millis, Tick>();
    TICKS.set(this.#clock, ticks);
    const tick: Tick = ticks.get(at) ?? {
      tasks: new Set(),
      cancel: this.#clock.timer(delayMs, () => {
        ticks.delete(at);
        for (const fire of tick.tasks) fire();
      }),
    };
    ticks.set(at, tick);
    tick.tasks.add(this.#fire);
    return () => {
      tick.tasks.delete(this.#fire);
      if (tick.tasks.size > 0 || ticks.get(at) !== tick) return;
      tick.cancel();
      ticks.delete(at);
    };
  }
}

/** When a pause of a {@link RepeatedTask} ends. */
export function pauseDeadline(now: Millis, pauseMs: Millis): Millis {
  if (pauseMs === 0 || pauseMs % TICK_MS !== 0) return now + pauseMs;
  // A clock that rounds may be just before the tick that has fired.
  return Math.floor(Math.round(now + pauseMs) / TICK_MS) * TICK_MS;
}
