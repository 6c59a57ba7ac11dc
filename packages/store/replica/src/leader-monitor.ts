import type { Cancel, Clock, Millis } from "@holdfast/base";
import { NoLeaderError } from "./replica-errors.ts";

/** After this many checks in a row without a leader, one per election timeout, requests fail. */
const CHECKS_WITHOUT_LEADER = 3;

type LeaderLost = (failure: NoLeaderError) => void;

/** Fails requests that require a leader when none has been known for some time. */
export class LeaderMonitor {
  readonly #clock: Clock;
  readonly #electionTimeoutMs: () => Millis;
  readonly #hasLeader: () => boolean;
  readonly #callbacks = new Set<LeaderLost>();
  #withoutLeader = 0;
  #cancel: Cancel | undefined;

  constructor(clock: Clock, electionTimeoutMs: () => Millis, hasLeader: () => boolean) {
    this.#clock = clock;
    this.#electionTimeoutMs = electionTimeoutMs;
    this.#hasLeader = hasLeader;
  }

  /** Calls `lost` once when the leader is lost. Returns a function that cancels this. */
  watch(lost: LeaderLost): () => void {
    this.#callbacks.add(lost);
    this.#checkLater();
    return () => this.#callbacks.delete(lost);
  }

  stop(): void {
    this.#callbacks.clear();
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #checkLater(): void {
    this.#cancel ??= this.#clock.timer(this.#electionTimeoutMs(), () => {
      this.#cancel = undefined;
      this.#withoutLeader = this.#hasLeader() ? 0 : this.#withoutLeader + 1;
      if (this.#withoutLeader >= CHECKS_WITHOUT_LEADER) this.#notify();
      if (this.#callbacks.size > 0) this.#checkLater();
      else this.#withoutLeader = 0;
    });
  }

  #notify(): void {
    const callbacks = [...this.#callbacks];
    this.#callbacks.clear();
    for (const lost of callbacks) lost(new NoLeaderError("no leader is known"));
  }
}
