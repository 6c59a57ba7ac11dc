import { below, type Random } from "@holdfast/protocol/runtime";
import type { Reachability } from "./address-policy.ts";

/** The reachability of each address. A client's session and all its watches share it. */
export class NetworkPaths {
  readonly #known: Map<string, Reachability>;

  constructor(given: readonly string[]) {
    this.#known = new Map(given.map((address) => [address, "proven"]));
  }

  of(address: string): Reachability {
    return this.#known.get(address) ?? "unknown";
  }

  /** Call this when a node has accepted a stream. */
  worked(address: string): void {
    this.#known.set(address, "proven");
  }

  /** Call this when an attempt is given up because another address has responded. */
  wasOutrun(address: string): void {
    if (this.of(address) === "unknown") this.#known.set(address, "silent");
  }

  /** One of the proven addresses. The given ones always are. */
  anyProven(random: Random): string {
    const proven = [...this.#known.keys()].filter((address) => this.of(address) === "proven");
    return proven[below(random, proven.length)] as string;
  }

  /** Forgets the nodes that are no longer known. */
  keepOnly(addresses: readonly string[]): void {
    for (const address of this.#known.keys())
      if (!addresses.includes(address)) this.#known.delete(address);
  }
}
