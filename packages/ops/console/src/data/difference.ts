/**
 * How a text changed: the part that was removed or added, with a little of the unchanged text
 * around it.
 */
export interface Difference {
  readonly before: string;
  readonly removed: string;
  readonly added: string;
  readonly after: string;
}

const CONTEXT_MAX = 60;

/** Finds the one part that differs between two texts. */
export function differenceOf(from: string, to: string): Difference {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  while (start < shorter && from[start] === to[start]) start++;
  let end = 0;
  while (end < shorter - start && from.at(-1 - end) === to.at(-1 - end)) end++;
  const before = to.slice(0, start);
  const after = to.slice(to.length - end);
  return {
    before: before.length > CONTEXT_MAX ? `…${before.slice(-CONTEXT_MAX)}` : before,
    removed: from.slice(start, from.length - end),
    added: to.slice(start, to.length - end),
    after: after.length > CONTEXT_MAX ? `${after.slice(0, CONTEXT_MAX)}…` : after,
  };
}
