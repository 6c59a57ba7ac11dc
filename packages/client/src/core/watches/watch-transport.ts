import type { KeyValue } from "@holdfast/protocol/commands";
import type { Revision } from "@holdfast/protocol/runtime";
import type { RequestError } from "../base/request-error.ts";
import type { KeyRange } from "../calls/key-selector.ts";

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

/** Why a node has rejected or ended one watch. The other watches of the stream continue. */
export type WatchFailure =
  /** The next changes are gone; `compactRevision` is the lowest revision that the node has. */
  | { readonly kind: "compacted"; readonly compactRevision: Revision }
  /** The node has too many watches. */
  | { readonly kind: "full"; readonly reason: string }
  /** The stream's token is no longer valid, and a new stream can get another one. */
  | { readonly kind: "stale-login"; readonly reason: string }
  | {
      readonly kind: "rejected";
      readonly reason: string;
      /** Returns the error for the caller, if the reason has a code of its own. */
      errorFor?(keys: KeyRange): RequestError | undefined;
    };

/** The events that end a stream with all its watches. */
export interface StreamEndListener {
  /** Called when the node or the network has ended the stream. */
  ended(reason: string): void;
  /** Called when the node has rejected the user or the keyspace without naming its cluster. */
  notLoggedIn(rejection: RequestError): void;
  /** Called when no other stream could succeed either. */
  failed(failure: RequestError): void;
}

/** Events of a watch stream. The node assigns the ids, and never reuses one on a stream. */
export interface WatchStreamListener extends StreamEndListener {
  /** Whether responses with this cluster id may be used. If not, the transport ends the stream. */
  acceptsCluster(clusterId: number): boolean;
  /**
   * Answers the oldest unanswered `create`. The node reports all changes from `startRevision` on
   * or, if that is 0, all changes after `revision`.
   */
  created(id: number, revision: Revision): void;
  /** Answers the oldest unanswered `create`, if there is no watch. */
  rejected(failure: WatchFailure): void;
  /**
   * Reports the next changes of a watch. It now has all changes up to `revision`. Without that, the
   * last revision may continue in the next call.
   */
  changed(id: number, changes: readonly ReportedChange[], revision: Revision | undefined): void;
  /** Called when all watches of the stream have all changes up to `revision`. */
  progressed(revision: Revision): void;
  canceled(id: number, failure: WatchFailure): void;
}

/** A stream to one node, for any number of watches. */
export interface WatchStream {
  create(request: WatchRequest): void;
  cancel(id: number): void;
  /**
   * Asks for a call of `progressed`. The node waits while any watch of the stream is behind, or
   * starts at a future revision.
   */
  requestProgress(): void;
  close(): void;
}

/** Opens watch streams. It never calls a listener from within one of its own methods. */
export interface WatchTransport {
  open(address: string, listener: WatchStreamListener): WatchStream;
  /** Closes all connections. */
  close(): void;
}
