import type { Membership } from "@holdfast/raft";
import type { ConfiguredNode } from "./configured-node.ts";

type Place = Pick<ConfiguredNode, "name" | "zone" | "region">;

/** Where the nodes are, by their names: as they announce it, or as the cluster file says. */
export class NodeLocalities {
  readonly zones: Map<string, string> = new Map();
  readonly regions: Map<string, string> = new Map();
  readonly #configured: readonly Place[];

  constructor(configured: readonly Place[]) {
    this.#configured = configured;
    for (const node of configured) this.announced(node);
  }

  announced(node: Place): void {
    const configured = this.#configured.find(({ name }) => name === node.name);
    for (const kind of ["zone", "region"] as const) {
      const known = node[kind] ?? configured?.[kind];
      if (known === undefined) this[`${kind}s`].delete(node.name);
      else this[`${kind}s`].set(node.name, known);
    }
  }

  /** Whether the voters are in other regions than this node (decision 74). */
  isRemote(node: string, { voters, profiles }: Membership): boolean {
    const region = this.regions.get(node);
    if (region === undefined) return false;
    const voting = profiles.flatMap(({ id, name }) =>
      voters.includes(id) ? (this.regions.get(name) ?? []) : [],
    );
    return voting.length > 0 && !voting.includes(region);
  }
}
