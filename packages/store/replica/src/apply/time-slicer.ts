import type { Clock, EventLoop, Millis } from "@holdfast/base";

/**
 * Limits how long one kind of work blocks the event loop: all its tasks together get `sliceMs` of
 * each iteration, in the order of their requests (decision 4). The limit is a time and not a number
 * of steps, because a single step may take long.
 */
export class TimeSlicer {
  readonly #clock: Clock;
  readonly #eventLoop: EventLoop;
  readonly #sliceMs: Millis;
  readonly #busy: Set<TimeSlicer>;
  /** Callbacks of the work that waits for its next slice. */
  readonly #waiting = new Set<() => void>();
  /** When the slice of this iteration ends; `undefined` if it has not begun. */
  #end: Millis | undefined;
  #isScheduled = false;

  /**
   * @param busy The slices of all replicas in which this kind of work waits. They divide `sliceMs`
   * equally.
   */
  constructor(
    clock: Clock,
    eventLoop: EventLoop,
    sliceMs: Millis,
    busy: Set<TimeSlicer> = new Set(),
  ) {
    this.#busy = busy;
    this.#clock = clock;
    this.#eventLoop = eventLoop;
    this.#sliceMs = sliceMs;
  }

  get waitingCount(): number {
    return this.#waiting.size;
  }

  /**
   * Returns whether the slice of this iteration is used up. The first check in an iteration starts
   * the slice.
   */
  shouldYield(): boolean {
    const now = this.#clock.now();
    if (this.#end === undefined) {
      this.#end = now + this.lengthMs(now) / Math.max(1, this.#busy.size);
      this.#schedule();
    }
    return now >= this.#end;
  }

  /** Resolves when all earlier callers have resumed, in an iteration whose slice is not used up. */
  next(): Promise<void> {
    this.#busy.add(this);
    this.#schedule();
    return new Promise((resume) => this.#waiting.add(resume));
  }

  /** The length of the slice that begins now. */
  protected lengthMs(_now: Millis): Millis {
    return this.#sliceMs;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    void this.#eventLoop.next().then(() => this.#nextIteration());
  }

  async #nextIteration(): Promise<void> {
    this.#isScheduled = false;
    this.#end = undefined;
    for (const resume of this.#waiting) {
      if (this.shouldYield()) break;
      this.#waiting.delete(resume);
      resume();
      // Let the resumed work run until it waits again.
      await undefined;
    }
    if (this.#waiting.size > 0) this.#schedule();
    else this.#busy.delete(this);
  }
}

/** The shortest slice of {@link YieldingTimeSlicer}, as a share of the longest. */
const YIELDING_SHARE = 0.1;
/** Beside other work, long reads get this share of its time. */
const BUSY_SHARE = 0.25;

/**
 * Slices for long reads. A write passes through several event-loop iterations, and would wait for
 * a whole slice in each. So these slices are short. They grow with the time that other work takes,
 * so that a busy node does not starve long reads.
 */
export class YieldingTimeSlicer extends TimeSlicer {
  #yieldedAt: Millis = 0;
  readonly #clock: Clock;

  constructor(clock: Clock, eventLoop: EventLoop, sliceMs: Millis, busy?: Set<TimeSlicer>) {
    super(clock, eventLoop, sliceMs, busy);
    this.#clock = clock;
  }

  override next(): Promise<void> {
    this.#yieldedAt = this.#clock.now();
    return super.next();
  }

  protected override lengthMs(now: Millis): Millis {
    const longestMs = super.lengthMs(now);
    const otherWorkMs = this.waitingCount > 0 ? now - this.#yieldedAt : 0;
    return Math.min(longestMs, Math.max(YIELDING_SHARE * longestMs, BUSY_SHARE * otherWorkMs));
  }
}
