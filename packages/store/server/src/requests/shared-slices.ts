/**
 * The time that all long work of the client port gets in one event-loop iteration, in ms. The last
 * step may exceed it.
 */
const SLICE_MS = 2;
/**
 * The number of waiting tasks that may continue in one iteration, if the slice is long enough for
 * them.
 */
const RESUMED_MAX = 16;

/**
 * Divides the decoding and encoding of large messages into slices (decision 4). All tasks share one
 * slice per event-loop iteration and take turns, so the length of an iteration does not depend on
 * their number.
 */
class SharedSlices {
  readonly #waiting = new Set<() => void>();
  #end = 0;
  #isScheduled = false;

  /** Whether a task must await {@link next} before its next step. */
  get isOver(): boolean {
    return performance.now() >= this.#end;
  }

  /** Resolves in a later iteration, after all earlier callers have had their turn. */
  next(): Promise<void> {
    this.#schedule();
    return new Promise((resume) => this.#waiting.add(resume));
  }

  /** Await this between two steps. */
  pause(): Promise<void> | undefined {
    return this.isOver ? this.next() : undefined;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#end = performance.now() + SLICE_MS;
      this.#resume();
    });
    // Node.js runs all microtasks between two immediates, so each task has paused again before the
    // next one is resumed.
    const others = Math.min(this.#waiting.size, RESUMED_MAX - 1);
    for (let count = 0; count < others; count++) {
      setImmediate(() => {
        if (!this.isOver) this.#resume();
      });
    }
  }

  #resume(): void {
    const [first] = this.#waiting;
    if (first === undefined) return;
    this.#waiting.delete(first);
    first();
    if (this.#waiting.size > 0) this.#schedule();
  }
}

/** There is one instance, because the process has one event loop. */
export const SLICES: SharedSlices = new SharedSlices();
