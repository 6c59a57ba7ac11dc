import type { Millis } from "@holdfast/base";
import { EventQueue, type PlannedEvent } from "./event-queue.ts";

/** Simulated time. It advances from one event to the next. */
export class Timeline {
  readonly #queue = new EventQueue();
  #now: Millis = 0;
  #events = 0;

  get now(): Millis {
    return this.#now;
  }

  /** The number of events so far. */
  get events(): number {
    return this.#events;
  }

  at(time: Millis, run: () => void): PlannedEvent {
    return this.#queue.plan(Math.max(time, this.#now), run);
  }

  after(delay: Millis, run: () => void): PlannedEvent {
    return this.#queue.plan(this.#now + Math.max(0, delay), run);
  }

  /** Resolves after the delay. */
  pause(delay: Millis): Promise<void> {
    return new Promise((resume) => {
      this.after(delay, resume);
    });
  }

  /** Runs events until `isOver` or until `end`, and all promise callbacks between two events. */
  runSettling(
    end: Millis,
    settle: (then: () => void) => void,
    isOver: () => boolean = () => false,
  ): Promise<void> {
    const isPast = this.#markEnd(end);
    return new Promise((resolve, reject) => {
      const goOn = (): void => {
        try {
          if (isPast() || isOver() || !this.#step()) resolve();
          else settle(goOn);
        } catch (error) {
          reject(error);
        }
      };
      goOn();
    });
  }

  #markEnd(end: Millis): () => boolean {
    let reached = false;
    this.at(end, () => {
      reached = true;
    });
    return () => reached;
  }

  /** Runs the next event. Returns false if there is none. */
  #step(): boolean {
    const event = this.#queue.next();
    if (event === undefined) return false;
    this.#now = event.at;
    this.#events++;
    event.run();
    return true;
  }
}
