/** Formats a number with its noun, such as `1 node` or `3 nodes`. */
export function countOf(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}
