import { transferText } from "@holdfast/base";
import { Presets, SingleBar } from "cli-progress";
import type { Terminal } from "../terminal.ts";

/** Shows the progress of a long operation in one line, which `stop` and disposal erase. */
export interface ProgressBar extends Disposable {
  /** `total` is absent if it is unknown. */
  update(done: number, total?: number): void;
  /** Idempotent. */
  stop(): void;
}

/** An earlier rate would mostly measure the start of the transfer. In ms. */
const RATE_AFTER_MS = 300;

/** Counts keys on standard error. If standard output is not a terminal, it writes nothing. */
export function keyProgress({ err, isInteractive }: Terminal, title: string): ProgressBar {
  if (!isInteractive)
    return { update: () => undefined, stop: () => undefined, [Symbol.dispose]: () => undefined };
  const bar = new SingleBar(
    {
      stream: err,
      format: `${title} {bar} {percentage}%, {value} of {total} keys`,
      clearOnComplete: true,
      hideCursor: true,
    },
    Presets.shades_grey,
  );
  bar.start(1, 0);
  return {
    update: (done, total = done) => {
      bar.setTotal(Math.max(1, total));
      bar.update(done);
    },
    stop: () => bar.stop(),
    [Symbol.dispose]: () => bar.stop(),
  };
}

/**
 * Shows bytes, their average rate and the time remaining on standard error. If that is not a
 * terminal, it writes nothing.
 */
export function transferProgress({ err }: Pick<Terminal, "err">, title: string): ProgressBar {
  let latest: { readonly bytes: number; readonly totalBytes?: number | undefined } = { bytes: 0 };
  let startedAt: number | undefined;
  const format = (): string => {
    const elapsedMs = startedAt === undefined ? 0 : performance.now() - startedAt;
    const bytesPerSecond =
      elapsedMs < RATE_AFTER_MS ? undefined : (1_000 * latest.bytes) / elapsedMs;
    return `${title}: ${transferText({ ...latest, bytesPerSecond })}`;
  };
  // The line is truncated either way, but without `linewrap`, Ctrl-C would leave wrapping off.
  const line = new SingleBar({ stream: err, format, clearOnComplete: true, linewrap: true });
  line.start(1, 0);
  return {
    update: (bytes, totalBytes) => {
      startedAt ??= performance.now();
      latest = { bytes, totalBytes };
      // This also redraws the line while synchronous work keeps its timer from firing.
      line.update(0);
    },
    stop: () => line.stop(),
    [Symbol.dispose]: () => line.stop(),
  };
}
