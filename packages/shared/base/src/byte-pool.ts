import type { Cancel, Clock } from "./clock.ts";
import type { Millis } from "./ids.ts";

/** Memory that one connection, request or response holds. */
export interface Reservation {
  /** Reports the current size, in bytes. Growth may evict any reservation, also this one. */
  resize(bytes: number): void;
  /** Call this when the memory is free. Later calls of any method have no effect. */
  release(): void;
}

/** A reservation that the pool has granted before the memory was used. */
export interface Grant extends Reservation {
  /**
   * After `ms`, the pool may call `evict` and release the grant, if a waiter needs its bytes.
   * Another call starts the time again.
   */
  evictAfter(clock: Clock, ms: Millis, evict: () => void): void;
}

/** A connection or a keyspace. The pool compares owners by identity. */
export interface PoolOwner {
  /** The limit of its own reservations, in bytes; absent if it may use the whole pool. */
  readonly reservedBytesMax?: number;
}

export interface PoolWaiter {
  readonly bytes: number;
  /** The pool drops a waiter for which this returns true, before it evicts anything for it. */
  isCancelled?(): boolean;
  granted(grant: Grant): void;
}

interface Holder {
  readonly owner: PoolOwner;
  bytes: number;
  evict: (() => void) | undefined;
  cancelTimer: Cancel | undefined;
}

const NO_OWNER: PoolOwner = {};

/**
 * Limits the memory that a node holds for one purpose (decision 22). The user of a pool chooses
 * what happens at the limit: {@link tryReserve} rejects, {@link wait} queues, and {@link open}
 * evicts.
 */
export class BytePool {
  readonly #bytesMax: number;
  readonly #holders = new Set<Holder>();
  /** The grants whose time is over, oldest first. */
  readonly #overdue = new Set<Holder>();
  /** The owners in the order of their turns, each with its waiters, oldest first. */
  readonly #waiting = new Map<PoolOwner, Set<PoolWaiter>>();
  readonly #ownerBytes = new WeakMap<PoolOwner, number>();
  #bytes = 0;
  #isGranting = false;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /**
   * Opens an empty reservation for memory that cannot wait. Above the limit the pool evicts the
   * largest one. If it rejected the latest one instead, a few stalled clients could block all
   * others.
   *
   * @param evict must free all memory of the reservation
   */
  open(evict: () => void): Reservation {
    return this.#reserve(NO_OWNER, 0, evict);
  }

  /** Returns `undefined` if the bytes do not fit, or if a waiter comes first. */
  tryReserve(bytes: number, owner: PoolOwner = NO_OWNER): Grant | undefined {
    if (this.#waiting.has(owner) || this.#nextTurn() !== undefined) return undefined;
    return this.#fits(bytes) && this.#fitsOwner(owner, bytes)
      ? this.#reserve(owner, bytes)
      : undefined;
  }

  /**
   * Grants the bytes now, or in the owner's turn. The caller must limit the number of waiters.
   * Returns the function that ends the wait.
   */
  wait(owner: PoolOwner, waiter: PoolWaiter): Cancel {
    this.#waiting.set(owner, (this.#waiting.get(owner) ?? new Set()).add(waiter));
    this.#grantWaiting();
    return () => {
      this.#dequeue(owner, waiter);
      this.#grantWaiting();
    };
  }

  /** Returns the number of waiters of an owner, or of all owners. */
  countWaiting(owner?: PoolOwner): number {
    let count = 0;
    for (const [each, waiters] of this.#waiting) {
      for (const waiter of waiters) if (waiter.isCancelled?.()) this.#dequeue(each, waiter);
      if (owner === undefined || each === owner) count += waiters.size;
    }
    this.#grantWaiting();
    return count;
  }

  /** An empty pool grants any size, because that request could otherwise never run. */
  #fits(bytes: number): boolean {
    return this.#bytes === 0 || this.#bytes + bytes <= this.#bytesMax;
  }

  #fitsOwner(owner: PoolOwner, bytes: number): boolean {
    const held = this.#ownerBytes.get(owner) ?? 0;
    return held === 0 || held + bytes <= (owner.reservedBytesMax ?? Number.POSITIVE_INFINITY);
  }

  #reserve(owner: PoolOwner, bytes: number, evict?: () => void): Grant {
    const holder: Holder = { owner, bytes: 0, evict, cancelTimer: undefined };
    this.#holders.add(holder);
    this.#count(holder, bytes);
    return {
      resize: (to) => this.#resize(holder, to),
      release: () => this.#release(holder),
      evictAfter: (clock, ms, evictLater) => {
        if (!this.#holders.has(holder)) return;
        this.#stopTimer(holder);
        holder.evict = evictLater;
        holder.cancelTimer = clock.timer(ms, () => {
          this.#overdue.add(holder);
          this.#grantWaiting();
        });
      },
    };
  }

  #resize(holder: Holder, bytes: number): void {
    if (bytes === holder.bytes || !this.#holders.has(holder)) return;
    const grows = bytes > holder.bytes;
    this.#count(holder, bytes);
    while (grows && this.#bytes > this.#bytesMax) this.#evictLargest(holder);
    this.#grantWaiting();
  }

  #release(holder: Holder): void {
    if (!this.#holders.delete(holder)) return;
    this.#stopTimer(holder);
    this.#count(holder, 0);
    this.#grantWaiting();
  }

  #stopTimer(holder: Holder): void {
    holder.cancelTimer?.();
    this.#overdue.delete(holder);
  }

  #count(holder: Holder, bytes: number): void {
    const { owner } = holder;
    const change = bytes - holder.bytes;
    holder.bytes = bytes;
    this.#bytes += change;
    if (owner.reservedBytesMax !== undefined)
      this.#ownerBytes.set(owner, (this.#ownerBytes.get(owner) ?? 0) + change);
  }

  /** The evicted reservation stays open, because its connection may live on. */
  #evictLargest(candidate: Holder): void {
    let largest = candidate;
    for (const holder of this.#holders) if (holder.bytes > largest.bytes) largest = holder;
    this.#count(largest, 0);
    largest.evict?.();
  }

  #dequeue(owner: PoolOwner, waiter: PoolWaiter): void {
    const waiters = this.#waiting.get(owner);
    if (waiters?.delete(waiter) && waiters.size === 0) this.#waiting.delete(owner);
  }

  /** Skips the owners that are at their own limit, so that they delay only themselves. */
  #nextTurn(): readonly [PoolOwner, PoolWaiter] | undefined {
    for (const [owner, waiters] of this.#waiting) {
      for (const waiter of waiters) {
        if (waiter.isCancelled?.()) this.#dequeue(owner, waiter);
        else if (this.#fitsOwner(owner, waiter.bytes)) return [owner, waiter];
        else break;
      }
    }
    return undefined;
  }

  /** The callbacks may use the pool again. The outer loop then sees their changes. */
  #grantWaiting(): void {
    if (this.#isGranting || this.#waiting.size === 0) return;
    this.#isGranting = true;
    try {
      for (let hasChanged = true; hasChanged;) hasChanged = this.#grantOrEvict();
    } finally {
      this.#isGranting = false;
    }
  }

  /** Returns false if the waiters must go on waiting. */
  #grantOrEvict(): boolean {
    const turn = this.#nextTurn();
    if (turn === undefined) return this.#evictOverdue(({ owner }) => this.#waiting.has(owner));
    const [owner, waiter] = turn;
    if (!this.#fits(waiter.bytes)) return this.#evictOverdue(() => true);
    this.#dequeue(owner, waiter);
    const later = this.#waiting.get(owner);
    this.#waiting.delete(owner);
    if (later !== undefined) this.#waiting.set(owner, later);
    waiter.granted(this.#reserve(owner, waiter.bytes));
    return true;
  }

  #evictOverdue(helps: (holder: Holder) => boolean): boolean {
    const oldest = [...this.#overdue].find(helps);
    if (oldest === undefined) return false;
    this.#release(oldest);
    oldest.evict?.();
    return true;
  }
}
