import {
  ContinuousBackup,
  KeyspaceBackups,
  KeyspaceRestorer,
  openBackupStore,
  systemHost,
} from "@holdfast/backup";
import type { Logger } from "@holdfast/base";
import type { ClusterConfig } from "@holdfast/config";
import type { Keyspaces } from "@holdfast/keyspaces";
import type { Replica } from "@holdfast/replica";
import type { DataDirectory } from "@holdfast/storage";

/** Creates what backs up and restores the keyspaces of a node. Without a target in the cluster file, there are no backups. */
export function nodeBackups(
  replica: Replica,
  keyspaces: Keyspaces,
  directory: DataDirectory,
  { settings, logger }: { readonly settings: () => ClusterConfig; readonly logger: Logger },
): {
  readonly backup: ContinuousBackup | undefined;
  readonly keyspaceBackups?: KeyspaceBackups;
  readonly restorer: KeyspaceRestorer;
} {
  const restorer = new KeyspaceRestorer(keyspaces, directory.path, logger);
  const { backup, cluster: clusterName } = settings();
  if (backup === undefined) return { backup, restorer };
  const { target } = backup;
  const recorded = () => {
    const { backupDirectory } = directory.identity;
    return backupDirectory?.target === target ? backupDirectory : undefined;
  };
  const record = (isMountPoint: boolean) =>
    directory.record({ backupDirectory: { target, isMountPoint } });
  const store = openBackupStore(target, { recorded, record });
  const hasUsedTarget = recorded() !== undefined;
  const { restoredFrom } = directory.identity;
  const current = () => ({
    ...(settings().backup ?? backup),
    clusterName,
    restoredFrom,
    hasUsedTarget,
  });
  const host = systemHost(store, logger);
  return {
    backup: new ContinuousBackup(replica, host, current),
    keyspaceBackups: new KeyspaceBackups(keyspaces, host, (id) => ({
      ...current(),
      restoredFrom: restorer.sourceOf(id),
      hasUsedTarget: false,
    })),
    restorer,
  };
}
