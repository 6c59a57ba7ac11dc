import { status } from "@grpc/grpc-js";
import type { Clock } from "@holdfast/base";
import { hexId, type Millis, messageOf } from "@holdfast/base";
import type { SnapshotReply, SnapshotRequest } from "../interface/peer-messages.ts";
import type { PeerIdentity, SnapshotSource } from "../interface/peer-network.ts";
import { PeerUnresponsiveError } from "../peer-errors.ts";
import type { PeerLimits } from "../peer-limits.ts";
import { PeerCallError, PeerClient } from "./peer-client.ts";
import { decodeSnapshotChunk, encodeSnapshotRequest } from "./snapshot-codec.ts";
import type { Dial } from "./tcp-probe.ts";

export interface GrpcSnapshotSourceDeps {
  readonly clock: Clock;
  readonly limits: PeerLimits;
  readonly connect: Dial | undefined;
  /** The peer's current address; `undefined` if it is unknown. */
  readonly address: () => string | undefined;
  readonly identity: () => PeerIdentity;
  closed(): void;
}

/**
 * Fetches a snapshot over a dedicated connection, so that it shares no socket with heartbeats
 * (decision 32). Each request uses the peer's current address: the peer may move, and a new node
 * may not know the leader's address yet when the leader offers it a snapshot.
 */
export class GrpcSnapshotSource implements SnapshotSource {
  readonly #deps: GrpcSnapshotSourceDeps;
  #client: PeerClient | undefined;
  /** The address of the current client. */
  #address: string | undefined;
  #closed = false;

  constructor(deps: GrpcSnapshotSourceDeps) {
    this.#deps = deps;
  }

  async request(request: SnapshotRequest, timeoutMs: Millis): Promise<SnapshotReply> {
    const wire = encodeSnapshotRequest(request, this.#deps.identity());
    try {
      const chunk = await this.#clientNow().fetchSnapshot(wire, timeoutMs);
      return { kind: "chunk", chunk: decodeSnapshotChunk(chunk) };
    } catch (cause) {
      if (cause instanceof PeerCallError && cause.code === status.NOT_FOUND) {
        return { kind: "gone", reason: cause.details };
      }
      const why = messageOf(cause);
      throw new PeerUnresponsiveError(`member ${hexId(request.to)} sent no snapshot: ${why}`, {
        cause,
      });
    }
  }

  /**
   * Returns a client for the peer's current address. Opens a new connection if the last one has
   * ended.
   */
  #clientNow(): PeerClient {
    if (this.#closed) throw new Error("the connection was closed");
    const address = this.#deps.address() ?? this.#address;
    if (address === undefined) throw new Error("its address is unknown");
    if (this.#client === undefined || this.#client.isClosed || address !== this.#address) {
      this.#client?.disconnect();
      this.#client = new PeerClient(
        address,
        this.#deps.clock,
        this.#deps.limits,
        this.#deps.connect,
      );
      this.#address = address;
    }
    return this.#client;
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#client?.disconnect();
    this.#deps.closed();
  }
}
