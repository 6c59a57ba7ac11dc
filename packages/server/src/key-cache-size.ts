import { totalmem } from "node:os";

/** The key cache gets at most this share of the node's memory, so that a small container does not run out of it. */
export const KEY_CACHE_SHARE_MAX = 0.25;

/** The limit of the key cache for the value of `limits.keyCacheBytes`. */
export function keyCacheBytesMax(configured: number, memoryBytes: number = nodeMemory()): number {
  return Math.min(configured, Math.floor(KEY_CACHE_SHARE_MAX * memoryBytes));
}

/** Without a limit, `constrainedMemory` returns 0, `undefined` or a huge number, depending on the system. */
function nodeMemory(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}
