import type { ClusterId, StoreId } from "@holdfast/base";
import type { ReplicaDisk } from "@holdfast/keyspaces";
import { type Files, StateDirectories, WriteAheadLog } from "@holdfast/storage";
import type { Boot } from "@holdfast/storage/faults";
import type { Machine } from "../machine/machine.ts";

/** A directory below `keyspaces/`. */
export interface FoundStore {
  readonly path: string;
  readonly keyspace: ClusterId;
  readonly storeId: StoreId;
  /** Such as `damaged`; `undefined` for a store that may run. */
  readonly suffix: string | undefined;
}

/** Returns `undefined` unless the path is that of a store. */
export function storeAt(path: string): FoundStore | undefined {
  const [, id, storeId, suffix] = /^keyspaces\/(\w+)-(\w+)(?:\.(\w+))?$/.exec(path) ?? [];
  if (id === undefined) return undefined;
  return {
    path,
    keyspace: Number.parseInt(id, 16) as ClusterId,
    storeId: storeId as StoreId,
    suffix,
  };
}

export function storesOn({ disk }: Machine): readonly FoundStore[] {
  return disk.list("keyspaces").flatMap((name) => storeAt(`keyspaces/${name}`) ?? []);
}

/** Opens a store as `NodeDisk` does. */
export async function openStore(
  boot: Boot,
  directory: string,
  options: Omit<Parameters<typeof WriteAheadLog.open>[0], "files" | "directory">,
): Promise<ReplicaDisk> {
  const files = filesBelow(boot.files, directory);
  const { log, recovered } = await WriteAheadLog.open({ ...options, files, directory: "wal" });
  const openEngine: Boot["openEngine"] = (name) => boot.openEngine(`${directory}/${name}`);
  return {
    log,
    recovered,
    directories: new StateDirectories(files),
    space: { diskFullReason: undefined, onChange: () => undefined },
    openEngine,
    openStagingEngine: openEngine,
    close: () => log.close(),
  };
}

function filesBelow(files: Files, directory: string): Files {
  const at = (path: string): string => `${directory}/${path}`;
  return {
    ...files,
    list: (path) => files.list(at(path)),
    makeDirectory: (path) => files.makeDirectory(at(path)),
    open: (path, options) => files.open(at(path), options),
    rename: (from, to) => files.rename(at(from), at(to)),
    unlink: (path) => files.unlink(at(path)),
    removeDirectory: (path) => files.removeDirectory(at(path)),
    syncDirectory: (path) => files.syncDirectory(at(path)),
  };
}
