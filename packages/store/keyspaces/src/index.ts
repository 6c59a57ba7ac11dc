export { ABSENT_MAX } from "./absent-keyspaces.ts";
export {
  ABSENT,
  type AbsentKeyspace,
  type Catalogue,
  DEFAULT_KEYSPACE,
  decodeCatalogue,
  encodeCatalogue,
  firstMembership,
  isPlacedOn,
  type Keyspace,
  KeyspaceError,
  type KeyspaceSettings,
  type KeyspaceUpdate,
  NO_CATALOGUE,
  SETTINGS,
  withKeyspace,
} from "./catalogue.ts";
export { changeCatalogue, checkName, checkSettings } from "./change-catalogue.ts";
export { GroupNetwork, HELLO } from "./group-network.ts";
export {
  CHANGE_GROUP,
  changeGroup,
  HAS_AUTH,
  hasAuth,
  LIST_STORES,
  listStores,
} from "./group-requests.ts";
export { KeyspaceFiles, pathOf, type Store } from "./keyspace-files.ts";
export type { KeyspaceHost } from "./keyspace-host.ts";
export type { KeyspaceState } from "./keyspace-state.ts";
export { Keyspaces } from "./keyspaces.ts";
export { KnownCatalogue } from "./known-catalogue.ts";
export { NodeLinks } from "./node-links.ts";
export { type Eviction, type LinkVitals, PROBE, type Probe, type Vitals } from "./probe.ts";
export {
  decodeGeneration,
  encodeGeneration,
  type Generation,
  isRestore,
  replaces,
  restoredGeneration,
} from "./recovery/generation.ts";
export {
  mostUpToDate,
  nextVoters,
  type RecoveryAction,
  recoveryAction,
  type Survivor,
} from "./recovery/plan-recovery.ts";
export {
  FORCE,
  type Round,
  SURVEY,
  type Survey,
  type SurveyedMember,
  type SurveyedReplica,
} from "./recovery/recovery-requests.ts";
export {
  isChanging,
  memberReport,
  REPORT_MS,
  type ReplicaReport,
  START_PROGRESS,
} from "./reports.ts";
export { type FormerMember, NO_CLUSTER, SystemGroup } from "./system-group.ts";
