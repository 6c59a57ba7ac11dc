const BYTE_UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];
/** {@link ago} counts seconds and minutes up to this age. */
export const AGO_MS_MAX = 3_600_000;

/** Formats a size, such as `1.5 MiB`. */
export function byteCount(bytes: number): string {
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const value = bytes / 1024 ** power;
  return `${power === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${BYTE_UNITS[power]}`;
}

/** Formats a rate or a count, such as `12,500`. */
export function number(value: number): string {
  const digits = value >= 100 || Number.isInteger(value) ? 0 : 1;
  return value.toLocaleString("en", { maximumFractionDigits: digits });
}

/** Formats a duration in ms, such as `0.8 ms` or `1.2 s`. */
export function duration(ms: number): string {
  if (ms === 0) return "0";
  if (ms >= 1_000) return `${number(ms / 1_000)} s`;
  return `${ms >= 10 ? Math.round(ms) : ms.toFixed(1)} ms`;
}

/** Formats a number with its noun, such as `2 nodes`. */
export function countOf(count: number, noun: string): string {
  return `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** Formats a list, such as `n1, n2 or n3`. */
export function alternatives(names: readonly string[]): string {
  const last = names.at(-1) ?? "";
  return names.length < 2 ? last : `${names.slice(0, -1).join(", ")} or ${last}`;
}

export function timeOfDay(ms: number): string {
  return new Date(ms).toLocaleTimeString([], { hour12: false });
}

/** Formats the time since a moment, such as `5 s ago`; a moment of another day as its date. */
export function ago(ms: number): string {
  const seconds = Math.max(0, Math.floor((Date.now() - ms) / 1_000));
  if (seconds < 60) return `${seconds} s ago`;
  if (seconds * 1_000 < AGO_MS_MAX) return `${Math.floor(seconds / 60)} min ago`;
  return seconds < 86_400 ? `at ${timeOfDay(ms)}` : `on ${new Date(ms).toLocaleDateString()}`;
}
