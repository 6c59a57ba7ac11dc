import type { EventEmitter } from "node:events";
import type { RequestError } from "@holdfast/client";
import type { NodeStatus } from "@holdfast/node/status";

/** The events of an {@link EmbeddedMember}. */
export interface MemberEvents {
  /** The role, the leader or the reason for not serving has changed. */
  status: [status: NodeStatus];
  /**
   * The member has stopped for good, for example after a disk error. Without a listener, the
   * process gets a warning.
   */
  failure: [failure: RequestError];
}

/** The member behind a store of `open`. */
export interface EmbeddedMember extends EventEmitter<MemberEvents> {
  readonly status: NodeStatus;
  /** Why the member has stopped by itself; `undefined` while it runs. */
  readonly failure: RequestError | undefined;
}
