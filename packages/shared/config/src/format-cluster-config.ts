import { stringify } from "yaml";
import { writtenBackup } from "./backup-config.ts";
import type { ClusterConfig } from "./cluster-config.ts";
import { writtenCompaction } from "./compaction-config.ts";

/** Returns the text of a cluster file. `parseClusterConfig` is the inverse. */
export function formatClusterConfig(config: ClusterConfig): string {
  return stringify(writtenConfig(config));
}

/** Returns the configuration with the fields of a cluster file. */
export function writtenConfig({ compaction, backup, ...others }: ClusterConfig): object {
  return {
    ...others,
    // Version 0.1.0 rejects these defaults, and reads the file when it joins or after a rollback.
    limits: {
      ...others.limits,
      snapshotBytesPerSecond: others.limits.snapshotBytesPerSecond || undefined,
      memoryBytes: others.limits.memoryBytes || undefined,
    },
    compaction: writtenCompaction(compaction),
    backup: backup && writtenBackup(backup),
  };
}
