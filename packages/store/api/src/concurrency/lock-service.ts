import type { Revision } from "@holdfast/base";
import type { CallContext } from "../call-context.ts";
import type { Executor } from "../executor/executor.ts";
import { type LockQueue, type NoDeadlineContext, txnResult } from "./lock-queue.ts";

/** A lock. It is held while `key` exists. */
export interface HeldLock {
  readonly key: Uint8Array;
  readonly revision: Revision;
}

const EXPIRED = "mutex: session is expired";
const EMPTY = new Uint8Array(0);

/**
 * etcd's v3lockpb.Lock. The first claim in the queue of a name holds the lock, until `unlock` or
 * the end of its lease.
 */
export class LockService {
  readonly #executor: Executor;
  readonly #queue: LockQueue;

  constructor(executor: Executor, queue: LockQueue) {
    this.#executor = executor;
    this.#queue = queue;
  }

  /**
   * Resolves when the lock is held; immediately if the lease holds it already. If `lease` is 0n,
   * the node grants a lease of one minute.
   *
   * @throws {import("./lock-queue.ts").RecipeRejectedError} if the lease does not exist, or ends
   * during the call.
   */
  async lock(
    request: { readonly name: Uint8Array; readonly lease: bigint },
    context: NoDeadlineContext,
  ): Promise<HeldLock> {
    const { claim, revision } = await this.#queue.acquire(request, EXPIRED, context);
    return { key: claim.key, revision };
  }

  /** Releases a lock if it is held. Resolves with the store's revision. */
  async unlock(key: Uint8Array, context: CallContext): Promise<Revision> {
    const remove = { kind: "delete-range", key, rangeEnd: EMPTY, prevKv: false } as const;
    const txn = { kind: "txn", compares: [], success: [remove], failure: [] } as const;
    return (await txnResult(this.#executor.run(txn, context))).revision;
  }
}
