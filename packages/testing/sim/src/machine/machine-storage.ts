import { type Clock, type EventLoop, type Logger, Semaphore, type StoreId } from "@holdfast/base";
import {
  DiskSpaceMonitor,
  type Engine,
  type Files,
  LogLostError,
  type NodeStorage,
  newStoreId,
  openUnlimitedStore,
  type Rebuild,
  ValueEngine,
} from "@holdfast/storage";
import type { Dice } from "../dice.ts";
import { RESERVE_BYTES } from "../plan/limits-plan.ts";
import type { Plan } from "../plan/plan.ts";
import type { MachineDisk } from "./machine-disk.ts";

/** What outlasts the processes of a machine. No fault corrupts the identity of its store. */
export interface MachineStore {
  disk: MachineDisk;
  storeId: StoreId;
  /** The last of its stores that has become a member. */
  memberStore?: StoreId;
  rebuild?: Rebuild | undefined;
}

/** Returns the storage for a new process of a machine. */
export function bootStorage(
  store: MachineStore & { readonly slot?: number },
  clock: Clock & EventLoop,
  dice: Dice,
  { segmentBytes, values: limits }: Pick<Plan, "segmentBytes" | "values">,
): NodeStorage {
  const boot = store.disk.boot();
  const openEngine = async (directory: string, logger: Logger): Promise<Engine> => {
    const rows = withSlowScans(await boot.openEngine(directory), clock, dice);
    // Some leaders send the row stream, as those without a usable checkpoint do.
    const sendsRows = (store.slot ?? 0) % 2 === 1;
    if (limits === undefined)
      return sendsRows ? { ...rows, checkpoint: async () => undefined } : rows;
    const place = { files: boot.files, directory, path: directory };
    const gate = new Semaphore(2);
    return ValueEngine.open(rows, { ...place, clock, eventLoop: clock, logger, gate, limits });
  };
  return {
    path: "data",
    files: boot.files,
    isLocked: true,
    identity: () => ({
      storeId: store.storeId,
      rebuild: store.rebuild,
      checkLog: (isInitialized) => {
        if (!isInitialized && store.memberStore === store.storeId)
          throw new LogLostError("the log of a member is missing");
      },
      recordMember: async () => {
        store.memberStore = store.storeId;
      },
      finishRebuild: async () => {
        store.rebuild = undefined;
      },
    }),
    openStore: async (directory, logger) => {
      const at = (path: string): string => (directory === "" ? path : `${directory}/${path}`);
      const disk = await openUnlimitedStore(
        { files: filesAt(boot.files, at), segmentBytes, clock, logger },
        (name) => openEngine(at(name), logger),
      );
      const { volumeBytes } = store.disk;
      if (volumeBytes === 0) return disk;
      const space = new DiskSpaceMonitor({
        ...{ files: boot.files, path: "data", log: disk.log, clock, logger, volumeBytes },
        reserveBytes: RESERVE_BYTES,
        reservedSpace: { bytes: 0, make: () => undefined },
      });
      await space.start();
      return { ...disk, space, close: () => space.stop().then(() => disk.close()) };
    },
    replaceDefault: async ({ why, committed, isIntact }) => {
      for (const name of store.disk.list("")) if (name !== "keyspaces") store.disk.remove(name);
      store.storeId = newStoreId(dice.random);
      store.rebuild = { why, committed, isKept: isIntact, isReady: true };
    },
    close: async () => undefined,
  };
}

function filesAt(files: Files, at: (path: string) => string): Files {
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

/** The average duration of a scan. */
const SCAN_MS = 1;

/**
 * Gives the scans of an engine's snapshots a duration, so that a member applies entries during its
 * reads and loads.
 */
function withSlowScans(engine: Engine, clock: Clock, dice: Dice): Engine {
  return {
    ...engine,
    snapshot: () => {
      const snapshot = engine.snapshot();
      return {
        ...snapshot,
        scan: async (scan) => {
          const rows = await snapshot.scan(scan);
          await new Promise<void>((resume) => clock.timer(dice.exponential(SCAN_MS), resume));
          return rows;
        },
      };
    },
  };
}
