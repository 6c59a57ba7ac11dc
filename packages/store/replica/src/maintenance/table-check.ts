import {
  corruptionIn,
  type Millis,
  messageOf,
  type RateLimiter,
  RepeatedTask,
} from "@holdfast/base";
import type { Engine } from "@holdfast/storage";
import type { MemberContext } from "../member-context.ts";

/**
 * The speed of all checks of a node in bytes per second: about 2 % of a CPU core and of a slow
 * disk.
 */
export const TABLE_CHECK_BYTES_PER_SECOND: number = 4 * 1024 * 1024;
/** The pause between two checks, in ms. */
export const TABLE_CHECK_PAUSE_MS: Millis = 10_000;

/**
 * The scrub: continuously verifies LevelDB's tables and the value files. Reads do not verify
 * tables, and some values are never read.
 */
export class TableCheck {
  readonly #context: MemberContext;
  readonly #engine: () => Pick<Engine, "verify">;
  readonly #rate: RateLimiter;
  readonly #task: RepeatedTask;
  #isStopped = false;

  /** @param engine Returns the engine of the active state. */
  constructor(context: MemberContext, engine: () => Pick<Engine, "verify">, rate: RateLimiter) {
    this.#rate = rate;
    this.#context = context;
    this.#task = new RepeatedTask(context.clock, () =>
      this.#check().then(() => TABLE_CHECK_PAUSE_MS),
    );
    this.#engine = engine;
  }

  start(): void {
    this.#task.wake(TABLE_CHECK_PAUSE_MS);
  }

  /** The current check ends at its next step. */
  stop(): void {
    this.#isStopped = true;
    void this.#task.stop();
  }

  async #check(): Promise<void> {
    const { logger, fail } = this.#context;
    const engine = this.#engine();
    try {
      await engine.verify?.((bytes) => this.#pace(bytes));
    } catch (error) {
      // Ignore failures of a state that was replaced meanwhile, because its files are removed.
      if (this.#isStopped || engine !== this.#engine()) return;
      if (corruptionIn(error) !== undefined) return fail(error);
      logger.warn({ why: messageOf(error) }, "scrub failed; retrying");
    }
  }

  #pace(bytes: number): Promise<void> {
    if (this.#isStopped) return Promise.reject(new Error("the node is shutting down"));
    void this.#rate.pass(bytes);
    // The bytes are read already, so the check also waits for their time.
    return this.#rate.pass(0);
  }
}
