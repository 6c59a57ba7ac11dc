import {
  type Clock,
  type ClusterId,
  type Logger,
  type Random,
  randomBytes,
  type StoreId,
  toHex,
} from "@holdfast/base";
import {
  type DiskSpaceMonitor,
  MemoryEngine,
  MemoryFiles,
  type NodeDisk,
  StateDirectories,
  WriteAheadLog,
} from "@holdfast/storage";

/** Where a lone node keeps its log and its applied state: in memory, or in a directory. */
export interface LoneStorage {
  readonly storeId: StoreId;
  readonly disk: Pick<NodeDisk, "log" | "recovered" | "directories" | "openEngine">;
  readonly space?: DiskSpaceMonitor;
  recordMember?(clusterId: ClusterId): void;
  close(): Promise<void>;
}

export interface LoneContext {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The largest entry fits. The default size would make each store of a test slow to open. */
const SEGMENT_BYTES = 2 * 1024 * 1024;

export async function openMemory({ clock, random, logger }: LoneContext): Promise<LoneStorage> {
  const files = new MemoryFiles();
  const wal = { files, directory: "wal", segmentBytes: SEGMENT_BYTES, logger, clock };
  const { log, recovered } = await WriteAheadLog.open(wal);
  const directories = new StateDirectories(files);
  return {
    storeId: toHex(randomBytes(random, 16)) as StoreId,
    disk: { log, recovered, directories, openEngine: async () => new MemoryEngine() },
    close: () => log.close(),
  };
}
