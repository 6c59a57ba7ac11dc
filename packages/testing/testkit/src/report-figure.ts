/**
 * Prints a speed or memory figure with its limit, and PASS or MISS. The figure varies with the
 * machine, so a miss fails no test. It fails `npm run bench -- limits`, which reads these lines.
 */
export function reportFigure(
  what: string,
  figure: number,
  limit: { readonly below: number } | { readonly above: number },
): void {
  const [isMet, bound] =
    "below" in limit
      ? [figure < limit.below, `< ${limit.below}`]
      : [figure > limit.above, `> ${limit.above}`];
  // biome-ignore lint/suspicious/noConsole: Vitest passes only the console to its reporters.
  console.log(`${isMet ? "PASS" : "MISS"} ${what}: ${Number(figure.toFixed(2))} (${bound})`);
}
