import { keyspaceShare } from "@holdfast/base";
import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { ITEM_BYTES, LEASES_MAX, SESSIONS_MAX } from "@holdfast/state-machine";
import { LONG_KEY_SHARE } from "../disk-space/state-size.ts";

/** The number of maximum-size writes that a node has memory for. */
export const LARGEST_WRITES = 2;

/** The memory that a replica holds and cannot evict. */
export interface Holdings {
  readonly leases: number;
  readonly sessions: number;
  readonly longKeyBytes: number;
  /** From its replicated limits; 0 before feature level 4. */
  readonly poolBytes: number;
}

export function totalOf(all: readonly Holdings[], kind: keyof Holdings): number {
  return all.reduce((sum, holdings) => sum + holdings[kind], 0);
}

/**
 * The limits that a node can offer one of its replicas (decision 81). `items` is an equal split,
 * which is the whole limit before feature level 4, and the burst allowance from then on.
 *
 * @param poolBytes see `ReplicaOptions.writeBytesMax`
 * @param others the node's other open replicas
 * @param replicas the number of its replicas, including those that are not open yet
 */
export function offerOf(
  poolBytes: number,
  others: readonly Holdings[],
  replicas: number = others.length + 1,
): KeyspaceLimits {
  const pool = Math.floor(poolBytes / ITEM_BYTES);
  // The long-key limit derives from `revisionBytes`, so the others' long keys reduce it.
  const idleBytes = poolBytes - totalOf(others, "longKeyBytes") / LONG_KEY_SHARE;
  const guaranteedBytes = poolBytes * Math.min(1, LARGEST_WRITES / replicas);
  return {
    revisionBytes: Math.floor(Math.max(idleBytes, guaranteedBytes)),
    items: Math.min(LEASES_MAX, Math.floor(pool / replicas)),
    shares: {
      poolBytes,
      leases: Math.min(LEASES_MAX, keyspaceShare(pool, totalOf(others, "leases"), replicas)),
      sessions: Math.min(SESSIONS_MAX, keyspaceShare(pool, totalOf(others, "sessions"), replicas)),
    },
  };
}

/** The minimum of each limit. The result has shares only if both arguments do. */
export function lowerOf(a: KeyspaceLimits, b: KeyspaceLimits): KeyspaceLimits {
  return {
    revisionBytes: Math.min(a.revisionBytes, b.revisionBytes),
    items: Math.min(a.items, b.items),
    shares: a.shares &&
      b.shares && {
        poolBytes: Math.min(a.shares.poolBytes, b.shares.poolBytes),
        leases: Math.min(a.shares.leases, b.shares.leases),
        sessions: Math.min(a.shares.sessions, b.shares.sessions),
      },
  };
}
