import { createHistogram, performance } from "node:perf_hooks";
import { type Logger, pauseDeadline, TICK_MS } from "@holdfast/base";

/** Delays of the event loop, in seconds. */
export interface DelayWindow {
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** The time between two samples while the process works, and while it is idle, in ms. */
const SAMPLE_MS = { busy: 10, idle: TICK_MS };
/** The process is idle if it has used a smaller share of a core in the last `SAMPLE_MS.idle`. */
const BUSY_SHARE = 0.3;
const MICROS = 1e6;

/**
 * Measures how late one timer is, for all listeners of the process. Each `monitorEventLoopDelay` of
 * Node.js would wake the process 100 times a second, also while it is idle.
 */
class Sampler {
  readonly #listeners = new Set<(lateMs: number) => void>();
  #timer: NodeJS.Timeout | undefined;
  #intervalMs = SAMPLE_MS.busy;
  #usage = { at: 0, cpuMs: 0 };

  /** Calls `listener` with each sample, until the caller calls the returned function. */
  listen(listener: (lateMs: number) => void): () => void {
    if (this.#listeners.size === 0) this.#wait();
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size === 0) clearTimeout(this.#timer);
    };
  }

  #wait(): void {
    const now = performance.now();
    // An idle process wakes just after each tick anyway.
    const delayMs = Math.ceil(pauseDeadline(now, this.#intervalMs) - now) + 1;
    this.#timer = setTimeout(() => this.#sample(now + delayMs), delayMs).unref();
  }

  #sample(due: number): void {
    const now = performance.now();
    const spanMs = now - this.#usage.at;
    if (this.#intervalMs === SAMPLE_MS.idle || spanMs >= SAMPLE_MS.idle) {
      const { user, system } = process.cpuUsage();
      const cpuMs = (user + system) / 1000;
      const isIdle = cpuMs - this.#usage.cpuMs < BUSY_SHARE * spanMs;
      this.#intervalMs = isIdle ? SAMPLE_MS.idle : SAMPLE_MS.busy;
      this.#usage = { at: now, cpuMs };
    }
    this.#wait();
    for (const listener of this.#listeners) listener(now - due);
  }
}

const SAMPLER = new Sampler();

/** Measures the delay of timers since the start or the last {@link reset}. */
export class EventLoopDelay {
  readonly #histogram = createHistogram({ figures: 2 });
  #stop: (() => void) | undefined;

  start(): void {
    // A histogram takes only positive integers.
    this.#stop ??= SAMPLER.listen((ms) =>
      this.#histogram.record(Math.max(1, Math.round(ms * 1000))),
    );
  }

  stop(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  reset(): void {
    this.#histogram.reset();
  }

  read(): DelayWindow {
    return {
      p50: this.#histogram.percentile(50) / MICROS,
      p99: this.#histogram.percentile(99) / MICROS,
      max: this.#histogram.max / MICROS,
    };
  }
}

/** Shorter interruptions are not logged, in ms. */
const STALL_MS_MIN = 1_000;

/** Logs each interruption of this process, until the caller calls the returned function. */
export function logStalls(logger: Logger): () => void {
  return SAMPLER.listen((lateMs) => {
    const ms = Math.round(lateMs);
    if (ms < STALL_MS_MIN) return;
    const message = "process stall: the event loop was blocked, or the machine paused the process";
    logger.warn({ code: "process-stall", event: "stall", ms }, message);
  });
}
