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
