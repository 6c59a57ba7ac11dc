import { isSharedLeaseId, type Operation, type OperationResult } from "@holdfast/protocol/commands";
import {
  type Cancel,
  type Clock,
  type Millis,
  type Random,
  randomWireId,
} from "@holdfast/protocol/runtime";
import { BIGINT, checkFields, type Fields, INTEGER, SIGNAL } from "../base/fields.ts";
import { invalidArgument, RequestError, rejected } from "../base/request-error.ts";
import { TIMEOUT, TIMEOUT_MS_MAX } from "../calls/call.ts";
import { failureError } from "../calls/operation-response.ts";
import { toLeaseId } from "../calls/operations.ts";

export interface LeaseOptions {
  /**
   * The lease TTL, in whole seconds from 1 to 9,000,000,000.
   *
   * @default 10
   */
  readonly ttlSeconds?: number | undefined;
  /**
   * The lease id. The call fails with `LEASE_EXISTS` if it is taken, and with `INVALID_ARGUMENT`
   * if it is reserved for keys with a TTL.
   *
   * @default a random number
   */
  readonly id?: bigint | undefined;
  /** Cancels the request. If the cluster granted the lease anyway, it expires. */
  readonly signal?: AbortSignal | undefined;
}

export const LEASE_FIELDS: Fields<LeaseOptions> = {
  ttlSeconds: INTEGER,
  id: BIGINT,
  signal: SIGNAL,
};

/** What a lease needs from its client. */
export interface LeaseDeps {
  /** Must count the time for which the machine is suspended: the cluster's clock goes on. */
  readonly clock: Clock;
  write(operation: Operation, timeoutMs: Millis): Promise<OperationResult>;
  /** Runs the listeners of `lost`, which must not belong to whichever function causes the loss. */
  emit(fire: () => void): void;
  /** Throws or rejects if the caller must not write. */
  checkWrite(): Promise<void> | undefined;
  /** Called when the lease stops sending automatic requests. */
  closed(lease: Lease): void;
}

type LeaseRevokeResult = Extract<OperationResult, { readonly kind: "lease-revoke" }>;

export const LEASE_TTL_SECONDS = 10;
/** Renewals per TTL. */
const RENEWALS_PER_TTL = 3;
/** The backoff after a failed renewal, in ms. */
const RETRY_MS = 250;
const REVOKE_TIMEOUT_MS = 5000;
const NOT_RENEWED = "the lease could not be renewed in time";

/**
 * A lease that is renewed until it is revoked. When it ends, the cluster deletes the keys attached
 * to it.
 *
 * {@link lost} fires when the lease may have expired: the cluster says so, or no renewal succeeded
 * for a whole TTL. That time counts from the moment the last successful renewal was requested, so
 * `lost` fires no later than the lease expires. It includes a suspension of this machine, after
 * which `lost` fires within 0.1 s. A forward jump of the wall clock counts as a suspension. If
 * another client revokes the lease, `lost` fires at the next renewal.
 */
export class Lease implements AsyncDisposable {
  readonly id: bigint;
  readonly ttlSeconds: number;
  readonly #deps: LeaseDeps;
  readonly #lost = new AbortController();
  /** The time until which the lease cannot expire. */
  #livesUntil: Millis = 0;
  #cancelRenewal: Cancel | undefined;
  #cancelEnd: Cancel | undefined;
  #isOver = false;
  /** `revoke` was called, and the cluster has not confirmed it. */
  #isToRevoke = false;
  #revoking: Promise<void> | undefined;
  #revoked: LeaseRevokeResult | undefined;

  constructor(
    granted: { readonly id: bigint; readonly ttlSeconds: number; readonly requestedAt: Millis },
    deps: LeaseDeps,
  ) {
    this.id = granted.id;
    this.ttlSeconds = granted.ttlSeconds;
    this.#deps = deps;
    this.#extendFrom(granted.requestedAt);
  }

  /** Aborted when the lease may have expired, and by `revoke` and `abandon`; `reason` says why. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /**
   * Revokes the lease and deletes the keys attached to it. Succeeds even if the cluster no longer
   * has the lease. Sends nothing after `abandon`, or if {@link lost} fired before the first call.
   * After a failure `revoke` may be called again.
   */
  async revoke(options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    checkFields("the revoke options", options, { timeoutMs: TIMEOUT });
    const checking = this.#deps.checkWrite();
    if (checking !== undefined) await checking;
    await this.#revokeOnce("the lease was revoked", options.timeoutMs);
  }

  /**
   * Like {@link revoke}. Returns `undefined` if the lease had ended before.
   *
   * @internal
   */
  async revokeAndCount(): Promise<LeaseRevokeResult | undefined> {
    await this.revoke();
    return this.#revoked;
  }

  /**
   * Fires {@link lost} if its timer is overdue, as after a pause or a suspension.
   *
   * @internal
   */
  checkTime(): void {
    if (this.#deps.clock.now() >= this.#livesUntil) this.#end(NOT_RENEWED);
  }

  async #revokeOnce(why: string, timeoutMs: Millis = REVOKE_TIMEOUT_MS): Promise<void> {
    if (!this.#isOver) {
      this.#isToRevoke = true;
      this.#end(why);
    }
    if (!this.#isToRevoke) return;
    this.#revoking ??= this.#revoke(timeoutMs).finally(() => {
      this.#revoking = undefined;
      this.#deps.closed(this);
    });
    await this.#revoking;
  }

  /**
   * Fires {@link lost} with this reason, and revokes the lease in the background.
   *
   * @internal
   */
  lose(why: string): void {
    // If the revocation fails, the lease expires.
    if (!this.#isOver) this.#revokeOnce(why).catch(() => undefined);
  }

  /**
   * Stops the renewals, so that the lease expires. `why` becomes the abort message of
   * {@link lost}.
   */
  abandon(why = "the client has stopped renewing the lease"): void {
    this.#end(why);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.revoke();
  }

  async #revoke(timeoutMs: Millis): Promise<void> {
    const result = await this.#deps.write(toRevoke(this.id), timeoutMs);
    const hasFailed = result.kind === "failed" && result.failure.reason !== "lease-not-found";
    if (hasFailed) throw failureError(result.failure);
    if (result.kind === "lease-revoke") this.#revoked = result;
    this.#isToRevoke = false;
  }

  get #ttlMs(): Millis {
    return this.ttlSeconds * 1000;
  }

  /**
   * Call this when the cluster has acknowledged the grant or renewal that was sent at `askedAt`.
   */
  #extendFrom(askedAt: Millis): void {
    const tookMs = this.#deps.clock.now() - askedAt;
    this.#livesUntil = askedAt + this.#ttlMs;
    // The renewal is due first, and sets this timer. Most locks are released before that.
    this.#cancelEnd?.();
    // On a slow link, the next renewal starts early enough to take twice as long as this request.
    const latestMs = Math.max(0, this.#ttlMs - tookMs - 2 * tookMs);
    this.#renewAfter(Math.min(this.#ttlMs / RENEWALS_PER_TTL, latestMs));
  }

  #renewAfter(delayMs: Millis): void {
    this.#cancelRenewal = this.#deps.clock.timer(delayMs, () => void this.#renew());
  }

  async #renew(): Promise<void> {
    const { clock, write } = this.#deps;
    const askedAt = clock.now();
    const leftMs = this.#livesUntil - askedAt;
    if (this.#isOver) return;
    if (leftMs <= 0) return this.#end(NOT_RENEWED);
    this.#expectEnd();
    try {
      const timeoutMs = Math.min(leftMs, TIMEOUT_MS_MAX);
      const result = await write({ kind: "lease-renew", ids: [this.id] }, timeoutMs);
      if (this.#isOver) return;
      // A rejected renewal does not mean that the lease has expired.
      if (result.kind === "failed") return this.#renewAfter(RETRY_MS);
      const ttlSeconds = result.kind === "lease-renew" ? (result.ttls[0] ?? 0) : 0;
      if (ttlSeconds <= 0) return this.#end("the lease has expired or was revoked");
      this.#extendFrom(askedAt);
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (!this.#isOver) this.#renewAfter(RETRY_MS);
    }
  }

  #expectEnd(): void {
    this.#cancelEnd?.();
    const leftMs = Math.max(0, this.#livesUntil - this.#deps.clock.now());
    this.#cancelEnd = this.#deps.clock.timer(leftMs, () => this.#end(NOT_RENEWED));
  }

  #end(why: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelRenewal?.();
    this.#cancelEnd?.();
    if (!this.#isToRevoke) this.#deps.closed(this);
    this.#deps.emit(() => this.#lost.abort(new RequestError(rejected("LEASE_LOST", why))));
  }
}

export function randomLeaseId(random: Random): bigint {
  const id = BigInt(randomWireId(random));
  return isSharedLeaseId(id) ? id >> 1n : id;
}

const SHARED_LEASE_REMEDIES = {
  grant: "choose another ID, or omit it",
  renew: "to extend one key, call `expire`, or put it again with a TTL",
  revoke: "delete the key instead",
} as const;

/**
 * Like {@link toLeaseId}, for an action that would affect all keys of the lease. Nodes before
 * feature level 6 would perform it on a shared lease.
 *
 * @throws RequestError `INVALID_ARGUMENT`
 */
export function toUnsharedLeaseId(id: bigint, action: keyof typeof SHARED_LEASE_REMEDIES): bigint {
  if (!isSharedLeaseId(toLeaseId(id))) return id;
  throw invalidArgument(
    `cannot ${action} lease ${id.toString(16).padStart(16, "0")}: keys with a TTL share this ID, including those of other clients; ${SHARED_LEASE_REMEDIES[action]}`,
  );
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function toRevoke(id: bigint): Operation {
  return { kind: "lease-revoke", id: toLeaseId(id), expiry: undefined };
}
