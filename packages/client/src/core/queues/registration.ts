import type {
  ClaimedJob,
  QueueChange,
  QueueResult,
  WorkerTerms,
} from "@holdfast/protocol/commands";
import type { Cancel, Millis } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
import { closedError } from "../base/request-error.ts";
import { TIMEOUT_MS_MAX } from "../calls/call.ts";
import { resultError } from "../calls/operation-response.ts";
import { Backoff } from "../connection/backoff.ts";
import type { Lease } from "../leases/lease.ts";
import { JobRun, type RunContext } from "./job-run.ts";
import { type Prefetch, STALL_MS } from "./prefetch.ts";
import type { RunningJobs } from "./running-jobs.ts";

export interface RegistrationDeps {
  readonly context: RunContext<unknown>;
  readonly terms: Omit<WorkerTerms, "slots">;
  readonly jobs: RunningJobs<unknown>;
  readonly prefetch: Prefetch;
}

/** A node ends a wait for claims much earlier. */
const TAKE_TIMEOUT_MS: Millis = 30_000;

/** Gets the claims of a worker for as long as one lease lasts, and starts them in order. */
export class Registration {
  readonly lease: Lease;
  readonly #deps: RegistrationDeps;
  #waiting: { readonly claimed: ClaimedJob; readonly since: Millis }[] = [];
  /** The worker has seen, or has released, all claims up to this token. */
  #after = 0;
  #lastStarted = 0;
  /** While the waiting claims are being released, none of them may start. */
  #isHeld = false;
  #isClosing = false;
  /** The slots that the cluster has, or is about to have. */
  #slots = 0;
  /** Set from a change to 0 slots on, after which the cluster may remove the worker. */
  #paused: PromiseWithResolvers<void> | undefined;
  /** The cluster must get the changes in order. */
  #lastChange: Promise<unknown> = Promise.resolve();
  #cancelCheck: Cancel | undefined;

  constructor(lease: Lease, deps: RegistrationDeps) {
    this.lease = lease;
    this.#deps = deps;
    onAbort(lease.lost, () => {
      this.#isHeld = true;
      this.#cancelCheck?.();
      this.#paused?.resolve();
      const { isClosed } = deps.context.connection;
      deps.jobs.abort(isClosed ? closedError("not-applied") : lease.lost.reason);
    });
  }

  /** Returns if the cluster has removed the worker, as a recovery does. */
  async serve(): Promise<void> {
    const { context, prefetch } = this.#deps;
    const { connection, format } = context;
    const backoff = new Backoff(connection.deps, "a worker");
    const signal = this.lease.lost;
    const terms = { signal, timeoutMs: TAKE_TIMEOUT_MS, serializable: true };
    const query = {
      kind: "queue-query",
      of: "claims",
      key: format.wholeName,
      lease: this.lease.id,
    } as const;
    const take = () => connection.readQueue({ ...query, after: this.#after }, terms);
    prefetch.reset();
    await this.#setSlots(prefetch.slots);
    while (!this.#isClosing) {
      const { jobs, isRegistered } = await backoff.outlast(take, signal);
      if (signal.aborted || !(isRegistered || (await this.#resumed()))) return;
      if (jobs.length > 0) this.#received(jobs);
      else if (prefetch.isActive) this.#giveBack();
    }
  }

  /** Call this when a handler has ended. */
  freed(): void {
    this.#startWaiting();
    if (this.#isHeld || this.#slots >= this.#deps.prefetch.slots) return;
    const { usableCount } = this.#deps.jobs;
    if (usableCount > this.#slots) this.#setSlots(usableCount).catch(this.#giveUp);
  }

  /** Waits until a worker that has given up its slots has some again. False if it has not. */
  async #resumed(): Promise<boolean> {
    const paused = this.#paused;
    await paused?.promise;
    if (this.#paused === paused) this.#paused = undefined;
    return paused !== undefined && !this.lease.lost.aborted;
  }

  #startWaiting(): void {
    const { context, jobs } = this.#deps;
    while (!this.#isHeld && jobs.hasRoom) {
      const claimed = this.#waiting.shift()?.claimed;
      if (claimed === undefined) return;
      this.#lastStarted = claimed.token;
      jobs.start(new JobRun(claimed, this.lease, context));
    }
  }

  /** Starts no further jobs. With `release`, it gives the waiting ones to other workers at once. */
  close({ release }: { readonly release: boolean }): void {
    this.#isClosing = true;
    this.#isHeld = true;
    // If this fails, the revocation returns the same jobs, only later.
    if (release) this.#release(0).catch(() => undefined);
  }

  #received(claims: readonly ClaimedJob[]): void {
    const { context, jobs, prefetch } = this.#deps;
    const since = context.connection.deps.clock.now();
    for (const claimed of claims)
      if (claimed.token > this.#after) this.#waiting.push({ claimed, since });
    this.#after = Math.max(this.#after, claims.at(-1)?.token ?? 0);
    // If this fails, the worker keeps its slots, which only changes its speed.
    const mayAdapt = !this.#isHeld && this.#slots === prefetch.slots;
    if (mayAdapt && prefetch.adapt(this.#waiting.length + jobs.openCount))
      this.#setSlots(prefetch.slots).catch(() => undefined);
    this.#startWaiting();
    if (this.#cancelCheck === undefined) this.#checkStall();
  }

  #checkStall(): void {
    const { clock } = this.#deps.context.connection.deps;
    const since = this.#waiting[0]?.since;
    this.#cancelCheck = undefined;
    if (since === undefined || this.#isHeld) return;
    const leftMs = since + STALL_MS - clock.now();
    if (leftMs > 0) this.#cancelCheck = clock.timer(leftMs, () => this.#checkStall());
    else this.#giveBack();
  }

  /** Gives up the slots that the worker cannot use now, and the jobs that wait in them. */
  #giveBack(): void {
    if (this.#isHeld) return;
    this.#isHeld = true;
    this.#deps.prefetch.reset();
    this.#release(this.#deps.jobs.usableCount).then(() => {
      this.#isHeld = this.#isClosing || this.lease.lost.aborted;
      this.freed();
      if (this.#cancelCheck === undefined) this.#checkStall();
    }, this.#giveUp);
  }

  readonly #giveUp = (): void => this.lease.lose("the worker could not change its slots");

  /** Returns the claims that have not started in one operation, so that they keep their order. */
  async #release(slots: number): Promise<void> {
    await this.#setSlots(slots);
    const { cursor } = await this.#change({
      action: "release",
      lease: this.lease.id,
      after: this.#lastStarted,
    });
    const released = tokenOfCursor(cursor);
    this.#after = Math.max(this.#after, released);
    this.#waiting = this.#waiting.filter(({ claimed }) => claimed.token > released);
  }

  async #setSlots(slots: number): Promise<void> {
    if (slots === 0 && this.#slots > 0) this.#paused = Promise.withResolvers();
    const paused = this.#paused;
    this.#slots = slots;
    await this.#change({ action: "work", lease: this.lease.id, ...this.#deps.terms, slots });
    if (slots > 0) paused?.resolve();
  }

  /** Outlasts an outage for as long as the lease does. */
  #change(change: QueueChange): Promise<QueueResult> {
    const { connection, format } = this.#deps.context;
    const options = { signal: this.lease.lost, timeoutMs: TIMEOUT_MS_MAX };
    const changed = this.#lastChange.then(async () => {
      const operation = { kind: "queue", queue: format.wholeName, change } as const;
      const result = await connection.writeUntraced(operation, options);
      if (result.kind !== "queue") throw resultError(result, "queue");
      return result;
    });
    this.#lastChange = changed.catch(() => undefined);
    return changed;
  }
}

function tokenOfCursor(cursor: Uint8Array): number {
  return cursor.reduce((token, byte) => token * 256 + byte, 0);
}
