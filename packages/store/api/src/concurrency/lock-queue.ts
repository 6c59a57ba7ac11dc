import { type AbortSignalLike, assert, HoldfastError, type Revision } from "@holdfast/base";
import {
  describeFailure,
  type KeyValue,
  type OperationResult,
  type PutOperation,
  pointQuery,
  type RangeOperation,
  type RangeResult,
  type ReadRejection,
  type RejectionCode,
  type RequestRejection,
  type TxnBranchOperation,
  type TxnOperation,
  type TxnResult,
} from "@holdfast/protocol/commands";
import { CallAbortedError } from "@holdfast/replica";
import type { CallContext, ReplicaCalls } from "../call-context.ts";
import type { Executor } from "../executor/executor.ts";
import type { Identity } from "../identity.ts";
import type { LeaseService } from "../lease-service.ts";
import { isTemporary, pauseBeforeRetry } from "../watch/prev-kv-loader.ts";
import type { WatchService } from "../watch/watch-service.ts";
import { KeyWatcher } from "./key-watcher.ts";

/** etcd ends a stream that requires a leader after this many election timeouts without one. */
const LEADERLESS_TIMEOUTS = 3;

type Compare = TxnOperation["compares"][number];

/**
 * A lock, an election or a queue rejected a call. `status` and `message` are etcd's if etcd rejects
 * such a call too.
 */
export class RecipeRejectedError extends HoldfastError {
  readonly code = "RECIPE_REFUSED";
  readonly outcome = "not-applied";
  readonly status: RejectionCode | "UNKNOWN";

  constructor(message: string, status: RejectionCode | "UNKNOWN" = "UNKNOWN") {
    super(message);
    this.status = status;
  }
}

class ClaimEndedError extends RecipeRejectedError {}

/**
 * The context of a call without a deadline on the server, which waits until its caller cancels it.
 */
export interface NoDeadlineContext extends CallContext {
  /** Aborted when the caller has cancelled the call. */
  readonly signal: AbortSignalLike;
}

/** One place in a lock queue. It ends with its lease. */
export interface Claim {
  readonly name: Uint8Array;
  readonly key: Uint8Array;
  readonly lease: bigint;
  /** The create revision of the key. The claim with the lowest one is first. */
  readonly revision: Revision;
  /**
   * The mod revision that the call has given to the key. It identifies the last call that uses the
   * claim.
   */
  readonly modRevision: Revision;
}

/** A claim that is the first one, so that it holds the lock. */
export interface HeldClaim {
  readonly claim: Claim;
  /** A revision of the store at which the claim was first. */
  readonly revision: Revision;
}

/**
 * The TTL of the lease that a claim gets if the caller has none, in seconds; the same as
 * in etcd.
 */
const OWN_LEASE_SECONDS = 60;
const SLASH = 0x2f;
const EMPTY: Uint8Array = new Uint8Array(0);
/** The caller's timeout for each step of a call: none, so that only the server's limit applies. */
const STEP_MS = Number.POSITIVE_INFINITY;

interface LockQueueDeps {
  readonly executor: Executor;
  readonly watches: WatchService;
  readonly lease: LeaseService;
  readonly calls: ReplicaCalls;
}

/**
 * Lock queues, one per name, in the format of etcd's clients: each claim is a key
 * `<name>/<lease in hex>`, and the claims are ordered by create revision.
 */
export class LockQueue {
  readonly #executor: Executor;
  readonly #watches: WatchService;
  readonly #lease: LeaseService;
  readonly #calls: ReplicaCalls;

  constructor({ executor, watches, lease, calls }: LockQueueDeps) {
    this.#calls = calls;
    this.#executor = executor;
    this.#watches = watches;
    this.#lease = lease;
  }

  /**
   * Adds a claim for a lease, and resolves when it is the first one. If the lease has a claim
   * already, this call takes it over, so that the claim remains when an earlier call of the same
   * client ends. Without a value the claim keeps its own.
   *
   * Rejects if the caller has cancelled the call in the meantime, and then removes the claim if it
   * is new.
   */
  async acquire(
    request: { readonly name: Uint8Array; readonly lease: bigint; readonly value?: Uint8Array },
    expired: string,
    caller: NoDeadlineContext,
  ): Promise<HeldClaim> {
    const { requireLeader, identity, signal } = caller;
    const context = { timeoutMs: STEP_MS, requireLeader, identity };
    const { name, value = EMPTY } = request;
    const lease = request.lease === 0n ? await this.#grantLease(context) : request.lease;
    const key = concat(prefixOf(name), ascii(lease.toString(16)));
    const result = await this.#txn(
      {
        compares: [createdAt(key, 0)],
        success: [put({ key, value, lease }), rangeOfFirst(name)],
        failure: [
          { kind: "range", query: pointQuery(key) },
          rangeOfFirst(name),
          put({ key, value, lease, ignoreValue: request.value === undefined }),
        ],
      },
      context,
    );
    const before = result.succeeded ? undefined : rangeAt(result, 0).kvs[0];
    const revision = before?.createRevision ?? result.revision;
    const claim = { name, key, lease, revision, modRevision: result.revision };
    if (signal.aborted) {
      // Keeps an older claim, because a later call of the same client may use it.
      if (result.succeeded) this.#abandon(claim, identity);
      throw abortedError();
    }
    const first = rangeAt(result, 1).kvs[0];
    const isFirst = first === undefined || first.createRevision === revision;
    return {
      claim,
      revision: isFirst ? result.revision : await this.#untilFirst(claim, expired, caller),
    };
  }

  /**
   * Waits until a claim is the first one. Resolves with a revision of the store at which it was
   * first.
   *
   * Rejects with the message `expired` if the claim has ended. After other failures, or if the
   * caller cancels the call, removes the claim so that the claims behind it need not wait, unless a
   * later call has taken the claim over.
   */
  async #untilFirst(claim: Claim, expired: string, context: NoDeadlineContext): Promise<Revision> {
    const { signal, identity } = context;
    // As in etcd, only the start of a unary call requires a leader. jetcd always asks for one.
    const requireLeader = false;
    const step = { timeoutMs: STEP_MS, requireLeader, identity };
    const aborted = abortedError();
    let watcher: KeyWatcher | undefined;
    const abort = (): void => watcher?.fail(aborted);
    signal.addEventListener("abort", abort);
    try {
      watcher = new KeyWatcher(this.#watches, { requireLeader, identity });
      let isOwnWatched = false;
      while (!signal.aborted) {
        const { last, revision } = await this.untilRead({ ...context, requireLeader }, () =>
          this.#lastBefore(claim, expired, step),
        );
        // Do not take the lock for a cancelled call, because nobody would release it.
        if (signal.aborted) break;
        if (last === undefined) return revision;
        const startRevision = revision + 1;
        if (!isOwnWatched) watcher.watch({ key: claim.key, startRevision, deletionsOnly: true });
        isOwnWatched = true;
        watcher.watch({ key: last.key, startRevision, deletionsOnly: true });
        if ((await watcher.next()) !== "lost") continue;
        // Starts again. The next read finds the changes that the watches have missed.
        watcher.close();
        watcher = new KeyWatcher(this.#watches, { requireLeader, identity });
        isOwnWatched = false;
      }
      throw aborted;
    } catch (error) {
      if (!(error instanceof ClaimEndedError)) this.#abandon(claim, identity);
      throw error;
    } finally {
      signal.removeEventListener("abort", abort);
      watcher?.close();
    }
  }

  /** Reads the first claim of a name. */
  async first(name: Uint8Array, { requireLeader, identity }: CallContext): Promise<RangeResult> {
    const txn = { compares: [], success: [rangeOfFirst(name)], failure: [] };
    const result = await this.#txn(txn, { timeoutMs: STEP_MS, requireLeader, identity });
    return { ...rangeAt(result, 0), revision: result.revision };
  }

  /**
   * Repeats a read of a waiting call while the node is busy or has no quorum, so that an outage
   * does not cost the call its place. If it requires a leader, it fails with the first read that
   * finds none after several election timeouts.
   */
  async untilRead<Result>(
    { signal, requireLeader }: NoDeadlineContext,
    read: () => Promise<Result>,
  ): Promise<Result> {
    const { clock, electionTimeoutMs } = this.#calls;
    const leaderDeadline = clock.now() + LEADERLESS_TIMEOUTS * electionTimeoutMs;
    while (!signal.aborted) {
      try {
        return await read();
      } catch (error) {
        const lacksLeader = error instanceof HoldfastError && error.code === "NO_LEADER";
        const isTooLate = requireLeader && lacksLeader && clock.now() >= leaderDeadline;
        if (!isTemporary(error) || isTooLate) throw error;
        await pauseBeforeRetry(clock);
      }
    }
    throw abortedError();
  }

  /** Removes a claim if it still exists. Resolves with the store's revision. */
  async release(claim: Pick<Claim, "key" | "revision">, context: CallContext): Promise<Revision> {
    return this.#remove(claim.key, createdAt(claim.key, claim.revision), context);
  }

  /** Changes the value of a claim. Resolves with `undefined` if the claim no longer exists. */
  async setValue(
    { key, revision, lease }: Pick<Claim, "key" | "revision" | "lease">,
    value: Uint8Array,
    context: CallContext,
  ): Promise<Revision | undefined> {
    const compares = [createdAt(key, revision)];
    const txn = { compares, success: [put({ key, value, lease })], failure: [] };
    const result = await this.#txn(txn, context);
    return result.succeeded ? result.revision : undefined;
  }

  /**
   * Removes a claim in the background, unless a later call has taken it over. If that fails, the
   * claim ends with its lease. The removal waits for a leader, because the call may have failed for
   * lack of one.
   */
  #abandon({ key, modRevision }: Claim, identity: Identity | undefined): void {
    const guard = revisionIs(key, "mod", modRevision);
    const context = { timeoutMs: STEP_MS, requireLeader: false, identity };
    this.#remove(key, guard, context).catch(() => undefined);
  }

  /** Resolves with the store's revision, whether the key existed or not. */
  async #remove(key: Uint8Array, guard: Compare, context: CallContext): Promise<Revision> {
    const remove = { kind: "delete-range", key, rangeEnd: EMPTY, prevKv: false } as const;
    const txn = { compares: [guard], success: [remove], failure: [] };
    return (await this.#txn(txn, context)).revision;
  }

  /** Finds the claim right before this one. */
  async #lastBefore(
    { name, key, revision }: Claim,
    expired: string,
    context: CallContext,
  ): Promise<{ readonly last: KeyValue | undefined; readonly revision: Revision }> {
    const before: RangeOperation = {
      kind: "range",
      query: {
        ...rangeOfFirst(name).query,
        sortOrder: "descend",
        maxCreateRevision: revision - 1,
      },
    };
    const txn = { compares: [createdAt(key, revision)], success: [before], failure: [] };
    const result = await this.#txn(txn, context);
    if (!result.succeeded) throw new ClaimEndedError(expired);
    return { last: rangeAt(result, 0).kvs[0], revision: result.revision };
  }

  /** Grants a lease that nobody renews. */
  async #grantLease(context: CallContext): Promise<bigint> {
    const ttlSeconds = OWN_LEASE_SECONDS;
    const granted = await this.#lease.grant({ id: 0n, ttlSeconds }, context);
    if (granted.kind === "granted") return granted.id;
    throw rejectionOf(granted);
  }

  #txn(txn: Omit<TxnOperation, "kind">, context: CallContext): Promise<TxnResult> {
    return txnResult(this.#executor.step({ kind: "txn", ...txn }, context));
  }
}

/** Returns the operation that reads the first claim of a name. */
export function rangeOfFirst(name: Uint8Array): RangeOperation {
  const key = prefixOf(name);
  const rangeEnd = key.slice();
  rangeEnd[rangeEnd.length - 1] = SLASH + 1;
  const order = { sortTarget: "create", sortOrder: "ascend", limit: 1 } as const;
  return { kind: "range", query: { ...pointQuery(key), rangeEnd, ...order } };
}

function prefixOf(name: Uint8Array): Uint8Array {
  return concat(name, Uint8Array.of(SLASH));
}

function createdAt(key: Uint8Array, revision: Revision): Compare {
  return revisionIs(key, "create", revision);
}

function revisionIs(key: Uint8Array, target: "create" | "mod", revision: Revision): Compare {
  return { key, rangeEnd: EMPTY, target, result: "equal", operand: BigInt(revision) };
}

function put(
  of: Pick<PutOperation, "key" | "value" | "lease"> & Partial<Pick<PutOperation, "ignoreValue">>,
): TxnBranchOperation {
  return { kind: "put", prevKv: false, ignoreValue: false, ignoreLease: false, ...of };
}

function abortedError(): CallAbortedError {
  return new CallAbortedError("the call was cancelled", "not-applied");
}

function rangeAt(result: TxnResult, at: number): RangeResult {
  const step = result.responses[at];
  assert(step?.kind === "range", "a range in a transaction returns a range");
  return step.range;
}

function concat(a: Uint8Array, b: Uint8Array): Uint8Array {
  const joined = new Uint8Array(a.length + b.length);
  joined.set(a);
  joined.set(b, a.length);
  return joined;
}

function ascii(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}

/** @throws {RecipeRejectedError} if the transaction was rejected. */
export async function txnResult(
  response: RequestRejection | Promise<RequestRejection | OperationResult | ReadRejection>,
): Promise<TxnResult> {
  const result = await response;
  if (result.kind === "txn") return result;
  throw rejectionOf(result);
}

export function rejectionOf(
  result: RequestRejection | OperationResult | ReadRejection,
): RecipeRejectedError {
  switch (result.kind) {
    case "rejection":
      return new RecipeRejectedError(result.message, result.code);
    case "failed": {
      const { code, message } = describeFailure(result.failure);
      return new RecipeRejectedError(message, code);
    }
    default:
      return new RecipeRejectedError(
        `the result is no longer available; it was created at revision ${result.revision}`,
      );
  }
}
