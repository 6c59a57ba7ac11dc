import {
  type ByteString,
  type Cancel,
  type Clock,
  type Millis,
  type Revision,
  toByteString,
} from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import { Entry } from "../calls/entry.ts";
import type { ChangeSink, Watch } from "../watches/watch.ts";
import type { ClaimQueue } from "./claim-queue.ts";

/** How long a watch outlasts its last waiter, in ms. A busy lock soon has the next one. */
const IDLE_MS = 1000;
/** A client that watches more queues than this closes each watch with its last waiter. */
const IDLE_WATCHES_MAX = 64;

/** All claims of a queue at one revision. */
export interface QueueState {
  readonly claims: readonly Entry[];
  readonly revision: Revision;
}

/** The end of a wait. A claim is first or gone at `revision`, or its watch has ended. */
export type Turn =
  { readonly kind: "first" | "gone"; readonly revision: Revision } | { readonly kind: "unknown" };

export interface QueueWatchDeps {
  readonly clock: Clock;
  /** The running watches of the client, and the name of this one among them. */
  readonly watches: Map<string, QueueWatch>;
  readonly name: string;
  watch(from: Revision, sink: ChangeSink): Watch;
}

interface Waiter {
  readonly key: ByteString;
  readonly revision: Revision;
  end(turn: Turn): void;
}

/**
 * A client's copy of one lock queue, which tells all its waiters their turn (decision 89). The copy
 * is exact at its revision, so it does not matter whether a claim or its event arrives first.
 */
export class QueueWatch {
  /** When a read began that confirmed a turn. The turns of the remaining waiters come later. */
  confirmedAt: Millis = Number.NEGATIVE_INFINITY;
  readonly #deps: QueueWatchDeps;
  readonly #queue: ClaimQueue;
  readonly #watch: Watch;
  /** The create revision of each claim. The keyspace's lease limit bounds their number. */
  readonly #claims = new Map<ByteString, Revision>();
  readonly #waiters = new Set<Waiter>();
  #revision: Revision;
  #cancelIdle: Cancel | undefined;

  constructor(deps: QueueWatchDeps, queue: ClaimQueue, { claims, revision }: QueueState) {
    this.#deps = deps;
    this.#queue = queue;
    this.#revision = revision;
    for (const { keyBytes, createRevision } of claims)
      this.#claims.set(toByteString(keyBytes), createRevision);
    this.#watch = deps.watch(revision + 1, (...changed) => this.#changed(...changed));
    deps.watches.set(deps.name, this);
    const end = (): void => this.#end();
    // The sink takes all changes, so this settles when the watch ends.
    this.#watch.next().then(end, end);
  }

  get hasWaiters(): boolean {
    return this.#waiters.size > 0;
  }

  get #isRunning(): boolean {
    return this.#deps.watches.get(this.#deps.name) === this;
  }

  /** Waits for the claim that was created at `revision`. The signal makes its turn `unknown`. */
  turnOf(key: Uint8Array, revision: Revision, signal: AbortSignal): Promise<Turn> {
    return new Promise((resolve) => {
      const end = (turn: Turn): void => {
        stopListening();
        this.#remove(waiter);
        resolve(turn);
      };
      const waiter = { key: toByteString(key), revision, end };
      const stopListening = onAbort(signal, () => end({ kind: "unknown" }));
      this.#cancelIdle?.();
      this.#waiters.add(waiter);
      if (signal.aborted || !this.#isRunning) end({ kind: "unknown" });
      else this.#tell([waiter]);
    });
  }

  #changed(...[changes, revision]: Parameters<ChangeSink>): void {
    for (const { kind, kv } of changes) {
      const key = toByteString(kv.key);
      if (kind === "put" && this.#queue.has(new Entry(kv)))
        this.#claims.set(key, kv.createRevision);
      else this.#claims.delete(key);
    }
    this.#revision = revision;
    this.#tell(this.#waiters);
  }

  #tell(waiters: Iterable<Waiter>): void {
    const revision = this.#revision;
    let oldest = Number.POSITIVE_INFINITY;
    for (const created of this.#claims.values()) oldest = Math.min(oldest, created);
    for (const waiter of waiters) {
      if (waiter.revision > revision) continue;
      if (this.#claims.get(waiter.key) !== waiter.revision) waiter.end({ kind: "gone", revision });
      else if (waiter.revision === oldest) waiter.end({ kind: "first", revision });
    }
  }

  #remove(waiter: Waiter): void {
    this.#waiters.delete(waiter);
    const { clock, watches } = this.#deps;
    if (this.hasWaiters || !this.#isRunning) return;
    if (watches.size > IDLE_WATCHES_MAX) this.#end();
    else this.#cancelIdle = clock.timer(IDLE_MS, () => this.#end());
  }

  #end(): void {
    if (this.#isRunning) this.#deps.watches.delete(this.#deps.name);
    this.#cancelIdle?.();
    this.#watch.close();
    for (const waiter of this.#waiters) waiter.end({ kind: "unknown" });
  }
}
