import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";
import type { Plan } from "./plan.ts";

const MACHINES_MAX = 7;
/** The limit of a cluster file. With one more standby, the leader would reject every new voter. */
const STANDBYS_MAX = 3;

/**
 * Gives a plan named keyspaces, enough nodes to move them, and their faults. `default` keeps only a
 * few clients.
 */
export function withKeyspaces(plan: Plan, dice: Dice): Plan {
  const every = (min: Millis, max: Millis, probability: number): Millis | undefined =>
    dice.chance(probability) ? dice.logarithmic(min, max) : undefined;
  const nodes = dice.pick([3, 3, 3, 5]);
  return {
    ...plan,
    nodes,
    standbys: Math.min(STANDBYS_MAX, dice.between(0, MACHINES_MAX - nodes - plan.spares)),
    deadAfterMs: dice.logarithmic(2_000, 10_000),
    // More heartbeats of so many groups would take most of the time.
    raft: { ...plan.raft, heartbeatMs: Math.floor(plan.raft.electionTimeoutMs / 4) },
    hasLeaderZone: false,
    keyspaces: dice.between(2, 4),
    zones: dice.pick([0, 2, 3, 3]),
    workload: {
      ...plan.workload,
      ...{ clients: 0, leaseClients: 0, lockClients: 0, bankClients: 0, watchClients: 0, users: 0 },
      etcdClients: 2,
      thinkMs: dice.logarithmic(500, 5_000),
    },
    faults: {
      ...plan.faults,
      absence: every(8_000, 30_000, 0.5),
      pauseHealing: every(3_000, 20_000, 0.3),
      keyspaceRequest: every(1_000, 10_000, 0.7),
      drain: every(2_000, 15_000, 0.7),
      keyspaceDamage: every(2_000, 15_000, 0.5),
      lostReports: every(10_000, 30_000, 0.2),
      death: every(5_000, 30_000, 0.3),
    },
  };
}
