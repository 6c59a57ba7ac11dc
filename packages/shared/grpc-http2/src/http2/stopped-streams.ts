import type { ConnectionBudget } from "../limits/connection-budget.ts";

/** Maximum number of streams that the server ended early and whose further DATA it ignores. */
const STOPPED_STREAMS_MAX = 1_024;

/** The streams that the server ended before the client had sent the whole request. */
export class StoppedStreams {
  readonly #budget: ConnectionBudget;
  /** The bytes that may still be in progress, by the id of the stream. */
  readonly #windows = new Map<number, number>();

  constructor(budget: ConnectionBudget) {
    this.#budget = budget;
  }

  add(streamId: number, windowBytes: number): void {
    if (this.#windows.set(streamId, windowBytes).size <= STOPPED_STREAMS_MAX) return;
    const [oldest = 0] = this.#windows.keys();
    this.delete(oldest);
  }

  delete(streamId: number): void {
    this.#windows.delete(streamId);
  }

  /** Counts DATA of a closed stream. Returns false if the stream is not one of these. */
  ignore(streamId: number, bytes: number, ends: boolean): boolean {
    const window = this.#windows.get(streamId);
    if (window === undefined) return false;
    if (bytes > window) this.#budget.waste(bytes);
    if (ends) this.delete(streamId);
    else this.#windows.set(streamId, window - bytes);
    return true;
  }
}
