import type { Clock } from "@holdfast/protocol/runtime";
import { linkSignals, onAbort } from "../base/abort-signals.ts";
import { detailsOf, hasCode, RequestError } from "../base/request-error.ts";
import type { CallOptions } from "../calls/call-options.ts";
import { Deadline } from "../calls/waiting.ts";
import { allFences, type Fence } from "./fence.ts";
import { type ClientIdentity, isSameClient, type RunningFunction } from "./running-function.ts";

/** The functions to which a call belongs, by what each of them demands (decision 77). */
export interface Owners {
  /** The cluster checks these claims with each write. The newest is last. */
  readonly fences: readonly Fence[];
  /** These were running when the call began, so it must not write, and they validate its reads. */
  readonly transactions: readonly RunningFunction[];
  /** Only the client can check these: they have ended, or hold a lock through another client. */
  readonly others: readonly RunningFunction[];
}

export const NO_OWNERS: Owners = { fences: [], transactions: [], others: [] };

/** Adds the functions that enclose a call of `client` to the owners of its handle. */
export function withEnclosing(
  owners: Owners,
  client: ClientIdentity,
  enclosing: readonly RunningFunction[],
): Owners {
  const own = owners.fences.at(-1);
  // A holder's own handle is in a foreign context if a shared queue or a socket runs its callback.
  const isForeign = own !== undefined && !enclosing.some((one) => one.fences.includes(own));
  return enclosing
    .filter((running) => !includes(owners, running) && (!isForeign || running.phase === "running"))
    .reduce((all, running) => withOwner(all, client, running), owners);
}

function includes({ fences, transactions, others }: Owners, running: RunningFunction): boolean {
  if (transactions.includes(running) || others.includes(running)) return true;
  return !running.isTransaction && running.fences.every((fence) => fences.includes(fence));
}

function withOwner(owners: Owners, client: ClientIdentity, running: RunningFunction): Owners {
  const isRunning = running.phase === "running";
  if (isRunning && running.isTransaction)
    return { ...owners, transactions: [...owners.transactions, running] };
  if (isRunning && isSameClient(client, running.connection))
    return { ...owners, fences: allFences(owners.fences, running.fences) };
  return { ...owners, others: [...owners.others, running] };
}

/**
 * Sends a write unless one of the functions rejects it. It first waits for the outcome of those
 * that have returned, and stops the write if a holder loses its lock before the write is complete.
 *
 * @throws RequestError `LEASE_LOST`, `INVALID_ARGUMENT`
 */
export async function writeIfAllowed<Result>(
  functions: readonly RunningFunction[],
  clock: Clock,
  options: CallOptions,
  send: (options: CallOptions) => Promise<Result>,
): Promise<Result> {
  const deadline = new Deadline(clock, options);
  for (const running of functions)
    if (running.phase === "returned") await deadline.wait(Number.POSITIVE_INFINITY, running.ended);
  const rejection = (): RequestError | undefined => firstRejection(functions);
  const known = rejection();
  if (known !== undefined) throw known;
  const stop = new AbortController();
  using either = linkSignals(options.signal, stop.signal);
  // A release fires `lost` too, but is no reason to stop.
  const stopIfLost = (): void => void (rejection() && stop.abort(rejection()));
  const cancels = functions.flatMap(({ fences }) =>
    fences.map(({ lost }) => onAbort(lost, stopIfLost)),
  );
  try {
    return await send({ ...deadline.remaining(), signal: either.signal });
  } catch (error) {
    if (!stop.signal.aborted || !hasCode(error, "ABORTED")) throw error;
    const { outcome } = error as RequestError;
    throw new RequestError({ ...detailsOf(stop.signal.reason), outcome });
  } finally {
    for (const cancel of cancels) cancel();
  }
}

export function firstRejection(functions: readonly RunningFunction[]): RequestError | undefined {
  return functions.map((running) => running.rejection()).find((error) => error !== undefined);
}
