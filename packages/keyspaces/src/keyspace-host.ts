import type { Logger } from "@holdfast/base";
import type { ConfiguredNode, Replica, ReplicaOptions, ReplicaParts } from "@holdfast/replica";
import type { Files, NodeDisk } from "@holdfast/storage";
import type { Keyspace } from "./catalogue.ts";

/** What a node gives to its replicas of named keyspaces. The server and the simulator implement it. */
export interface KeyspaceHost
  extends Pick<
    ReplicaParts,
    "clock" | "eventLoop" | "random" | "logger" | "membershipCodec" | "observe"
  > {
  readonly self: ConfiguredNode;
  /** The node's directory. */
  readonly files: Files;
  /** Returns the current options for a replica. */
  options(): ReplicaOptions;
  /** Opens the log in a directory of {@link files}. */
  openDisk(directory: string, logger: Logger): Promise<ReplicaDisk>;
}

/** The host with what its replicas share. */
export interface ReplicaHost extends KeyspaceHost {
  readonly budgets: Replica["budgets"];
}

/** The log and the applied states of one replica. */
export interface ReplicaDisk
  extends Pick<
    NodeDisk,
    "log" | "recovered" | "directories" | "openEngine" | "openStagingEngine" | "close"
  > {
  readonly space: ReplicaParts["diskSpace"];
}

/** A replica on this node, from its start to its stop. */
export interface LocalKeyspace {
  /** The current entry of the catalogue. */
  readonly keyspace: Keyspace;
  readonly replica: Replica;
  readonly logger: Logger;
  /** The directory of its store, relative to that of the node. */
  readonly directory: string;
}

/** Is called before a replica starts. The node runs the returned function before it closes the replica. */
export type Attachment = (local: LocalKeyspace) => () => void | Promise<void>;
