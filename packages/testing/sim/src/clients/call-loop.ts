import { HoldfastError, type Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";
import type { Workload } from "./workload.ts";

/** Longer histories take too long to check. */
const HISTORY_OPERATIONS_MAX = 1_500;
/** Most calls have a timeout that is this many times the shortest. */
const LONG_TIMEOUT = 10;

/** Each of these keys is written once. */
export const UNIQUE_PREFIX = "w/";

/** A key that all clients read and write. */
export function sharedKey(number: number): string {
  return `k/${number}`;
}

export function uniqueKey(client: number | string, number: number): string {
  return `${UNIQUE_PREFIX}${client}/${number}`;
}

/** Calls one after the other, with pauses between them. */
export interface CallLoop {
  /**
   * Returns the client's name in the history. `life` starts with 1 and rises after each call with
   * an unknown outcome, because a name may have only one open call in the history.
   */
  nameOf(life: number): string;
  call(name: string): Promise<void>;
  /** Called after a failed call. The loop continues. */
  failed(name: string, failure: HoldfastError): void;
}

/** Runs the call loops of one kind of client. */
export class CallLoops {
  readonly #workload: Workload;
  readonly #dice: Dice;
  #isStopped = false;
  #openCalls = 0;
  #values = 0;

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
  }

  /** The number of calls without a response. */
  get openCalls(): number {
    return this.#openCalls;
  }

  /** Starts no more calls. */
  stop(): void {
    this.#isStopped = true;
  }

  begin(loop: CallLoop): void {
    this.#run(loop).catch(this.#workload.failed);
  }

  /** Repeats an action, on average every `meanMs`. */
  atRandomIntervals(meanMs: Millis, act: () => Promise<void>): void {
    this.#repeat(meanMs, act).catch(this.#workload.failed);
  }

  drawTimeout(shortShare: number): Millis {
    const { plan } = this.#workload;
    return plan.timeoutMs * (this.#dice.chance(shortShare) ? 1 : LONG_TIMEOUT);
  }

  /** Draws whether the next call writes a unique key instead of using a shared one. */
  drawIsUnique(share: number): boolean {
    const { history } = this.#workload;
    return history.answered >= HISTORY_OPERATIONS_MAX || this.#dice.chance(share);
  }

  /** A value that is written only once. */
  newValue(): string {
    const { plan } = this.#workload;
    this.#values++;
    return `${this.#values} ${"v".repeat(this.#dice.below(plan.valueBytesMax))}`;
  }

  async #run(loop: CallLoop): Promise<void> {
    let life = 1;
    await this.#repeat(this.#workload.plan.thinkMs, async () => {
      const name = loop.nameOf(life);
      this.#openCalls++;
      try {
        await loop.call(name);
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        loop.failed(name, error);
        this.#markFailure(error);
        if (error.outcome === "unknown") life++;
      } finally {
        this.#openCalls--;
      }
    });
  }

  async #repeat(meanMs: Millis, act: () => Promise<void>): Promise<void> {
    while (!this.#isStopped) {
      await this.#workload.timeline.pause(this.#dice.exponential(meanMs));
      if (!this.#isStopped) await act();
    }
  }

  #markFailure({ outcome, code }: HoldfastError): void {
    const { marks } = this.#workload;
    if (outcome === "not-applied") marks.hit("call rejected");
    if (outcome === "unknown") marks.hit("call with unknown outcome");
    if (code === "SESSION_EXPIRED") marks.hit("session expired");
  }
}
