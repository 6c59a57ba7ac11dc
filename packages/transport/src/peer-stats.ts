import type { MemberId } from "@holdfast/base";

/** Traffic between this node and one peer. Counters only increase. */
export interface PeerStats {
  readonly member: MemberId;
  readonly connected: boolean;
  /** Encoded bytes of sent frames. */
  readonly bytesSent: number;
  /** Encoded bytes of received frames. */
  readonly bytesReceived: number;
  readonly messagesSent: number;
  /** Messages that found no connection or a full queue, or were queued at a disconnect. */
  readonly messagesDropped: number;
  /** Connections after the first. */
  readonly reconnects: number;
  /** Bytes queued for the socket. */
  readonly queuedBytes: number;
}

/** The counters behind {@link PeerStats}; they survive reconnects. */
export interface PeerCounters {
  bytesSent: number;
  bytesReceived: number;
  messagesSent: number;
  messagesDropped: number;
  connections: number;
}

export function newPeerCounters(): PeerCounters {
  return { bytesSent: 0, bytesReceived: 0, messagesSent: 0, messagesDropped: 0, connections: 0 };
}
