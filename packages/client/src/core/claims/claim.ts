import type { ByteString, Revision } from "@holdfast/protocol/runtime";
import { linkSignals, onAbort } from "../abort-signals.ts";
import type { CallOptions, PutOptions, RangeOptions } from "../call-options.ts";
import { type Fields, INTEGER, SIGNAL } from "../fields.ts";
import type { Entry } from "../keys/entry.ts";
import { type BytesLike, type KeySelector, toBytes } from "../keys/key-selector.ts";
import type { PutResponse, RangeResponse, TxnResponse } from "../keys/operation-response.ts";
import type { Comparison, TxnRequest, TxnRequestOperation } from "../keys/operations.ts";
import type { Lease, LeaseOptions } from "../lease.ts";
import { abortedError, hasCode, isTemporary, RequestError, rejected } from "../request-error.ts";
import { Backoff, type BackoffDeps } from "../resilience/backoff.ts";
import { TIMEOUT, TIMEOUT_MS_MAX } from "../session/call.ts";
import { within } from "../waiting.ts";
import type { Watch, WatchOptions } from "../watch/watch.ts";
import { isLocalClaimId } from "./claim-key.ts";
import { ClaimQueue } from "./claim-queue.ts";
import { KnownRevision } from "./known-revision.ts";

/** The methods of `Holdfast` that locks and elections use. */
export interface ClaimClient {
  put(key: BytesLike, value: BytesLike, options: PutOptions): Promise<PutResponse>;
  range(keys: KeySelector, options: RangeOptions): Promise<RangeResponse>;
  txn(request: TxnRequest, options?: CallOptions): Promise<TxnResponse>;
  watch(keys: KeySelector, options: WatchOptions): Watch;
}

export interface ClaimOptions {
  /**
   * The claim's lease TTL, in whole seconds.
   *
   * @default 10
   */
  readonly ttlSeconds?: number | undefined;
  /** Stops waiting. */
  readonly signal?: AbortSignal | undefined;
}

export const CLAIM_FIELDS: Fields<ClaimOptions> = { ttlSeconds: INTEGER, signal: SIGNAL };

export interface LockOptions extends ClaimOptions {
  /**
   * The maximum wait, in ms. The call then leaves the queue and fails with `TIMEOUT`. It does
   * not limit how long the lock is held.
   *
   * @default no limit
   */
  readonly waitMs?: number | undefined;
}

export const LOCK_FIELDS: Fields<LockOptions> = { waitMs: TIMEOUT, ...CLAIM_FIELDS };

/** A place in a lock queue: the key `<name>/<lease in hex>`, as in etcd's own clients. */
export interface Claim {
  readonly lease: Lease;
  readonly key: Uint8Array;
  /** The key's create revision. It increases with each new holder. */
  readonly revision: Revision;
  readonly known: KnownRevision;
  /** The prefix of the namespace to which the key is relative. */
  readonly prefix: ByteString;
}

/** A claim that is still waiting in the queue. */
type QueuedClaim = Omit<Claim, "known" | "prefix"> & { readonly queue: ClaimQueue };

interface ClaimRequest extends ClaimOptions {
  readonly name: BytesLike;
  readonly value: BytesLike;
  readonly prefix: ByteString;
  /** Fails with `LOCK_HELD` if there is an earlier claim. */
  readonly isTry?: boolean | undefined;
  /** Ends the wait when the claim of an enclosing function is lost. */
  readonly outerLost?: AbortSignal | undefined;
  /** Grants the claim's lease. */
  grant(options: LeaseOptions): Promise<Lease>;
}

/** How long a failed claim waits for the deletion of its key, in ms. */
const REVOKE_WAIT_MS = 200;
/** A holder begins to watch its key after this time, in ms. Shorter locks need no watch. */
const WATCH_AFTER_MS = 20;

export const CLAIM_LOST = "claim lost: its lease expired or its key was deleted";
export const CLAIM_RECOVERED =
  "claim lost: a recovery may have discarded writes that its holder observed";

/**
 * Joins a lock queue and waits until no earlier claim exists. Rejects if the claim's lease ends,
 * and with `ABORTED` if the caller gives up. After any failure it revokes the lease, which deletes
 * the claim. It waits up to 200 ms for this before rejecting; a slower revocation continues.
 */
export async function claim(
  client: ClaimClient,
  deps: BackoffDeps,
  asked: ClaimRequest,
): Promise<Claim> {
  const { ttlSeconds, signal } = asked;
  const queue = new ClaimQueue(asked.name);
  const value = toBytes(asked.value);
  const options = signal === undefined ? {} : { signal };
  const lease = await asked.grant(ttlSeconds === undefined ? options : { ...options, ttlSeconds });
  const lose = (): void => lease.lose("the enclosing lock or leadership is no longer held");
  const stopListening = onAbort(asked.outerLost, lose);
  try {
    const key = queue.keyOf(lease.id);
    const { revision } = await client.put(key, value, { ...options, lease: lease.id });
    const known = await waitUntilFirst(client, deps, { lease, key, revision, queue }, asked);
    const own = { lease, key, revision, known, prefix: asked.prefix };
    void loseWithKey(client, deps, own);
    return own;
  } catch (error) {
    await within(
      deps.clock,
      REVOKE_WAIT_MS,
      // If the revocation fails, the lease expires.
      lease.revoke().catch(() => undefined),
    );
    throw error;
  } finally {
    stopListening();
  }
}

/** Returns a comparison that matches as long as the claim exists. */
export function guardOf({ key, revision, lease }: Omit<Claim, "known" | "prefix">): Comparison {
  return { key: Uint8Array.from(key), createRevision: revision, lease: lease.id };
}

/**
 * Ends a claim if its key is gone, or if its keyspace was recovered. Returns the store's revision.
 */
export async function confirmClaim(
  client: ClaimClient,
  { key, lease, revision, known }: Claim,
  options: CallOptions,
): Promise<Revision> {
  const before = known.beforeRequest();
  const read = await client.range(key, options);
  const [entry] = read.entries;
  const isCompacted = (): Promise<boolean> =>
    client.range(key, { ...options, revision: before.revision }).then(
      () => false,
      (failure: unknown) => hasCode(failure, "COMPACTED") || Promise.reject(failure),
    );
  if (entry?.createRevision !== revision || entry.lease !== lease.id) lease.lose(CLAIM_LOST);
  else if (before.jumpsTo(read.revision) && (await isCompacted())) lease.lose(CLAIM_RECOVERED);
  else before.continuesTo(read.revision);
  return read.revision;
}

/** Ends a claim as soon as its key is gone, because the next claim then holds the lock. */
async function loseWithKey(client: ClaimClient, deps: BackoffDeps, own: Claim): Promise<void> {
  const { key, lease } = own;
  const signal = lease.lost;
  const backoff = new Backoff(deps, "the lock watch");
  await within(deps.clock, WATCH_AFTER_MS, undefined, signal);
  while (!signal.aborted) {
    try {
      const revision = await confirmClaim(client, own, { signal, timeoutMs: TIMEOUT_MS_MAX });
      if (signal.aborted) return;
      await using watch = client.watch(key, { from: revision + 1, signal });
      if ((await watch.next()).value?.kind === "delete") lease.lose(CLAIM_LOST);
    } catch (error) {
      if (endsLocalClaim(lease, error)) return lease.lose("the store's only member has stopped");
      await backoff.after(error as RequestError, signal);
    }
  }
}

/** The next owner of the directory revokes such a claim without waiting for its TTL. */
function endsLocalClaim({ id }: Lease, failure: unknown): boolean {
  return isLocalClaimId(id) && !isTemporary(failure) && !hasCode(failure, "COMPACTED");
}

async function waitUntilFirst(
  client: ClaimClient,
  deps: BackoffDeps,
  own: QueuedClaim,
  { signal, isTry }: ClaimRequest,
): Promise<KnownRevision> {
  using linked = linkSignals(own.lease.lost, signal);
  const either = linked.signal;
  const backoff = new Backoff(deps, "the lock wait");
  const read = () => previousClaim(client, own, either);
  const check = isTry ? read : () => backoff.outlast(read, either);
  while (true) {
    try {
      const askedAt = deps.clock.now();
      const { previous, readAt } = await check();
      if (previous === undefined) return new KnownRevision(deps.clock, readAt, askedAt);
      if (isTry) throw new RequestError(rejected("LOCK_HELD", "another caller holds the lock"));
      const watching = { from: readAt + 1, only: "deletions", signal: either } as const;
      await using watch = client.watch(previous.keyBytes, watching);
      await watch.next();
    } catch (error) {
      if (either.aborted) throw abortReason(own, signal);
      // A compaction may have removed the awaited deletion, or a retried read has lost its result:
      // check again.
      if (!hasCode(error, "COMPACTED", "ANSWER_GONE")) throw error;
    }
  }
}

/**
 * Returns the claim directly before `own`, and the store's revision at the time of the read.
 *
 * @throws RequestError `LEASE_LOST` if `own` is gone.
 */
async function previousClaim(
  client: ClaimClient,
  own: QueuedClaim,
  signal: AbortSignal,
): Promise<{ readonly previous: Entry | undefined; readonly readAt: Revision }> {
  const last = {
    kind: "range",
    keys: own.queue.keys,
    keysOnly: true,
    limit: 1,
    sortBy: "create",
    order: "descend",
    maxCreateRevision: own.revision - 1,
  } as const;
  // The wait ends only when the lease ends or the caller aborts it: a temporary loss of quorum must
  // not cost the claim its place in the queue.
  const options = { signal, timeoutMs: TIMEOUT_MS_MAX };
  const whileQueued = async (then: readonly TxnRequestOperation[]): Promise<TxnResponse> => {
    const response = await client.txn({ compare: [guardOf(own)], then }, options);
    if (response.succeeded) return response;
    throw lostError(CLAIM_LOST);
  };
  const { revision, answers } = await whileQueued([last]);
  const [response] = answers;
  let entry = response?.kind === "range" ? response.entries[0] : undefined;
  if (entry !== undefined && !own.queue.has(entry)) {
    const earlier = { maxCreateRevision: last.maxCreateRevision, ...options };
    entry = (await own.queue.list(client, earlier)).at(-1);
    // This claim may have ended before the earlier ones did.
    if (entry === undefined) await whileQueued([]);
  }
  return { previous: entry, readAt: revision };
}

function abortReason({ lease }: QueuedClaim, signal: AbortSignal | undefined): RequestError {
  if (signal?.aborted === true) return abortedError("not-applied", signal.reason);
  return lease.lost.reason as RequestError;
}

function lostError(message: string): RequestError {
  return new RequestError({
    code: "LEASE_LOST",
    message,
    outcome: "not-applied",
    retryable: false,
  });
}
