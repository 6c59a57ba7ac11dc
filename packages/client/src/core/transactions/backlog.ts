import type { ByteString } from "@holdfast/protocol/runtime";
import type { Member } from "./round.ts";

type Place = { readonly key: ByteString | undefined; readonly arrival: number };

/**
 * The transactions that wait for a round, in one queue for each contended key. The queues share
 * each round, so that a long one holds up no other.
 */
export class Backlog {
  /** The queue that has gone longest without losing a member is first. */
  readonly #queues = new Map<Place["key"], Set<Member>>();
  readonly #places = new Map<Member, Place>();
  #arrivals = 0;

  get isEmpty(): boolean {
    return this.#places.size === 0;
  }

  add(member: Member, key: Place["key"]): void {
    this.#places.set(member, { key, arrival: this.#arrivals++ });
    this.#queues.set(key, (this.#queues.get(key) ?? new Set<Member>()).add(member));
  }

  delete(member: Member): void {
    const place = this.#places.get(member);
    const queue = place && this.#queues.get(place.key);
    if (place === undefined || queue === undefined) return;
    this.#places.delete(member);
    queue.delete(member);
    this.#queues.delete(place.key);
    if (queue.size > 0) this.#queues.set(place.key, queue);
  }

  /** In the order of arrival, so that a member that must run first eventually does. */
  first(count: number): readonly Member[] {
    const cursors: Iterator<Member>[] = [];
    for (const queue of this.#queues.values()) if (cursors.push(queue.values()) === count) break;
    const first: Member[] = [];
    for (const cursor of cursors) {
      const next = cursor.next();
      if (next.done === true) continue;
      if (first.push(next.value) === count) break;
      cursors.push(cursor);
    }
    const arrivalOf = (member: Member): number => this.#places.get(member)?.arrival ?? 0;
    return first.sort((one, other) => arrivalOf(one) - arrivalOf(other));
  }
}
