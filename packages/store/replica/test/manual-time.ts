import type { Cancel, Clock, EventLoop } from "@holdfast/base";

interface Timer {
  readonly at: number;
  readonly fire: () => void;
}

/** A clock and an event loop that a test advances. */
export class ManualTime implements Clock, EventLoop {
  #now = 0;
  #timers: Timer[] = [];
  #tasks: (() => void)[] = [];
  /** The number of event-loop iterations that have begun. */
  iterations = 0;

  now(): number {
    return this.#now;
  }

  timer(delayMs: number, fire: () => void): Cancel {
    const timer = { at: this.#now + delayMs, fire };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  /** The number of timers that have neither fired nor been cancelled. */
  get timers(): number {
    return this.#timers.length;
  }

  defer(task: () => void): void {
    this.#tasks.push(task);
  }

  next(): Promise<void> {
    return new Promise((resolve) => this.defer(resolve));
  }

  /** Runs the deferred tasks, and the tasks that they defer. */
  async runDeferred(): Promise<void> {
    await microtasks();
    while (this.#tasks.length > 0) {
      const tasks = this.#tasks;
      this.#tasks = [];
      this.iterations++;
      for (const task of tasks) task();
      await microtasks();
    }
  }

  /** Advances the time until `promise` is settled. */
  async until<Result>(promise: Promise<Result>): Promise<Result> {
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
    };
    promise.then(settle, settle);
    for (let round = 0; round < 200_000 && !isSettled; round++) await this.advance(1);
    if (!isSettled) throw new Error("the promise is not settled");
    return promise;
  }

  /** Advances the clock without running anything, as if the process was suspended. */
  stall(ms: number): void {
    this.#now += ms;
  }

  async advance(ms: number): Promise<void> {
    const end = this.#now + ms;
    for (;;) {
      await this.runDeferred();
      const due = this.#timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at)[0];
      if (due === undefined) break;
      this.#timers = this.#timers.filter((timer) => timer !== due);
      this.#now = Math.max(this.#now, due.at);
      this.iterations++;
      due.fire();
    }
    this.#now = end;
    await this.runDeferred();
  }
}

async function microtasks(): Promise<void> {
  for (let round = 0; round < 30; round++) await Promise.resolve();
}
