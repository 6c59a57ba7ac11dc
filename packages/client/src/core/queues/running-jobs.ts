import type { Clock, Millis } from "@holdfast/protocol/runtime";
import { RequestError, rejected } from "../base/request-error.ts";
import { DeadlineTimer } from "../calls/call.ts";
import type { JobRun } from "./job-run.ts";

export interface RunLimits {
  readonly concurrency: number;
  readonly timeoutMs: Millis;
}

export interface RunEvents {
  /** Runs a function after those of the earlier calls. A client runs one suspect at a time. */
  exclusively(run: () => Promise<void>): Promise<void>;
  /** Called when a handler has given up its place. */
  freed(runMs: Millis, payloadBytes: number): void;
}

/** The jobs that a worker has started. It times them out. */
export class RunningJobs<Payload> {
  readonly #clock: Clock;
  readonly #limits: RunLimits;
  readonly #events: RunEvents;
  readonly #timer: DeadlineTimer;
  /** The runs that count against the concurrency, each with the function that ends that. */
  readonly #handlers = new Map<JobRun<Payload>, () => void>();
  /** Those runs, and the ones that have yet to report their outcome. */
  readonly #open = new Set<JobRun<Payload>>();
  #idle: PromiseWithResolvers<void> | undefined;
  #suspect: { run: JobRun<Payload>; closed: PromiseWithResolvers<void> } | undefined;
  #isStopped = false;

  constructor(clock: Clock, limits: RunLimits, events: RunEvents) {
    this.#clock = clock;
    this.#limits = limits;
    this.#events = events;
    this.#timer = new DeadlineTimer(clock, (now) => this.#timeOut(now));
  }

  get hasRoom(): boolean {
    return this.#handlers.size < this.#limits.concurrency;
  }

  /** The concurrency, less the handlers that still run after the end of their claim. */
  get usableCount(): number {
    const ended = this.#handlers
      .keys()
      .filter(({ fence }) => fence.isFinished || fence.loss !== undefined);
    return this.#limits.concurrency - ended.toArray().length;
  }

  get openCount(): number {
    return this.#open.size;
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

  start(run: JobRun<Payload>): void {
    this.#open.add(run);
    if (run.claimed.isSuspect) this.#startSuspect(run);
    else this.#start(run, () => this.#free(run));
  }

  /** Starts no suspect that still waits for those of other workers. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Tells all handlers to stop. They count as running until they return, or until `abandon`. */
  abort(reason: RequestError): void {
    for (const run of this.#open) run.abort(reason);
  }

  abandon(): void {
    for (const free of [...this.#handlers.values()]) free();
    for (const run of [...this.#open]) this.#close(run);
    this.#timer.stop();
  }

  #start(run: JobRun<Payload>, free: () => void): void {
    this.#handlers.set(run, free);
    const setDeadline = (): void => {
      if (!this.#handlers.has(run)) return;
      run.deadline = this.#clock.now() + this.#limits.timeoutMs;
      this.#timer.add(run.deadline);
    };
    setDeadline();
    void run.run(free, setDeadline).then(() => this.#close(run));
  }

  /** If the process crashes while a suspect runs, no other suspect must take the blame. */
  #startSuspect(run: JobRun<Payload>): void {
    const free = (): void => this.#free(run);
    this.#handlers.set(run, free);
    void this.#events.exclusively(async () => {
      const isStarted =
        !this.#isStopped && run.fence.loss === undefined && (await run.send("start"));
      if (isStarted && this.#open.has(run)) {
        // Until the cluster knows of its end, a crash counts against it.
        this.#suspect = { run, closed: Promise.withResolvers() };
        this.#start(run, free);
        return this.#suspect.closed.promise;
      }
      free();
      this.#close(run);
    });
  }

  #free(run: JobRun<Payload>): void {
    if (!this.#handlers.delete(run)) return;
    const runMs = this.#clock.now() - run.deadline + this.#limits.timeoutMs;
    this.#events.freed(Math.max(0, runMs), run.claimed.payload.length);
  }

  #close(run: JobRun<Payload>): void {
    if (run === this.#suspect?.run) {
      this.#suspect.closed.resolve();
      this.#suspect = undefined;
    }
    if (!this.#open.delete(run) || this.#open.size > 0) return;
    this.#idle?.resolve();
    this.#idle = undefined;
  }

  /** A handler that hangs stops counting too, or the worker would soon have no room. */
  #timeOut(now: Millis): Millis {
    for (const [run, free] of [...this.#handlers]) {
      if (run.deadline > now) continue;
      const message = `the job timed out after ${this.#limits.timeoutMs} ms; raise the worker's timeoutMs if it needs longer`;
      const error = new RequestError(rejected("TIMEOUT", message));
      void run.fail(error, "fail", error).then(() => this.#close(run));
      free();
    }
    return this.#handlers
      .keys()
      .reduce((ms, run) => Math.min(ms, run.deadline), Number.POSITIVE_INFINITY);
  }
}
