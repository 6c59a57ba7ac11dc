export {
  DEFAULT_KEYSPACE,
  firstMembership,
  type Keyspace,
  KeyspaceError,
  type KeyspaceSettings,
  type KeyspaceUpdate,
  SETTINGS,
} from "./catalogue.ts";
export { checkName } from "./change-catalogue.ts";
export { GroupNetwork, HELLO } from "./group-network.ts";
export { CHANGE_GROUP, changeGroup, LIST_STORES, listStores } from "./group-requests.ts";
export { KeyspaceFiles, pathOf, type Store } from "./keyspace-files.ts";
export type { KeyspaceHost } from "./keyspace-host.ts";
export type { KeyspaceState } from "./keyspace-state.ts";
export { Keyspaces } from "./keyspaces.ts";
export { KnownCatalogue } from "./known-catalogue.ts";
export { NodeLinks } from "./node-links.ts";
export { RepeatedStep } from "./repeated-step.ts";
export { memberReport, REPORT_MS, type ReplicaReport } from "./reports.ts";
export { type FormerMember, SystemGroup } from "./system-group.ts";
