import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Logger } from "@holdfast/base";
import { SystemClock, SystemEventLoop, SystemRandom } from "@holdfast/base/node";
import { explainIfUnusable, openLevelEngine } from "@holdfast/storage";
import type { BackupHost } from "./backup-host.ts";
import type { BackupStore } from "./store/backup-store.ts";

const MIB = 1024 * 1024;
/** A node opens such an engine beside its own, so it must fit into the smallest memory budget. */
export const TEMPORARY_ENGINE: Parameters<typeof openLevelEngine>[1] = {
  cacheSize: MIB,
  openFilesMax: 100,
  writeBufferSize: 2 * MIB,
  reusedBatchBytesMax: 4 * MIB,
  indexBytesMax: 4 * MIB,
};

/**
 * Returns the host of this machine. It keeps restored states below `parent`, by default in the
 * system's temporary directory.
 */
export function systemHost(
  store: BackupStore,
  logger: Logger,
  parent: string = tmpdir(),
): BackupHost {
  return {
    store,
    logger,
    clock: new SystemClock(),
    eventLoop: new SystemEventLoop(),
    random: new SystemRandom(),
    wallTime: () => Date.now(),
    withEngine: (use) =>
      withDirectory(parent, async (directory) => {
        const engine = await openLevelEngine(directory, TEMPORARY_ENGINE);
        return use(engine).finally(() => engine.close());
      }),
  };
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
