import { textIfReadable } from "./memory-limit.ts";

/** The most file descriptors for each use that grows with the load or the data. */
export interface DescriptorShares {
  /** Connections on each port. */
  readonly client: number;
  readonly peer: number;
  readonly metrics: number;
  /** Files that stay open between reads. */
  readonly tables: number;
  readonly valueFiles: number;
}

const SHARE_MAX = 256;
/** Below this limit, the fixed needs of a node with many keyspaces are a large part of it. */
const LOW_LIMIT = 4_096;

/**
 * Divides `ulimit -n`. The remainder is reserved for the WAL, LevelDB, outgoing connections and
 * Node.js itself. A share can be infinite.
 */
export function descriptorShares(limit: number = openFilesLimit()): DescriptorShares {
  const part = (divisor: number): number => Math.floor(limit / divisor);
  return {
    client: part(limit < LOW_LIMIT ? 4 : 2),
    peer: Math.min(SHARE_MAX, part(8)),
    metrics: Math.min(SHARE_MAX, part(32)),
    tables: Math.min(SHARE_MAX, part(32)),
    valueFiles: part(16),
  };
}

/**
 * Returns `ulimit -n` of this process, which Node.js raises to the hard limit; infinity if there is
 * no limit or it is unknown.
 */
export function openFilesLimit(limits: string = textIfReadable("/proc/self/limits")): number {
  const soft = /^Max open files\s+(\d+)/m.exec(limits)?.[1];
  return soft === undefined ? Number.POSITIVE_INFINITY : Number(soft);
}
