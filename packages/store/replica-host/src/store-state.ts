import { corruptionIn } from "@holdfast/base";
import { LastCopyError } from "@holdfast/raft";

/** What a node knows about the current store of a keyspace. It outlasts each run of the replica. */
export type StoreState =
  | { readonly kind: "usable" }
  /** The group has removed the last replica that ran. */
  | { readonly kind: "removed" }
  /** The node opens the store again after a pause. */
  | { readonly kind: "failed"; readonly cause: unknown }
  /** The store must never run again. */
  | { readonly kind: "corrupt"; readonly cause: unknown };

export type StoreEvent =
  | { readonly kind: "failed"; readonly cause: unknown }
  /** A replica has started on the store, or the node has replaced the store. */
  | { readonly kind: "reset" }
  /** The replica has stopped without a request of the node. */
  | { readonly kind: "stopped" }
  /** The replica knows a leader, or a recovery has made it the only voter. */
  | { readonly kind: "joined" };

export const USABLE: StoreState = { kind: "usable" };

export function nextStoreState(state: StoreState, event: StoreEvent): StoreState {
  switch (event.kind) {
    case "failed": {
      // A later error must not hide that the store is corrupted.
      if (state.kind === "corrupt") return state;
      const { cause } = event;
      const isCorruption = cause instanceof LastCopyError || corruptionIn(cause) !== undefined;
      return { kind: isCorruption ? "corrupt" : "failed", cause };
    }
    case "reset":
      // A removed replica starts and stops again, until its group confirms the removal.
      return state.kind === "removed" ? state : USABLE;
    case "stopped":
      return state.kind === "usable" ? { kind: "removed" } : state;
    case "joined":
      return state.kind === "removed" ? USABLE : state;
  }
}
