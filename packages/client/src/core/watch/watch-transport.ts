import type { KeyValue } from "@holdfast/protocol/commands";
import type { Revision } from "@holdfast/protocol/runtime";
import type { RequestError } from "../request-error.ts";

export interface WatchRequest {
  readonly key: Uint8Array;
  /** Empty: one key. One zero byte: no upper limit. */
  readonly rangeEnd: Uint8Array;
  /** 0: only future changes. */
  readonly startRevision: Revision;
  readonly previous: boolean;
  readonly puts: boolean;
  readonly deletions: boolean;
}

/** A change as a node reports it. Its bytes share no buffer with other changes. */
export interface ReportedChange {
  readonly kind: "put" | "delete";
  /** A deletion has only key and revision. */
  readonly kv: KeyValue;
  readonly previous: KeyValue | undefined;
}

/**
 * Events of a watch on one node. Every event except `acceptsCluster`, `created` and `changed` is
 * the last one.
 */
export interface WatchListener {
  /**
   * Whether the watch may use responses with this cluster id. If not, the transport ends it on this
   * node.
   */
  acceptsCluster(clusterId: number): boolean;
  /**
   * Called when the node has accepted the watch. It reports all changes from `startRevision` on or,
   * if that is 0, all changes after `revision`.
   */
  created(revision: Revision): void;
  /** Reports the next changes. The node has now reported all changes up to `revision`. */
  changed(changes: readonly ReportedChange[], revision: Revision): void;
  /**
   * Called when the next changes have been compacted; `compactRevision` is the lowest revision that
   * the node has.
   */
  compacted(compactRevision: Revision): void;
  /**
   * Called when the node has rejected the watch, with its reason or with an error for the caller.
   */
  rejected(rejection: string | RequestError): void;
  /** Called when the node has rejected the user or the keyspace without naming its cluster. */
  notLoggedIn(rejection: RequestError): void;
  ended(reason: string): void;
  /** Called when the node has too many watches to accept this one. */
  overloaded(reason: string): void;
}

/** A watch on one node. */
export interface OpenWatch {
  /**
   * Asks the node to report its revision through `changed`, once it has sent all changes up to it.
   */
  requestProgress(): void;
  close(): void;
}

/** Opens watches on nodes. */
export interface WatchTransport {
  open(address: string, request: WatchRequest, listener: WatchListener): OpenWatch;
  /** Closes all connections. */
  close(): void;
}
