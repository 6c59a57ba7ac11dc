import type { NodeProcess } from "@holdfast/testkit";
import type { Testbed } from "../../performance/gray/testbed.ts";
import { cut } from "../../support/private-network.ts";

type Role = "follower" | "leader";

interface Fault {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly isOnDisk?: boolean;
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
const healNetwork = (bed: Testbed) => bed.network.heal();

const FAULTS: readonly Fault[] = [
  {
    name: "slow-disk",
    roles: BOTH,
    isOnDisk: true,
    inject: (bed, faulty) => bed.machine(faulty).limitWrites(SLOW_IOPS),
    heal: (bed, faulty) => bed.machine(faulty).limitWrites(undefined),
  },
  {
    name: "frozen-disk",
    roles: BOTH,
    isOnDisk: true,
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
