export {
  type ClusterView,
  type Condition,
  clusterTolerance,
  clusterVerdict,
  isUninitialized,
  type KnownMembers,
  lossesOf,
  notRestored,
  safetyOf,
  type Verdict,
  withKeyspaces,
} from "./cluster-verdict.ts";
export { clockProblem, limitWarnings } from "./limit-warnings.ts";
