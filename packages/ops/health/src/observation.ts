import type { NodeUp, QueueStatus } from "@holdfast/client";
import type { ClusterView } from "./cluster-verdict.ts";

/** An event, as `/events` returns it. */
export interface ClusterEvent {
  readonly time: string;
  readonly node: string;
  readonly number: number;
  readonly severity: string;
  readonly kind: string;
  /** Stable. Absent, like `fields`, if a node before 0.5.0 has recorded the event. */
  readonly code?: string;
  readonly fields?: Readonly<Record<string, string | number>>;
  /** Human-readable. */
  readonly text: string;
}

/** The metrics of a node by name and labels. */
export type Metrics = ReadonlyMap<string, number>;

/** What one responding node reports. */
export interface NodeObservation {
  readonly name: string;
  readonly status: NodeUp;
  /**
   * The metrics at the beginning and at the end of the observation. They are empty if the node sent
   * none.
   */
  readonly before: Metrics;
  readonly after: Metrics;
  /** The clock of the node minus that of this machine, in ms. */
  readonly clockOffsetMs: number | undefined;
  /** Whether clients can inject faults into it. */
  readonly allowsFaults: boolean;
}

/** The queues of one keyspace. */
export interface QueuesObservation {
  readonly keyspace: string;
  readonly queues: readonly QueueStatus[];
  /** Why they could not be listed. */
  readonly failure?: string;
}

/** What the rules know of a cluster. */
export interface Observation {
  readonly view: ClusterView;
  readonly nodes: readonly NodeObservation[];
  /** The events of the last hour, the oldest first. */
  readonly events: readonly ClusterEvent[];
  /** Of the keyspaces that have queues. */
  readonly queues?: readonly QueuesObservation[];
  /** Whether everybody who can connect may read and write. */
  readonly isOpen: boolean;
  /** In ms since 1970. */
  readonly now: number;
}

/** Something that an operator should act on. */
export interface Finding {
  /** A stable name for the kind of problem. */
  readonly code: string;
  readonly severity: "error" | "warning";
  readonly problem: string;
  readonly cause: string;
  /** A command, or a section of the documentation. */
  readonly next: string;
  /** The keyspace whose data must shrink, so that `doctor` can name its largest prefix. */
  readonly fullKeyspace?: string;
  /** The queue that the finding is about. */
  readonly queue?: { readonly keyspace: string; readonly name: string };
}
