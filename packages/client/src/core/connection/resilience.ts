import type { Millis } from "@holdfast/protocol/runtime";

/**
 * The state of a circuit breaker. A half-open one lets the next request through, to see whether it
 * succeeds.
 */
export type BreakerState = "closed" | "open" | "half-open";

/** How the client currently protects itself and the cluster. */
export interface Resilience {
  readonly cluster: {
    /**
     * While it is open, calls that need a quorum fail fast, unless they have an explicit
     * timeout.
     */
    readonly breaker: "closed" | "open";
    /** Why it is open. */
    readonly reason: string | undefined;
  };
  readonly nodes: readonly NodeResilience[];
  /**
   * What the connected node rejects: 0 nothing, 1 background calls, 2 calls, 3 writes, 4 everything
   * except serializable reads. `undefined` without a connection.
   */
  readonly degradationLevel: number | undefined;
}

export interface NodeResilience {
  readonly address: string;
  /** Open while the node is unreachable, slow or degraded. The client then uses other nodes. */
  readonly breaker: BreakerState;
  /**
   * The number of serializable reads that it has served, after the client has connected to all
   * nodes for them.
   */
  readonly reads: number;
  /**
   * The average latency of its latest serializable reads, in ms; `undefined` if this client has
   * not measured it.
   */
  readonly readMs: Millis | undefined;
}
