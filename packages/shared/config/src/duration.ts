const UNIT_MS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
};

/** Parses a duration in Go's format, such as `1h30m`; `undefined` for anything else. */
export function durationMs(text: string): number | undefined {
  if (!/^(\d{1,9}(\.\d{1,3})?([nuµm]s|s|m|h))+$/.test(text)) return undefined;
  let sum = 0;
  for (const [, digits, unit = ""] of text.matchAll(/([\d.]+)([nuµm]s|s|m|h)/g)) {
    sum += Number(digits) * (UNIT_MS[unit] ?? Number.NaN);
  }
  // 0 often means "off", so a short time must not become 0.
  return sum > 0 ? Math.max(1, Math.round(sum)) : 0;
}
