import type { Cluster } from "@holdfast/testkit";
import type { LinkFault, PrivateNetwork } from "../support/private-network.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { type NodeClocks, sharedClocks } from "./shared-clocks.ts";
import { sharedNetwork } from "./shared-network.ts";

/** Three nodes with controls for faults of processes, links and clocks. */
export interface FaultyCluster {
  readonly cluster: Cluster;
  readonly links: Links;
  readonly clocks: NodeClocks;
}

/** Creates one cluster for all tests of a file. The tests are skipped if a tool is missing. */
export function faultyCluster(): () => FaultyCluster {
  const network = sharedNetwork();
  const clocks = sharedClocks();
  const cluster = sharedCluster(() => {
    const [opened, created] = [network(), clocks()];
    if (opened === undefined || created === undefined) return undefined;
    return { hosts: opened.hosts.map((host, at) => created.all[at]?.on(host) ?? host) };
  });
  return () => {
    const [opened, created] = [network(), clocks()];
    if (opened === undefined || created === undefined) throw new Error("the tools are missing");
    return { cluster: cluster(), links: new Links(opened), clocks: created };
  };
}

/** The current faults of the links. Several faults can exist at the same time. */
export class Links {
  readonly #network: PrivateNetwork;
  readonly #faults = new Map<object, readonly LinkFault[]>();

  constructor(network: PrivateNetwork) {
    this.#network = network;
  }

  /** Replaces the faults that the same owner has set before. */
  async setFaults(owner: object, faults: readonly LinkFault[]): Promise<void> {
    this.#faults.set(owner, faults);
    await this.#network.setFaults([...this.#faults.values()].flat());
  }
}
