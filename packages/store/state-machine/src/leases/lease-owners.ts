import { dynamicShare } from "@holdfast/base";
import type { UserName } from "@holdfast/protocol/commands";

/** `undefined` stands for all leases granted without authentication, or before feature level 4. */
type Owner = UserName | undefined;

/** Counts leases per user, so that no user can exhaust a pool for the others (decision 81). */
export class LeaseOwners {
  readonly #counts = new Map<Owner, number>();
  #total = 0;
  /** A cache, because a leaking client may retry rejected grants at a high rate. */
  #largest: readonly [Owner, number] | undefined;

  countOf(owner: Owner): number {
    return this.#counts.get(owner) ?? 0;
  }

  add(owner: Owner, by: 1 | -1): void {
    const count = this.countOf(owner) + by;
    if (count === 0) this.#counts.delete(owner);
    else this.#counts.set(owner, count);
    this.#total += by;
    if (this.#largest === undefined) return;
    if (count > this.#largest[1]) this.#largest = [owner, count];
    else if (owner === this.#largest[0]) this.#largest = undefined;
  }

  /** Whether `owner` may take another lease from a pool of this size. */
  hasRoom(owner: Owner, pool: number): boolean {
    if (owner === undefined) return this.#total < pool;
    const own = this.countOf(owner);
    const others = this.#total - own;
    if (own < dynamicShare(pool, others)) return true;
    // A pool can shrink below what one user holds. The others must not pay for that excess.
    const [, most] = this.#findLargest();
    const excess = most - dynamicShare(pool, 0);
    return own < most && own < dynamicShare(pool, others - excess);
  }

  /** The user with the most leases, and the used ratio of its share. */
  top(pool: number): { readonly user: UserName; readonly share: number } | undefined {
    const [user, count] = this.#findLargest();
    if (user === undefined) return undefined;
    return { user, share: count / Math.max(1, dynamicShare(pool, this.#total - count)) };
  }

  /** Members may break ties differently, so results of operations depend only on the count. */
  #findLargest(): readonly [Owner, number] {
    if (this.#largest !== undefined) return this.#largest;
    this.#largest = [undefined, 0];
    for (const entry of this.#counts) if (entry[1] > this.#largest[1]) this.#largest = entry;
    return this.#largest;
  }
}
