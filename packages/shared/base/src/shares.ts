/** Lease grants depend on this number, so changing it needs a new feature level. */
const HELD_BACK = 1 / 8;

/**
 * How much of a pool one consumer may hold: 7/8 of what the others leave. The largest consumer
 * always hits its limit first, and leaves room for the rest (dynamic thresholds, Choudhury and
 * Hahne, 1998).
 */
export function dynamicShare(pool: number, usedByOthers: number): number {
  return Math.ceil((1 - HELD_BACK) * Math.max(0, pool - usedByOthers));
}

/**
 * The {@link dynamicShare} of one keyspace on a node, but at least 1/8 of an equal split. A lone
 * keyspace gets the whole pool.
 */
export function keyspaceShare(pool: number, usedByOthers: number, keyspaces: number): number {
  if (keyspaces <= 1) return pool;
  return Math.max(dynamicShare(pool, usedByOthers), Math.ceil((HELD_BACK * pool) / keyspaces));
}
