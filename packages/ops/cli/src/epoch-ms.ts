/** Returns a time with an offset in ms since 1970; `undefined` if invalid, like 30 February. */
export function epochMsOf(text: string): number | undefined {
  try {
    // RFC 3339 allows any number of fractional digits, and Temporal only nine.
    return Temporal.Instant.from(text.replace(/(?<=\.\d{9})\d+/, "")).epochMilliseconds;
  } catch {
    return undefined;
  }
}
