import type { Revision } from "@holdfast/protocol/runtime";
import type { Entry } from "../calls/entry.ts";
import type { Change } from "./change.ts";
import type { WatchBudget } from "./watch-budget.ts";

/** The approximate memory of a change's objects, besides its key and values. */
const CHANGE_OVERHEAD_BYTES = 400;

type Result = IteratorResult<Change, undefined>;

/** The changes of one response, which are whole revisions. */
interface Batch {
  /** Newest first, so that `pop` frees each change as it is consumed. */
  readonly changes: Change[];
  readonly firstRevision: Revision;
  readonly bytes: number;
}

/**
 * Buffers changes for an async iterator, within a budget. The batch that a consumer has started is
 * exempt: every fetch then makes progress, even if one revision is larger than the budget.
 */
export class DeliveryQueue {
  readonly #budget: WatchBudget;
  readonly #evicted: (from: Revision) => void;
  /** The rest of the started batch, newest first. */
  #started: Change[] = [];
  #lastDelivered: Change | undefined;
  /** The batches after the started one, numbered from `#head` on. */
  readonly #batches = new Map<number, Batch>();
  #head = 0;
  #bytes = 0;
  /** Empty while changes are queued. */
  readonly #consumers: ((result: Result | Promise<Result>) => void)[] = [];
  #end: { readonly error: Error | undefined } | undefined;

  /** @param evicted called when the queue has dropped all changes from a revision on */
  constructor(budget: WatchBudget, evicted: (from: Revision) => void) {
    this.#budget = budget;
    this.#evicted = evicted;
  }

  get hasConsumers(): boolean {
    return this.#consumers.length > 0;
  }

  /** The change that a consumer got last, unless it completed its batch. */
  get lastDelivered(): Change | undefined {
    return this.#lastDelivered;
  }

  /** The first revision of the next batch. */
  get nextRevision(): Revision | undefined {
    return this.#batches.get(this.#head)?.firstRevision;
  }

  /** Takes ownership of the array. */
  add(changes: Change[]): void {
    const firstRevision = changes[0]?.revision;
    if (firstRevision === undefined) return;
    const bytes = changes.reduce((sum, change) => sum + bytesOf(change), 0);
    const batch = { changes: changes.reverse(), firstRevision, bytes };
    this.#batches.set(this.#head + this.#batches.size, batch);
    this.#resize(bytes);
    for (const resolve of this.#consumers.splice(0, changes.length)) resolve(this.#take());
    this.#budget.enforce();
  }

  /** Concurrent callers get the changes in call order. */
  next(): Promise<Result> {
    if (this.#started.length > 0 || this.#batches.size > 0) return Promise.resolve(this.#take());
    if (this.#end === undefined) return new Promise((resolve) => this.#consumers.push(resolve));
    const { error } = this.#end;
    return error ? Promise.reject(error) : Promise.resolve({ done: true, value: undefined });
  }

  evict(bytes: number): void {
    const bytesMax = this.#bytes - bytes;
    let from: Revision | undefined;
    while (this.#bytes > bytesMax && this.#batches.size > 0)
      from = this.#remove(this.#head + this.#batches.size - 1).firstRevision;
    if (from !== undefined) this.#evicted(from);
  }

  /** With an error, consumers get the queued changes first. Without one, these are discarded. */
  end(error: Error | undefined): void {
    this.#end = { error };
    // From now on, only the application refers to this queue.
    this.#budget.record(this, 0);
    if (error === undefined) {
      this.#started = [];
      this.evict(this.#bytes);
    }
    for (const resolve of this.#consumers.splice(0)) resolve(this.next());
  }

  #take(): Result {
    if (this.#started.length === 0) this.#started = this.#remove(this.#head++).changes;
    const value = this.#started.pop() as Change;
    this.#lastDelivered = this.#started.length > 0 ? value : undefined;
    return { done: false, value };
  }

  #remove(number: number): Batch {
    const batch = this.#batches.get(number) as Batch;
    this.#batches.delete(number);
    this.#resize(-batch.bytes);
    return batch;
  }

  #resize(byBytes: number): void {
    this.#bytes += byBytes;
    if (this.#end === undefined) this.#budget.record(this, this.#bytes);
  }
}

function bytesOf({ keyBytes, entry, previous }: Change): number {
  return (
    CHANGE_OVERHEAD_BYTES + keyBytes.length + (entry?.value.length ?? 0) + previousBytes(previous)
  );
}

function previousBytes(previous: Entry | undefined): number {
  if (previous === undefined) return 0;
  return CHANGE_OVERHEAD_BYTES + previous.keyBytes.length + previous.value.length;
}
