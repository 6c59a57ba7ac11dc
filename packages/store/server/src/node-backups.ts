import { KeyspaceBackups, openBackupStore, systemHost } from "@holdfast/backup";
import type { Logger } from "@holdfast/base";
import type { MemoryBudget } from "@holdfast/base/node";
import type { ClusterConfig } from "@holdfast/config";
import type { DirectoryStorage } from "@holdfast/storage";

/** Connects the backups of a node with the target in its cluster file, if that names one. */
export function nodeBackups(
  storage: DirectoryStorage,
  settings: () => ClusterConfig,
  logger: Logger,
  memory: MemoryBudget,
): KeyspaceBackups | undefined {
  const { backup, cluster: clusterName } = settings();
  if (backup === undefined) return undefined;
  const { target } = backup;
  const stored = () => (storage.isLocked ? storage.identity().identity : undefined);
  const recorded = () => {
    const directory = stored()?.backupDirectory;
    return directory?.target === target ? directory : undefined;
  };
  const record = (isMountPoint: boolean) =>
    storage.identity().record({ backupDirectory: { target, isMountPoint } });
  const hasUsedTarget = recorded() !== undefined;
  const roomBytes = (): number => {
    const { freeBytes = Number.POSITIVE_INFINITY, reserveBytes = 0 } = storage.space?.status ?? {};
    return freeBytes - reserveBytes;
  };
  const dataVolume = { path: storage.path, roomBytes };
  return new KeyspaceBackups(
    systemHost(openBackupStore(target, { recorded, record }, memory.scale), logger, {
      memory,
      dataVolume,
    }),
    () => ({
      ...(settings().backup ?? backup),
      clusterName,
      restoredFrom: stored()?.restoredFrom,
      restoreId: stored()?.restoreId,
      hasUsedTarget,
    }),
  );
}
