import type { Clock, EventLoop, Logger, Random } from "@holdfast/base";
import type { Engine } from "@holdfast/storage";
import type { BackupStore } from "./store/backup-store.ts";

/**
 * All that the backup needs from its surroundings: those of a real machine, or of the simulator
 * (decision 43).
 */
export interface BackupHost {
  readonly store: BackupStore;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  /** The memory for one replayed write, and that for all leases and sessions. Default: no limit. */
  readonly heldBytesMax?: number;
  /** Returns the time of day, in whole ms since 1970. */
  wallTime(): number;
  /** Calls `use` with an empty engine, then closes and deletes the engine. */
  withEngine<Result>(use: (engine: Engine) => Promise<Result>): Promise<Result>;
}

/**
 * The current settings of a cluster's backup. `docs/reference/configuration.md` explains the times.
 */
export interface BackupSettings {
  /** The cluster's name in its file. */
  readonly clusterName: string;
  /** The URL of the target, for messages. */
  readonly target: string;
  /** The id of the history or cluster from which this cluster was restored. */
  readonly restoredFrom: string | undefined;
  /** Identifies the arguments of that restore. Default: unknown. */
  readonly restoreId?: string | undefined;
  /** Whether an earlier process of this node has used the same target. Default: unknown. */
  readonly hasUsedTarget?: boolean;
  /** The time of the last recovery, in ms since 1970. Default: there was none. */
  readonly recoveredAt?: number;
  readonly snapshotEveryMs: number;
  readonly retentionMs: number;
  readonly drillEveryMs: number;
  readonly abandonCluster?: string | undefined;
}
