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

/** The bytes of bytecode that a function runs between two checks whether to optimize it. */
const INTERRUPT_BUDGET = { early: 16_000, default: 67_584 };
/**
 * After the node has applied entries this many times, V8 has optimized the code that runs once for
 * each entry.
 */
const EARLY_APPLIES = 5_000;

/**
 * The bytes of bytecode that V8 inlines into one function. Its default is 920. V8's other limits of
 * inlining must keep their values after the start of the process.
 */
const INLINED_BYTES = 200;

/**
 * Lets Node 20 optimize functions after a quarter of the calls. It lacks the quick optimizer of
 * later versions (Maglev), so the code that runs once for each log entry would stay slow for tens
 * of thousands of entries (decision 44).
 *
 * Then it restores the default. V8 discards optimized code when a branch runs for the first time,
 * so with the small budget it compiles the code for each new kind of load several times.
 *
 * It also inlines less. A put runs some 500 functions, and with the default their compilation takes
 * more than half of a node's CPU time in its first seconds.
 */
export function optimizeEarlier(node: { onApplied(listener: () => void): void }): void {
  if (!process.versions.v8.startsWith("11.")) return;
  setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET.early}`);
  setFlagsFromString(`--max-inlined-bytecode-size-cumulative=${INLINED_BYTES}`);

  let applies = 0;
  node.onApplied(() => {
    if (++applies === EARLY_APPLIES)
      setFlagsFromString(`--interrupt-budget=${INTERRUPT_BUDGET.default}`);
  });
}
