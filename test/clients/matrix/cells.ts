import type { NodeProcess } from "@holdfast/testkit";
import type { Testbed } from "../../performance/gray/testbed.ts";
import { cut } from "../../support/private-network.ts";
import type { Outcome } from "./client-log.ts";

type Role = "follower" | "leader";

interface Fault {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly needsMachines?: boolean;
  /**
   * Whether etcd's faulty node keeps renewing leases, so that they may be shorter than the fault.
   */
  readonly allowsRenewals?: boolean;
  /** The clients that must match etcd. The tables show the others too. Default: all. */
  judges?(client: Outcome): boolean;
  /** `peers` has the leader first, unless that is the faulty node. */
  inject(bed: Testbed, faulty: NodeProcess, peers: readonly [string, string]): Promise<void>;
  heal(bed: Testbed, faulty: NodeProcess): Promise<void>;
}

export interface Cell {
  /** Such as `isolation/follower/7s`. */
  readonly name: string;
  readonly fault: Fault;
  /** The role of the faulty node when the fault begins. */
  readonly role: Role;
  readonly seconds: number;
}

export const SECONDS = [3, 7, 20] as const;
const BOTH = ["follower", "leader"] as const;
const SLOW_IOPS = 20;
const STARVED_CPU = 0.03;
const PACKET_BYTES_MAX = 1400;
const healNetwork = (bed: Testbed) => bed.network.heal();

const FAULTS: readonly Fault[] = [
  {
    name: "slow-disk",
    roles: BOTH,
    needsMachines: true,
    inject: (bed, faulty) => bed.machine(faulty).limitWrites(SLOW_IOPS),
    heal: (bed, faulty) => bed.machine(faulty).limitWrites(undefined),
  },
  {
    name: "frozen-disk",
    roles: BOTH,
    needsMachines: true,
    inject: (bed, faulty) => bed.machine(faulty).freezeDisk(),
    heal: (bed, faulty) => bed.machine(faulty).thawDisk(),
  },
  {
    name: "cut-link",
    roles: BOTH,
    inject: (bed, { id }, [peer]) => bed.network.setFaults(cut(id, peer)),
    heal: healNetwork,
  },
  {
    name: "isolation",
    roles: BOTH,
    inject: (bed, { id }, peers) => bed.network.setFaults(cut(id, ...peers)),
    heal: healNetwork,
  },
  {
    name: "all-links-cut",
    roles: ["follower"],
    inject: (bed, { id }, peers) => bed.network.setFaults([...cut(id, ...peers), ...cut(...peers)]),
    heal: healNetwork,
  },
  {
    name: "starved-cpu",
    roles: ["follower"],
    needsMachines: true,
    allowsRenewals: true,
    // Holdfast needs more CPU time than etcd, so it can only help the clients that fail over.
    judges: ({ library, endpoints }) =>
      library === "sdk" ||
      (endpoints === "all" && ["clientv3", "require-leader"].includes(library)),
    inject: (bed, faulty) => bed.machine(faulty).limitCpu(STARVED_CPU),
    heal: (bed, faulty) => bed.machine(faulty).limitCpu(undefined),
  },
  {
    name: "large-packets-lost",
    roles: ["follower"],
    allowsRenewals: true,
    async inject(bed, { id }, peers) {
      const links = cut(id, ...peers);
      await bed.network.setFaults(links.map((link) => ({ ...link, aboveBytes: PACKET_BYTES_MAX })));
      // The clients' own writes fit into small packets.
      const large = { key: btoa("large"), value: btoa("x".repeat(2 * PACKET_BYTES_MAX)) };
      const url = `http://${bed.cluster.node(peers[0]).client}/v3/kv/put`;
      const response = await fetch(url, { method: "POST", body: JSON.stringify(large) });
      if (!response.ok) throw new Error(`the large put failed: ${await response.text()}`);
    },
    heal: healNetwork,
  },
];

export const CELLS: readonly Cell[] = FAULTS.flatMap((fault) =>
  fault.roles.flatMap((role) =>
    SECONDS.map((seconds) => ({ name: `${fault.name}/${role}/${seconds}s`, fault, role, seconds })),
  ),
);

/**
 * Returns the cells whose names contain one of `parts`.
 *
 * @throws Error if a part matches no cell.
 */
export function cellsNamed(parts: readonly string[]): readonly Cell[] {
  const unknown = parts.find((part) => !CELLS.some(({ name }) => name.includes(part)));
  if (unknown !== undefined)
    throw new Error(`${unknown} matches none of ${CELLS.map(({ name }) => name).join(", ")}`);
  return CELLS.filter(({ name }) => parts.some((part) => name.includes(part)));
}
