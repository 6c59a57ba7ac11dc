import type { KeyspaceBackups } from "@holdfast/backup";
import type { KeyspaceHost } from "@holdfast/keyspaces";
import type { ReplicaDeps, ReplicaOptions } from "@holdfast/replica";
import type { ServiceOptions } from "./keyspace-services.ts";

/** All that a node needs, except its network. */
export interface NodeDeps extends KeyspaceHost {
  readonly joining: Joining;

  readonly replicaOptions: ReplicaOptions;
  readonly serviceOptions: ServiceOptions;
  /** Default: no continuous backup. */
  readonly backups?: KeyspaceBackups | undefined;
  /** Returns what receives the measurements of a keyspace's replicas, if anything does. */
  readonly observerOf?: (keyspace: string) => Partial<ReplicaDeps["observe"]> | undefined;
}

/** How a node finds its cluster. */
export interface Joining
  extends Pick<ReplicaDeps, "bootstrap" | "mustJoin" | "keepsPeerAddress" | "checkBootstrap"> {
  /** Whether the node declares all other members lost when it starts. */
  readonly forceNewCluster?: boolean | undefined;
  /**
   * Whether a removed node gives up its store when the cluster adds its name again (decision 78).
   */
  readonly rejoin?: boolean | undefined;
}
