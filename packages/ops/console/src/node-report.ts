import type { NodeDescription, NodeProblems, Placement } from "@holdfast/client";
import type { ClusterMember, KeyspaceDescription } from "@holdfast/client/core";

/** What a node tells the console about itself, as JSON. */
export interface NodeReport
  extends Pick<
    NodeDescription,
    "limits" | "clockOffsetSeconds" | "degradedNodes" | "snapshotTransfers"
  > {
  readonly name: string;
  readonly version: string;
  /** 0 until the node has joined a cluster. */
  readonly memberId: number;
  /**
   * `leader`, `follower`, `candidate`, `pre-candidate`, `learner`, `uninitialized` or `stopped`.
   */
  readonly role: string;
  /** The member id of the leader; 0 if the node knows none. */
  readonly leaderId: number;
  readonly term: number;
  readonly revision: number;
  /** The last entry in the log of this node. */
  readonly lastIndex: number;
  readonly committed: number;
  readonly applied: number;
  /** Whether the user has the role `root`, or authentication is off. */
  readonly isRoot: boolean;
  /** Only for the role `root`, because it includes keys that other users may not read. */
  readonly stateBytes?: number;
  /** Size limit of the state; negative if there is none. */
  readonly quotaBytes: number;
  /** `undefined` if the system does not report it. */
  readonly diskFreeBytes: number | undefined;
  /** What the node rejects (docs/reference/diagnostics.md#degradation-level). */
  readonly degradationLevel: number;
  readonly electionTimeoutMs: number;
  /** The node's disk is nearly full. */
  readonly isDiskFull: boolean;
  readonly coded: NodeProblems;
  /** The texts of `coded.problems`. */
  readonly errors: readonly string[];
  /** Whether authentication is on. */
  readonly isSecured: boolean;
  /** Whether clients may inject faults. */
  readonly hasFaults: boolean;
  /** The members as this node knows them. */
  readonly members: readonly ReportedMember[];
  /** The named keyspaces as this node knows them; missing if there are none. */
  readonly keyspaces?: readonly ReportedKeyspace[];
  /** The keyspaces that were dropped, or that a restore has left out. */
  readonly absentKeyspaces?: Placement["absent"];
  /** The nodes that must hold no replicas of named keyspaces. */
  readonly drainedNodes?: readonly string[];
  /** The load of this node in the last seconds, the oldest first. */
  readonly load: readonly LoadSample[];
}

export type ReportedMember = ClusterMember;

/** A named keyspace, without its settings. */
export type ReportedKeyspace = Pick<
  KeyspaceDescription,
  "name" | "health" | "leader" | "revision" | "alarms" | "nodes" | "members" | "quorum"
> &
  Partial<Pick<KeyspaceDescription, "standbys" | "stateBytes">>;

/** The load of one second. Durations are in ms. */
export type LoadSample = readonly [
  /** The end of the second, in seconds since 1970. */
  second: number,
  reads: number,
  writes: number,
  readMs: number,
  writeMs: number,
  /** The slowest read or write. */
  slowestMs: number,
  /** The longest delay of the event loop. */
  loopDelayMs: number,
  /** The revision of the store at the end of the second; 0 if the node knew no leader. */
  revision: number,
];
