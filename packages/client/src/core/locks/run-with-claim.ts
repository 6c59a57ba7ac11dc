import type { Cancel } from "@holdfast/protocol/runtime";
import { linkSignals, onAbort } from "../base/abort-signals.ts";
import { closedError, hasCode, isTemporary, RequestError } from "../base/request-error.ts";
import { Backoff } from "../connection/backoff.ts";
import type { LockFence } from "../functions/fence.ts";
import { AbandonedWorkError, RunningFunction } from "../functions/running-function.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import type { Claim, ClaimOptions, LockOptions } from "./claim.ts";
import type { Holders } from "./holders.ts";

/** A function that runs while its caller has a lock or a leadership. */
export interface ClaimedWork<Result> {
  readonly keys: PrefixedKeys;
  readonly holders: Holders;
  readonly options: LockOptions;
  /** Waits until a new claim reaches the head of its queue. */
  claim(options: ClaimOptions): Promise<Claim>;
  /** Asks the cluster whether the claim exists, and ends it if not. */
  confirm(claim: Claim): Promise<unknown>;
  /** Releases the claim, and returns why it was lost before that, if it was. */
  release(claim: Claim): Promise<RequestError | undefined>;
  run(fenced: PrefixedKeys, signal: AbortSignal, claim: Claim): Result | Promise<Result>;
}

/** How deep an error's cause chain is searched for a transient error. */
const CAUSES_MAX = 8;

/** Runs the work once, and always releases the claim. */
export async function runWithLock<Result>(work: ClaimedWork<Result>): Promise<Result> {
  const { keys, options } = work;
  return runWith(await limitWait(keys, options, (limited) => untilFirst(work, limited)), work);
}

/** Turns the `waitMs` option into a signal that ends with the wait. */
export async function limitWait(
  { connection }: PrefixedKeys,
  { waitMs, ...options }: LockOptions,
  wait: (options: ClaimOptions) => Promise<Claim>,
): Promise<Claim> {
  if (waitMs === undefined) return wait(options);
  const late = new AbortController();
  const cancel = connection.deps.clock.timer(waitMs, () => late.abort());
  using either = linkSignals(late.signal, options.signal);
  try {
    return await wait({ ...options, signal: either.signal });
  } catch (error) {
    if (!hasCode(error, "ABORTED") || options.signal?.aborted === true) throw error;
    const message = `the lock was not acquired within ${waitMs} ms; retry later, or raise waitMs`;
    throw new RequestError({ code: "TIMEOUT", message, outcome: "not-applied", retryable: true });
  } finally {
    cancel();
  }
}

/**
 * Runs the work whenever it leads, until it finishes on its own or the caller stops (decision 77).
 */
export async function runAsLeader<Result>(work: ClaimedWork<Result>): Promise<Result | undefined> {
  const { connection } = work.keys;
  const { signal } = work.options;
  const isStopped = (): boolean => work.holders.stopped.aborted || signal?.aborted === true;
  const backoff = new Backoff(connection.deps, "lead");
  while (!isStopped()) {
    const rejection = work.keys.finalRejection();
    if (rejection !== undefined) throw rejection;
    try {
      const claim = await untilFirst(work, work.options);
      return await runWith(claim, { ...work, run: (...given) => unlessStopped(work, ...given) });
    } catch (error) {
      if (isStopped()) break;
      const cause = temporaryCause(error);
      if (cause === undefined) throw error;
      using either = linkSignals(signal, work.holders.stopped);
      await backoff.after(cause, either.signal);
    }
  }
  return undefined;
}

/** Throws the signal's reason if the work finished after the abort, whatever its result. */
async function unlessStopped<Result>(
  work: ClaimedWork<Result>,
  fenced: PrefixedKeys,
  signal: AbortSignal,
  claim: Claim,
): Promise<Result> {
  try {
    return await work.run(fenced, signal, claim);
  } finally {
    signal.throwIfAborted();
  }
}

/** A caller that loses its place, as after a pause, joins the queue again. */
async function untilFirst(work: ClaimedWork<unknown>, options: ClaimOptions): Promise<Claim> {
  for (;;) {
    try {
      return await work.claim(options);
    } catch (error) {
      const hasLostPlace = hasCode(error, "LEASE_LOST", "LEASE_NOT_FOUND");
      if (!hasLostPlace || work.keys.finalRejection() !== undefined) throw error;
    }
  }
}

/**
 * While a client closes, it takes only the locks that a running function may need to finish.
 *
 * @throws RequestError `CLOSED`
 */
export function checkOpen(keys: PrefixedKeys, holders: Holders): void {
  const { connection, fences } = keys;
  if (!holders.stopped.aborted) return;
  const isNeeded = fences.length > 0 || connection.enclosing().length > 0;
  if (connection.isClosed || !isNeeded) throw closedError("not-applied");
}

/** Runs the function, and releases its claim. */
async function runWith<Result>(claim: Claim, work: ClaimedWork<Result>): Promise<Result> {
  const { connection } = work.keys;
  const { functions } = connection;
  const { holders } = work;
  const fenced = work.keys.fencedBy(claim);
  const fence = fenced.fences.at(-1) as LockFence;
  const running = new RunningFunction(connection, fenced.fences);
  const stop = new AbortController();
  const reasons = [fence.lost, work.options.signal, holders.stopped];
  let cancels: readonly Cancel[] = [];
  let isReleased = false;
  holders.add(running, claim.lease);
  try {
    checkOpen(work.keys, holders);
    const result = await functions.run(running, () => {
      // Listeners run in the context of the abort, and their writes must be fenced too.
      const abort = functions.bind((source: AbortSignal | undefined) => stop.abort(source?.reason));
      cancels = reasons.map((source) => onAbort(source, () => abort(source)));
      for (const source of reasons) if (source?.aborted === true) abort(source);
      return work.run(fenced, stop.signal, claim);
    });
    // A function that was told to stop may have left its work half done, and still running.
    running.enter(stop.signal.aborted ? "failed" : "returned");
    await beforeRelease(work, claim, fence);
    isReleased = !fence.lost.aborted;
    // Without a response, the holder's own clock has decided.
    const loss = isReleased ? await work.release(claim).catch(ignore) : fence.lost.reason;
    if (loss !== undefined) throw lostError(loss);
    running.enter("succeeded");
    return result;
  } finally {
    running.enter("failed");
    // If the revocation fails, the lease expires. That must not hide the outcome of the work.
    if (!isReleased) await claim.lease.revoke().catch(ignore);
    for (const cancel of cancels) cancel();
    holders.delete(running);
  }
}

/** Fires the fence's signal for each loss that the release would not show. */
async function beforeRelease(
  work: ClaimedWork<unknown>,
  claim: Claim,
  fence: LockFence,
): Promise<void> {
  // A write that the function has not awaited may still be on its way to the session.
  await work.keys.connection.eventLoop.next();
  if (fence.needsRead && !fence.lost.aborted) await work.confirm(claim).catch(ignore);
  // The release stops the lease's timer, which is overdue if the function has blocked for long.
  claim.lease.checkTime();
}

function lostError(cause: RequestError): RequestError {
  const message = `the lock was lost before its function returned (${cause.message}), so another holder may have run concurrently; check the function's effects, and set ttlSeconds higher than the longest pause`;
  const details = { code: "LEASE_LOST", outcome: "unknown", retryable: false } as const;
  return new RequestError({ ...details, message, cause });
}

function ignore(): undefined {
  return undefined;
}

function temporaryCause(failure: unknown, depth = 0): RequestError | undefined {
  if (failure instanceof AbandonedWorkError) return undefined;
  // A lock inside the function may be the first to notice a pause.
  if (isTemporary(failure) || hasCode(failure, "LEASE_LOST")) return failure as RequestError;
  if (depth === CAUSES_MAX || !(failure instanceof Error)) return undefined;
  return temporaryCause(failure.cause, depth + 1);
}

/** Completion of each function's running call, by election. */
const running = new WeakMap<object, Map<string, Promise<unknown>>>();

/**
 * Calls `start` once this process no longer runs `work` for that election. Two calls of `lead` may
 * have the same function, and a former leader may be slow to stop.
 */
export async function runAlone<Result>(
  work: object,
  election: string,
  start: () => Promise<Result>,
): Promise<Result> {
  const runs = running.get(work) ?? new Map<string, Promise<unknown>>();
  running.set(work, runs);
  while (runs.has(election)) await runs.get(election);
  const run = start().finally(() => runs.delete(election));
  runs.set(election, Promise.allSettled([run]));
  return run;
}
