import { checkName, type KeyspaceSettings, SETTINGS } from "@holdfast/keyspaces";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { type BackupStore, unlessRemoved } from "../store/backup-store.ts";
import { decodeRecord, writeRecord } from "./archive-records.ts";

const ROOT = "keyspaces/";
const OBJECT_NAME = /^keyspaces\/(?!default\/)([a-z\d][a-z\d_-]{0,62})\/[\da-f.]+\//;
/**
 * The maximum size of the record with the settings, in bytes. It has the names of the bound users.
 */
const SETTINGS_BYTES_MAX = 512 * 1024;

/** What a backup knows about a keyspace besides its data. */
export interface ArchivedSettings extends KeyspaceSettings {
  readonly isDropped: boolean;
}

/**
 * Returns the part of a target for the keyspaces that had this name. Each of them has its own id,
 * and so its own histories.
 */
export function keyspaceStore(target: BackupStore, keyspace: string): BackupStore {
  checkName(keyspace);
  const root = `${ROOT}${keyspace}/`;
  return {
    isAppendOnly: target.isAppendOnly === true,
    write: (name, content) => target.write(root + name, content),
    read: (name) => target.read(root + name),
    remove: (name) => target.remove(root + name),
    list: async (prefix) =>
      (await target.list(root + prefix)).map((name) => name.slice(root.length)),
  };
}

/** Returns the keyspaces in a list of all names of a target. */
export function archivedKeyspaces(names: readonly string[]): readonly string[] {
  return [...new Set(names.flatMap((name) => OBJECT_NAME.exec(name)?.[1] ?? []))];
}

/** @param id of the keyspace, in hexadecimal digits */
export function writeSettings(
  store: BackupStore,
  id: string,
  settings: ArchivedSettings,
): Promise<void> {
  return writeRecord(store, `${id}/settings`, settings);
}

/**
 * Returns `undefined` if the record is missing or corrupted. The data can be restored without it.
 */
export async function readSettings(
  store: BackupStore,
  id: string,
): Promise<ArchivedSettings | undefined> {
  const name = `${id}/settings`;
  try {
    const record = await unlessRemoved(decodeRecord(name, store.read(name), SETTINGS_BYTES_MAX));
    const { data } = SETTINGS.safeParse(record);
    return data && { ...data, isDropped: record?.["isDropped"] === true };
  } catch (error) {
    if (error instanceof SnapshotFileCorruptError) return undefined;
    throw error;
  }
}
