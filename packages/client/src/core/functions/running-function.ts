import { invalidArgument, RequestError, rejected } from "../base/request-error.ts";
import { type Fence, fencedError, lossOf } from "./fence.ts";
import type { OuterReads } from "./outer-reads.ts";

export interface ClientIdentity {
  /** A client shares this with all clients that its `keyspace` method returns. */
  readonly family: object;
  /** It shares this with those of them that were requested without options. */
  readonly origin: object;
  readonly keyspace: string;
  /** 0 until the client has connected. */
  readonly clusterId: number;
}

export function isSameKeyspace(one: ClientIdentity, other: ClientIdentity): boolean {
  // Only the ID reveals the keyspace to which a user is bound.
  const areKnown = one.clusterId !== 0 && other.clusterId !== 0;
  return areKnown ? one.clusterId === other.clusterId : one.keyspace === other.keyspace;
}

/** `client.keyspace(name)` has a connection of its own, even for the keyspace of `client`. */
export function isSameClient(one: ClientIdentity, other: ClientIdentity): boolean {
  return one === other || (one.origin === other.origin && isSameKeyspace(one, other));
}

/** A function that has `returned` waits for its commit, or for the release of its lock. */
export type Phase = "running" | "returned" | "succeeded" | "failed";

/**
 * One run of a `transaction`, `withLock` or `lead` function, or of a job's handler (decision 77).
 */
export class RunningFunction {
  readonly connection: ClientIdentity;
  /** The claims that a holder needs, with its own last. Empty for a transaction. */
  readonly fences: readonly Fence[];
  #outerReads: OuterReads | undefined;
  #phase: Phase = "running";
  #ended: PromiseWithResolvers<void> | undefined;

  constructor(connection: ClientIdentity, fences: readonly Fence[], outerReads?: OuterReads) {
    this.connection = connection;
    this.fences = fences;
    this.#outerReads = outerReads;
  }

  get phase(): Phase {
    return this.#phase;
  }

  get isTransaction(): boolean {
    return this.fences.length === 0;
  }

  /** Set while a transaction function is running. */
  get outerReads(): OuterReads | undefined {
    return this.#outerReads;
  }

  /** Resolves when the function has succeeded or failed. Read it only before that. */
  get ended(): Promise<void> {
    this.#ended ??= Promise.withResolvers();
    return this.#ended.promise;
  }

  /** Has no effect once the function has succeeded or failed. */
  enter(phase: Exclude<Phase, "running">): void {
    if (this.#phase === "succeeded" || this.#phase === "failed") return;
    this.#phase = phase;
    // A timer or a socket may keep this object for as long as the process lives.
    this.#outerReads = undefined;
    if (phase !== "returned") this.#ended?.resolve();
  }

  /** Why the function's work must not write now, as far as this client knows. */
  rejection(): RequestError | undefined {
    if (this.#phase === "failed")
      return this.isTransaction ? uncommitted() : new AbandonedWorkError();
    if (this.#phase !== "running") return undefined;
    if (this.isTransaction) return outsideTransactionError();
    for (const fence of this.fences) fence.checkTime();
    const loss = lossOf(this.fences);
    return loss && fencedError(loss);
  }
}

/** Knows in which functions a call is made, whichever handle it uses. */
export interface FunctionTracker {
  /** The functions that started the caller's work and have not succeeded, outermost first. */
  enclosing(): readonly RunningFunction[];
  run<Result>(running: RunningFunction, start: () => Result): Result;
  /** Starts work that belongs to no function. */
  outside<Result>(start: () => Result): Result;
  /**
   * Makes a listener run inside the functions that enclose this call. Otherwise it would run inside
   * whichever function happened to open the stream that delivers its events.
   */
  bind<Event>(listener: (event: Event) => unknown): (event: Event) => unknown;
  /**
   * For a resource that the caller creates and others may use. Returns a function that emits its
   * events inside the functions that enclose this call, for as long as these are running.
   */
  share(): (emit: () => void) => void;
}

/** For the simulator, whose clients use only the handles that their functions receive. */
export const NO_TRACKER: FunctionTracker = {
  enclosing: () => [],
  run: (_, start) => start(),
  outside: (start) => start(),
  bind: (listener) => listener,
  share: () => (emit) => emit(),
};

const IF_SHARED =
  "If the work is meant to outlive the function, start it inside store.unfenced(). If a shared queue runs it, wrap its tasks in AsyncResource.bind";

export function outsideTransactionError(): RequestError {
  return invalidArgument(
    "this write is inside a transaction function, but does not use its tx, so it would take effect at once, and again in each retry; write through tx, tx.collection(collection) or tx.namespace(namespace), or before or after the transaction. If a shared queue runs this write, wrap its tasks in AsyncResource.bind",
  );
}

function uncommitted(): RequestError {
  return invalidArgument(
    `this write comes from work that a transaction function started in an attempt that failed or was retried; write through tx, or after the transaction. ${IF_SHARED}`,
  );
}

/** Unlike after other losses, a new lock does not help: this work can never write again. */
export class AbandonedWorkError extends RequestError {
  constructor() {
    const message = `this write comes from work that a withLock or lead function or a job's handler started before it threw, was stopped or lost its claim, so another holder may be running; await all work inside the function. ${IF_SHARED}`;
    super(rejected("LEASE_LOST", message));
  }
}
