export { type HealthCheck, type HealthChecks, READINESS_CHECKS } from "./health-checks.ts";
export { endStreams, type KeyspaceServices, type ServiceOptions } from "./keyspace-services.ts";
export { type LimitInUse, limitsInUse, WARNING_SHARE } from "./limits-in-use.ts";
export { Node } from "./node.ts";
export type { Joining, NodeDeps } from "./node-deps.ts";
export type { NodeStatus } from "./node-status.ts";
export type { OpenReplica } from "./open-replica.ts";
export type { DegradedNode } from "./outliers/find-outliers.ts";
export type { RecoveryPlan } from "./recovery/recovery.ts";
export {
  type Attempt,
  type CallKind,
  type CallScope,
  type ClientCall,
  type Destination,
  droppedError,
  type Hop,
  type Interruption,
  mayRetryCall,
  type Router,
} from "./router.ts";
export { snapshotTransfers } from "./snapshot-transfers.ts";
export { standbyLagSeconds } from "./standby-lag.ts";
