import {
  ElectionService,
  Executor,
  LeaseService,
  LockQueue,
  LockService,
  ReplicaCalls,
  type WatchLimits,
  WatchService,
} from "@holdfast/api";
import { SeededRandom, silentLogger } from "@holdfast/base";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { DEFAULT_OPERATION_LIMITS, pointQuery } from "@holdfast/protocol/commands";
import { expect } from "vitest";
import { bytes } from "./open-edge.ts";
import type { SingleReplica } from "./single-replica.ts";

const CALL = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };
const clock = new SystemClock();
const eventLoop = new SystemEventLoop();

/**
 * The locks and elections of one node. Several of them may share one replica, like nodes share one
 * log.
 */
export class NodeLocks {
  readonly watches: WatchService;
  readonly elections: ElectionService;
  readonly #executor: Executor;
  readonly #lease: LeaseService;
  readonly #locks: LockService;

  constructor(replica: SingleReplica, watchLimits: Partial<WatchLimits> = {}) {
    const { layout } = replica;
    const calls = new ReplicaCalls({ clock, replica });
    const random = new SeededRandom(1);
    const limits = DEFAULT_OPERATION_LIMITS;
    const watching = { replica, calls, clock, eventLoop, random, layout, logger: silentLogger };
    this.watches = new WatchService({ ...watching, limits: watchLimits });
    this.#executor = new Executor({ replica, calls, limits, layout });
    this.#lease = new LeaseService({ replica, calls, executor: this.#executor, random, layout });
    const queue = new LockQueue({
      executor: this.#executor,
      lease: this.#lease,
      watches: this.watches,
      calls,
    });
    this.#locks = new LockService(this.#executor, queue);
    this.elections = new ElectionService(queue, this.watches);
  }

  async grantLease(id: bigint): Promise<bigint> {
    await this.#lease.grant({ id, ttlSeconds: 60 }, CALL);
    return id;
  }

  /** Waits for the lock "m". Aborting `signal` ends the wait. */
  lock(
    lease: bigint,
    options: { readonly signal?: AbortSignal; readonly requireLeader?: boolean } = {},
  ): Promise<{ readonly key: Uint8Array }> {
    const { signal = new AbortController().signal, requireLeader = false } = options;
    const context = { ...CALL, requireLeader, signal };
    return this.#locks.lock({ name: bytes("m"), lease }, context);
  }

  unlock(key: Uint8Array): Promise<number> {
    return this.#locks.unlock(key, CALL);
  }

  /**
   * Returns the key with which a lease waits for the lock "m". Its version is the number of its
   * writes.
   */
  async claimOf(lease: bigint): Promise<{ readonly version: number } | undefined> {
    const query = pointQuery(bytes(`m/${lease.toString(16)}`));
    const found = await this.#executor.run(
      { kind: "range", query },
      { ...CALL, serializable: true },
    );
    return "kvs" in found ? found.kvs[0] : undefined;
  }

  /** Resolves when the claim of a lease for "m" has this version. */
  async untilClaimed(lease: bigint, version = 1): Promise<void> {
    await expect.poll(async () => (await this.claimOf(lease))?.version).toBe(version);
  }
}

/** Runs everything that does not wait for a timer. */
export async function settled(): Promise<void> {
  for (let round = 0; round < 100; round++) await eventLoop.next();
}
