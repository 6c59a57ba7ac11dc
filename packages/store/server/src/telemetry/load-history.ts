import type { RequestMeter } from "@holdfast/api";
import type { LoadSample } from "@holdfast/console";
import { EventLoopDelay } from "./event-loop-delay.ts";

/** The seconds that the history covers. */
const SECONDS_MAX = 3_600;

/** The load of this node in each of the last seconds, for the charts of the console. */
export class LoadHistory {
  readonly #meter: Pick<RequestMeter, "takeLoad">;
  readonly #delay = new EventLoopDelay();
  readonly #revision: () => number;
  readonly #samples: LoadSample[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** @param revision returns the revision of the store; 0 if it may be old */
  constructor(meter: Pick<RequestMeter, "takeLoad">, revision: () => number) {
    this.#meter = meter;
    this.#revision = revision;
  }

  start(): void {
    this.#delay.start();
    this.#wait();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#delay.stop();
  }

  /** Returns the samples of all seconds after `second`, the oldest first. */
  after(second: number): readonly LoadSample[] {
    const first = this.#samples.findIndex(([at]) => at > second);
    return first < 0 ? [] : this.#samples.slice(first);
  }

  /** Waits for the end of this second, so that the seconds of all nodes are the same. */
  #wait(): void {
    this.#timer = setTimeout(() => this.#sample(), 1_000 - (Date.now() % 1_000)).unref();
  }

  #sample(): void {
    const second = Math.round(Date.now() / 1_000);
    // A timer may end a millisecond early. The next one then ends at the same second.
    if (second !== this.#samples.at(-1)?.[0]) this.#record(second);
    this.#wait();
  }

  #record(second: number): void {
    const { reads, writes, readMs, writeMs, slowestMs } = this.#meter.takeLoad();
    const loopDelayMs = this.#delay.read().max * 1_000;
    this.#delay.reset();
    const durations = [readMs, writeMs, slowestMs, loopDelayMs].map(rounded) as Durations;
    this.#samples.push([second, reads, writes, ...durations, this.#revision()]);
    if (this.#samples.length > SECONDS_MAX) this.#samples.shift();
  }
}

type Durations = [number, number, number, number];

function rounded(ms: number): number {
  return Math.round(ms * 100) / 100;
}
