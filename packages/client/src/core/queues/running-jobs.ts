import type { Millis } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import { DeadlineTimer } from "../calls/call.ts";
import type { Connection } from "../connection/connection.ts";
import type { JobRun } from "./job-run.ts";

export interface RunLimits {
  readonly concurrency: number;
  readonly timeoutMs: Millis;
}

/** Runs a function after those of the earlier calls have ended. */
export type Exclusively = (run: () => Promise<void>) => Promise<void>;

/** Starts the claimed jobs of a worker in order, within its concurrency, and times them out. */
export class RunningJobs<Payload> {
  readonly #connection: Connection;
  readonly #limits: RunLimits;
  readonly #exclusively: Exclusively;
  readonly #timer: DeadlineTimer;
  #waiting: JobRun<Payload>[] = [];
  /** The runs whose handler occupies a slot, each with the function that frees it. */
  readonly #slots = new Map<JobRun<Payload>, () => void>();
  /** The runs that occupy a slot, or have yet to report their outcome. */
  readonly #open = new Set<JobRun<Payload>>();
  #idle: PromiseWithResolvers<void> | undefined;
  #isStopped = false;

  /** @param exclusively for suspects, of which a client runs only one at a time */
  constructor(connection: Connection, limits: RunLimits, exclusively: Exclusively) {
    this.#connection = connection;
    this.#limits = limits;
    this.#exclusively = exclusively;
    this.#timer = new DeadlineTimer(connection.deps.clock, (now) => this.#timeOut(now));
  }

  /** Resolves when no run is open; `undefined` if none is. */
  get idle(): Promise<void> | undefined {
    if (this.#open.size === 0) return undefined;
    this.#idle ??= Promise.withResolvers();
    return this.#idle.promise;
  }

  get enclosesCaller(): boolean {
    return this.#open.values().some((run) => run.isEnclosing);
  }

  add(runs: readonly JobRun<Payload>[]): void {
    this.#waiting.push(...runs);
    this.#startWaiting();
  }

  /** Starts no further jobs. */
  stop(): void {
    this.#isStopped = true;
  }

  takeWaiting(): readonly JobRun<Payload>[] {
    return this.#waiting.splice(0);
  }

  /** Tells all handlers to stop. They keep their slots until they return, or until `abandon`. */
  abort(reason: RequestError): void {
    this.#waiting = [];
    for (const run of this.#open) run.abort(reason);
  }

  abandon(): void {
    for (const free of [...this.#slots.values()]) free();
    for (const run of [...this.#open]) this.#close(run);
    this.#timer.stop();
  }

  #startWaiting(): void {
    while (!this.#isStopped && this.#slots.size < this.#limits.concurrency) {
      const run = this.#waiting.shift();
      if (run === undefined) return;
      this.#open.add(run);
      if (run.claimed.isSuspect) this.#startSuspect(run);
      else this.#start(run, () => this.#free(run));
    }
  }

  #start(run: JobRun<Payload>, free: () => void): void {
    this.#slots.set(run, free);
    run.deadline = this.#connection.deps.clock.now() + this.#limits.timeoutMs;
    this.#timer.add(run.deadline);
    void run.run(free).then(() => this.#close(run));
  }

  /** If the process crashes while a suspect runs, no other suspect must take the blame. */
  #startSuspect(run: JobRun<Payload>): void {
    const ended = Promise.withResolvers<void>();
    const free = (): void => {
      this.#free(run);
      ended.resolve();
    };
    this.#slots.set(run, free);
    void this.#exclusively(async () => {
      const isStarted =
        !this.#isStopped && run.fence.loss === undefined && (await run.send("start"));
      if (isStarted) this.#start(run, free);
      else {
        free();
        this.#close(run);
      }
      await ended.promise;
    });
  }

  #free(run: JobRun<Payload>): void {
    if (this.#slots.delete(run)) this.#startWaiting();
  }

  #close(run: JobRun<Payload>): void {
    if (!this.#open.delete(run) || this.#open.size > 0) return;
    this.#idle?.resolve();
    this.#idle = undefined;
  }

  /** A handler that hangs loses its slot too, or the worker would soon have none. */
  #timeOut(now: Millis): Millis {
    for (const [run, free] of [...this.#slots]) {
      if (run.deadline > now) continue;
      const message = `the job timed out after ${this.#limits.timeoutMs} ms; raise the worker's timeoutMs if it needs longer`;
      const error = new RequestError(rejected("TIMEOUT", message));
      void run.fail(error, "fail", error).then(() => this.#close(run));
      free();
    }
    return this.#slots
      .keys()
      .reduce((ms, run) => Math.min(ms, run.deadline), Number.POSITIVE_INFINITY);
  }
}
