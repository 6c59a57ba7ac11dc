import { getHeapSpaceStatistics } from "node:v8";
import { type Clock, type Millis, RepeatedTask } from "@holdfast/base";
import type { ChunkPool } from "@holdfast/storage";
import { type Allocator, loadAllocator } from "./allocator.ts";
import { CHECK_MS, nextTrimStep } from "./trim-policy.ts";
import { type Collect, exposeCollector } from "./v8-flags.ts";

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
  #lastCheck: { readonly at: Millis; readonly cpuMs: Millis };
  #quietSince: Millis;
  #cpuAtTrimMs: Millis = 0;

  constructor(clock: Clock, chunks: ChunkPool) {
    this.#chunks = chunks;
    this.#quietSince = clock.now();
    this.#lastCheck = { at: clock.now(), cpuMs: 0 };
    this.#task = new RepeatedTask(clock, () => this.#check(clock.now()));
    this.#task.wake(CHECK_MS.active);
  }

  close(): Promise<void> {
    return this.#task.stop();
  }

  /** Returns the pause before the next check. */
  #check(now: Millis): Millis {
    const { user, system } = process.cpuUsage();
    const cpuMs = (user + system) / 1000;
    const { load, shouldTrim, nextCheckMs } = nextTrimStep({
      cpuShare: (cpuMs - this.#lastCheck.cpuMs) / (now - this.#lastCheck.at),
      quietMs: now - this.#quietSince,
      cpuSinceTrimMs: cpuMs - this.#cpuAtTrimMs,
    });
    this.#lastCheck = { at: now, cpuMs };
    // A burst may hit an idle node long before its next check.
    Buffer.poolSize = load === "light" ? BUFFER_POOL_BYTES.light : BUFFER_POOL_BYTES.heavy;
    if (load === "heavy" || shouldTrim) this.#quietSince = now;
    if (load !== "heavy" && youngBytes() > YOUNG_BYTES) {
      this.#collect ??= exposeCollector();
      this.#collect({ type: "minor" });
    }
    if (shouldTrim) this.#trim(cpuMs);
    return nextCheckMs;
  }

  #trim(cpuMs: Millis): void {
    this.#cpuAtTrimMs = cpuMs;
    this.#chunks.clear();
    this.#allocator ??= loadAllocator();
    void this.#allocator.then((allocator) => allocator?.trim());
  }
}

function youngBytes(): number {
  const young = getHeapSpaceStatistics().find(({ space_name }) => space_name === "new_space");
  return young?.space_used_size ?? 0;
}
