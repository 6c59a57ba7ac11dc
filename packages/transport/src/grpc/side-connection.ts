import type { Millis } from "@holdfast/base";
import type { PeerMessage } from "../interface/peer-messages.ts";
import type { PeerIdentity } from "../interface/peer-network.ts";
import { PeerConnection, type PeerConnectionDeps } from "./peer-connection.ts";

export function usesSideConnection(peerMessage: PeerMessage): boolean {
  if (peerMessage.kind === "keyspace") return usesSideConnection(peerMessage.message);
  return "usesSideConnection" in peerMessage && peerMessage.usesSideConnection === true;
}

/**
 * A second connection to a peer, for small messages that must not wait behind the log (decision
 * 32). On a path that drops large packets, the main connection stalls again after each reconnect.
 * This one outlasts those reconnects, and says nothing about the state of the peer.
 */
export class SideConnection {
  #connection: PeerConnection | undefined;
  #dialAt: Millis = Number.NEGATIVE_INFINITY;

  /** `undefined` until the handshake is complete. */
  get ready(): PeerConnection | undefined {
    return this.#connection?.isReady ? this.#connection : undefined;
  }

  /** Dials the process of the main connection, unless there is a connection or a recent attempt. */
  open({ bootId }: PeerIdentity, depsOf: () => PeerConnectionDeps): void {
    if (this.#connection !== undefined) return;
    const deps = depsOf();
    if (deps.clock.now() < this.#dialAt) return;
    this.#dialAt = deps.clock.now() + deps.limits.redialMsMax;
    this.#connection = new PeerConnection(deps, {
      answered: (peer) => (peer.bootId === bootId ? undefined : "another process has responded"),
      ready: () => undefined,
      closed: () => this.close(),
    });
    this.#connection.open();
  }

  close(): void {
    this.#connection?.close();
    this.#connection = undefined;
  }
}
