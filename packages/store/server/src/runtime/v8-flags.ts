import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/**
 * Growth of the heap until the next full garbage collection, in per cent of its size after the last
 * one.
 */
const GROWTH_PERCENT = 200;

/**
 * Lets the heap grow to three times its live size before a full garbage collection (decision 11).
 *
 * The heap of a node is small, some 25 MiB, but V8 also counts the large buffers of a snapshot.
 * With its default of 1.5 times, V8 would run six full collections a second while the node sends a
 * snapshot. This setting costs some 50 MiB of memory. V8 reads the setting again after each
 * collection.
 *
 * @param scale Below 1 for a node with little memory, whose heap grows less.
 */
export function raiseHeapGrowth(scale: number): void {
  setFlagsFromString(`--heap-growing-percent=${Math.round(GROWTH_PERCENT * Math.max(scale, 0.5))}`);
}

/** V8's `gc`. Without options it runs a full collection. */
export type Collect = (options?: { readonly type: "minor" }) => void;

/** The flag affects only contexts that are created later, so an application gets no new global. */
export function exposeCollector(): Collect {
  setFlagsFromString("--expose-gc");
  return runInNewContext("gc");
}

/**
 * Keeps the bytecode of functions that run rarely, such as those of an election (decision 44). By
 * default, V8 discards it after some full garbage collections. Call this before the node starts,
 * while no bytecode is old enough for that.
 */
export function keepBytecode(): void {
  setFlagsFromString("--no-flush-bytecode");
}
