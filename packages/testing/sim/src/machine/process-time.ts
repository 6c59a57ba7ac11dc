import type { Cancel, Clock, EventLoop, Millis } from "@holdfast/base";
import type { Timeline } from "../timeline.ts";
import { LocalClock } from "./local-clock.ts";

/** The duration of one iteration of a busy event loop. */
const ITERATION_MS = 0.02;

/**
 * The clock and event loop of one process in simulated time. While the process is paused, its
 * inputs and timers wait. After its end nothing runs.
 */
export class ProcessTime implements Clock, EventLoop {
  /** The timers that have fired. Each one wakes a real process. */
  firedTimers = 0;
  readonly #timeline: Timeline;
  readonly #clock: LocalClock;
  #inputs: (() => void)[] = [];
  #dueTimers: (() => void)[] = [];
  #isPaused = false;
  #pausedUntil: Millis = 0;
  #hasEnded = false;
  #skippedMs: Millis = 0;

  constructor(timeline: Timeline, clock: LocalClock = new LocalClock(0, 1)) {
    this.#timeline = timeline;
    this.#clock = clock;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  now(): Millis {
    return this.#clock.at(this.#timeline.now) + this.#skippedMs;
  }

  timer(delayMs: number, fire: () => void): Cancel {
    let isOver = false;
    const once = (): void => {
      if (isOver || this.#hasEnded) return;
      isOver = true;
      this.firedTimers++;
      fire();
    };
    const at = this.#clock.simulatedTimeOf(this.now() - this.#skippedMs + Math.max(0, delayMs));
    const event = this.#timeline.at(at, () => {
      if (this.#isPaused) this.#dueTimers.push(once);
      else once();
    });
    return () => {
      isOver = true;
      event.cancelled = true;
    };
  }

  defer(task: () => void): void {
    this.#timeline.after(0, () => this.run(task));
  }

  next(): Promise<void> {
    return new Promise((resume) => {
      this.#timeline.after(ITERATION_MS, () => this.run(resume));
    });
  }

  /** Runs an input of the process, such as a message or a completed write. */
  run(task: () => void): void {
    if (this.#hasEnded) return;
    if (this.#isPaused) this.#inputs.push(task);
    else task();
  }

  pause(forMs: Millis): void {
    this.#isPaused = true;
    this.#pausedUntil = Math.max(this.#pausedUntil, this.#timeline.now + forMs);
    this.#timeline.after(forMs, () => {
      if (this.#timeline.now >= this.#pausedUntil) this.resume();
    });
  }

  /** Advances only this clock, as the process sees a stall in the middle of a task. */
  skip(ms: Millis): void {
    this.#skippedMs += ms;
  }

  resume(): void {
    if (!this.#isPaused || this.#hasEnded) return;
    this.#isPaused = false;
    const waiting = [...this.#inputs, ...this.#dueTimers];
    this.#inputs = [];
    this.#dueTimers = [];
    // Each is an event of its own, because one may end the process or cancel the next.
    for (const task of waiting) this.#timeline.after(0, () => this.run(task));
  }

  end(): void {
    this.#hasEnded = true;
    this.#inputs = [];
    this.#dueTimers = [];
  }
}
