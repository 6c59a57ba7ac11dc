import { invalidArgument } from "../base/request-error.ts";
import type { FunctionTracker } from "../functions/running-function.ts";

/** The `onChange` listeners of a mirror. */
export class Listeners<Change> {
  readonly #functions: FunctionTracker;
  readonly #bound = new Map<object, (changes: readonly Change[]) => unknown>();

  constructor(functions: FunctionTracker) {
    this.#functions = functions;
  }

  get size(): number {
    return this.#bound.size;
  }

  /** Returns a function that removes the listener. */
  add(listener: (changes: readonly Change[]) => void): () => void {
    if (typeof listener !== "function") throw invalidArgument("onChange requires a function");
    this.#bound.set(listener, this.#functions.bind(listener));
    return () => void this.#bound.delete(listener);
  }

  notify(changes: readonly Change[]): void {
    if (changes.length === 0) return;
    // The async function keeps an exception from the transport and from the other listeners.
    for (const listener of [...this.#bound.values()]) void (async () => listener(changes))();
  }
}
