import type { Fence } from "./claims/fence.ts";
import { invalidArgument, type RequestError } from "./request-error.ts";
import type { OuterReads } from "./transactions/outer-reads.ts";

interface ClientIdentity {
  /** A client shares this with the clients that its `keyspace` method returns without options. */
  readonly origin: object;
  readonly keyspace: string;
  /** 0 until the client has connected. */
  readonly clusterId: number;
}

/** `client.keyspace(name)` has a connection of its own, even for the keyspace of `client`. */
export function isSameClient(one: ClientIdentity, other: ClientIdentity): boolean {
  if (one.origin !== other.origin) return false;
  // Only the ID reveals the keyspace to which a user is bound.
  const areKnown = one.clusterId !== 0 && other.clusterId !== 0;
  return areKnown ? one.clusterId === other.clusterId : one.keyspace === other.keyspace;
}

/** The function of a `transaction`, `withLock` or `lead` call, while it runs (decision 77). */
export type RunningFunction = {
  /** The connection of its client. Calls through other clients are side effects like any other. */
  readonly connection: ClientIdentity;
} & (
  | { readonly kind: "transaction"; readonly outerReads: OuterReads }
  | { readonly kind: "holder"; readonly fences: readonly Fence[] }
);

/** Knows in which functions a call is made, whichever handle it uses. */
export interface FunctionTracker {
  /** The functions around the caller that are still running, outermost first. */
  enclosing(): readonly RunningFunction[];
  run<Result>(running: RunningFunction, start: () => Result | Promise<Result>): Promise<Result>;
  /**
   * Makes a listener run inside the functions that enclose this call. Otherwise it would run inside
   * whichever function happened to open the stream that delivers its events.
   */
  bind<Event>(listener: (event: Event) => unknown): (event: Event) => unknown;
}

/** For the simulator, whose clients use only the handles that their functions receive. */
export const NO_TRACKER: FunctionTracker = {
  enclosing: () => [],
  run: async (_, start) => start(),
  bind: (listener) => listener,
};

export function outsideTransactionError(): RequestError {
  return invalidArgument(
    "this write is inside a transaction function, but does not use its tx, so it would take effect at once, and again in each retry; write through tx, tx.collection(collection) or tx.namespace(namespace), or before or after the transaction. If a shared queue runs this write, wrap its tasks in AsyncResource.bind",
  );
}
