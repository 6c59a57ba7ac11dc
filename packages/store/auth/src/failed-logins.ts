import { backoffMs, type Clock, type Millis } from "@holdfast/base";
import { CallAbortedError, OverloadedError } from "@holdfast/replica";
import type { LoginCaller } from "./passwords.ts";

/**
 * How many logins may fail before the next one has to wait: for one user from one address, and for
 * all users from one address.
 */
const FREE_ATTEMPTS = 10;
const FREE_ATTEMPTS_OF_ADDRESS = 100;
const FIRST_DELAY_MS = 100;
const DELAY_MS_MAX = 10_000;
/** After this time without an attempt, failures are forgotten. */
const FORGET_MS = 600_000;
/** Users and addresses whose failures are remembered. The oldest are forgotten first. */
const REMEMBERED_MAX = 10_000;
/** Logins that may wait at the same time. */
const WAITING_MAX = 1_000;

interface Attempts {
  count: number;
  at: Millis;
}

interface Waiting {
  readonly key: string;
  continue(): void;
}

/** Slows down logins that fail, by user and address, so that nobody can try many passwords. */
export class FailedLogins {
  readonly #clock: Clock;
  readonly #attempts = new Map<string, Attempts>();
  /**
   * The logins that wait, in the order of their arrival. One that exceeds both limits is here
   * twice.
   */
  readonly #waiting = new Set<Waiting>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Call this before each login. It waits if too many have failed. An attempt counts as failed
   * until {@link succeeded}, so that concurrent attempts gain nothing.
   */
  async begin(user: string, { address, signal }: LoginCaller): Promise<void> {
    await Promise.all([
      this.#begin(keyOf(user, address), FREE_ATTEMPTS, signal),
      this.#begin(address, FREE_ATTEMPTS_OF_ADDRESS, signal),
    ]);
    if (signal?.aborted) throw new CallAbortedError("the call was cancelled", "not-applied");
  }

  /**
   * Forgets the failures of the user, and lets as many of the waiting logins continue as could
   * begin now without a delay.
   */
  succeeded(user: string, address: string): void {
    const key = keyOf(user, address);
    this.#attempts.delete(key);
    const continued = this.#continue(key, FREE_ATTEMPTS);
    if (continued > 0) this.#attempts.set(key, { count: continued, at: this.#clock.now() });
    const ofAddress = this.#attempts.get(address);
    if (ofAddress !== undefined) ofAddress.count--;
    this.#continue(address, 1);
  }

  async #begin(key: string, free: number, signal: LoginCaller["signal"]): Promise<void> {
    const delayMs = this.#count(key, free);
    if (delayMs === 0) return;
    if (this.#waiting.size >= WAITING_MAX) {
      throw new OverloadedError(`${WAITING_MAX} logins are being throttled after earlier failures`);
    }
    await new Promise<void>((resolve) => {
      const waiting = {
        key,
        continue: () => {
          cancel();
          signal?.removeEventListener("abort", waiting.continue);
          this.#waiting.delete(waiting);
          resolve();
        },
      };
      const cancel = this.#clock.timer(delayMs, waiting.continue);
      signal?.addEventListener("abort", waiting.continue);
      this.#waiting.add(waiting);
    });
  }

  /** Lets the first waiting logins continue, at most `max`. Returns how many they were. */
  #continue(key: string, max: number): number {
    const first = [...this.#waiting].filter((waiting) => waiting.key === key).slice(0, max);
    for (const waiting of first) waiting.continue();
    return first.length;
  }

  /** Counts an attempt and returns how long it has to wait, in ms. */
  #count(key: string, free: number): number {
    const now = this.#clock.now();
    const before = this.#attempts.get(key);
    const count = before === undefined || now - before.at > FORGET_MS ? 1 : before.count + 1;
    // The map keeps the order of insertion, so the oldest attempt is first.
    this.#attempts.delete(key);
    this.#attempts.set(key, { count, at: now });
    const [oldest] = this.#attempts.keys();
    if (this.#attempts.size > REMEMBERED_MAX && oldest !== undefined) this.#attempts.delete(oldest);
    return count <= free ? 0 : backoffMs(count - free - 1, FIRST_DELAY_MS, DELAY_MS_MAX);
  }
}

function keyOf(user: string, address: string): string {
  return `${address} ${user}`;
}
