import type { Clock, EventLoop, Millis } from "@holdfast/base";
import type { RequestConstraints } from "./fair-queue.ts";
import type { RateLimit } from "./rate-limit.ts";

/**
 * The operations that a keyspace may start in one event-loop iteration, if its node has other
 * keyspaces.
 */
const TURN_OPERATIONS = 256;
/** For a turn, this many bytes of keys and values count as another operation. */
const OPERATION_BYTES = 2 * 1024;
/**
 * Requests that wait for the rate limit start together at this interval, so that they share disk
 * writes. In ms.
 */
const RELEASE_MS = 20;
/** An SDK client may have the operations of this time in flight, in ms. */
const IN_FLIGHT_MS = 125;
/** The weight of the latest request in the average number of operations. */
const LATEST_WEIGHT = 0.25;

/** What the keyspaces of a node have in common. */
export interface SharedNode {
  replicaCount(): number;
  /** The size of the requests that wait in all keyspaces. */
  readonly waiting: { bytes: number };
}

/**
 * Decides when a keyspace may start its next request: within its rate limit, and within its turn.
 * The keyspaces of a node get equal turns in each event-loop iteration, and a larger request uses
 * up later turns (deficit round robin, Shreedhar and Varghese, 1995). Iterations without work are
 * short, so a keyspace can use the time that the others leave.
 */
export class KeyspaceShare {
  readonly #clock: Clock;
  readonly #eventLoop: Pick<EventLoop, "defer">;
  readonly node: SharedNode;
  readonly #rate: RateLimit | undefined;
  #usedOfTurn = 0;
  #operationsPerRequest = 1;
  #isRetrying = false;

  constructor(
    { clock, eventLoop }: { readonly clock: Clock; readonly eventLoop: Pick<EventLoop, "defer"> },
    node: SharedNode,
    rate?: RateLimit,
  ) {
    this.#clock = clock;
    this.#eventLoop = eventLoop;
    this.node = node;
    this.#rate = rate;
  }

  /** Returns a share with turns of its own and no rate limit. */
  withoutRate(): KeyspaceShare {
    return new KeyspaceShare({ clock: this.#clock, eventLoop: this.#eventLoop }, this.node);
  }

  get isUsedUp(): boolean {
    return this.#usedOfTurn >= TURN_OPERATIONS || (this.#rate?.waitMs ?? 0) > 0;
  }

  /**
   * The number of writes, and of reads, that an SDK client may have in flight; 0 without a rate
   * limit.
   */
  get inFlightMax(): number {
    return Math.ceil(((this.#rate?.perSecond ?? 0) * IN_FLIGHT_MS) / 1000);
  }

  /**
   * Returns how many requests of the recent size the rate limit admits within a time; at least 1.
   */
  admittedWithin(ms: Millis): number {
    const perSecond = this.#rate?.perSecond ?? Number.POSITIVE_INFINITY;
    return Math.ceil((perSecond * ms) / 1000 / this.#operationsPerRequest);
  }

  started({ operations = 1, bytes }: RequestConstraints): void {
    this.#rate?.take(operations);
    const counted = Math.max(1, operations);
    this.#operationsPerRequest += LATEST_WEIGHT * (counted - this.#operationsPerRequest);
    if (this.node.replicaCount() <= 1) return;
    if (this.#usedOfTurn === 0) this.#eventLoop.defer(this.#nextTurn);
    this.#usedOfTurn += counted + bytes / OPERATION_BYTES;
  }

  /** Calls `retry` when the share may no longer be used up. Ignores further calls until then. */
  retryLater(retry: () => void): void {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    const resume = (): void => {
      this.#isRetrying = false;
      retry();
    };
    if ((this.#rate?.waitMs ?? 0) > 0) this.#clock.timer(RELEASE_MS, resume);
    else this.#eventLoop.defer(resume);
  }

  readonly #nextTurn = (): void => {
    this.#usedOfTurn = Math.max(0, this.#usedOfTurn - TURN_OPERATIONS);
    if (this.#usedOfTurn > 0) this.#eventLoop.defer(this.#nextTurn);
  };
}
