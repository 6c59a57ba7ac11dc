import type { HealthFinding, HealthService } from "@holdfast/api";
import type { KeyspaceState } from "@holdfast/keyspaces";
import type { Readiness } from "./readiness.ts";

export type HealthChecks = Pick<HealthService, keyof HealthService> & {
  /** Checks that all replicas of a starting node have caught up and vote. */
  checkReplicas?(): Promise<HealthFinding>;
  /** Names this node and the root cause while it is degraded or isolated. */
  readonly degradation?: HealthFinding;
};

/** The read timeout on a degraded node, in ms. Probers commonly give up after one second. */
const DEGRADED_READ_MS = 750;

/** A node without a replica judges by the reports of the nodes to which it would forward. */
export function reportedHealth(state: KeyspaceState | undefined, hasRoute: boolean): HealthChecks {
  const unreachable = hasRoute ? undefined : "this node cannot reach a replica of the keyspace";
  const leaderless = state?.leader === undefined ? "RAFT NO LEADER" : undefined;
  return {
    checkRunning: () => undefined,
    checkVoter: () => undefined,
    checkAuthentication: () => "keyspace users are known only to nodes that host a replica",
    checkAlive: async () => undefined,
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

/** The checks of a whole node. `own` are those of its replica of `default`. */
export function nodeHealth(
  own: HealthChecks,
  readiness: Readiness,
  { isAbsent, degradation }: { readonly isAbsent: boolean; readonly degradation: HealthFinding },
): HealthChecks {
  const absence = isAbsent ? "the default replica has failed, and is recovering" : undefined;
  return {
    checkRunning: () => own.checkRunning() ?? absence,
    checkAlive: () => own.checkAlive(),
    checkVoter: () => own.checkVoter(),
    checkAuthentication: () => own.checkAuthentication(),
    checkLeader: () => own.checkLeader(),
    checkAlarms: (excluded) => own.checkAlarms(excluded),
    checkReads: (options) =>
      own.checkReads(
        degradation === undefined ? options : { ...options, timeoutMs: DEGRADED_READ_MS },
      ),
    degradation,
    checkReplicas: () => readiness.check(),
  };
}

export interface HealthCheck {
  readonly name: string;
  /** Whether the response leaves it out while it passes, because etcd lacks it. */
  readonly isOwn?: boolean;
  find(health: HealthChecks): HealthFinding | Promise<HealthFinding>;
}

/** The checks of `/readyz`. */
export const READINESS_CHECKS: readonly HealthCheck[] = [
  {
    name: "data_corruption",
    find: (health) => health.checkRunning() ?? health.checkAlarms(["NOSPACE"]),
  },
  { name: "serializable_read", find: (health) => health.checkReads({ linearizable: false }) },
  { name: "linearizable_read", find: (health) => health.checkReads({ linearizable: true }) },
  { name: "non_learner", find: (health) => health.checkVoter() },
  { name: "replicas", isOwn: true, find: (health) => health.checkReplicas?.() },
];
