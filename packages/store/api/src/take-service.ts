import { emptyBytes, toByteString } from "@holdfast/base";
import type {
  ClaimedJob,
  Operation,
  TakeRequest,
  TakeResult,
  WorkerTerms,
} from "@holdfast/protocol/commands";
import { CallAbortedError, ReplicaStoppedError } from "@holdfast/replica";
import { type Registration, type RowLayout, registrationSteps } from "@holdfast/state-machine";
import type { CallContext, ReplicaCalls } from "./call-context.ts";
import {
  type NoDeadlineContext,
  RecipeRejectedError,
  rejectionOf,
} from "./concurrency/lock-queue.ts";
import type { Executor } from "./executor/executor.ts";

/** A wait leaves half of the caller's time for the reply, but at most this, in ms. */
const REPLY_MS = 1000;
const NO_JOBS: TakeResult = { jobs: [], after: 0 };

const REPLACED =
  "holdfast: a later Take has the same lease and queue: make one call at a time, or give each worker its own lease";
const UNKNOWN_AFTER =
  "holdfast: no job has had the token in after: pass 0 in the first call, and then the after of the last reply";

/** Does for a client without the SDK what the SDK's worker does: `holdfast.v1.Queue/Take`. */
export class TakeService {
  readonly #executor: Executor;
  readonly #calls: ReplicaCalls;
  readonly #layout: RowLayout;
  /** Ends the wait of a worker. It has only one, so the limit of workers also limits the waits. */
  readonly #waits = new Map<string, (failure: Error) => void>();
  #isDraining = false;

  constructor(executor: Executor, calls: ReplicaCalls, layout: RowLayout) {
    this.#executor = executor;
    this.#calls = calls;
    this.#layout = layout;
  }

  /**
   * Registers the worker if necessary, and waits for its jobs.
   *
   * @throws RecipeRejectedError if the lease has ended, or a later call has replaced this one
   */
  async take(request: TakeRequest, context: NoDeadlineContext): Promise<TakeResult> {
    const { clock } = this.#calls;
    const { timeoutMs } = context;
    const endMs =
      clock.now() + Math.min(request.waitMs, timeoutMs - Math.min(timeoutMs / 2, REPLY_MS));
    if (this.#isDraining) throw stopped();
    const known = await this.#registration(request, context);
    if (known === undefined && request.terms.slots === 0) return NO_JOBS;
    // A new worker has seen no claims, whatever it remembers from an earlier lease or a recovery.
    const after = known === undefined ? 0 : request.after;
    if (after > (known?.tokenMax ?? 0))
      throw new RecipeRejectedError(UNKNOWN_AFTER, "INVALID_ARGUMENT");
    if (!hasTerms(known, request.terms)) await this.#register(request, context);
    const waitMs = Math.max(0, endMs - clock.now());
    const { jobs, isRegistered } = await this.#wait({ ...request, after, waitMs }, context);
    if (!isRegistered) {
      // This fails if the lease has ended. It succeeds if a recovery has removed the worker.
      if (request.terms.slots > 0) await this.#register(request, context);
      return NO_JOBS;
    }
    // A suspect comes alone.
    const [first] = jobs;
    const isLost = first?.isSuspect && !(await this.#start(request, first, context));
    return { jobs: isLost ? [] : jobs, after: jobs.at(-1)?.token ?? after };
  }

  /** Ends all waits and rejects new ones, so that their workers continue on another node. */
  drain(): void {
    this.#isDraining = true;
    for (const end of this.#waits.values()) end(stopped());
  }

  /** Asks for a quorum only if the local state, which may be old, does not fit the request. */
  async #registration(
    request: TakeRequest,
    context: CallContext,
  ): Promise<Registration | undefined> {
    const read = (linearizable: boolean): Promise<Registration | undefined> =>
      this.#calls.readKeys(
        () => registrationSteps(request, this.#layout),
        this.#calls.read(context, linearizable, request),
      );
    const local = await read(false);
    return hasTerms(local, request.terms) && request.after <= local.tokenMax ? local : read(true);
  }

  async #register({ key, lease, terms }: TakeRequest, context: CallContext): Promise<void> {
    const change = { action: "work", lease, ...terms } as const;
    await this.#change({ kind: "queue", queue: key, change }, context);
  }

  /** Returns false if the claim has ended meanwhile. */
  #start({ key }: TakeRequest, { token }: ClaimedJob, context: CallContext): Promise<boolean> {
    const error = emptyBytes();
    return this.#change({ kind: "job-claim", queue: key, token, action: "start", error }, context);
  }

  async #change(operation: Operation, context: CallContext): Promise<boolean> {
    const result = await this.#executor.run(operation, context);
    if (result.kind === operation.kind) return true;
    if (result.kind === "failed" && result.failure.reason === "claim-lost") return false;
    throw rejectionOf(result);
  }

  async #wait(
    request: TakeRequest,
    context: NoDeadlineContext,
  ): ReturnType<Executor["takeClaims"]>["result"] {
    const { signal } = context;
    if (this.#isDraining) throw stopped();
    if (signal.aborted) throw cancelled();
    const worker = `${request.lease} ${toByteString(request.key)}`;
    this.#waits.get(worker)?.(new RecipeRejectedError(REPLACED, "ABORTED"));
    const wait = this.#executor.takeClaims(request, context, request.waitMs);
    let failure: Error | undefined;
    const end = (why: Error): void => {
      failure ??= why;
      wait.stop();
    };
    const cancel = (): void => end(cancelled());
    this.#waits.set(worker, end);
    signal.addEventListener("abort", cancel);
    try {
      const claims = await wait.result;
      if (failure !== undefined) throw failure;
      return claims;
    } finally {
      signal.removeEventListener("abort", cancel);
      if (this.#waits.get(worker) === end) this.#waits.delete(worker);
    }
  }
}

function hasTerms(known: Registration | undefined, terms: WorkerTerms): known is Registration {
  const names = Object.keys(terms) as (keyof WorkerTerms)[];
  return names.every((name) => known?.terms[name] === terms[name]);
}

function stopped(): ReplicaStoppedError {
  return new ReplicaStoppedError("it is shutting down", "not-applied");
}

function cancelled(): CallAbortedError {
  return new CallAbortedError("the call was cancelled", "not-applied");
}
