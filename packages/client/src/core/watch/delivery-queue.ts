/** Consumed items are removed in bulk, so that each `next` moves at most one item on average. */
const REMOVED_AT_ONCE_MIN = 1024;

type Result<Item> = IteratorResult<Item, undefined>;

/**
 * Buffers items for an async iterator. The producer must limit its {@link size}. One revision may
 * have a million changes, which rules out `Array.shift` for the items.
 */
export class DeliveryQueue<Item> {
  /** The item that a consumer got last. */
  delivered: Item | undefined;
  #items: Item[] = [];
  /** The items before this index were consumed. */
  #head = 0;
  /** Empty while items are queued. */
  readonly #consumers: ((result: Result<Item> | Promise<Result<Item>>) => void)[] = [];
  #hasDiscarded = false;
  #end: { readonly error: Error | undefined } | undefined;

  get size(): number {
    return this.#items.length - this.#head;
  }

  /** Whether items are queued, or were discarded at the end. */
  get hasUndelivered(): boolean {
    return this.size > 0 || this.#hasDiscarded;
  }

  add(value: Item): void {
    const resolve = this.#consumers.shift();
    if (resolve === undefined) return void this.#items.push(value);
    this.delivered = value;
    resolve({ done: false, value });
  }

  /** Concurrent callers get the items in call order. */
  next(): Promise<Result<Item>> {
    if (this.size > 0) return Promise.resolve({ done: false, value: this.#take() });
    if (this.#end === undefined) return new Promise((resolve) => this.#consumers.push(resolve));
    const { error } = this.#end;
    return error ? Promise.reject(error) : Promise.resolve({ done: true, value: undefined });
  }

  /** With an error, consumers get the queued items first. Without one, these are discarded. */
  end(error: Error | undefined): void {
    this.#end = { error };
    this.#hasDiscarded = error === undefined && this.size > 0;
    if (error === undefined) [this.#items, this.#head] = [[], 0];
    for (const resolve of this.#consumers.splice(0)) resolve(this.next());
  }

  #take(): Item {
    const item = this.#items[this.#head++] as Item;
    this.delivered = item;
    if (this.#head >= Math.max(REMOVED_AT_ONCE_MIN, this.size)) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }
}
