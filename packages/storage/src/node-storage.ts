import type { GroupId, Logger } from "@holdfast/base";
import type { DataDirectory } from "./directory/data-directory.ts";
import type { StoreCorruption } from "./directory/replace-corrupt-store.ts";
import type { DiskSpaceMonitor } from "./disk-space/disk-space-monitor.ts";
import type { Engine } from "./engine.ts";
import type { Files } from "./files.ts";
import { StateDirectories } from "./snapshot/state-directories.ts";
import type { WalRecovered } from "./wal/wal-records.ts";
import { WriteAheadLog } from "./wal/write-ahead-log.ts";

/** Where a node keeps its stores: in a directory, in memory, or on a simulated disk. */
export interface NodeStorage {
  /** For messages. */
  readonly path: string;
  readonly files: Files;
  /** The free space, if the storage has a limit. */
  readonly space?: Pick<DiskSpaceMonitor, "status">;
  /** Whether other processes are kept out. False while the identity is corrupted. */
  readonly isLocked: boolean;
  /**
   * Returns the `default` store's identity.
   *
   * @throws CorruptStoreError
   */
  identity(): DefaultIdentity;
  /** Opens a store's WAL. `directory` is one of {@link files}, and `""` for `default`. */
  openStore(directory: string, logger: Logger): Promise<ReplicaDisk>;
  /** Sets the closed store of `default` aside, and gives the node a new identity (decision 21). */
  replaceDefault(corruption: StoreCorruption): Promise<void>;
  /** Requires that all stores are closed. */
  close(): Promise<void>;
}

export type DefaultIdentity = Pick<
  DataDirectory,
  "storeId" | "rebuild" | "checkLog" | "recordMember" | "finishRebuild"
> &
  Partial<Pick<DataDirectory, "clusterId">>;

/** The WAL and the applied states of one replica. */
export interface ReplicaDisk {
  readonly log: WriteAheadLog;
  readonly recovered: ReadonlyMap<GroupId, WalRecovered>;
  readonly directories: StateDirectories;
  readonly space: Pick<DiskSpaceMonitor, "diskFullReason" | "onChange"> &
    Partial<Pick<DiskSpaceMonitor, "roomBytes" | "workingBytes" | "usedShare" | "isSmallKeyspace">>;
  openEngine(directory: string): Promise<Engine>;
  openStagingEngine(directory: string): Promise<Engine>;
  close(): Promise<void>;
}

/** Opens a store on files that never run out of space. */
export async function openUnlimitedStore(
  wal: Omit<Parameters<typeof WriteAheadLog.open>[0], "directory">,
  openEngine: ReplicaDisk["openEngine"],
): Promise<ReplicaDisk> {
  const { log, recovered } = await WriteAheadLog.open({ ...wal, directory: "wal" });
  return {
    log,
    recovered,
    directories: new StateDirectories(wal.files),
    space: { diskFullReason: undefined, onChange: () => undefined },
    openEngine,
    openStagingEngine: openEngine,
    close: () => log.close(),
  };
}
