import { existsSync, statSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  archivedKeyspaces,
  type BackupStore,
  developmentHistories,
  type History,
  keyspaceStore,
  objectOf,
  openBackupStore,
  readHistories,
} from "@holdfast/backup";
import { messageOf } from "@holdfast/base";
import { UsageError } from "../usage-error.ts";

/**
 * Lists the continuous backups at a target of the command line. Returns no histories if the target
 * has none.
 *
 * @throws UsageError if the argument is malformed or close to a real target, BackupTargetError
 */
export async function readTarget(
  target: string,
  { keyspace }: { readonly keyspace?: string | undefined },
): Promise<{
  readonly store: BackupStore;
  readonly histories: readonly History[];
  /** The backups of a development build, which only a restore reads. */
  readonly earlier: readonly History[];
  /** Without `keyspace`: the named keyspaces of which the target has backups too. */
  readonly keyspaces: readonly string[];
}> {
  const store = keyspace === undefined ? opened(target) : keyspaceStore(opened(target), keyspace);
  const histories = await readHistories(store);
  const names = await store.list("");
  const keyspaces = archivedKeyspaces(names);
  const earlier = developmentHistories(names, histories);
  if (histories.length + earlier.length + keyspaces.length === 0) rejectNearMiss(target, names);
  return { store, histories, earlier, keyspaces };
}

export function noBackupAt(target: string, keyspace: string | undefined): string {
  if (keyspace !== undefined)
    return `${target} contains no backup of keyspace ${keyspace}: run holdfast backup status without --keyspace to list the keyspaces`;
  return `${target} contains no continuous backup: check it against backup.target in the cluster file`;
}

function opened(target: string): BackupStore {
  if (!target.includes("://") && existsSync(target) && statSync(target).isDirectory()) {
    throw new UsageError(
      `${target} is a directory: for a continuous backup, use ${pathToFileURL(target).href}`,
    );
  }
  let store: BackupStore;
  try {
    store = openBackupStore(target);
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
  const path = target.startsWith("file:") ? fileURLToPath(target) : "";
  if (existsSync(path) && statSync(path).isFile()) {
    throw new UsageError(
      `${path} is a file, not a continuous backup directory: specify a snapshot file without file://`,
    );
  }
  return store;
}

/** An operator must not conclude from a wrong argument that the backup is lost. */
function rejectNearMiss(target: string, names: readonly string[]): void {
  const deeper = names
    .map((name) => name.split("/"))
    .find((parts) => objectOf(parts.slice(-3).join("/")));
  if (deeper !== undefined) {
    throw new UsageError(
      `the backup is in a subdirectory of ${target}: append /${deeper.slice(0, -3).join("/")} to the path`,
    );
  }
  if (names.some((name) => objectOf(`0/${name}`) ?? objectOf(`0/log/${name}`))) {
    throw new UsageError(
      `${target} is inside a backup: end the path before the cluster ID, and select the cluster with --cluster`,
    );
  }
}
