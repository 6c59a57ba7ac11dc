import { below, type Clock, type Millis, type Random } from "@holdfast/protocol/runtime";
import { detailsOf, RequestError } from "../base/request-error.ts";
import type { AddressBook } from "./address-book.ts";
import type { Reachability } from "./address-policy.ts";
import type { NodeComparison } from "./node-comparison.ts";
import type { BreakerState } from "./resilience.ts";
import { jitteredBackoffMs } from "./retry-budget.ts";

/** How long the client avoids a node that failed, in ms. */
const AVOIDED = { backoffMs: { min: 500, max: 4000 } } as const;
/** How long a node counts as unavailable after it was unreachable or had no quorum, in ms. */
const UNAVAILABLE_MS = 5000;

/** Everything that a client has observed at one address. */
interface AddressRecord {
  reachability: Reachability;
  /** Consecutive connections that failed, or on which the node did not reply. */
  breaker?: { readonly failures: number; readonly openUntil: Millis } | undefined;
  failure: Failure;
  /** Present while the node serves the client's keyspace. `SlowNodes` maintains it. */
  speed?: NodeSpeed | undefined;
}

/** How the session has failed at an address. */
interface Failure {
  /** Higher for a later failure. */
  number?: number;
  /** Why the last stream failed, since the client last started one on any node. */
  error?: RequestError | undefined;
  /** Whether one of these streams failed before the node had accepted it. */
  hasNotStarted?: boolean;
  /** Whether the node has rejected the client permanently, since the last reply of any node. */
  isRejected?: boolean;
  /** When the node was last unreachable, or reported `noQuorum`. */
  unavailable?: { readonly at: Millis; readonly noQuorum: RequestError | undefined } | undefined;
}

export class NodeSpeed {
  averageMs: Millis | undefined;
  /** A latency at which the peers have proved no faster. */
  expectedMs: Millis = 0;
  servedAt: Millis = Number.NEGATIVE_INFINITY;
  slowResponseAt: Millis = Number.NEGATIVE_INFINITY;
  comparedAt: Millis = Number.NEGATIVE_INFINITY;
  nextComparisonAt: Millis = Number.NEGATIVE_INFINITY;
  comparison: NodeComparison | undefined;
  isSlow = false;
  rechecks = 0;
  /** Consecutive comparisons without a result. */
  failures = 0;
}

/** One record for each address. A client's session and all its watches share them. */
export class AddressRecords {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #book: AddressBook;
  readonly #records = new Map<string, AddressRecord>();
  #failureCount = 0;

  /** @param book The session's, which so far has only the user's addresses. */
  constructor(clock: Clock, random: Random, book: AddressBook) {
    this.#clock = clock;
    this.#random = random;
    this.#book = book;
    for (const address of book.all) this.worked(address);
  }

  get all(): ReadonlyMap<string, AddressRecord> {
    return this.#records;
  }

  /** Creates the record if there is none. */
  of(address: string): AddressRecord {
    const record = this.#records.get(address) ?? { reachability: "unknown", failure: {} };
    this.#records.set(address, record);
    return record;
  }

  /** Forgets the addresses that have left the session's book. */
  prune(): void {
    for (const address of this.#records.keys())
      if (!this.#book.all.includes(address)) this.#records.delete(address);
  }

  reachability(address: string): Reachability {
    return this.#records.get(address)?.reachability ?? "unknown";
  }

  /** One of the proven addresses. The given ones always are. */
  anyProven(): string {
    const proven = [...this.#records.keys()].filter((one) => this.reachability(one) === "proven");
    return proven[below(this.#random, proven.length)] as string;
  }

  /** Call this when a node has accepted any stream. */
  worked(address: string): void {
    this.of(address).reachability = "proven";
  }

  /** Call this when an attempt is given up because another address has responded. */
  wasOutrun(address: string): void {
    if (this.reachability(address) === "unknown") this.of(address).reachability = "silent";
  }

  /**
   * After a failure the client avoids the node for some time (open), if another one is available,
   * and then tries it again (half-open). A session that the node accepts closes the breaker.
   */
  breaker(address: string): BreakerState {
    const breaker = this.#records.get(address)?.breaker;
    if (breaker === undefined) return "closed";
    return this.#clock.now() < breaker.openUntil ? "open" : "half-open";
  }

  /** Call this when the node was unreachable or did not reply. */
  openBreaker(address: string): void {
    const record = this.of(address);
    const failures = (record.breaker?.failures ?? 0) + 1;
    const openUntil = this.#clock.now() + jitteredBackoffMs(AVOIDED, this.#random, failures);
    record.breaker = { failures, openUntil };
  }

  /** Why no node could be reached: the last failure of each address. */
  get lastFailure(): RequestError | undefined {
    const last = this.#latest(({ error }) => error);
    const addresses = [...new Set([...this.#book.all, ...this.#records.keys()])];
    const messages = addresses.flatMap((one) => this.#failure(one)?.error?.message ?? []);
    if (last === undefined || messages.length === 1) return last;
    return new RequestError({ ...detailsOf(last), message: messages.join("; ") });
  }

  /** The latest report of a node that it has no quorum. */
  get noQuorum(): RequestError | undefined {
    return this.#latest(({ unavailable }) => unavailable?.noQuorum);
  }

  get isRejectedByAll(): boolean {
    return this.#book.all.every((address) => this.#failure(address)?.isRejected);
  }

  /** Whether no stream could be started at any other address. */
  isLast(address: string): boolean {
    return this.#book.all.every((one) => one === address || this.#failure(one)?.hasNotStarted);
  }

  isUnavailable(address: string): boolean {
    const at = this.#failure(address)?.unavailable?.at;
    return at !== undefined && at > this.#clock.now() - UNAVAILABLE_MS;
  }

  noteFailure(address: string, change: Failure): void {
    Object.assign(this.of(address).failure, change, { number: ++this.#failureCount });
  }

  /** Call this when a node has accepted the session. */
  started(address: string): void {
    for (const [other, record] of this.#records) {
      record.failure.error = undefined;
      record.failure.hasNotStarted = false;
      if (other !== address) continue;
      record.failure.unavailable = undefined;
      record.breaker = undefined;
    }
  }

  forgetRejections(): void {
    for (const { failure } of this.#records.values()) failure.isRejected = false;
  }

  forgetFailures(): void {
    for (const record of this.#records.values()) record.failure = {};
  }

  #failure(address: string): Failure | undefined {
    return this.#records.get(address)?.failure;
  }

  #latest(errorOf: (failure: Failure) => RequestError | undefined): RequestError | undefined {
    const failures = Array.from(this.#records.values(), ({ failure }) => failure);
    failures.sort((a, b) => (a.number ?? 0) - (b.number ?? 0));
    return failures.map(errorOf).findLast((error) => error !== undefined);
  }
}
