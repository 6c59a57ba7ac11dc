import { AsyncLocalStorage } from "node:async_hooks";
import type { FunctionTracker, RunningFunction } from "./core/running-function.ts";

/**
 * Timers and sockets that a function creates keep its context after it has ended. They then find
 * its slot empty.
 */
interface Slot {
  running: RunningFunction | undefined;
}

const NONE: readonly never[] = [];
const storage = new AsyncLocalStorage<readonly Slot[]>();
let runningCount = 0;

function slots(): readonly Slot[] {
  if (runningCount === 0) return NONE;
  return storage.getStore()?.filter(({ running }) => running !== undefined) ?? NONE;
}

/** Follows the functions of all clients across asynchronous calls. */
export const FUNCTION_TRACKER: FunctionTracker = {
  enclosing: () =>
    runningCount === 0 ? NONE : slots().map(({ running }) => running as RunningFunction),
  async run(running, start) {
    const slot: Slot = { running };
    runningCount++;
    try {
      return await storage.run([...slots(), slot], start);
    } finally {
      slot.running = undefined;
      runningCount--;
    }
  },
  bind(listener) {
    const bound = slots();
    return (event) => (runningCount === 0 ? listener(event) : storage.run(bound, listener, event));
  },
};
