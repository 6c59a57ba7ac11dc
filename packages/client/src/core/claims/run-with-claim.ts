import type { PrefixedKeys } from "../prefixed-keys.ts";
import { hasCode, isOutage } from "../request-error.ts";
import { backoffMs } from "../retry-budget.ts";
import { within } from "../waiting.ts";
import type { Claim } from "./claim.ts";

/** A function that runs while its caller has a lock or a leadership. */
export interface ClaimedWork<Result> {
  readonly keys: PrefixedKeys;
  readonly signal: AbortSignal | undefined;
  /** Waits until a new claim is the first of its queue. */
  claim(): Promise<Claim>;
  run(fenced: PrefixedKeys, signal: AbortSignal, claim: Claim): Result | Promise<Result>;
}

/** The pause before the next campaign, in ms. It doubles with each campaign that fails. */
const CAMPAIGN_MS = { backoffMs: { min: 100, max: 1000 } };
/** How many causes of a function's error are searched for an outage. */
const CAUSES_MAX = 8;

/** Runs the work once, and always gives up the claim. */
export async function runWithLock<Result>(work: ClaimedWork<Result>): Promise<Result> {
  return runWith(await untilFirst(work), work);
}

/** Runs the work in each leadership, until it ends by itself or the caller stops (decision 77). */
export async function runAsLeader<Result>(work: ClaimedWork<Result>): Promise<Result | undefined> {
  const { connection, fence } = work.keys;
  const { clock, random } = connection.ports;
  const isStopped = (): boolean => connection.isClosed || work.signal?.aborted === true;
  for (let failures = 1; !isStopped(); failures++) {
    fence?.lost.throwIfAborted();
    try {
      const claim = await untilFirst(work);
      failures = 1;
      const ended = await runWith(claim, {
        ...work,
        run: (...given) => unlessStopped(work, ...given),
      });
      if (ended !== undefined) return ended.result;
    } catch (failure) {
      if (!isStopped() && !comesFromOutage(failure)) throw failure;
    }
    if (!isStopped())
      await within(clock, backoffMs(CAMPAIGN_MS, random, failures), undefined, work.signal);
  }
  return undefined;
}

/** Returns `undefined` if the work has ended after its signal, however it has ended. */
async function unlessStopped<Result>(
  work: ClaimedWork<Result>,
  fenced: PrefixedKeys,
  signal: AbortSignal,
  claim: Claim,
): Promise<{ readonly result: Result } | undefined> {
  try {
    const result = await work.run(fenced, signal, claim);
    return signal.aborted ? undefined : { result };
  } catch (failure) {
    if (signal.aborted) return undefined;
    throw failure;
  }
}

/** A caller that loses its place, as after a pause, joins the queue again. */
async function untilFirst(work: ClaimedWork<unknown>): Promise<Claim> {
  for (;;) {
    try {
      return await work.claim();
    } catch (failure) {
      if (!hasCode(failure, "LEASE_LOST", "LEASE_NOT_FOUND") || work.keys.fence?.lost.aborted)
        throw failure;
    }
  }
}

async function runWith<Result>(
  claim: Claim,
  { keys, signal, run }: ClaimedWork<Result>,
): Promise<Result> {
  const fenced = keys.fencedBy(claim);
  // `AbortSignal.any` would leave a reference in the caller's signal, which may live for long.
  const stop = new AbortController();
  const sources = [fenced.fence?.lost, signal].filter((source) => source !== undefined);
  const abort = (): void => stop.abort(sources.find(({ aborted }) => aborted)?.reason);
  for (const source of sources) source.addEventListener("abort", abort);
  if (sources.some(({ aborted }) => aborted)) abort();
  try {
    return await run(fenced, stop.signal, claim);
  } finally {
    // If the revocation fails, the lease expires. That must not hide the outcome of the work.
    await claim.lease.revoke().catch(() => undefined);
    for (const source of sources) source.removeEventListener("abort", abort);
  }
}

function comesFromOutage(failure: unknown, depth = 0): boolean {
  // A lock inside the function may be the first to notice a pause.
  if (isOutage(failure) || hasCode(failure, "LEASE_LOST")) return true;
  return (
    depth < CAUSES_MAX && failure instanceof Error && comesFromOutage(failure.cause, depth + 1)
  );
}

/** The end of the running call of each function, by its election. */
const running = new WeakMap<object, Map<string, Promise<unknown>>>();

/**
 * Calls `start` when this process runs `work` for that election no more. Two calls of `lead` may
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
