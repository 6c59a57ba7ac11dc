import type { Cancel, Millis } from "@holdfast/protocol/runtime";
import type { Connection } from "../connection/connection.ts";
import type { Prefetch } from "./prefetch.ts";

/** The longest time that the end of a job waits for others, in ms. */
const LINGER_MS: Millis = 20;

/** A report of a job's end outlasts a failover, because otherwise the job would run again. */
export const REPORT_OPTIONS = { timeoutMs: 60_000 } as const;

interface Batch {
  readonly tokens: number[];
  /** For each token, 0 if its job has finished. */
  readonly outcomes: PromiseWithResolvers<Uint8Array | undefined>;
  readonly cancel: Cancel;
}

/**
 * Lets a worker that prefetches report its finished jobs together. A log entry costs as much as
 * thirty jobs in it, and such a worker has slots to spare meanwhile.
 */
export class FinishBatches {
  readonly #connection: Connection;
  readonly #queue: Uint8Array;
  readonly #prefetch: Pick<Prefetch, "isActive" | "slots">;
  #batch: Batch | undefined;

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
    this.#batch ??= {
      tokens: [],
      outcomes: Promise.withResolvers(),
      cancel: this.#connection.deps.clock.timer(LINGER_MS, () => this.flush()),
    };
    const { tokens, outcomes } = this.#batch;
    const at = tokens.push(token) - 1;
    if (2 * tokens.length >= this.#prefetch.slots) this.flush();
    return outcomes.promise.then((lost) => lost?.[at] === 0);
  }

  flush(): void {
    if (this.#batch === undefined) return;
    const { tokens, outcomes, cancel } = this.#batch;
    this.#batch = undefined;
    cancel();
    const operation = {
      kind: "queue",
      queue: this.#queue,
      change: { action: "finish", tokens },
    } as const;
    this.#connection.writeUntraced(operation, REPORT_OPTIONS).then(
      (result) => outcomes.resolve(result.kind === "queue" ? result.cursor : undefined),
      () => outcomes.resolve(undefined),
    );
  }
}
