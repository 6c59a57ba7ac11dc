/** How busy a node is. Counters reset when its process starts. */
export interface NodeLoad {
  readonly name: string;
  /** As in Raft, such as `leader` or `follower`. */
  readonly role: string;
  readonly uptimeSeconds: number;
  readonly cpuSeconds: number;
  readonly reads: OperationCounts;
  /** Includes transactions. */
  readonly writes: OperationCounts;
  /** Transactions whose comparisons failed. */
  readonly conflicts: number;
  readonly receivedBytes: number;
  readonly sentBytes: number;
  readonly connections: number;
  readonly watches: number;
  /** Events sent to watches. */
  readonly events: number;
  /** The 99th percentile since the last load request; 0 after the first one. */
  readonly eventLoopDelaySeconds: number;
  /** The keys that clients requested most in the last minute. */
  readonly keys: readonly FrequentKey[];
  /** The same for prefixes that end with a slash. */
  readonly prefixes: readonly FrequentKey[];
  /** The busiest clients of the last 10 seconds, at most 20. */
  readonly clients: readonly FrequentClient[];
}

export interface OperationCounts {
  readonly failed: number;
  /**
   * A latency histogram, with upper bounds of 0.125 ms, 0.25 ms, and so on. The last bucket is
   * unbounded.
   */
  readonly durations: readonly number[];
}

export interface FrequentKey {
  /** At most the first 256 bytes. */
  readonly key: Uint8Array;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
}

/** All connections with the same client name, user and host. The rates are estimates. */
export interface FrequentClient {
  /** The client's `clientName`, which nobody has verified; empty if it has none. */
  readonly name: string;
  /** Empty while authentication is off. */
  readonly user: string;
  /** The IP address, or `embedded` for the application of a standalone embedded store. */
  readonly host: string;
  readonly readsPerSecond: number;
  readonly writesPerSecond: number;
  /** At most three, the busiest first: the client's TCP port, and its reads and writes. */
  readonly connections: readonly { readonly port: number; readonly perSecond: number }[];
}
