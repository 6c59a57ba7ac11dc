import { z } from "zod";
import { durationMs } from "./duration.ts";

/** The continuous backup of a cluster; the same on every node. */
export interface BackupConfig {
  /** `file:///PATH` for a directory that all nodes share, or `s3://BUCKET/PREFIX`. */
  readonly target: string;
  /**
   * The leader saves a snapshot at this interval. A restore applies the entries since the last one.
   */
  readonly snapshotEveryMs: number;
  /** Every state since this time ago can be restored. */
  readonly retentionMs: number;
  /**
   * A node restores the backup into a temporary state at this interval, and compares it with the
   * cluster.
   */
  readonly drillEveryMs: number;
  /** The ID of the former cluster whose backup does not keep a new one from starting empty. */
  readonly abandonCluster?: string | undefined;
}

/** The fields in a cluster file. Times are texts such as `24h`. */
export interface WrittenBackup {
  readonly target: string;
  readonly snapshotEvery?: string | undefined;
  readonly retention?: string | undefined;
  readonly drillEvery?: string | undefined;
  readonly abandonCluster?: string | undefined;
}

const HOUR_MS = 3_600_000;
/** A snapshot reads all data, so they must not be too frequent. */
export const BACKUP_EVERY_MS_MIN = 60_000;
export const BACKUP_EVERY_MS_MAX: number = 30 * 24 * HOUR_MS;
export const BACKUP_RETENTION_MS_MAX: number = 3660 * 24 * HOUR_MS;
const SNAPSHOT_EVERY_MS = 24 * HOUR_MS;
const DRILL_EVERY_MS = 24 * HOUR_MS;
const RETENTION_MS = 7 * 24 * HOUR_MS;

const TARGET_EXPECTED = "file:///PATH for a directory shared by all nodes, or s3://BUCKET/PREFIX";
const CLUSTER_EXPECTED = 'a cluster ID in quotes, such as "1c0ffee5eed42"';

export const backupSchema: z.ZodType<WrittenBackup> = z.strictObject({
  target: z
    .string({ error: TARGET_EXPECTED })
    .refine((text) => text.length <= 1024 && /^(file:\/\/\/|s3:\/\/)./.test(text), {
      error: TARGET_EXPECTED,
    }),
  snapshotEvery: time(BACKUP_EVERY_MS_MAX, "30 days").optional(),
  retention: time(BACKUP_RETENTION_MS_MAX, "3660 days").optional(),
  drillEvery: time(BACKUP_EVERY_MS_MAX, "30 days").optional(),
  abandonCluster: z
    .string({ error: CLUSTER_EXPECTED })
    .regex(/^[0-9a-f]{1,16}$/, { error: CLUSTER_EXPECTED })
    .optional(),
});

export function readBackupConfig(written: WrittenBackup): BackupConfig {
  const { target, snapshotEvery = "", retention = "", drillEvery = "", abandonCluster } = written;
  return Object.freeze({
    target,
    snapshotEveryMs: durationMs(snapshotEvery) ?? SNAPSHOT_EVERY_MS,
    retentionMs: durationMs(retention) ?? RETENTION_MS,
    drillEveryMs: durationMs(drillEvery) ?? DRILL_EVERY_MS,
    ...(abandonCluster !== undefined && { abandonCluster }),
  });
}

/** The inverse of {@link readBackupConfig}. */
export function writtenBackup(config: BackupConfig): WrittenBackup {
  const { target, snapshotEveryMs, retentionMs, drillEveryMs, ...others } = config;
  return {
    target,
    snapshotEvery: `${snapshotEveryMs}ms`,
    retention: `${retentionMs}ms`,
    drillEvery: `${drillEveryMs}ms`,
    ...others,
  };
}

function time(max: number, shown: string): z.ZodType<string> {
  const error = `a duration such as 30m or 24h, from 1m to ${shown}`;
  return z.string({ error }).refine(
    (text) => {
      const ms = durationMs(text) ?? 0;
      return ms >= BACKUP_EVERY_MS_MIN && ms <= max;
    },
    { error },
  );
}
