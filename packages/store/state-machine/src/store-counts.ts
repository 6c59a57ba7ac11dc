/** The writes that a state machine has applied since it opened. No result depends on them. */
export interface WriteCounts {
  puts: number;
  /** As in etcd, a range counts once, even an empty one, and so does each key of a lease. */
  deletes: number;
  /** As in etcd, only writes with several operations count, such as the end of a larger lease. */
  txns: number;
}

/** The figures of a store for its metrics. */
export interface StoreCounts extends Readonly<WriteCounts> {
  /** The keys that exist now. */
  readonly keys: number;
  /** The versions that the garbage collection has removed since the state machine opened. */
  readonly compactedVersions: number;
}
