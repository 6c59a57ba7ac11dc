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
    // 0 is the default of both, and means that the node chooses.
    limits: {
      ...others.limits,
      snapshotBytesPerSecond: others.limits.snapshotBytesPerSecond || undefined,
      memoryBytes: others.limits.memoryBytes || undefined,
    },
    compaction: writtenCompaction(compaction),
    backup: backup && writtenBackup(backup),
  };
}
