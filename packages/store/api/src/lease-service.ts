import type { Millis, Random, Steps } from "@holdfast/base";
import {
  type FailedResult,
  isClaimId,
  isDeadlineId,
  isSharedLeaseId,
  type Operation,
  type OperationLimits,
  type OperationResult,
  type RequestRejection,
  validateOperation,
} from "@holdfast/protocol/commands";
import type { ReplicaApi } from "@holdfast/replica";
import {
  attachedKeysSteps,
  type Read,
  ResponseBudget,
  type RowLayout,
} from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import { FORWARD_RENEWAL, originOf } from "./forwarding/forwarded-requests.ts";

export interface LeaseDeps {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly random: Random;
  readonly limits: OperationLimits;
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
  readonly #limits: OperationLimits;
  readonly #layout: RowLayout;
  /** A shorter lease could expire during an election, when nobody can renew it. */
  readonly #ttlSecondsMin: number;

  constructor(deps: LeaseDeps) {
    this.#replica = deps.replica;
    this.#calls = deps.calls;
    this.#random = deps.random;
    this.#limits = deps.limits;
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
    const operation = { kind: "lease-grant", id, ttlSeconds } as const;
    const rejection = validateOperation(operation, this.#limits);
    if (rejection !== undefined) return rejection;
    return this.#calls.propose(operation, context).then((result) => {
      const { revision } = result;
      return result.kind === "lease-grant" ? { kind: "granted", id, ttlSeconds, revision } : result;
    });
  }

  /** Ends a lease and deletes its keys. */
  async revoke(id: bigint, context: CallContext): Promise<OperationResult> {
    if (id === 0n) return this.#notFound();
    const operation = { kind: "lease-revoke", id, expiry: undefined } as const;
    return await this.#calls.propose(operation, context);
  }

  /** Resolves with the new TTL in seconds; 0 if the lease does not exist. */
  renew(id: bigint, context: CallContext): Promise<number> {
    return this.#calls.forwarder.idempotent({
      type: FORWARD_RENEWAL,
      body: () => ({ id, ...originOf(context) }),
      resultOf: (ttlSeconds) => ttlSeconds,
      runHere: () => this.#renew(id, context),
    });
  }

  async #renew(id: bigint, context: CallContext): Promise<number> {
    // Renewals of many users share an operation, which has no user.
    await this.#checkPermission({ kind: "lease-renew", ids: [id] }, context);
    return this.#replica.leases.renew(id, this.#calls.call(context));
  }

  async timeToLive(
    request: { readonly id: bigint; readonly keys: boolean },
    context: CallContext,
  ): Promise<LeaseTimeToLive> {
    const { id } = request;
    const { leases } = this.#replica;
    const call = this.#calls.call(context);
    await this.#replica.barrier(call);
    if (request.keys) await this.#checkPermission({ kind: "lease-keys", ids: [id] }, context);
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
    await this.#replica.untilStarted(this.#calls.call(context));
    const ids = this.#replica.leases.all();
    await this.#checkPermission({ kind: "lease-keys", ids }, context);
    return ids;
  }

  /** Rejects if the user lacks a permission for a key of a lease. */
  async #checkPermission(request: Operation | Read, context: CallContext): Promise<void> {
    if (this.#replica.auth?.isEnabled !== true) return;
    await this.#replica.read(noSteps, this.#calls.read(context, false, request));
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

function* noSteps(): Steps<void> {}

/** etcd's clients expect a positive 63-bit number. It must not be in a reserved range. */
function randomLeaseId(random: Random): bigint {
  const high = BigInt(random.uint32() >>> 1);
  const id = (high << 32n) | BigInt(random.uint32()) || 1n;
  return isClaimId(id) || isSharedLeaseId(id) ? id >> 1n : id;
}
