import { HoldfastError } from "@holdfast/base";

/** Peer network limits and timeouts. */
export interface PeerLimits {
  /**
   * Maximum bytes of messages in one frame; a larger message gets a frame of its own.
   *
   * @default 4 MiB
   */
  readonly frameBytesMax: number;
  /**
   * Largest frame that a node sends or accepts. Larger messages are dropped and logged as errors.
   *
   * @default 12 MiB
   */
  readonly wireBytesMax: number;
  /**
   * Maximum bytes queued per stream to a peer; further messages are dropped.
   *
   * @default 32 MiB
   */
  readonly queueBytesMax: number;
  /**
   * Maximum number of messages queued per stream to a peer.
   *
   * @default 4096
   */
  readonly queueMessagesMax: number;
  /**
   * How many bytes a node sends on one stream before the receiver has read them, until the receiver
   * has measured the link (decision 32).
   *
   * @default 512 KiB
   */
  readonly streamWindowBytes: number;
  /**
   * The largest window, for a fast, high-latency link.
   *
   * @default 12 MiB
   */
  readonly streamWindowBytesMax: number;
  /**
   * Maximum number of frames per stream that the socket has not accepted yet.
   *
   * @default 8
   */
  readonly framesInFlightMax: number;
  /**
   * A connection without an identity is closed after this time, in ms.
   *
   * @default 2000
   */
  readonly handshakeTimeoutMs: number;
  /**
   * The TCP dial timeout, in ms.
   *
   * @default 1000
   */
  readonly probeTimeoutMs: number;
  /**
   * Redial interval for a lost peer, plus jitter of up to a fifth, in ms.
   *
   * @default 50
   */
  readonly redialMs: number;
  /**
   * After twenty failed dials, the redial backoff doubles up to this limit, in ms.
   *
   * @default 400
   */
  readonly redialMsMax: number;
  /**
   * A connection that lasted at least this long is redialled immediately when it breaks; after a
   * shorter one there is a backoff, in ms.
   *
   * @default 1000
   */
  readonly steadyMs: number;
  /**
   * A node warns of a peer that it has never reached only after this time, in ms, because the nodes
   * of a cluster start and join one after the other.
   *
   * @default 10000
   */
  readonly firstContactMs: number;
  /**
   * Ping interval for an idle connection, in ms. Pings detect a broken link, so that the
   * peer is redialled soon after the link recovers.
   *
   * @default 1000
   */
  readonly pingMs: number;
  /**
   * A connection is closed if a ping goes unanswered for this long, in ms. The peer's process does
   * not count as exited.
   *
   * @default 1500
   */
  readonly pingTimeoutMs: number;
  /**
   * An incoming connection is closed after this time if no peer has identified itself on it and no
   * complete request arrives, in ms. A connection with an identified peer receives pings at this
   * interval.
   *
   * @default 30000
   */
  readonly idleMs: number;
  /**
   * Maximum number of incoming connections on the peer port.
   *
   * @default 256
   */
  readonly connectionsMax: number;
  /**
   * How long shutdown waits until peers have received the last messages, in ms.
   *
   * @default 200
   */
  readonly stopGraceMs: number;
}

const MEBIBYTE = 1024 * 1024;

/** Added to the messages of a frame for their envelope and field headers. */
export const FRAME_OVERHEAD_BYTES: number = 64 * 1024;

const DEFAULTS: PeerLimits = {
  frameBytesMax: 4 * MEBIBYTE,
  wireBytesMax: 12 * MEBIBYTE,
  queueBytesMax: 32 * MEBIBYTE,
  queueMessagesMax: 4_096,
  streamWindowBytes: 512 * 1024,
  streamWindowBytesMax: 12 * MEBIBYTE,
  framesInFlightMax: 8,
  handshakeTimeoutMs: 2_000,
  probeTimeoutMs: 1_000,
  redialMs: 50,
  redialMsMax: 400,
  steadyMs: 1_000,
  firstContactMs: 10_000,
  pingMs: 1_000,
  pingTimeoutMs: 1_500,
  idleMs: 30_000,
  connectionsMax: 256,
  stopGraceMs: 200,
};

export class InvalidPeerLimitError extends HoldfastError {
  readonly code = "INVALID_PEER_LIMIT";
  readonly outcome = "not-applied";
}

/** Applies defaults and validates all values. The result is frozen. */
export function resolvePeerLimits(given: Partial<PeerLimits> = {}): PeerLimits {
  const limits = { ...DEFAULTS, ...given };
  for (const [name, value] of Object.entries(limits)) {
    if (!Number.isSafeInteger(value) || value < 1) {
      throw new InvalidPeerLimitError(`${name} must be a positive integer, got ${value}`);
    }
  }
  if (limits.wireBytesMax < limits.frameBytesMax + FRAME_OVERHEAD_BYTES) {
    throw new InvalidPeerLimitError(
      `wireBytesMax must be at least frameBytesMax + ${FRAME_OVERHEAD_BYTES}, got ${limits.wireBytesMax}`,
    );
  }
  if (limits.redialMsMax < limits.redialMs) {
    throw new InvalidPeerLimitError("redialMsMax must be at least redialMs");
  }
  return Object.freeze(limits);
}
