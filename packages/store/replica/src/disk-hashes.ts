import {
  type Cancel,
  corruptionIn,
  type Millis,
  messageOf,
  type Revision,
  type Semaphore,
} from "@holdfast/base";
import { hashKvSteps, queueDrift, type StateMachine } from "@holdfast/state-machine";
import type { ActiveState } from "./apply/applied-state.ts";
import type { MemberContext } from "./member-context.ts";

/** A member abandons a hash that no leader has asked for in this time, in ms. */
export const ABANDON_MS: Millis = 180_000;

export interface DiskHashesDeps extends Pick<MemberContext, "clock" | "logger" | "fail"> {
  /** See `NodeBudgets.hashMutex`. */
  readonly hashMutex: Semaphore;
  readonly state: Pick<ActiveState, "read"> & {
    readonly machine: Pick<StateMachine, "layout" | "collected"> & {
      readonly point: { readonly compactRevision: Revision };
      readonly queues: Pick<StateMachine["queues"], "isUsed">;
    };
  };
}

/** The hash of all keys on disk up to a revision. */
export interface DiskHash {
  readonly hash: number;
  readonly compactRevision: Revision;
  /** See {@link queueDrift}. Absent before version 0.7.0. */
  readonly queueDrift?: number | undefined;
}

interface Job {
  readonly check: number;
  readonly signal: { aborted: boolean };
  readonly result: Promise<DiskHash | undefined>;
}

/** Hashes a member's disk for one check at a time, across any number of the leader's requests. */
export class DiskHashes {
  readonly #deps: DiskHashesDeps;
  #job: Job | undefined;
  #cancelAbandon: Cancel | undefined;

  constructor(deps: DiskHashesDeps) {
    this.#deps = deps;
  }

  /**
   * Begins the hash for a check, unless it has begun, and waits up to `waitMs` for it. Resolves
   * with `undefined` if this member cannot hash the revision.
   */
  async poll(
    check: number,
    revision: Revision,
    waitMs: Millis,
  ): Promise<DiskHash | "running" | undefined> {
    const { clock } = this.#deps;
    if (this.#job?.check !== check) {
      this.abandon();
      const signal = { aborted: false };
      this.#job = { check, signal, result: this.#hash(revision, signal) };
    }
    this.#cancelAbandon?.();
    this.#cancelAbandon = clock.timer(ABANDON_MS, () => this.abandon());
    const waited = Promise.withResolvers<"running">();
    const cancel = clock.timer(waitMs, () => waited.resolve("running"));
    return Promise.race([this.#job.result, waited.promise]).finally(cancel);
  }

  abandon(): void {
    this.#cancelAbandon?.();
    if (this.#job !== undefined) this.#job.signal.aborted = true;
    this.#job = undefined;
  }

  async #hash(revision: Revision, signal: Job["signal"]): Promise<DiskHash | undefined> {
    const { state, hashMutex, logger, fail } = this.#deps;
    const { collected, point, layout } = state.machine;
    const hash = async () => state.read((at) => hashKvSteps(revision, at, layout), signal);
    try {
      const result = await (collected < point.compactRevision ? hashMutex.run(hash) : hash());
      if ("kind" in result) return undefined;
      const drift = await this.#queueDrift(signal);
      return { hash: result.hash, compactRevision: result.compactRevision, queueDrift: drift };
    } catch (error) {
      if (corruptionIn(error) !== undefined) fail(error);
      if (!signal.aborted)
        logger.warn({ why: messageOf(error) }, "failed to hash the on-disk state");
      return undefined;
    }
  }

  /** The leader judges the result, so that a fault of all members does not end all of them. */
  async #queueDrift(signal: Job["signal"]): Promise<number> {
    const { state, logger } = this.#deps;
    if (!state.machine.queues.isUsed) return 0;
    const drift = await queueDrift(state.machine.layout, (page) => state.read(page, signal));
    if (drift !== 0) logger.error({ drift }, "the jobs on disk do not match their checksum");
    return drift;
  }
}
