import { fileURLToPath } from "node:url";
import { appendOnlyStore } from "../archive/append-only-store.ts";
import { type BackupStore, BackupTargetError } from "./backup-store.ts";
import { DirectoryBackupStore, type DirectoryUse } from "./directory-backup-store.ts";
import { S3BackupStore } from "./s3-backup-store.ts";
import { parseS3Target } from "./s3-target.ts";

/**
 * Opens the store that a target names, such as `file:///var/backups/holdfast` or
 * `s3://bucket/holdfast`.
 *
 * @param use see {@link DirectoryBackupStore}
 * @param memoryScale see {@link S3BackupStore}
 * @throws BackupTargetError
 */
export function openBackupStore(
  target: string,
  use?: DirectoryUse,
  memoryScale?: number,
): BackupStore {
  const url = URL.canParse(target) ? new URL(target) : undefined;
  if (url?.protocol === "file:") return new DirectoryBackupStore(directoryOf(url), use);
  if (url?.protocol === "s3:") {
    const parsed = parseS3Target(url);
    const store = new S3BackupStore(parsed, memoryScale);
    return parsed.isAppendOnly ? appendOnlyStore(store) : store;
  }
  throw new BackupTargetError(
    `${target} is not a valid backup target: use file:///PATH for a directory, or s3://BUCKET/PREFIX`,
  );
}

function directoryOf(url: URL): string {
  try {
    return fileURLToPath(url);
  } catch (error) {
    const found = `${url.href} is not a local directory: use file:///PATH, with three slashes and an absolute path`;
    throw new BackupTargetError(found, { cause: error });
  }
}
