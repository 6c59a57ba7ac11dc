import type { Clock, Millis, Revision } from "@holdfast/base";
import type { StateMachine } from "@holdfast/state-machine";
import type { StateStore } from "@holdfast/storage";
import type { StateSize } from "./state-size.ts";

export interface SpaceReclaimerDeps {
  readonly clock: Clock;
  readonly state: {
    readonly files: { readonly store: Pick<StateStore, "flush" | "whenDurable"> };
    readonly machine: Pick<StateMachine, "collected"> & {
      readonly queues: Pick<StateMachine["queues"], "isUsed" | "removedBytes">;
    };
  };
  /** Returns the size of the active state; `undefined` before it is open. */
  size(): Pick<StateSize, "bytes" | "compact"> | undefined;
}

/** Ended jobs are worth a pass if they took this share of the state. */
const JOBS_SHARE_MIN = 0.01;

/**
 * Compacts the engine, one pass at a time, so that collected history and ended jobs leave the disk.
 */
export class SpaceReclaimer {
  readonly #deps: SpaceReclaimerDeps;
  /** The last pass, whether or not it succeeded. `revision` is the collected one at its start. */
  last: {
    readonly revision: Revision;
    readonly endedAt: Millis;
    readonly tookMs: Millis;
    readonly hasFailed: boolean;
  } = {
    revision: -1,
    endedAt: Number.NEGATIVE_INFINITY,
    tookMs: 0,
    hasFailed: false,
  };
  /** Set when another pass would free space without further garbage collection. */
  needsAnotherPass = false;
  /** Resolves when the snapshots that pinned files during the last pass are closed. */
  #heldUntil: Promise<void> | undefined;
  /** The value of `QueueTable.removedBytes` when the last pass started. */
  #removedJobBytes: number | undefined;
  #running: Promise<void> | undefined;

  constructor(deps: SpaceReclaimerDeps) {
    this.#deps = deps;
  }

  /** Whether no pass is running and one would free space. */
  get isDue(): boolean {
    if (this.#running !== undefined) return false;
    const hasHistory = this.#deps.state.machine.collected > this.last.revision;
    return this.needsAnotherPass || hasHistory || this.#hasEndedJobs;
  }

  /** Jobs may also have ended before this member started, or in a snapshot that it installed. */
  get #hasEndedJobs(): boolean {
    const { isUsed, removedBytes } = this.#deps.state.machine.queues;
    const before = this.#removedJobBytes ?? Number.POSITIVE_INFINITY;
    const bytesMin = JOBS_SHARE_MIN * (this.#deps.size()?.bytes ?? 0);
    return isUsed && (removedBytes < before || removedBytes - before > bytesMin);
  }

  /** Starts a pass, or joins the running one. */
  run(): Promise<void> {
    this.#running ??= this.#pass().finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  /** Resolves when all collected history has left the disk, including pinned files. */
  async reclaimAll(): Promise<void> {
    await this.#running?.catch(() => undefined);
    await this.run();
    if (this.#heldUntil === undefined) return;
    await this.#heldUntil;
    await this.run();
  }

  async #pass(): Promise<void> {
    const { clock, state } = this.#deps;
    const size = this.#deps.size();
    const revision = state.machine.collected;
    this.#removedJobBytes = state.machine.queues.removedBytes;
    let startedAt: Millis | undefined;
    const start = (): void => {
      startedAt = clock.now();
    };
    this.needsAnotherPass = false;
    let hasFailed = false;
    try {
      // Garbage collection has deleted the rows only in the overlay so far.
      const { store } = state.files;
      await Promise.all([store.whenDurable(), store.flush()]);
      start();
      // Waiting for another keyspace's compaction must not count as work.
      const result = await size?.compact(start);
      this.#heldUntil = result?.heldUntil?.then(() => {
        this.needsAnotherPass = true;
      });
    } catch (error) {
      this.needsAnotherPass = true;
      hasFailed = true;
      throw error;
    } finally {
      const endedAt = clock.now();
      this.last = { revision, hasFailed, endedAt, tookMs: endedAt - (startedAt ?? endedAt) };
    }
  }
}
