const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

/** Formats a size, such as `20 B` or `1.5 MiB`. */
export function byteCount(bytes: number): string {
  let amount = bytes;
  let unit = 0;
  while (amount >= 1024 && unit < UNITS.length - 1) {
    amount /= 1024;
    unit++;
  }
  return `${unit === 0 ? amount : amount.toFixed(1)} ${UNITS[unit]}`;
}

/** How far a transfer has come. */
export interface TransferProgress {
  readonly bytes: number;
  /** May be an estimate. Absent if unknown. */
  readonly totalBytes?: number | undefined;
  /** Absent until it has been measured. */
  readonly bytesPerSecond?: number | undefined;
  /** Set if it does not fit: the receiver needs at least this much more disk space. */
  readonly missingBytes?: number | undefined;
}

/**
 * Formats the progress of a transfer, such as `412.0 MiB of 1.1 GiB, 160.0 MiB/s, 5 s left`. Omits
 * what is unknown, and a total that the transfer has exceeded.
 */
export function transferText(progress: TransferProgress): string {
  const { bytes, totalBytes = 0, bytesPerSecond, missingBytes } = progress;
  if (missingBytes !== undefined) {
    const what = totalBytes > 0 ? byteCount(totalBytes) : "it";
    return `${what} does not fit: at least ${byteCount(missingBytes)} more disk space is required`;
  }
  const hasTotal = totalBytes > 0 && totalBytes >= bytes;
  const parts = [hasTotal ? `${byteCount(bytes)} of ${byteCount(totalBytes)}` : byteCount(bytes)];
  if (bytesPerSecond !== undefined) {
    const rate = Math.round(bytesPerSecond);
    parts.push(`${byteCount(rate)}/s`);
    if (rate > 0 && totalBytes > bytes)
      parts.push(`${roundedUpTime((totalBytes - bytes) / rate)} left`);
  }
  return parts.join(", ");
}

/** Formats seconds as `5 s`, `2 min 5 s` or `1 h 2 min`. */
export function roundedUpTime(exactSeconds: number): string {
  const seconds = Math.ceil(exactSeconds);
  if (seconds < 60) return `${seconds} s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  const minutes = Math.ceil(seconds / 60);
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Formats a number with its noun, such as `1 node` or `3 nodes`. */
export function countOf(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}

/** Formats a list, such as `a, b or c`. British English has no comma before the last item. */
export function alternatives(names: readonly string[]): string {
  return new Intl.ListFormat("en-GB", { type: "disjunction" }).format(names);
}

/** Quotes text as one word for a POSIX shell, in a command that a message suggests. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
