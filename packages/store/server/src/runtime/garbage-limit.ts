import { PerformanceObserver } from "node:perf_hooks";
import { getHeapStatistics } from "node:v8";
import { type MemoryBudget, PLATFORM } from "@holdfast/base/node";
import { loadAllocator } from "./allocator.ts";
import { type Collect, exposeCollector } from "./v8-flags.ts";

/**
 * Above this share of the budget, the node returns free memory to the system, at every so many
 * checks.
 */
const SHORT_SHARE = 0.6;
const CHECKS_PER_TRIM = 10;
/** Above this share, the garbage of heap and buffers may take only a quarter of the free memory. */
const CRITICAL_SHARE = 0.75;
/** A collection for less garbage would only take the time that frees memory. */
const GARBAGE_BYTES_MIN = 4 * 1024 * 1024;
/**
 * The interval of the checks, in ms, and their number after each garbage collection. An idle node
 * has none.
 */
const CHECK_MS = 5;
const CHECKS = 200;

/**
 * Collects dead buffers before they exceed a small budget. V8 sizes its heap for the container, but
 * lets buffers grow by 64 MiB and more in any container (decision 79).
 */
export class GarbageLimit {
  readonly #budget: MemoryBudget;
  readonly #collect: Collect = exposeCollector();
  readonly #observer = new PerformanceObserver(() => this.#watch());
  #timer: NodeJS.Timeout | undefined;
  #checksLeft = 0;
  #checks = 0;
  #isShort = false;
  /** Whether the last check has collected the young generation. */
  #wasCollected = false;
  readonly #trim: (() => void) | undefined;
  /** The lowest size of all buffers since the last full collection. */
  #liveBytes = Number.POSITIVE_INFINITY;
  /** The same with the heap. */
  #liveTotal = Number.POSITIVE_INFINITY;

  /** Returns `undefined` if V8's own limits suit the budget. */
  static async start(budget: MemoryBudget): Promise<GarbageLimit | undefined> {
    if (budget.scale >= 1 || !PLATFORM.isNode) return undefined;
    const allocator = await loadAllocator();
    allocator?.limit();
    return new GarbageLimit(budget, allocator?.trim);
  }

  private constructor(budget: MemoryBudget, trim: (() => void) | undefined) {
    this.#trim = trim;
    this.#budget = budget;
    this.#observer.observe({ type: "gc" });
    this.#watch();
  }

  close(): void {
    this.#observer.disconnect();
    clearInterval(this.#timer);
  }

  #watch(): void {
    this.#checksLeft = CHECKS;
    this.#timer ??= setInterval(() => this.#check(), CHECK_MS).unref();
  }

  #check(): void {
    if (--this.#checksLeft === 0) {
      clearInterval(this.#timer);
      this.#timer = undefined;
    }
    const budget = this.#budget;
    if (++this.#checks % CHECKS_PER_TRIM === 0) {
      this.#isShort = budget.usedBytes() > SHORT_SHARE * budget.processBytes;
      if (this.#isShort) this.#trim?.();
    }
    const { external_memory: buffers, used_heap_size: heap } = getHeapStatistics();
    this.#liveBytes = Math.min(this.#liveBytes, buffers);
    this.#liveTotal = Math.min(this.#liveTotal, buffers + heap);
    if (this.#isCritical(buffers + heap - this.#liveTotal)) {
      this.#collectAll();
      return this.#trim?.();
    }
    const bytesMax = budget.part("deadBuffers");
    // V8 frees buffers in another thread, so only the next check shows what a collection has freed.
    const wasCollected = this.#wasCollected;
    this.#wasCollected = false;
    if (buffers - this.#liveBytes < (wasCollected ? 0.75 : 1) * bytesMax) return;
    if (!wasCollected) {
      this.#wasCollected = true;
      return this.#collect({ type: "minor" });
    }
    this.#collectAll();
  }

  #isCritical(garbage: number): boolean {
    if (!this.#isShort || garbage < GARBAGE_BYTES_MIN) return false;
    const { processBytes: bytes } = this.#budget;
    const used = this.#budget.usedBytes();

    return used > CRITICAL_SHARE * bytes && garbage > (bytes - used) / 4;
  }

  #collectAll(): void {
    this.#collect();
    // This waits for the thread that frees the buffers.
    this.#collect({ type: "minor" });
    const { external_memory: buffers, used_heap_size: heap } = getHeapStatistics();
    this.#liveBytes = buffers;
    this.#liveTotal = buffers + heap;
  }
}
