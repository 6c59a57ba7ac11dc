import type { Clock, Millis } from "@holdfast/protocol/runtime";
import { detailsOf, RequestError } from "../request-error.ts";
import type { AddressBook } from "./address-book.ts";

/** How long a node counts as unavailable after it was unreachable or had no quorum, in ms. */
const UNAVAILABLE_MS = 5000;

interface Failure {
  /** Why the last stream failed, since the client last started one on any node. */
  error?: RequestError | undefined;
  /** Whether one of these streams failed before the node had accepted it. */
  hasNotStarted?: boolean;
  /** Whether the node has rejected the client permanently, since the last reply of any node. */
  isRejected?: boolean;
  /** When the node was last unreachable, or reported `noQuorum`. */
  unavailable?: { readonly at: Millis; readonly noQuorum: RequestError | undefined } | undefined;
}

/** The recent failures of a session, by address. */
export class AddressFailures {
  readonly #clock: Clock;
  readonly #book: AddressBook;
  /** The latest failure is last. */
  readonly #failures = new Map<string, Failure>();

  constructor(clock: Clock, book: AddressBook) {
    this.#clock = clock;
    this.#book = book;
  }

  /** Why no node could be reached: the last failure of each address. */
  get summary(): RequestError | undefined {
    const last = [...this.#failures.values()].findLast(({ error }) => error)?.error;
    const addresses = [...new Set([...this.#book.all, ...this.#failures.keys()])];
    const messages = addresses.flatMap((one) => this.#failures.get(one)?.error?.message ?? []);
    if (last === undefined || messages.length === 1) return last;
    return new RequestError({ ...detailsOf(last), message: messages.join("; ") });
  }

  /** The latest report of a node that it has no quorum. */
  get noQuorum(): RequestError | undefined {
    return [...this.#failures.values()].findLast((one) => one.unavailable?.noQuorum)?.unavailable
      ?.noQuorum;
  }

  get isRejectedByAll(): boolean {
    return this.#book.all.every((address) => this.#failures.get(address)?.isRejected);
  }

  /** Whether no stream could be started at any other address. */
  isLast(address: string): boolean {
    return this.#book.all.every((one) => one === address || this.#failures.get(one)?.hasNotStarted);
  }

  isUnavailable(address: string): boolean {
    const at = this.#failures.get(address)?.unavailable?.at;
    return at !== undefined && at > this.#clock.now() - UNAVAILABLE_MS;
  }

  lost(address: string, error: RequestError, hadStarted: boolean): void {
    this.#note(address, hadStarted ? { error } : { error, hasNotStarted: true });
  }

  rejected(address: string, isPermanent: boolean): void {
    this.#note(address, { isRejected: isPermanent });
  }

  unavailable(address: string, noQuorum: RequestError | undefined): void {
    this.#note(address, { unavailable: { at: this.#clock.now(), noQuorum } });
  }

  /** Call this when a node has accepted a stream. */
  started(address: string): void {
    for (const [other, failure] of this.#failures) {
      failure.error = undefined;
      failure.hasNotStarted = false;
      if (other === address) failure.unavailable = undefined;
      if (!this.#book.all.includes(other)) this.#failures.delete(other);
    }
  }

  forgetRejections(): void {
    for (const failure of this.#failures.values()) failure.isRejected = false;
  }

  clear(): void {
    this.#failures.clear();
  }

  #note(address: string, change: Failure): void {
    const failure = { ...this.#failures.get(address), ...change };
    this.#failures.delete(address);
    this.#failures.set(address, failure);
  }
}
