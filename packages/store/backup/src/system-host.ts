import { mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Logger } from "@holdfast/base";
import { MemoryBudget, SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { explainIfUnusable, openLevelEngine } from "@holdfast/storage";
import type { BackupHost } from "./backup-host.ts";
import type { BackupStore } from "./store/backup-store.ts";

const MIB = 1024 * 1024;
/** The room that a drill leaves for puts, with a share of its own size. A small one leaves less. */
const DRILL_ROOM = { bytes: 32 * MIB, share: 1 / 4 };
/** A node opens such an engine beside its own, so it must fit into the smallest memory budget. */
export const TEMPORARY_ENGINE: Parameters<typeof openLevelEngine>[1] = {
  cacheSize: MIB,
  openFilesMax: 100,
  writeBufferSize: 2 * MIB,
  indexBytesMax: 4 * MIB,
};

/** The disk space and the memory for a restored state. */
export interface RestoreSpace {
  /** Where the state gets a directory. Default: the system's temporary directory. */
  readonly parent?: string;
  /** Default: that of the container or the machine. */
  readonly memory?: MemoryBudget;
  /** A running node's data directory, and the space left there for puts, in bytes. */
  readonly dataVolume?: { readonly path: string; roomBytes(): number };
}

/** Returns the host of this machine. */
export function systemHost(
  store: BackupStore,
  logger: Logger,
  { parent = tmpdir(), memory = new MemoryBudget(), dataVolume }: RestoreSpace = {},
): BackupHost {
  return {
    store,
    logger,
    clock: new SystemClock(),
    eventLoop: new SystemEventLoop(),
    random: new SystemRandom(),
    heldBytesMax: memory.heldBytesMax,
    wallTime: () => Date.now(),
    withEngine: (use) =>
      withDirectory(parent, async (directory) => {
        const isShared =
          dataVolume !== undefined &&
          (await stat(dataVolume.path)).dev === (await stat(directory)).dev;
        const beforeWrite = async (): Promise<void> => {
          if (isShared) checkRoom(dataVolume.roomBytes(), await engine.approximateBytes());
        };
        const engine = await openLevelEngine(directory, { ...TEMPORARY_ENGINE, beforeWrite });
        return use(engine).finally(() => engine.close());
      }),
  };
}

/** A restore drill must abort before it takes the space that the node's clients need. */
function checkRoom(roomBytes: number, restoredBytes: number): void {
  if (roomBytes >= Math.min(restoredBytes, DRILL_ROOM.bytes + DRILL_ROOM.share * restoredBytes))
    return;
  throw new Error(
    "restore drill aborted: the data volume is low on space. Free disk space, or set TMPDIR to another volume",
  );
}

/**
 * Calls `use` with a new private directory in `parent`, then deletes it.
 *
 * @throws FilesUnusableError
 */
export async function withDirectory<Result>(
  parent: string,
  use: (directory: string) => Promise<Result>,
): Promise<Result> {
  const directory = await mkdtemp(join(parent, "holdfast-restore-")).catch((failure: unknown) => {
    throw explainIfUnusable(failure, parent);
  });
  return use(directory).finally(() => rm(directory, { recursive: true, force: true }));
}
