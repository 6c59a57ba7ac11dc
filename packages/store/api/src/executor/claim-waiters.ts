import type { Cancel, Clock, Millis } from "@holdfast/base";
import type { QueueQueryResult } from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";

/** A wait for claims ends after this time, in ms, so that a worker notices an isolated node. */
export const CLAIMS_WAIT_MS: Millis = 10_000;

type Claims = QueueQueryResult<"claims">;

/** A read that waits until a worker has new claims. */
export interface ClaimsWait {
  /** Has no jobs if the time is over, the wait was stopped, or the worker is not registered. */
  readonly result: Promise<Claims>;
  stop(): void;
}

/** Wakes the reads that wait for the claims of workers (decision 91). */
export class ClaimWaiters {
  readonly #clock: Clock;
  readonly #waiting = new Map<bigint, Set<() => void>>();

  constructor(replica: Pick<ReplicaApi, "onRevisions">, clock: Clock) {
    this.#clock = clock;
    replica.onRevisions(({ workers, isAuthChanged }) => {
      // A worker that has lost its permission must learn that before it is assigned jobs.
      const leases = isAuthChanged || workers === undefined ? this.#waiting.keys() : workers;
      for (const lease of leases) for (const wake of this.#waiting.get(lease) ?? []) wake();
    });
  }

  /**
   * A claim in the applied state is committed, so a local read is enough to deliver it. Only an
   * empty result needs a quorum.
   */
  wait(lease: bigint, waitMs: Millis, read: (isLocal: boolean) => Promise<Claims>): ClaimsWait {
    let woken = Promise.withResolvers<void>();
    let state: "waiting" | "late" | "stopped" = "waiting";
    const wake = (): void => woken.resolve();
    const end = (why: typeof state): void => {
      state = why;
      wake();
    };
    const cancels = [this.#listen(lease, wake), this.#clock.timer(waitMs, () => end("late"))];
    const waits = ({ isRegistered }: Claims): boolean => isRegistered && state === "waiting";
    const isFinal = (claims: Claims, isLocal: boolean): boolean =>
      claims.jobs.length > 0 || !(isLocal || waits(claims));
    const poll = async (): Promise<Claims> => {
      for (let isLocal = true; state !== "stopped"; woken = Promise.withResolvers()) {
        const claims = await read(isLocal);
        if (isFinal(claims, isLocal)) return claims;
        if (waits(claims)) await woken.promise;
        isLocal = waits(claims);
      }
      return { of: "claims", jobs: [], isRegistered: true };
    };
    const result = poll().finally(() => {
      for (const cancel of cancels) cancel();
    });
    return { result, stop: () => end("stopped") };
  }

  #listen(lease: bigint, wake: () => void): Cancel {
    const ofLease = this.#waiting.getOrInsertComputed(lease, () => new Set()).add(wake);
    return () => {
      ofLease.delete(wake);
      if (ofLease.size === 0) this.#waiting.delete(lease);
    };
  }
}
