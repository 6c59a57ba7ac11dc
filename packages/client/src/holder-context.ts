import { AsyncLocalStorage } from "node:async_hooks";
import type { Fence, HolderContext } from "./core/claims/fence.ts";

const storage = new AsyncLocalStorage<readonly Fence[]>();
let running = 0;

/** Tracks `withLock` callbacks across asynchronous calls, for all clients. */
export const HOLDERS: HolderContext = {
  current: () => storage.getStore()?.filter(({ lost }) => !lost.aborted) ?? [],
  async run(fence, run) {
    running++;
    try {
      return await storage.run([...HOLDERS.current(), fence], run);
    } finally {
      // Before Node 24, an enabled `AsyncLocalStorage` slows all promises in the process.
      if (--running === 0) storage.disable();
    }
  },
};
