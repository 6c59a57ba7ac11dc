export type MemoryPool =
  | "idleConnections"
  | "users"
  | "anonymous"
  | "incompleteRequests"
  | "unreadResponses"
  | "largeRequests"
  | "queuedRequests"
  | "runningRequests"
  | "readResults"
  | "writeResults"
  | "watches"
  | "pendingWrites"
  | "uncommittedEntries"
  | "entriesInFlight"
  | "logCache"
  | "appliedWrite"
  | "keyIndex"
  | "overlay"
  | "recentRows"
  | "deadBuffers";

export interface MemoryShare {
  /** The largest part of the memory for data that the pool may hold. */
  readonly share: number;
  /** If set, the share grows with the budget, and reaches this value at 1 GiB for data. */
  readonly ampleShare?: number;
  /** Set if a node with 1 GiB for data has no such pool. */
  readonly isForSmallBudgets?: true;
  /** Each byte of this pool also counts in one of those, so it adds nothing to the total. */
  readonly within?: readonly MemoryPool[];
}

// A reservation of a connection counts in the pool for its kind of client too.
const CLIENTS: readonly MemoryPool[] = ["users", "anonymous"];

/**
 * How a node divides its memory for data. The shares are ceilings, not reservations, and add up to
 * more than 1 (decision 79).
 */
export const MEMORY_SHARES: Readonly<Record<MemoryPool, MemoryShare>> = {
  // The client port.
  idleConnections: { share: 1 / 4 },
  users: { share: 1 / 2 },
  anonymous: { share: 1 / 16 },
  incompleteRequests: { share: 1 / 4, within: CLIENTS },
  unreadResponses: { share: 1 / 4, within: CLIENTS },
  largeRequests: { share: 1 / 64, isForSmallBudgets: true },

  // The services.
  queuedRequests: { share: 1 / 16 },
  /** For each keyspace. */
  runningRequests: { share: 1 / 64 },
  readResults: { share: 1 / 8 },
  writeResults: { share: 1 / 8 },
  watches: { share: 1 / 8 },

  // The log.
  pendingWrites: { share: 1 / 16 },
  uncommittedEntries: { share: 1 / 4 },
  /** For each follower of each keyspace that the node leads. */
  entriesInFlight: { share: 1 / 64 },
  logCache: { share: 1 / 64 },

  // The state.
  /** Applies up to four times: to two large writes, to leases and to sessions (decision 81). */
  appliedWrite: { share: 1 / 8, ampleShare: 1 / 2 },
  keyIndex: { share: 1 / 16, ampleShare: 1 / 4 },
  overlay: { share: 1 / 16 },
  recentRows: { share: 1 / 32 },

  // The process.
  deadBuffers: { share: 3 / 16, isForSmallBudgets: true },
};
