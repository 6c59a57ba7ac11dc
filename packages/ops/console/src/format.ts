/** {@link ago} counts seconds and minutes up to this age. */
export const AGO_MS_MAX = 3_600_000;

/** Formats a rate or a count, such as `12,500`. */
export function number(value: number): string {
  const digits = value >= 100 || Number.isInteger(value) ? 0 : 1;
  return value.toLocaleString("en", { maximumFractionDigits: digits });
}

export function keyCount(count: number): string {
  return `${number(count)} ${count === 1 ? "key" : "keys"}`;
}

/** Formats a duration in ms, such as `0.8 ms` or `1.2 s`. */
export function duration(ms: number): string {
  if (ms === 0) return "0";
  if (ms >= 1_000) return `${number(ms / 1_000)} s`;
  return `${ms >= 10 ? Math.round(ms) : ms.toFixed(1)} ms`;
}

/** Formats a time in ms that may be long, such as `5 s` or `3 h`. */
export function age(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  if (seconds < 120) return `${seconds} s`;
  return seconds < 7_200
    ? `${Math.floor(seconds / 60)} min`
    : `${number(Math.floor(seconds / 3_600))} h`;
}

export function timeOfDay(ms: number): string {
  return new Date(ms).toLocaleTimeString([], { hour12: false });
}

/** Formats a moment as its time of day, with the date unless it is today. */
export function moment(ms: number): string {
  const date = new Date(ms).toLocaleDateString();
  return date === new Date().toLocaleDateString() ? timeOfDay(ms) : `${date} ${timeOfDay(ms)}`;
}

/** Formats the time since a moment, such as `5 s ago`; a moment of another day as its date. */
export function ago(ms: number): string {
  const seconds = Math.max(0, Math.floor((Date.now() - ms) / 1_000));
  if (seconds < 60) return `${seconds} s ago`;
  if (seconds * 1_000 < AGO_MS_MAX) return `${Math.floor(seconds / 60)} min ago`;
  return seconds < 86_400 ? `at ${timeOfDay(ms)}` : `on ${new Date(ms).toLocaleDateString()}`;
}
