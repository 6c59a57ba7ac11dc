import { WATCH_LIMITS } from "@holdfast/api";
import { resolveRaftOptions } from "@holdfast/raft";
import type { Dice } from "../dice.ts";
import { GRAY_FAULTS } from "../gray/gray-faults.ts";
import { LEASE_RACES } from "../gray/lease-races.ts";
import type { Plan } from "./plan.ts";

/** Replaces a plan's random faults with one gray failure in an otherwise fast cluster. */
export function withGrayFailure(plan: Plan, dice: Dice): Plan {
  return {
    ...plan,
    ...{ nodes: dice.pick([3, 3, 5]), standbys: 0, spares: 0, keyspaces: dice.pick([0, 3]) },
    ...{ hasLeaderZone: false, addsFormats: false, rowsMs: 0, inFlightMax: 100 },
    grayFault: dice.pick([...Object.keys(GRAY_FAULTS), LEASE_RACES]) as string,
    clockDrift: 0.0005,
    deadAfterMs: 600_000,
    segmentBytes: 256 * 1024,
    writeMs: dice.logarithmic(0.1, 1),
    raft: resolveRaftOptions({}),
    network: {
      ...{ slowProbability: 0, lossProbability: 0, distanceMs: 0 },
      latencyMs: dice.logarithmic(0.2, 1.5),
    },
    faults: { ...plan.faults, build: undefined },
    workload: { ...plan.workload, users: 0, etcdClients: 2, thinkMs: dice.logarithmic(300, 2_000) },
    backup: { ...plan.backup, isOn: false },
    // Small pages would make a peer's feed slower than the writers.
    watchLimits: { ...plan.watchLimits, pageEvents: WATCH_LIMITS.pageEvents },
  };
}
