import { HoldfastError } from "@holdfast/base";

/** Another process is listening on the peer port. */
export class PeerPortTakenError extends HoldfastError {
  readonly code = "PEER_PORT_TAKEN";
  readonly outcome = "not-applied";

  constructor(address: string, options: { readonly cause: unknown }) {
    super(
      `peer port ${address} is in use by another process; stop that process or change this node's peer address`,
      options,
    );
  }
}

/** The peer address is not `host:port`, or this host cannot listen on it. */
export class PeerAddressError extends HoldfastError {
  readonly code = "PEER_ADDRESS";
  readonly outcome = "not-applied";
}

/** A peer did not respond, or not with a valid identity. */
export class PeerUnresponsiveError extends HoldfastError {
  readonly code = "PEER_SILENT";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}
