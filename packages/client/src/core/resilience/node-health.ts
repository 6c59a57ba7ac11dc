import type { Clock, Millis, Random } from "@holdfast/protocol/runtime";
import type { BreakerState } from "./resilience.ts";
import { jitteredBackoffMs } from "./retry-budget.ts";

/** What the client knows about one node. */
interface NodeRecord {
  /** Consecutive connections that failed, or on which the node did not reply. */
  failures: number;
  /** The client does not use the node until then, if another one is available. */
  avoidedUntil: Millis;
}

/** How long the client avoids a node that failed, in ms. */
const AVOIDED = { backoffMs: { min: 500, max: 4000 } } as const;

/**
 * One circuit breaker per node. After a failure the client avoids the node for some time
 * (open), and then tries it again (half-open). A connection that the node accepts closes the
 * breaker.
 */
export class NodeHealth {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #records = new Map<string, NodeRecord>();

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  breaker(address: string): BreakerState {
    const record = this.#records.get(address);
    if (record === undefined) return "closed";
    return this.#clock.now() < record.avoidedUntil ? "open" : "half-open";
  }

  /** Call this when the node was unreachable or did not reply. */
  failed(address: string): void {
    const failures = (this.#records.get(address)?.failures ?? 0) + 1;
    const avoidedUntil = this.#clock.now() + jitteredBackoffMs(AVOIDED, this.#random, failures);
    this.#records.set(address, { failures, avoidedUntil });
  }

  succeeded(address: string): void {
    this.#records.delete(address);
  }

  /** Forgets the nodes that are no longer known. */
  keepOnly(addresses: readonly string[]): void {
    for (const address of this.#records.keys()) {
      if (!addresses.includes(address)) this.#records.delete(address);
    }
  }
}
