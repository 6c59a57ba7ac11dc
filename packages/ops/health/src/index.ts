export { alarmOf } from "./alarms.ts";
export {
  type ClusterView,
  type Condition,
  clusterTolerance,
  clusterVerdict,
  isOfNamedKeyspace,
  isUninitialized,
  type KnownMembers,
  lossesOf,
  safetyOf,
  type Verdict,
  withKeyspaces,
} from "./cluster-verdict.ts";
export { lastCorruptionCheck } from "./corruption-check-rules.ts";
export { causeOf, degradedNodes, unexplainedProblems } from "./degraded-nodes.ts";
export { keyspaceTolerance } from "./keyspace-tolerance.ts";
export { clockProblem, limitWarnings } from "./limit-warnings.ts";
export type {
  ClusterEvent,
  Finding,
  Metrics,
  NodeObservation,
  Observation,
  QueuesObservation,
} from "./observation.ts";
export { findingsOf, transferFinding } from "./rules.ts";
export { snapshotTransfers, transferKey, transferTo } from "./snapshot-transfers.ts";
export { clientId, describePorts, topClients } from "./top-clients.ts";
