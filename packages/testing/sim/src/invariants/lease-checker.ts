import type { Millis } from "@holdfast/base";
import { ensure } from "../violation.ts";

interface KnownLease {
  readonly ttlMs: Millis;
  /** It must not expire before this simulated time. */
  aliveUntil: Millis;
  /** Its client has tried to revoke it, so it may end at any time. */
  isRevoking: boolean;
  /** It had ended at this time. */
  goneBy: Millis | undefined;
}

export interface CallTimes {
  readonly calledAt: Millis;
  readonly respondedAt: Millis;
}

/**
 * Checks that a lease lives for its TTL after the call of its last renewal unless it is
 * revoked (I21), and that it does not exist again after its end (I22).
 */
export class LeaseChecker {
  readonly #leases = new Map<bigint, KnownLease>();
  /** How much faster than simulated time a node's clock may run. */
  readonly #clockDrift: number;

  constructor(clockDrift: number) {
    this.#clockDrift = clockDrift;
  }

  granted(id: bigint, ttlSeconds: number, { calledAt }: CallTimes): void {
    const ttlMs = (ttlSeconds * 1000) / (1 + this.#clockDrift);
    const aliveUntil = calledAt + ttlMs;
    this.#leases.set(id, { ttlMs, aliveUntil, isRevoking: false, goneBy: undefined });
  }

  renewed(id: bigint, asked: CallTimes): void {
    this.seen(id, asked, "was renewed");
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.aliveUntil = Math.max(lease.aliveUntil, asked.calledAt + lease.ttlMs);
  }

  /** Call this when a client has seen the lease, or a key attached to it. */
  seen(id: bigint, { calledAt }: CallTimes, how: string): void {
    const { goneBy } = this.#leases.get(id) ?? {};
    ensure(goneBy === undefined || calledAt < goneBy, "I22", () => {
      return `lease ${id} ${how} in a call at ${calledAt}, but it had ended by ${goneBy}`;
    });
  }

  revoking(id: bigint): void {
    const lease = this.#leases.get(id);
    if (lease !== undefined) lease.isRevoking = true;
  }

  /** Call this when a client has found that the lease, or a key attached to it, does not exist. */
  gone(id: bigint, { respondedAt }: CallTimes, how: string): void {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    ensure(lease.isRevoking || respondedAt >= lease.aliveUntil, "I21", () => {
      return `lease ${id} ${how} at ${respondedAt}, but must live until ${lease.aliveUntil}`;
    });
    lease.goneBy = Math.min(lease.goneBy ?? Number.POSITIVE_INFINITY, respondedAt);
  }
}
