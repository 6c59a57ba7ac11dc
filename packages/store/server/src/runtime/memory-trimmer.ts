import { getHeapSpaceStatistics } from "node:v8";
import { type Clock, type Millis, RepeatedTask } from "@holdfast/base";
import type { ChunkPool } from "@holdfast/storage";
import { type Allocator, loadAllocator } from "./allocator.ts";
import { type Collect, exposeCollector } from "./v8-flags.ts";

const CHECK_MS: Millis = 1_000;
/** Below this share of one core, the load is light. */
const LIGHT_CPU_SHARE = 0.3;
/** The number of consecutive light checks before each return of free memory. */
const CHECKS_PER_TRIM = 15;
/** The used part of the young generation at which a check collects it. */
const YOUNG_BYTES = 2 * 1024 * 1024;
/**
 * The slabs of `Buffer.allocUnsafe`. Under light load a single surviving buffer pins a whole slab.
 * Under heavy load small slabs cost a list 5% of its CPU time.
 */
const BUFFER_POOL_BYTES = { light: 8 * 1024, heavy: Buffer.poolSize };

/**
 * Keeps a lightly loaded node small (decision 79). V8 enlarges the young generation with the total
 * of all survivors, at any load, and then cycles through all its pages. Early minor collections
 * leave most of them untouched. The trimmer forces no full collection, which would stall clients.
 *
 * It affects the whole process, so embedded members do not run it.
 */
export class MemoryTrimmer {
  readonly #chunks: ChunkPool;
  readonly #task: RepeatedTask;
  #collect: Collect | undefined;
  #allocator: Promise<Allocator | undefined> | undefined;
  #cpuMs = 0;
  #lightChecks = 0;

  constructor(clock: Clock, chunks: ChunkPool) {
    this.#chunks = chunks;
    this.#task = new RepeatedTask(clock, () => {
      this.#check();
      return CHECK_MS;
    });
    this.#task.wake(CHECK_MS);
  }

  close(): Promise<void> {
    return this.#task.stop();
  }

  #check(): void {
    const { user, system } = process.cpuUsage();
    const beforeMs = this.#cpuMs;
    this.#cpuMs = (user + system) / 1000;
    const isLight = this.#cpuMs - beforeMs <= LIGHT_CPU_SHARE * CHECK_MS;
    this.#lightChecks = isLight ? this.#lightChecks + 1 : 0;
    Buffer.poolSize = isLight ? BUFFER_POOL_BYTES.light : BUFFER_POOL_BYTES.heavy;
    if (!isLight) return;
    if (youngBytes() > YOUNG_BYTES) {
      this.#collect ??= exposeCollector();
      this.#collect({ type: "minor" });
    }
    if (this.#lightChecks % CHECKS_PER_TRIM !== 0) return;
    this.#chunks.clear();
    this.#allocator ??= loadAllocator();
    void this.#allocator.then((allocator) => allocator?.trim());
  }
}

function youngBytes(): number {
  const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === "new_space");
  return young?.space_used_size ?? 0;
}
