import { resolveRaftOptions } from "@holdfast/raft";
import type { ReplicaOptions } from "@holdfast/replica";
import type { Dice } from "../dice.ts";
import type { Plan } from "./plan.ts";

const KIB = 1024;
const MIB = 1024 * KIB;

/** The bulk writers overwrite this data at twice the snapshot transfer rate. */
export const BULK_LOAD = { keys: 192, valueBytes: 16_384, writers: 8, everyMs: 250 } as const;

/** Resource pressure that leaves a quorum healthy. */
export type Pressure =
  "slow-reader" | "slow-learner" | "slow-rebuild" | "filling-disk" | "small-disks";

/** Each of these takes away the cluster's spare voter or its spare space, so a run has one. */
const EXCLUSIVE: readonly Pressure[] = ["slow-rebuild", "filling-disk", "small-disks"];

/** The quota fits the data and its retained history, but not a second copy. */
export function bystanderOptions({ pressures }: Plan): Partial<ReplicaOptions> {
  return pressures === "" ? {} : { quotaBytes: 7 * MIB, snapshotBytesPerSecond: 256 * KIB };
}

/** Replaces a plan's random faults with resource pressure. */
export function withBystander(plan: Plan, dice: Dice): Plan {
  const background = (["slow-reader", "slow-learner"] as const).filter(() => dice.chance(0.7));
  const pressures =
    background.length > 0 && dice.chance(0.25) ? background : [...background, dice.pick(EXCLUSIVE)];
  const needsSpareVoter = pressures.some((one) => one === "slow-rebuild" || one === "filling-disk");
  return {
    ...plan,
    ...{ nodes: dice.pick([needsSpareVoter ? 3 : 1, 3, 3, 5]), standbys: 0, spares: 1 },
    ...{ hasLeaderZone: false, addsFormats: false, rowsMs: 0, inFlightMax: 100 },
    pressures: pressures.join(" "),
    diskBytes: 20 * MIB,
    segmentBytes: 256 * KIB,
    readBytesMax: 64 * KIB,
    sessionIdleMs: 3_600_000,
    flushDelayMs: dice.pick([50, 250]),
    writeMs: dice.logarithmic(0.1, 3),
    values: {
      ...{ valueBytesMin: KIB, fileBytes: 128 * KIB, stepBytes: 64 * KIB },
      ...{ garbageBytes: 64 * KIB, collectionDelayMs: 1_000 },
    },
    raft: resolveRaftOptions({
      appendBytesMax: 64 * KIB,
      trailingBytes: 128 * KIB,
      retainBytesMax: MIB,
    }),
    network: {
      ...{ slowProbability: 0, lossProbability: 0, distanceMs: 0 },
      latencyMs: dice.logarithmic(0.2, 5),
    },
    faults: { ...plan.faults, build: undefined },
    workload: { ...plan.workload, users: 0 },
    backup: { ...plan.backup, isOn: false },
  };
}
