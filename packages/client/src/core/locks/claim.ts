import { isLocalClaimId } from "@holdfast/protocol/commands";
import {
  type ByteString,
  type Cancel,
  continuousOf,
  type Millis,
  type Revision,
  toByteString,
} from "@holdfast/protocol/runtime";
import { linkSignals, onAbort } from "../base/abort-signals.ts";
import { type Fields, INTEGER, SIGNAL } from "../base/fields.ts";
import {
  abortedError,
  hasCode,
  isTemporary,
  RequestError,
  rejected,
} from "../base/request-error.ts";
import { TIMEOUT, TIMEOUT_MS_MAX } from "../calls/call.ts";
import type { CallOptions, PutOptions, RangeOptions } from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import { type BytesLike, type KeySelector, toBytes } from "../calls/key-selector.ts";
import type { PutResponse, RangeResponse, TxnResponse } from "../calls/operation-response.ts";
import type { TxnRequest, TxnRequestOperation } from "../calls/operations.ts";
import { toTtlSeconds } from "../calls/operations.ts";
import { within } from "../calls/waiting.ts";
import { Backoff, type BackoffDeps } from "../connection/backoff.ts";
import { CLAIM_LOST, CLAIM_RECOVERED, type FencedClaim, guardOf } from "../functions/fence.ts";
import { KnownRevision, type RevisionBefore } from "../functions/known-revision.ts";
import { LEASE_TTL_SECONDS, type Lease, type LeaseOptions } from "../leases/lease.ts";
import type { ChangeSink, Watch, WatchOptions } from "../watches/watch.ts";
import { ClaimQueue } from "./claim-queue.ts";
import { type QueueState, QueueWatch } from "./queue-watch.ts";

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
export interface Claim extends FencedClaim {
  readonly lease: Lease;
  /** The prefix of the namespace to which the key is relative. */
  readonly prefix: ByteString;
}

/** A claim that is still waiting in the queue. */
type QueuedClaim = Omit<Claim, "known" | "prefix"> & { readonly queue: ClaimQueue };

export interface ClaimRequest extends ClaimOptions {
  readonly name: BytesLike;
  readonly value: BytesLike;
  readonly prefix: ByteString;
  /** Fails with `LOCK_HELD` if there is an earlier claim. */
  readonly isTry?: boolean | undefined;
  /** Ends the wait when the claim of an enclosing function is lost. */
  readonly outerLost?: AbortSignal | undefined;
  /** The id of the claim's lease. */
  readonly id: bigint;
  grant(options: LeaseOptions): Promise<Lease>;
  readonly watches: Map<string, QueueWatch>;
  watch(keys: KeySelector, options: WatchOptions, sink: ChangeSink): Watch;
}

/** What a new claim knows of its queue. */
interface Joined {
  readonly askedAt: Millis;
  /** The same moment, by the clock that counts suspensions. */
  readonly queuedAt: Millis;
  /** Missing if the read was not needed, has failed, or has found too many keys. */
  readonly state: QueueState | undefined;
  /** The watch on which other claims of this client were waiting. */
  readonly busy: QueueWatch | undefined;
}

/**
 * A new claim reads this many keys. In a longer queue a waiter watches only the claim before it,
 * because each change would otherwise go to all waiting clients.
 */
const QUEUE_KEYS_MAX = 32;
/** A waiter confirms its turn with a read if the turn may be older than this, in ms. */
const TURN_AGE_MS_MAX = 1000;
/** How long a failed claim waits for the deletion of its key, in ms. */
const REVOKE_WAIT_MS = 200;
/** A holder begins to watch its key after this time, in ms. Shorter locks need no watch. */
const WATCH_AFTER_MS = 20;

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
  const { id, signal } = asked;
  const queue = new ClaimQueue(asked.name);
  const [key, value] = [queue.keyOf(id), toBytes(asked.value)];
  const ttlSeconds = toTtlSeconds(asked.ttlSeconds ?? LEASE_TTL_SECONDS);
  if (asked.signal?.aborted) throw abortedError("not-applied", signal?.reason);
  // These three share a batch, and so a log entry (decision 89). The grant has no signal: its
  // revocation must follow it, or the key could stay in the queue.
  const [askedAt, queuedAt] = [deps.clock.now(), continuousOf(deps.clock).now()];
  const granting = asked.grant({ id, ttlSeconds });
  const put = () => client.put(key, value, { signal, lease: id });
  const putting = put();
  const busy = asked.isTry ? undefined : busyWatch(queue, asked);
  const reading = busy === undefined ? readQueue(client, queue, signal) : undefined;
  let stopListening: Cancel | undefined;
  try {
    await within(
      deps.clock,
      Number.POSITIVE_INFINITY,
      Promise.allSettled([granting, putting]),
      signal,
    );
    // The put's own error says whether it was sent.
    if (signal?.aborted) throw await putting.then(() => abortedError("not-applied", signal.reason));
    const lease = await granting;
    const lose = (): void => lease.lose("the enclosing lock or leadership is no longer held");
    stopListening = onAbort(asked.outerLost, lose);
    // A session may reorder its calls, so the put may have preceded the grant.
    const { revision } = await putting.catch((failure: unknown) =>
      hasCode(failure, "LEASE_NOT_FOUND") ? put() : Promise.reject(failure),
    );
    if (asked.outerLost?.aborted === true) lose();
    const joined = { askedAt, queuedAt, state: await reading, busy };
    const known = await waitUntilFirst(
      client,
      deps,
      { lease, key, revision, queue },
      joined,
      asked,
    );
    const own = { lease, key, revision, known, prefix: asked.prefix };
    void loseWithKey(client, deps, own);
    return own;
  } catch (error) {
    // If the revocation fails, the lease expires.
    const revoked = granting.then((lease) => lease.revoke()).catch(() => undefined);
    await within(deps.clock, REVOKE_WAIT_MS, revoked);
    throw error;
  } finally {
    stopListening?.();
  }
}

/** Reads in a transaction, because a plain read does not wait for the writes of its message. */
async function readQueue(
  client: ClaimClient,
  queue: ClaimQueue,
  signal: AbortSignal | undefined,
): Promise<QueueState | undefined> {
  const all = { kind: "range", keys: queue.keys, keysOnly: true, limit: QUEUE_KEYS_MAX } as const;
  const response = await client.txn({ then: [all] }, { signal }).catch(() => undefined);
  const [page] = response?.answers ?? [];
  if (response === undefined || page?.kind !== "range" || page.more) return undefined;
  const claims = page.entries.filter((entry) => queue.has(entry));
  return { claims, revision: response.revision };
}

/**
 * Ends a claim if its key is gone, or if its keyspace was recovered. Returns the store's revision.
 */
export async function confirmClaim(
  client: ClaimClient,
  own: Claim,
  options: CallOptions,
): Promise<Revision> {
  const { key, lease, known } = own;
  const before = known.beforeRequest();
  const read = await readClaim(client, own, options);
  if (!read.wasHeld) lease.lose(CLAIM_LOST);
  else if (await wasRecovered(client, key, { before, now: read.revision }, options))
    lease.lose(CLAIM_RECOVERED);
  else before.continuesTo(read.revision);
  return read.revision;
}

/**
 * Releases a claim, and returns why it was lost before that, if it was. The lease must have no
 * other key than the claim's.
 */
export async function releaseClaim(
  client: ClaimClient,
  own: Claim,
): Promise<RequestError | undefined> {
  const before = own.known.beforeRequest();
  const { wasHeld, revision } = await own.lease.revokeAndCount().then(
    (revoked) => ({ wasHeld: (revoked?.deleted ?? 0) > 0, revision: revoked?.revision ?? 0 }),
    (failure: RequestError) =>
      canReadInstead(failure) ? readClaim(client, own, {}) : Promise.reject(failure),
  );
  if (!wasHeld) return lostError(CLAIM_LOST);
  const isRecovered = await wasRecovered(client, own.key, { before, now: revision }, {});
  return isRecovered ? lostError(CLAIM_RECOVERED) : undefined;
}

/**
 * Whether a missing key counts as a loss after this failure of a release. A release that only lacks
 * its reply has probably deleted the key itself. A session or a cluster is more likely to have
 * ended before the release, in a pause, a recovery or a restore.
 */
function canReadInstead(failure: RequestError): boolean {
  return (
    failure.outcome === "not-applied" || hasCode(failure, "SESSION_EXPIRED", "CLUSTER_CHANGED")
  );
}

async function readClaim(
  client: ClaimClient,
  { key, lease, revision }: Claim,
  options: CallOptions,
): Promise<{ readonly wasHeld: boolean; readonly revision: Revision }> {
  const read = await client.range(key, options);
  const [entry] = read.entries;
  const wasHeld = entry?.createRevision === revision && entry.lease === lease.id;
  return { wasHeld, revision: read.revision };
}

/** Asks the cluster only if the revision has jumped. */
async function wasRecovered(
  client: ClaimClient,
  key: Uint8Array,
  { before, now }: { readonly before: RevisionBefore; readonly now: Revision },
  options: CallOptions,
): Promise<boolean> {
  if (!before.jumpsTo(now)) return false;
  return client.range(key, { ...options, revision: before.revision }).then(
    () => false,
    (failure: unknown) => hasCode(failure, "COMPACTED") || Promise.reject(failure),
  );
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
  return (
    isLocalClaimId(id) && !isTemporary(failure) && !hasCode(failure, "COMPACTED", "WATCH_REFUSED")
  );
}

async function waitUntilFirst(
  client: ClaimClient,
  deps: BackoffDeps,
  own: QueuedClaim,
  { askedAt, queuedAt, state, busy }: Joined,
  asked: ClaimRequest,
): Promise<KnownRevision> {
  const { signal, isTry } = asked;
  const isFirst = state !== undefined && oldestOf(state) === own.revision;
  // No read follows here, so none would notice that a pause has outlasted the lease.
  const holdsAt = (revision: Revision): KnownRevision => {
    own.lease.checkTime();
    if (own.lease.lost.aborted || signal?.aborted === true) throw abortReason(own, signal);
    return new KnownRevision(deps.clock, revision, askedAt);
  };
  if (isFirst) return holdsAt(state.revision);
  using either = linkSignals(own.lease.lost, signal);
  const waits = !isTry && !either.signal.aborted;
  const shared = waits ? (busy ?? watchOf(deps, own, state, asked)) : undefined;
  const read = () => readUntilFirst(client, deps, own, either.signal, asked);
  if (shared === undefined) return await read();
  const turn = await shared.turnOf(own.key, own.revision, either.signal);
  if (turn.kind === "unknown") return await read();
  if (turn.kind === "gone") throw lostError(CLAIM_LOST);
  // A watch may lag, so the claim may have ended since its turn. That turn came after both times.
  const now = continuousOf(deps.clock).now();
  if (now - Math.max(queuedAt, shared.confirmedAt) <= TURN_AGE_MS_MAX)
    return holdsAt(turn.revision);
  const known = await read();
  shared.confirmedAt = now;
  return known;
}

function oldestOf({ claims }: QueueState): Revision {
  return Math.min(...claims.map(({ createRevision }) => createRevision));
}

/** Returns the client's watch of a short queue, or one that other waiters need anyway. */
function watchOf(
  { clock }: BackoffDeps,
  { queue }: QueuedClaim,
  state: QueueState | undefined,
  asked: ClaimRequest,
): QueueWatch | undefined {
  if (state === undefined) return busyWatch(queue, asked);
  const [watches, name] = [asked.watches, watchName(queue, asked)];
  const watch = (from: Revision, sink: ChangeSink) => asked.watch(queue.keys, { from }, sink);
  return watches.get(name) ?? new QueueWatch({ clock, watches, name, watch }, queue, state);
}

function busyWatch(queue: ClaimQueue, asked: ClaimRequest): QueueWatch | undefined {
  const running = asked.watches.get(watchName(queue, asked));
  return running?.hasWaiters === true ? running : undefined;
}

/** Namespaces share no watch, because it reports keys without their prefix. */
function watchName({ keys }: ClaimQueue, { prefix }: ClaimRequest): string {
  return `${prefix.length} ${prefix}${toByteString(keys.from)}`;
}

/** Waits in any queue and through any failure, at the cost of a read and a watch for each step. */
async function readUntilFirst(
  client: ClaimClient,
  deps: BackoffDeps,
  own: QueuedClaim,
  either: AbortSignal,
  { signal, isTry }: ClaimRequest,
): Promise<KnownRevision> {
  const backoff = new Backoff(deps, "the lock wait");
  const read = () => previousClaim(client, own, either);
  const check = isTry ? read : () => backoff.outlast(read, either);
  while (true) {
    try {
      const askedAt = deps.clock.now();
      const { previous, readAt } = await check();
      // The reply may have waited in the socket during a pause or a suspension.
      own.lease.checkTime();
      own.lease.lost.throwIfAborted();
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
  return new RequestError(rejected("LEASE_LOST", message));
}
