import type { BootId, Clock, EventLoop, Logger, Millis, Random, StoreId } from "@holdfast/base";
import { type FeatureLevel, NEWEST_LEVEL } from "@holdfast/base";
import { laterOperations, type Operation } from "@holdfast/protocol/commands";
import type { MembershipCodec, RaftOptions } from "@holdfast/raft";
import { KEY_INDEX_LIMITS, type KeyIndexLimits, REPLY_BYTES_MAX } from "@holdfast/state-machine";
import {
  type Engine,
  STATE_LIMITS,
  type StateDirectories,
  type StateLimits,
  type WalRecovered,
  type WriteAheadLog,
} from "@holdfast/storage";
import type { PeerMessage } from "@holdfast/transport/interface";
import type { DiskSpace } from "./disk-space/disk-space.ts";
import type { ReplicaObserver } from "./observers.ts";
import type { ConfiguredNode } from "./peers/configured-node.ts";

/** Everything that a replica needs from its node. */
export interface ReplicaDeps {
  readonly self: ConfiguredNode & { readonly storeId: StoreId };
  readonly bootId: BootId;
  /** All nodes of the cluster file. */
  readonly nodes: readonly ConfiguredNode[];
  /** See {@link import("./bootstrap.ts").BootstrapDeps.bootstrap}. */
  readonly bootstrap: boolean;
  /** See {@link import("./bootstrap.ts").BootstrapDeps.mustJoin}. */
  readonly mustJoin?: boolean | undefined;
  /** See {@link import("./bootstrap.ts").BootstrapDeps.checkBootstrap}. */
  readonly checkBootstrap?: (() => Promise<string | undefined>) | undefined;
  /**
   * Whether the peer address of `self` counts only until the node is a member. Then only an
   * operator changes it.
   */
  readonly keepsPeerAddress?: boolean | undefined;
  /** Why this node had to discard its former store. If it had to, it never creates a cluster. */
  readonly rebuildReason?: string | undefined;
  /** Whether it belongs to a named keyspace. Then its removal needs no operator. */
  readonly isMovable?: boolean;
  /** Whether leadership should stay away from a node (decision 86). Default: from none. */
  readonly isDegraded?: (node: string) => boolean;
  readonly options: ReplicaOptions;
  readonly clock: Clock;
  /** Returns the time in ms since 1970. */
  readonly wallClock: () => number;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  readonly log: WriteAheadLog;
  /** The content of the log; `undefined` if this store is uninitialized. */
  readonly recovered: WalRecovered | undefined;
  readonly membershipCodec: MembershipCodec;
  readonly observe: ReplicaObserver;
  readonly directories: StateDirectories;
  readonly diskSpace: DiskSpace;
  /** Opens or creates an applied state. */
  openEngine(directory: string): Promise<Engine>;
  /** Opens an engine for a snapshot that is being received, beside the active one. */
  openStagingEngine(directory: string): Promise<Engine>;
}

/** How a leader compacts the history automatically (decision 15). */
export type CompactionRule =
  /** Removes revisions that are older than `retentionMs`. */
  | { readonly mode: "periodic"; readonly retentionMs: Millis }
  /** Keeps the last `revisions`. */
  | { readonly mode: "revision"; readonly revisions: number }
  | { readonly mode: "off" };

/** When a leader replaces a voter by a standby (decision 37). */
export interface HealingOptions {
  /** How long the leader must have observed the voter as disconnected. */
  readonly deadAfterMs: Millis;
  /** With false, the leader replaces no voter. Default: true. */
  readonly promoteStandbys?: boolean | undefined;
  /** The zone in which the leader should be. */
  readonly leaderZone?: string | undefined;
}

/** The options of one replica (docs/reference/limits.md). */
export interface ReplicaOptions {
  readonly raft: RaftOptions;
  /**
   * The maximum number of pending operations: they were proposed here and have no result yet.
   * Further operations are rejected as overloaded.
   *
   * @default 65536
   */
  readonly pendingOperationsMax: number;
  /**
   * The maximum total size of the pending operations in bytes.
   *
   * @default 64 MiB
   */
  readonly pendingBytesMax: number;
  /**
   * The maximum number of operations that this node combines into one entry.
   *
   * @default 1024
   */
  readonly batchOperationsMax: number;
  /**
   * The maximum size of one entry in bytes.
   *
   * @default 1.5 MiB, etcd's limit for a request
   */
  readonly entryBytesMax: number;
  /**
   * The maximum number of reads that wait for their read index, or for the event loop.
   *
   * @default 65536
   */
  readonly pendingReadsMax: number;
  /**
   * The maximum number of reads that take more than one event-loop iteration: ranges, and single
   * keys while the disk is slow. Each holds a view, so this must be less than the store's
   * `viewsMax`.
   *
   * @default 1000
   */
  readonly longReadsMax: number;
  /**
   * The size of one read from the log, for applying entries or for a slow peer, in bytes.
   *
   * @default 1 MiB
   */
  readonly readBytesMax: number;
  /**
   * How long applying entries may block the event loop in one iteration, in ms. All reads together
   * may block it for the same time (decision 4).
   *
   * @default 5
   */
  readonly sliceMs: Millis;
  /**
   * The maximum total rate at which a leader sends snapshots to members, in bytes per second.
   * Backups have another limit of the same size.
   *
   * @default 0: the rate follows the activity of clients (decision 11)
   */
  readonly snapshotBytesPerSecond: number;
  /**
   * The maximum number of chunks of one snapshot that its sender or its receiver holds. At least 4.
   *
   * @default 32
   */
  readonly snapshotChunksMax: number;
  /**
   * The size limit of the result of one write, in bytes. All results of an entry may have four
   * times as much.
   *
   * @default REPLY_BYTES_MAX
   */
  readonly resultBytesMax: number;
  /**
   * The memory of this node for one write beyond its request, and that for the leases of all its
   * replicas, in bytes. The replicated limits follow the smallest member (decision 81).
   *
   * @default 1 GiB
   */
  readonly writeBytesMax: number;
  /**
   * See `StateMachineOptions.heldBytesMax`.
   *
   * @default Infinity
   */
  readonly heldBytesMax: number;
  /**
   * The leader ends a session that has been idle for this time, in ms.
   *
   * @default 3600000
   */
  readonly sessionIdleMs: Millis;
  /**
   * The interval at which members compare the data on their disks, in ms. They compare the rolling
   * hash more often. 0 disables both comparisons.
   *
   * @default 0
   */
  readonly hashCheckMs: Millis;
  /**
   * The maximum size of the applied state on disk, in bytes. Negative for no limit.
   *
   * @default -1
   */
  readonly quotaBytes: number;
  /**
   * How this member compacts the history while it leads.
   *
   * @default off
   */
  readonly compaction: CompactionRule;
  /**
   * How a leader replaces failed voters.
   *
   * @default 60 s
   */
  readonly healing: HealingOptions;
  /**
   * The limits of the store with the applied state.
   *
   * @default STATE_LIMITS
   */
  readonly state: StateLimits;
  /** @default KEY_INDEX_LIMITS */
  readonly keyIndex: KeyIndexLimits;
  /**
   * The feature levels that this node reads. The simulator sets them to run builds of different
   * levels.
   *
   * @default BUILD_LEVELS
   */
  readonly levels: BuildLevels;
  /**
   * Returns the highest cluster version that a leader may propose now. Default: only the members
   * limit it.
   */
  readonly clusterVersionMax?: () => FeatureLevel;
}

/** The options that can change while the replica runs. */
export type AdjustableOptions = Pick<
  ReplicaOptions,
  "snapshotBytesPerSecond" | "hashCheckMs" | "quotaBytes" | "compaction" | "healing"
>;

const MIB = 1024 * 1024;
const NO_COMPACTION: CompactionRule = Object.freeze({ mode: "off" });

export function resolveReplicaOptions(
  given: Partial<ReplicaOptions> & Pick<ReplicaOptions, "raft">,
): ReplicaOptions {
  return {
    pendingOperationsMax: 65_536,
    pendingBytesMax: 64 * MIB,
    batchOperationsMax: 1024,
    entryBytesMax: 1.5 * MIB,
    pendingReadsMax: 65_536,
    longReadsMax: 1000,
    readBytesMax: MIB,
    sliceMs: 5,
    snapshotBytesPerSecond: 0,
    snapshotChunksMax: 32,
    resultBytesMax: REPLY_BYTES_MAX,
    writeBytesMax: 1024 * MIB,
    heldBytesMax: Number.POSITIVE_INFINITY,
    sessionIdleMs: 3_600_000,
    hashCheckMs: 0,
    quotaBytes: -1,
    compaction: NO_COMPACTION,
    healing: { deadAfterMs: 60_000 },
    state: STATE_LIMITS,
    keyIndex: KEY_INDEX_LIMITS,
    levels: BUILD_LEVELS,
    ...given,
  };
}

/** The feature levels that a build reads, and what each has added (decision 20). */
export interface BuildLevels {
  /** The newest level that the build reads. */
  readonly newest: FeatureLevel;
  /** The level that added a kind of operation. Only levels above `OLDEST_LEVEL` are listed. */
  readonly operations: Readonly<Partial<Record<Operation["kind"], FeatureLevel>>>;
  /** The level that added a kind of message. Only levels above `OLDEST_LEVEL` are listed. */
  readonly messages: Readonly<Partial<Record<PeerMessage["kind"], FeatureLevel>>>;
}

/** The levels of this build. */
export const BUILD_LEVELS: BuildLevels = {
  newest: NEWEST_LEVEL,
  operations: laterOperations(),
  messages: {},
};
