import type { EventEmitter } from "node:events";
import type { RequestError } from "@holdfast/client";
import type { NodeStatus } from "@holdfast/replica-host/status";

/** The events of an {@link EmbeddedMember}. */
export interface MemberEvents {
  /** The role, the leader or the reason for not serving has changed. */
  status: [status: NodeStatus];
  /**
   * The member has stopped permanently, for example after a disk error. Without a listener, the
   * process gets a warning.
   */
  failure: [failure: RequestError];
}

/** The member behind a store returned by `open`. */
export interface EmbeddedMember extends EventEmitter<MemberEvents> {
  readonly status: NodeStatus;
  /** Why the member has stopped on its own; `undefined` while it runs. */
  readonly failure: RequestError | undefined;
  /**
   * Moves this member's replicas to the others, removes it from its cluster, and stops it. The
   * store continues as a client until it is closed. With authentication, this needs the `root`
   * role.
   *
   * @param options `timeoutMs` is 60000 by default
   * @throws RequestError with the leader's rejection, if the cluster needs this member
   */
  leave(options?: { readonly timeoutMs?: number }): Promise<void>;
  /**
   * For tests with an in-memory store: advances time by this many ms for keys with `ttlSeconds`,
   * for jobs and for the history. Resolves when the expired keys are gone. Locks and renewed leases
   * stay.
   */
  advanceTime(ms: number): Promise<void>;
}
