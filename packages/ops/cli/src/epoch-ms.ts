/** Returns a time with an offset in ms since 1970; `undefined` if invalid, like 30 February. */
export function epochMsOf(text: string): number | undefined {
  try {
    return Temporal.Instant.from(text).epochMilliseconds;
  } catch {
    return undefined;
  }
}
