import { type ByteString, fromByteString } from "@holdfast/protocol/runtime";
import { invalidArgument } from "../base/request-error.ts";
import { textOf } from "../calls/entry.ts";

/** Tracks whether it is awaited: `await` calls `then` of a promise of another class. */
class ObservedPromise<Value> extends Promise<Value> {
  /** The promises that `then` returns need no tracking, and plain ones are faster. */
  static override readonly [Symbol.species] = Promise;
  isObserved = false;

  override then<Fulfilled = Value, Rejected = never>(
    fulfilled?: ((value: Value) => Fulfilled | PromiseLike<Fulfilled>) | null,
    rejected?: ((failure: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.isObserved = true;
    return super.then(fulfilled, rejected);
  }
}

/** Finds a missing `await` in a transaction, which would commit only part of its writes. */
export class OpenCalls {
  #running = 0;
  #isChecked = false;
  readonly #failures = new Map<{ readonly isObserved: boolean }, unknown>();
  readonly #updating = new Set<ByteString>();

  track<Value>(call: Promise<Value>): Promise<Value> {
    // After the end, only the call itself can report its failure.
    if (this.#isChecked) return call;
    const tracked = new ObservedPromise<Value>((resolve) => resolve(call));
    this.#running++;
    // The transaction reports a failure that nobody handles, so the process need not exit.
    tracked.then(
      () => this.#running--,
      (failure) => {
        this.#running--;
        this.#failures.set(tracked, failure);
      },
    );
    tracked.isObserved = false;
    return tracked;
  }

  /** Tracks each step of a list. The function may stop between two steps. */
  trackSteps<Item>(items: AsyncGenerator<Item, void>): AsyncGenerator<Item, void> {
    const next = items.next.bind(items);
    return Object.assign(items, { next: () => this.track(next()) });
  }

  /** Two concurrent updates of a key would read the same value, and one of them would be lost. */
  async updateAlone<Value>(key: ByteString, update: () => Promise<Value>): Promise<Value> {
    if (this.#updating.has(key))
      throw invalidArgument(
        `two concurrent updates of ${JSON.stringify(textOf(fromByteString(key)))} in one transaction; await one before the next`,
      );
    this.#updating.add(key);
    return update().finally(() => this.#updating.delete(key));
  }

  /** Call this when the function has returned. Throws if it must not commit. */
  check(): void {
    this.#isChecked = true;
    for (const [{ isObserved }, failure] of this.#failures) if (!isObserved) throw failure;
    if (this.#running === 0) return;
    throw invalidArgument(
      "the transaction function returned before its calls had settled, so nothing was written; await every read and collection write",
    );
  }
}
