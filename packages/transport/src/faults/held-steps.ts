import type { Cancel, Clock, Millis, Random } from "@holdfast/base";

/** A fault in one direction of a link. */
export interface DirectionFault {
  /** Holds everything back until the fault ends, like a firewall that drops packets. */
  readonly blocked?: boolean | undefined;
  /** Delays everything, in ms. */
  readonly delayMs?: number | undefined;
  /** Adds a random delay of up to this time, in ms. The order stays the same, as with TCP. */
  readonly jitterMs?: number | undefined;
}

interface Step {
  dueAt: Millis;
  run(): void;
}

/**
 * One direction of a connection: its steps, such as the delivery of a chunk, run in order, delayed
 * as the fault requires.
 */
export class HeldSteps {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #fault: () => DirectionFault | undefined;
  readonly #steps: Step[] = [];
  #cancel: Cancel | undefined;
  #isRunning = false;

  constructor(clock: Clock, random: Random, fault: () => DirectionFault | undefined) {
    this.#clock = clock;
    this.#random = random;
    this.#fault = fault;
  }

  get isBlocked(): boolean {
    return this.#fault()?.blocked === true;
  }

  add(run: () => void): void {
    const previous = this.#steps.at(-1)?.dueAt ?? 0;
    this.#steps.push({ dueAt: Math.max(previous, this.#dueAt()), run });
    this.#runDue();
  }

  faultChanged(): void {
    // Reschedule pending steps, because their delay may have been removed.
    const latest = this.#dueAt();
    for (const step of this.#steps) step.dueAt = Math.min(step.dueAt, latest);
    this.#runDue();
  }

  #dueAt(): Millis {
    const { delayMs = 0, jitterMs = 0 } = this.#fault() ?? {};
    return this.#clock.now() + delayMs + (jitterMs * this.#random.uint32()) / 2 ** 32;
  }

  #runDue(): void {
    // A step may add others.
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#cancel?.();
    this.#cancel = undefined;
    for (let next = this.#steps[0]; next !== undefined && !this.isBlocked; next = this.#steps[0]) {
      const leftMs = next.dueAt - this.#clock.now();
      if (leftMs > 0) {
        this.#cancel = this.#clock.timer(leftMs, () => this.#runDue());
        break;
      }
      this.#steps.shift();
      next.run();
    }
    this.#isRunning = false;
  }
}
