import type { Connection } from "../connection/connection.ts";
import type { Prefetch } from "./prefetch.ts";

/** A report of a job's end outlasts a failover, because otherwise the job would run again. */
export const REPORT_OPTIONS = { timeoutMs: 60_000 } as const;

interface Batch {
  readonly tokens: number[];
  /** For each token, 0 if its job has finished. */
  readonly outcomes: PromiseWithResolvers<Uint8Array | undefined>;
}

/**
 * Lets a worker that prefetches report its finished jobs together. A log entry costs as much as
 * thirty jobs in it, and such a worker has slots to spare while its last report is in flight.
 */
export class FinishBatches {
  readonly #connection: Connection;
  readonly #queue: Uint8Array;
  readonly #prefetch: Pick<Prefetch, "isActive" | "slots">;
  #batch: Batch | undefined;
  #inFlight = 0;

  constructor(
    connection: Connection,
    queue: Uint8Array,
    prefetch: Pick<Prefetch, "isActive" | "slots">,
  ) {
    this.#connection = connection;
    this.#queue = queue;
    this.#prefetch = prefetch;
  }

  /** Resolves with whether the job has finished. Otherwise the caller must report it alone. */
  finish(token: number): Promise<boolean> | undefined {
    if (!this.#prefetch.isActive) return undefined;
    if (this.#batch === undefined) {
      this.#batch = { tokens: [], outcomes: Promise.withResolvers() };
      this.#flushSoon();
    }
    const { tokens, outcomes } = this.#batch;
    const at = tokens.push(token) - 1;
    if (2 * tokens.length >= this.#prefetch.slots) this.#flush();
    return outcomes.promise.then((lost) => lost?.[at] === 0);
  }

  /** No timer delays a report, because the cluster may be waiting for it to assign further jobs. */
  #flushSoon(): void {
    void this.#connection.eventLoop.next().then(() => {
      if (this.#inFlight === 0) this.#flush();
    });
  }

  #flush(): void {
    if (this.#batch === undefined) return;
    const { tokens, outcomes } = this.#batch;
    this.#batch = undefined;
    this.#inFlight++;
    const operation = {
      kind: "queue",
      queue: this.#queue,
      change: { action: "finish", tokens },
    } as const;
    void this.#connection
      .writeUntraced(operation, REPORT_OPTIONS)
      .then(
        (result) => outcomes.resolve(result.kind === "queue" ? result.cursor : undefined),
        () => outcomes.resolve(undefined),
      )
      .then(() => {
        this.#inFlight--;
        this.#flushSoon();
      });
  }
}
