import {
  type AbortSignalLike,
  BoundedMap,
  type Clock,
  type Logger,
  type Millis,
  Semaphore,
  TokenBucket,
  type TokenRate,
} from "@holdfast/base";
import { CallAbortedError, OverloadedError } from "@holdfast/replica";

/** Wrong passwords for one user from one address: this many at once, then one per interval. */
const USER_GUESSES_MAX = 10;
const USER_INTERVAL_MS: Millis = 500;
/** The same for all users from one address. */
const ADDRESS_GUESSES_MAX = 100;
const ADDRESS_INTERVAL_MS: Millis = 200;
/**
 * A throttled login waits this long. If nobody guesses meanwhile, it is then checked. The SDK gives
 * a node 1.5 s to open a session, and would not show a later rejection.
 */
const THROTTLED_MS: Millis = Math.max(USER_INTERVAL_MS, ADDRESS_INTERVAL_MS);
/** A repeated wrong password needs no hash. This pause keeps its client from spinning. */
const REPEATED_MS: Millis = 100;
/** Users, addresses and wrong passwords that are remembered. The oldest are forgotten first. */
const REMEMBERED_MAX = 10_000;
/** Logins in progress. Beyond this, each address may still have {@link ADDRESS_LOGINS_MAX}. */
const LOGINS_MAX = 2_000;
const ADDRESS_LOGINS_MAX = 64;
const WARN_INTERVAL_MS: Millis = 60_000;

export interface Login {
  readonly user: string;
  readonly address: string;
  /** Equal only for logins that compare the same password with the same stored hash. */
  readonly fingerprint: string;
  /** Aborted when the caller no longer waits. */
  readonly signal: AbortSignalLike | undefined;
  /** Compares it with the remembered password; `undefined` if the user has none. */
  isRemembered(): boolean | undefined;
  isRight(): Promise<boolean>;
}

/** The password of a throttled login was not checked. */
export type LoginOutcome = "right" | "wrong" | "throttled";

interface AddressQueue {
  readonly turns: Semaphore;
  /** Includes those that pause outside of `turns`. */
  logins: number;
}

/**
 * Limits the rate of password guesses, by user and address. The logins of an address are checked
 * one at a time, so concurrent guesses gain nothing. A remembered password needs no hash, and so no
 * turn. A client that repeats an outdated password
 * makes only one guess, so it does not throttle the others behind its address.
 */
export class LoginThrottle {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #ofUsers = new GuessBudgets(USER_GUESSES_MAX, USER_INTERVAL_MS);
  readonly #ofAddresses = new GuessBudgets(ADDRESS_GUESSES_MAX, ADDRESS_INTERVAL_MS);
  readonly #wrong = new BoundedMap<string, true>(REMEMBERED_MAX);
  readonly #queues = new Map<string, AddressQueue>();
  #logins = 0;
  #warnedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /**
   * @throws {CallAbortedError} if the caller leaves before its password is checked.
   * @throws {OverloadedError} if too many logins are in progress.
   */
  async check(login: Login): Promise<LoginOutcome> {
    const queue = this.#queues.get(login.address) ?? { turns: new Semaphore(1), logins: 0 };
    if (this.#logins >= LOGINS_MAX && queue.logins >= ADDRESS_LOGINS_MAX)
      throw new OverloadedError(`${LOGINS_MAX} logins are already in progress`);
    this.#queues.set(login.address, queue);
    this.#logins += 1;
    queue.logins += 1;
    try {
      const attempt = () => {
        const isRemembered = login.isRemembered();
        if (isRemembered === undefined)
          return queue.turns.run(() => this.#attempt(login, login.isRight));
        if (isRemembered) return this.#attempt(login, async () => true);
        return this.#attempt(login, () => queue.turns.run(login.isRight), true);
      };
      let outcome = await attempt();
      if (outcome === "throttled") {
        this.#warn(login);
        await this.#pause(THROTTLED_MS);
        outcome = await attempt();
      }
      if (outcome !== "repeated") return outcome;
      await this.#pause(REPEATED_MS);
      return "wrong";
    } finally {
      this.#logins -= 1;
      if (--queue.logins === 0) this.#queues.delete(login.address);
    }
  }

  /** Nothing may depend on the password before the budget is checked, or guesses would be free. */
  async #attempt(
    login: Login,
    check: () => Promise<boolean>,
    isKnownGuess = false,
  ): Promise<LoginOutcome | "repeated"> {
    const { address, signal } = login;
    if (signal?.aborted) throw new CallAbortedError("the call was cancelled", "not-applied");
    const user = `${address} ${login.user}`;
    const now = this.#clock.now();
    if (this.#ofUsers.isSpent(user, now) || this.#ofAddresses.isSpent(address, now))
      return "throttled";
    const guess = `${login.fingerprint} ${user}`;
    if (this.#wrong.has(guess)) return "repeated";
    const spend = (): void => {
      this.#ofUsers.spend(user, now);
      this.#ofAddresses.spend(address, now);
    };
    // The lack of a prompt response already tells the caller that this is not the remembered
    // password.
    if (isKnownGuess) {
      spend();
      this.#wrong.set(guess, true);
    }
    let isRight = false;
    try {
      isRight = await check();
      if (isRight) this.#wrong.delete(guess);
      else this.#wrong.set(guess, true);
      return isRight ? "right" : "wrong";
    } finally {
      if (!isRight && !isKnownGuess) spend();
    }
  }

  #warn({ user, address }: Login): void {
    const now = this.#clock.now();
    if (now - this.#warnedAt < WARN_INTERVAL_MS) return;
    this.#warnedAt = now;
    this.#logger.warn({ user, address }, "throttling logins after too many wrong passwords");
  }

  #pause(ms: Millis): Promise<void> {
    return new Promise((resolve) => this.#clock.timer(ms, resolve));
  }
}

/** A token bucket for each key. */
class GuessBudgets {
  readonly #rate: TokenRate;
  readonly #buckets = new BoundedMap<string, TokenBucket>(REMEMBERED_MAX);

  constructor(guessesMax: number, intervalMs: Millis) {
    this.#rate = { perSecond: 1000 / intervalMs, savedMs: guessesMax * intervalMs };
  }

  isSpent(key: string, now: Millis): boolean {
    return (this.#buckets.get(key)?.waitMs(1, this.#rate, now) ?? 0) > 0;
  }

  spend(key: string, now: Millis): void {
    const bucket = this.#buckets.get(key) ?? new TokenBucket();
    bucket.take(1, this.#rate, now);
    this.#buckets.set(key, bucket);
  }
}
