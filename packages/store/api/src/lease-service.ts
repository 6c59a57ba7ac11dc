import type { Millis, Random } from "@holdfast/base";
import {
  type FailedResult,
  isClaimId,
  isDeadlineId,
  isSharedLeaseId,
  type OperationResult,
  type RequestRejection,
} from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import { attachedKeysSteps, ResponseBudget, type RowLayout } from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import type { Executor } from "./executor/executor.ts";

export interface LeaseDeps {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly random: Random;
  readonly executor: Executor;
  /** The layout of the replica's rows. */
  readonly layout: RowLayout;
}

export interface LeaseGranted {
  readonly kind: "granted";
  readonly id: bigint;
  readonly ttlSeconds: number;
  readonly revision: number;
}

export interface LeaseTimeToLive {
  /** -1 if the lease does not exist. */
  readonly remainingSeconds: number;
  /** 0 if the lease does not exist. */
  readonly grantedSeconds: number;
  /** The attached keys, in order. Empty if they were not requested. */
  readonly keys: readonly Uint8Array[];
}

const NO_LEASE: LeaseTimeToLive = Object.freeze({
  remainingSeconds: -1,
  grantedSeconds: 0,
  keys: [],
});

/**
 * etcd's leases, on any node. Invalid requests return a rejection. Promises reject with the errors
 * of the replica.
 */
export class LeaseService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #random: Random;
  readonly #executor: Executor;
  readonly #layout: RowLayout;
  /** A shorter lease could expire during an election, when nobody can renew it. */
  readonly #ttlSecondsMin: number;

  constructor(deps: LeaseDeps) {
    this.#replica = deps.replica;
    this.#calls = deps.calls;
    this.#random = deps.random;
    this.#executor = deps.executor;
    this.#layout = deps.layout;
    const { electionTimeoutMs } = deps.replica.status();
    this.#ttlSecondsMin = Math.ceil((1.5 * electionTimeoutMs) / 1000);
  }

  /** Grants a lease. For the id 0n it chooses one. */
  grant(
    request: { readonly id: bigint; readonly ttlSeconds: number },
    context: CallContext,
  ): RequestRejection | Promise<LeaseGranted | OperationResult> {
    const id = request.id === 0n ? randomLeaseId(this.#random) : request.id;
    const ttlSeconds = Math.max(request.ttlSeconds, this.#ttlSecondsMin);
    const granted = this.#executor.run({ kind: "lease-grant", id, ttlSeconds }, context);
    if (!(granted instanceof Promise)) return granted;
    return granted.then((result) => {
      const { revision } = result;
      return result.kind === "lease-grant" ? { kind: "granted", id, ttlSeconds, revision } : result;
    });
  }

  /** Ends a lease and deletes its keys. */
  async revoke(id: bigint, context: CallContext): Promise<OperationResult | RequestRejection> {
    if (id === 0n) return this.#notFound();
    return await this.#executor.run({ kind: "lease-revoke", id, expiry: undefined }, context);
  }

  /** Resolves with the new TTL in seconds; 0 if the lease does not exist. */
  renew(id: bigint, context: CallContext): Promise<number> {
    return this.#executor.step({ kind: "renewal", id }, context);
  }

  async timeToLive(
    request: { readonly id: bigint; readonly keys: boolean },
    context: CallContext,
  ): Promise<LeaseTimeToLive> {
    const { id } = request;
    const { leases } = this.#replica;
    const call = this.#calls.call(context);
    await this.#replica.barrier(call);
    if (request.keys) await this.#calls.checkPermission({ kind: "lease-keys", ids: [id] }, call);
    const lease = leases.find(id);
    if (lease === undefined && !isDeadlineId(id)) return NO_LEASE;
    const remainingMs: Millis | undefined = await leases.remainingMs(id, call);
    if (remainingMs === undefined) return NO_LEASE;
    const keys = request.keys ? await this.#keysOf(id, context) : [];
    const remainingSeconds = Math.floor(remainingMs / 1000);
    // The keys of a deadline may have had different TTLs. A copy with this one does not end early.
    const grantedSeconds = lease?.ttlSeconds ?? remainingSeconds + 1;
    return { remainingSeconds, grantedSeconds, keys };
  }

  /** See {@link import("@holdfast/replica").ReplicaLeases.all}. */
  async leases(context: CallContext): Promise<readonly bigint[]> {
    const call = this.#calls.call(context);
    await this.#replica.untilStarted(call);
    const ids = this.#replica.leases.all();
    await this.#calls.checkPermission({ kind: "lease-keys", ids }, call);
    return ids;
  }

  /** A serializable read is sufficient, because `timeToLive` has caught up with the leader. */
  #keysOf(id: bigint, context: CallContext): Promise<readonly Uint8Array[]> {
    return this.#replica.read(
      () => attachedKeysSteps(id, this.#layout, new ResponseBudget()),
      this.#calls.read(context, false, { kind: "lease-keys", ids: [id] }),
    );
  }

  #notFound(): FailedResult {
    const { revision } = this.#replica.status();
    return { kind: "failed", revision, failure: { reason: "lease-not-found" } };
  }
}

/** etcd's clients expect a positive 63-bit number. It must not be in a reserved range. */
function randomLeaseId(random: Random): bigint {
  const high = BigInt(random.uint32() >>> 1);
  const id = (high << 32n) | BigInt(random.uint32()) || 1n;
  return isClaimId(id) || isSharedLeaseId(id) ? id >> 1n : id;
}
