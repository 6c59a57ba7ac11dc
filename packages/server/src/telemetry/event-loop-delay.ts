import { type IntervalHistogram, monitorEventLoopDelay } from "node:perf_hooks";
import type { Logger } from "@holdfast/base";

/** Delays of the event loop, in seconds. */
export interface DelayWindow {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

const RESOLUTION_MS = 10;
const NANOS = 1e9;

/** Measures the delay of timers since the start or the last {@link reset}. */
export class EventLoopDelay {
  readonly #histogram: IntervalHistogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });

  start(): void {
    this.#histogram.enable();
  }

  stop(): void {
    this.#histogram.disable();
  }

  reset(): void {
    this.#histogram.reset();
  }

  /** Subtracts the resolution, because the histogram records whole intervals. */
  read(): DelayWindow {
    return {
      p50: delaySeconds(this.#histogram.percentile(50)),
      p99: delaySeconds(this.#histogram.percentile(99)),
      max: delaySeconds(this.#histogram.max),
    };
  }
}

function delaySeconds(nanos: number): number {
  return Math.max(0, nanos / NANOS - RESOLUTION_MS / 1000);
}

const CHECK_MS = 250;
/** Shorter interruptions are not logged, in ms. */
const STALL_MS_MIN = 1_000;

/** Logs each interruption of this process, until the caller calls the returned function. */
export function logStalls(logger: Logger): () => void {
  let checkedAt = performance.now();
  const timer = setInterval(() => {
    const now = performance.now();
    const ms = Math.round(now - checkedAt - CHECK_MS);
    checkedAt = now;
    if (ms < STALL_MS_MIN) return;
    const message =
      "this process did not run: its event loop was blocked, or the machine paused it";
    logger.warn({ event: "stall", ms }, message);
  }, CHECK_MS);
  timer.unref();
  return () => clearInterval(timer);
}
