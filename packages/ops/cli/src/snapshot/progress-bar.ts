import { Presets, SingleBar } from "cli-progress";
import type { Terminal } from "../terminal.ts";

/** Shows the progress of a long operation in a terminal. */
export interface ProgressBar {
  /** Both numbers are bytes, unless the bar has another unit. */
  update(done: number, total: number): void;
  /** Idempotent. */
  stop(): void;
}

const UNITS: { readonly MiB: number; readonly keys: number } = { MiB: 1024 * 1024, keys: 1 };

/** Writes to standard error. If standard output is not a terminal, it writes nothing. */
export function progressBar(
  { err, isInteractive }: Terminal,
  title: string,
  unit: keyof typeof UNITS = "MiB",
): ProgressBar {
  if (!isInteractive) return { update: () => undefined, stop: () => undefined };
  const bar = new SingleBar(
    {
      stream: err,
      format: `${title} {bar} {percentage}%, {value} of {total} ${unit}`,
      clearOnComplete: true,
      hideCursor: true,
    },
    Presets.shades_grey,
  );
  bar.start(1, 0);
  return {
    update: (done, total) => {
      bar.setTotal(Math.max(1, Math.ceil(total / UNITS[unit])));
      bar.update(Math.ceil(done / UNITS[unit]));
    },
    stop: () => bar.stop(),
  };
}
