import { HoldfastError } from "@holdfast/base";
import type { Timeline } from "./timeline.ts";

const PAUSE_MS = 100;

/** Requests that are repeated until they succeed. */
export class Retries {
  readonly #timeline: Timeline;
  readonly #failed: (failure: unknown) => void;
  readonly #open = new Set<string>();

  constructor(timeline: Timeline, failed: (failure: unknown) => void) {
    this.#timeline = timeline;
    this.#failed = failed;
  }

  /** Requests that have not succeeded yet. */
  get open(): readonly string[] {
    return [...this.#open];
  }

  /** Repeats the request as long as it fails with a HoldfastError that is not a violation. */
  add(name: string, request: () => Promise<unknown>): void {
    this.#open.add(name);
    this.#untilDone(request).then(() => this.#open.delete(name), this.#failed);
  }

  async #untilDone(request: () => Promise<unknown>): Promise<void> {
    for (;;) {
      try {
        await request();
        return;
      } catch (error) {
        if (!(error instanceof HoldfastError) || error.code === "VIOLATION") throw error;
        await new Promise<void>((resume) => {
          this.#timeline.after(PAUSE_MS, resume);
        });
      }
    }
  }
}
