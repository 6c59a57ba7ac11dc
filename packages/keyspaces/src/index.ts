export {
  DEFAULT_KEYSPACE,
  type Keyspace,
  KeyspaceError,
  type KeyspaceSettings,
  type KeyspaceUpdate,
  SETTINGS,
} from "./catalogue.ts";
export { checkName } from "./change-catalogue.ts";
export type { KeyspaceHost, LocalKeyspace, ReplicaDisk } from "./keyspace-host.ts";
export type { KeyspaceState } from "./keyspace-state.ts";
export { Keyspaces } from "./keyspaces.ts";
