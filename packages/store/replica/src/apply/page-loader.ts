import { type Cancel, type Clock, corruptionIn, type Millis } from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
import type { Reader } from "./reader.ts";

/**
 * While loads displace other pages, the pause after a load is this many times as long as the load.
 */
const REST_FACTOR = 20;
const REST_MS_MAX: Millis = 1_000;
/** The pause after a load that could not run, in ms. */
const RETRY_MS: Millis = 20;

/**
 * Loads the pages that the key index requests, one at a time, in the background. Nothing waits for
 * a load (decision 52).
 */
export class PageLoader {
  readonly #machine: StateMachine;
  readonly #reader: Reader;
  readonly #clock: Clock;
  readonly #fail: (failure: unknown) => void;
  /** Set from the request of a load until the pause after the last one has ended. */
  #timer: Cancel | undefined;
  #loading: Promise<void> | undefined;
  #isStopped = false;

  /** @param fail Called if a load finds corruption. */
  constructor(
    machine: StateMachine,
    reader: Reader,
    clock: Clock,
    fail: (failure: unknown) => void,
  ) {
    this.#machine = machine;
    this.#reader = reader;
    this.#clock = clock;
    this.#fail = fail;
    machine.keyIndex.onRequest(() => {
      if (this.#timer === undefined) this.#loadAfter(0);
    });
  }

  /** Resolves when the current load has ended. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.();
    await this.#loading;
  }

  #loadAfter(delayMs: Millis): void {
    if (this.#isStopped) return;
    this.#timer = this.#clock.timer(delayMs, () => {
      if (this.#machine.keyIndex.hasRequests) this.#loading = this.#load();
      else this.#timer = undefined;
    });
  }

  async #load(): Promise<void> {
    const { keyIndex } = this.#machine;
    const since = this.#clock.now();
    const { evictions } = keyIndex;
    try {
      const hasRun = await this.#reader.read(() => keyIndex.loadNext(this.#machine.revision));
      const restMs = keyIndex.evictions > evictions ? REST_FACTOR * (this.#clock.now() - since) : 0;
      this.#loadAfter(hasRun ? Math.min(restMs, REST_MS_MAX) : RETRY_MS);
    } catch (error) {
      // A read also fails if too many run, or if writes need the memory of its view.
      if (corruptionIn(error) === undefined) this.#loadAfter(RETRY_MS);
      else this.#fail(error);
    }
  }
}
