import { type Endpoint, parseEndpoint } from "@holdfast/base";
import type { PeerTarget } from "./interface/peer-network.ts";
import { PeerAddressError } from "./peer-errors.ts";

/**
 * Whether the string is a list of addresses that {@link parsePeerAddress} accepts, separated by
 * commas.
 */
export function isPeerAddress(list: string): boolean {
  return list.split(",").every(peerEndpoint);
}

/**
 * Parses `host:port`, `[v6]:port` or `unix://path`.
 *
 * @throws PeerAddressError if the string is anything else.
 */
export function parsePeerAddress(address: string): Endpoint {
  const endpoint = peerEndpoint(address);
  if (endpoint !== undefined) return endpoint;
  throw new PeerAddressError(`peer address "${address}" must be host:port, such as 10.0.0.1:2380`);
}

function peerEndpoint(address: string): Endpoint | undefined {
  const found = parseEndpoint(address);
  return found && ("path" in found || found.tls === undefined) ? found : undefined;
}

/**
 * All known addresses of one member: the one in the membership, others from the replica, and the
 * one that the member announces when it connects to this node. One of them is current.
 */
export class PeerAddresses {
  #known: readonly string[];
  #announced: string | undefined;
  #current = "";
  /** Failed dials since the last connection, or since all addresses had failed. */
  #failures = 0;

  constructor(target: PeerTarget) {
    this.#known = addressesOf(target);
    this.setCurrent(target.peerAddress);
  }

  get current(): string {
    return this.#current;
  }

  get all(): readonly string[] {
    const announced = this.#announced?.split(",") ?? [];
    return [...new Set([...this.#known, ...announced])];
  }

  /** Sets the addresses that the replica knows. */
  setKnown(target: PeerTarget): void {
    this.#known = addressesOf(target);
  }

  /** Sets the address that the member itself announces. */
  announce(address: string): void {
    this.#announced = address;
  }

  /** Continues with the first address of a list, unless the current one is in the list. */
  setCurrent(list: string): void {
    const addresses = list.split(",");
    if (!addresses.includes(this.#current)) this.#current = addresses[0] ?? list;
    this.#failures = 0;
  }

  /** Moves on to the next address. Returns whether all addresses have failed. */
  fail(): boolean {
    const { all } = this;
    this.#current = all[(all.indexOf(this.#current) + 1) % all.length] ?? this.#current;
    this.#failures += 1;
    if (this.#failures < all.length) return false;
    this.#failures = 0;
    return true;
  }
}

function addressesOf({ peerAddress, otherAddresses = [] }: PeerTarget): readonly string[] {
  return [peerAddress, ...otherAddresses].flatMap((list) => list.split(","));
}
