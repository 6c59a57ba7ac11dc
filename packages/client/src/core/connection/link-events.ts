import type { RequestError } from "../base/request-error.ts";
import type { SessionReply, StartedReply, StartFrame } from "./session-transport.ts";

/** How a `SessionLink` calls its owner. */
export interface LinkEvents {
  /** The first frame of each new stream. */
  startFrame(): StartFrame;
  /** Called when a node has accepted the stream, so that requests may be sent. */
  started(reply: StartedReply): void;
  received(reply: SessionReply): void;
  /** Called when the stream is lost. The requests without a reply may be lost too. */
  disconnected(): void;
  /** Called when each known node has rejected the client with an error that is not retryable. */
  rejectedByAll(error: RequestError): void;
  /**
   * Called when, within the last seconds, a node said that there is no quorum, and all others said
   * so too or were unreachable.
   */
  noQuorum(error: RequestError): void;
  /**
   * Called when a given address has responded for another cluster, and no other address is usable.
   * The owner must restart or close the link. Without this function the link rejects the node.
   */
  readonly clusterChanged: ((address: string, clusterId: number) => void) | undefined;
  /**
   * Called when the keyspace does not exist. The link connects again only after
   * `SessionLink.wake`.
   */
  keyspaceMissing(error: RequestError): void;
  /** Whether all requests have a reply. */
  isIdle(): boolean;
}
