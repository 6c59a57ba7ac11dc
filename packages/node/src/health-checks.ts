import type { KeyspaceState } from "@holdfast/keyspaces";
import type { HealthService } from "@holdfast/service";

export type HealthChecks = Pick<HealthService, keyof HealthService>;

/** A node without a replica judges by the reports of the nodes to which it would forward. */
export function reportedHealth(state: KeyspaceState | undefined, hasRoute: boolean): HealthChecks {
  const unreachable = hasRoute ? undefined : "this node reaches no replica of the keyspace";
  const leaderless = state?.leader === undefined ? "RAFT NO LEADER" : undefined;
  return {
    checkRunning: () => undefined,
    checkVoter: () => undefined,
    checkLeader: () => leaderless,
    checkReads: async ({ linearizable }) => unreachable ?? (linearizable ? leaderless : undefined),
    checkAlarms: (excluded = []) => {
      const alarm = state?.alarms
        .map((kind) => kind.toUpperCase())
        .find((kind) => !excluded.includes(kind));
      return alarm && `ALARM ${alarm}`;
    },
  };
}

/**
 * A node without `default` is not ready. But it is alive: a restart would only stop its other
 * keyspaces.
 */
export function absentHealth(own: HealthChecks): HealthChecks {
  return {
    checkRunning: () => own.checkRunning() ?? "the replica of default has failed, and recovers",
    checkVoter: () => own.checkVoter(),
    checkLeader: () => own.checkLeader(),
    checkAlarms: (excluded) => own.checkAlarms(excluded),
    checkReads: async (options) => (options.linearizable ? own.checkReads(options) : undefined),
  };
}
