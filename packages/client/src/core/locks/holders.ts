import { closedError } from "../base/request-error.ts";
import type { RunningFunction } from "../functions/running-function.ts";
import type { Lease } from "../leases/lease.ts";

/** A client's `withLock` and `lead` functions, from their start until their release. */
export class Holders {
  readonly #stop = new AbortController();
  readonly #open = new Map<RunningFunction, Lease>();
  #emptied: PromiseWithResolvers<void> | undefined;

  /** Fires when the client begins to close. */
  get stopped(): AbortSignal {
    return this.#stop.signal;
  }

  add(running: RunningFunction, lease: Lease): void {
    this.#open.set(running, lease);
  }

  delete(running: RunningFunction): void {
    this.#open.delete(running);
    if (this.#open.size > 0) return;
    this.#emptied?.resolve();
    this.#emptied = undefined;
  }

  /** Asks the functions to stop. Returns a promise of their end, unless there are none. */
  stop(): Promise<void> | undefined {
    if (!this.stopped.aborted) this.#stop.abort(closedError("not-applied"));
    if (this.#open.size === 0) return undefined;
    this.#emptied ??= Promise.withResolvers();
    return this.#emptied.promise;
  }

  /** Lets the locks of running functions expire, because a release would admit a second holder. */
  abandon(): void {
    for (const [{ phase }, lease] of this.#open)
      if (phase === "running") lease.abandon("the client was closed before the function returned");
  }
}
