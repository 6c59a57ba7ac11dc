import type { Clock, Random } from "@holdfast/base";
import { newStoreId } from "../directory/store-identity.ts";
import { type NodeStorage, openUnlimitedStore } from "../node-storage.ts";
import { MemoryEngine } from "./memory-engine.ts";
import { MemoryFiles } from "./memory-files.ts";

/** The default size would make each store of a test slow to open. A larger write still fits. */
const USUAL_SEGMENT_BYTES = 2 * 1024 * 1024;

/** Ephemeral storage for a node without peers: each store is empty when it opens. */
export function memoryStorage(clock: Clock, random: Random): NodeStorage {
  const storeId = newStoreId(random);
  const nothing = async (): Promise<void> => undefined;
  return {
    path: "memory",
    files: new MemoryFiles(),
    isLocked: true,
    identity: () => ({
      storeId,
      rebuild: undefined,
      checkLog: () => undefined,
      recordMember: nothing,
      finishRebuild: nothing,
    }),
    openStore: (_directory, logger) =>
      openUnlimitedStore(
        { files: new MemoryFiles(), usualSegmentBytes: USUAL_SEGMENT_BYTES, logger, clock },
        async () => new MemoryEngine(),
      ),
    replaceDefault: () => Promise.reject(new Error("a store in memory cannot be rebuilt")),
    close: nothing,
  };
}
