import type { Millis } from "@holdfast/protocol/runtime";
import type { Connection } from "../connection/connection.ts";
import { HandlerSlices } from "./handler-slices.ts";

interface OpenWorker {
  close(options: { readonly timeoutMs: Millis }): Promise<void>;
}

/** The workers of a client, from their start until they have closed. */
export class ClientWorkers {
  readonly open: Set<OpenWorker> = new Set();
  readonly slices: HandlerSlices;
  #lastSuspect: Promise<void> = Promise.resolve();

  constructor({ deps, eventLoop }: Connection) {
    this.slices = new HandlerSlices(deps.clock, eventLoop);
  }

  /** Runs the suspects of all workers one after the other. `run` must not reject. */
  readonly exclusively = (run: () => Promise<void>): Promise<void> => {
    this.#lastSuspect = this.#lastSuspect.then(run);
    return this.#lastSuspect;
  };

  /** Closes all workers. Returns a promise of their end, unless there are none. */
  close(timeoutMs: Millis): Promise<unknown> | undefined {
    if (this.open.size === 0) return undefined;
    return Promise.all(Array.from(this.open, (worker) => worker.close({ timeoutMs })));
  }
}
