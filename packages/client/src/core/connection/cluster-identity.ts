import { type Clock, hexId, type Millis } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";

/**
 * How long the client drops an advertised address of another cluster, in ms. An operator may repair
 * the node.
 */
const DROPPED_MS = 60_000;

/**
 * The cluster of one client: the first one that responded. All connections of the client check
 * their nodes here, because an advertised address may lead somewhere else from the client's
 * machine, as with a tunnel.
 */
export class ClusterIdentity {
  readonly #clock: Clock;
  readonly #warn: ((message: string) => void) | undefined;
  /** 0 until a member of a cluster has responded. */
  #id = 0;
  /** The addresses at which another cluster responded last, and when. */
  readonly #foreign = new Map<string, Millis>();
  /** Called when another cluster has responded. */
  onForeign: (() => void) | undefined;

  constructor(clock: Clock, warn?: (message: string) => void) {
    this.#clock = clock;
    this.#warn = warn;
  }

  /** 0 if the client knows no cluster. */
  get id(): number {
    return this.#id;
  }

  /** Accepts the next cluster that responds. */
  forget(): void {
    this.#id = 0;
    this.#foreign.clear();
  }

  /**
   * Returns why the client must not use a node that has reported this cluster id; `undefined` if it
   * may.
   */
  check(address: string, clusterId: number): string | undefined {
    this.#id ||= clusterId;
    if (clusterId === this.#id) {
      this.#foreign.delete(address);
      return undefined;
    }
    // It may bootstrap a new cluster while it has requests of this client.
    if (clusterId === 0) return "the node has not joined a cluster yet";
    const reason = otherClusterReason(clusterId, this.#id);
    if (!this.#foreign.has(address)) this.#warn?.(`${address}: ${reason}`);
    this.#foreign.set(address, this.#clock.now());
    this.onForeign?.();
    return reason;
  }

  isDropped(address: string): boolean {
    const at = this.#foreign.get(address);
    return at !== undefined && this.#clock.now() < at + DROPPED_MS;
  }

  /**
   * Continues with another cluster. Returns the error for everything that belonged to the former
   * one.
   */
  replace(address: string, clusterId: number): RequestError {
    this.#warn?.(
      `the client has left cluster ${hexId(this.#id)} and is now using cluster ${hexId(clusterId)} at ${address}`,
    );
    this.#id = clusterId;
    this.#foreign.clear();
    return clusterChangedError(address);
  }
}

export function otherClusterReason(found: number, expected: number): string {
  return `the node belongs to another cluster (${hexId(found)}, not ${hexId(expected)}); check which node this address reaches from this machine`;
}

export function clusterChangedError(address: string): RequestError {
  const message = `${address} now belongs to another cluster, possibly after a restore; re-read the keys before continuing`;
  return new RequestError(rejected("CLUSTER_CHANGED", message));
}
