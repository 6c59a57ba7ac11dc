import { ATTEMPTS_MAX, JOB_DEFAULTS, WORKER_SLOTS_MAX } from "@holdfast/protocol/commands";
import { type Millis, messageOf } from "@holdfast/protocol/runtime";
import { linkSignals } from "../base/abort-signals.ts";
import {
  COUNT,
  checkFields,
  type Fields,
  FUNCTION,
  INTEGER,
  POSITIVE,
  type Rule,
  rule,
} from "../base/fields.ts";
import { hasCode, isOutage, RequestError, rejected } from "../base/request-error.ts";
import { TIMEOUT } from "../calls/call.ts";
import { textOf } from "../calls/entry.ts";
import { toTtlSeconds } from "../calls/operations.ts";
import { within } from "../calls/waiting.ts";
import { Backoff } from "../connection/backoff.ts";
import type { ClientLeases } from "../leases/client-leases.ts";
import { LEASE_TTL_SECONDS } from "../leases/lease.ts";
import type { ClientWorkers } from "./client-workers.ts";
import { FinishBatches, REPORT_OPTIONS } from "./finish-batches.ts";
import { FullStorePause } from "./full-store-pause.ts";
import { JOB_MS } from "./job-format.ts";
import type { JobRun, RunContext } from "./job-run.ts";
import { Prefetch } from "./prefetch.ts";
import { Registration, type RegistrationDeps } from "./registration.ts";
import { RunningJobs } from "./running-jobs.ts";

export interface WorkerOptions {
  /**
   * The jobs that this worker runs at once, up to 1,024.
   *
   * @default 1
   */
  readonly concurrency?: number | undefined;
  /**
   * A job is dead when this attempt fails.
   *
   * @default 5
   */
  readonly attemptsMax?: number | undefined;
  /**
   * The delay after the first failure, in ms. It doubles with each further one, up to an hour, and
   * jitter adds up to half.
   *
   * @default 1000
   */
  readonly backoffMs?: number | undefined;
  /**
   * An attempt fails after this time, in ms, and its `signal` fires. At most a day.
   *
   * @default 900000 (15 minutes)
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The TTL of the worker's lease. If this process dies or pauses, its jobs return after this time.
   *
   * @default 10
   */
  readonly ttlSeconds?: number | undefined;
  /**
   * Receives the error of each failed attempt, with its job, and the errors that keep the worker
   * from taking jobs, such as `PERMISSION_DENIED`. The worker goes on.
   *
   * @default a process warning for the first error of each kind
   */
  readonly onError?: ((error: unknown, job?: FailedAttempt) => void) | undefined;
}

/** The job that `onError` receives. */
export interface FailedAttempt {
  readonly id: string;
  readonly attempt: number;
}

export const WORKER_FIELDS: Fields<WorkerOptions> = {
  concurrency: upTo(WORKER_SLOTS_MAX),
  attemptsMax: upTo(ATTEMPTS_MAX),
  backoffMs: JOB_MS,
  timeoutMs: TIMEOUT,
  ttlSeconds: INTEGER,
  onError: FUNCTION,
};

export interface WorkerDeps<Payload>
  extends Omit<RunContext<Payload>, "report" | "slices" | "finishes" | "fullStore"> {
  readonly leases: ClientLeases;
  readonly workers: ClientWorkers;
}

const CLOSE_MS: Millis = 30_000;

/**
 * Runs the jobs that the cluster assigns to it, until it or its client is closed. It outlasts
 * outages, and registers again after the loss of its lease.
 */
export class Worker implements AsyncDisposable {
  readonly #deps: WorkerDeps<unknown>;
  readonly #shared: RegistrationDeps;
  readonly #ttlSeconds: number;
  readonly #onError: WorkerOptions["onError"];
  readonly #jobs: RunningJobs<unknown>;
  readonly #stop = new AbortController();
  /** Fires when a call of `close` has waited for its timeout. */
  readonly #late = new AbortController();
  readonly #warned = new Set<string>();
  #registration: Registration | undefined;
  #closing: Promise<void> | undefined;

  /** @internal */
  constructor(deps: WorkerDeps<unknown>, options: WorkerOptions) {
    const { concurrency = 1, attemptsMax = JOB_DEFAULTS.attemptsMax } = options;
    const { backoffMs = JOB_DEFAULTS.backoffMs, timeoutMs = JOB_DEFAULTS.timeoutMs } = options;
    const { connection, workers } = deps;
    this.#deps = deps;
    this.#ttlSeconds = toTtlSeconds(options.ttlSeconds ?? LEASE_TTL_SECONDS);
    this.#onError = options.onError;
    const terms = {
      attemptsMax,
      backoffMs: Math.ceil(backoffMs),
      // The handler must be told to stop before the cluster gives its job to another.
      timeoutMs: Math.ceil(timeoutMs) + Math.min(this.#ttlSeconds * 1000, REPORT_OPTIONS.timeoutMs),
    };
    const prefetch = new Prefetch(concurrency);
    this.#jobs = new RunningJobs(
      connection.deps.clock,
      { concurrency, timeoutMs },
      {
        exclusively: workers.exclusively,
        freed: (runMs, payloadBytes) => {
          prefetch.ran(runMs, payloadBytes);
          this.#registration?.freed();
        },
      },
    );
    const context: RunContext<unknown> = {
      ...deps,
      slices: workers.slices,
      finishes: new FinishBatches(connection, deps.format.wholeName, prefetch),
      fullStore: new FullStorePause(this.#stop.signal),
      report: (error, run) => this.#report(error, run),
    };
    this.#shared = { context, terms, prefetch, jobs: this.#jobs };
    workers.open.add(this);
    connection.functions.outside(() => void this.#work());
  }

  /**
   * Takes no further jobs, and waits for the running ones, for up to `timeoutMs` (default: 30 s).
   * It then fires the signals of those that are left, and returns them to the queue without
   * counting an attempt. Inside a handler of this worker, it resolves without waiting.
   */
  async close(options: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    checkFields("the close options", options, { timeoutMs: COUNT });
    const awaitsCaller = this.#jobs.enclosesCaller;
    const { functions, deps } = this.#deps.connection;
    this.#closing ??= functions.outside(() => this.#close());
    void within(deps.clock, options.timeoutMs ?? CLOSE_MS, this.#closing).then(() =>
      this.#late.abort(),
    );
    if (!awaitsCaller) await this.#closing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(): Promise<void> {
    const { connection, workers } = this.#deps;
    this.#stop.abort();
    this.#jobs.stop();
    const [registration, idle] = [this.#registration, this.#jobs.idle];
    registration?.close({ release: idle !== undefined });
    using giveUp = linkSignals(this.#late.signal, connection.closed);
    if (idle !== undefined)
      await within(connection.deps.clock, Number.POSITIVE_INFINITY, idle, giveUp.signal);
    this.#jobs.abort(
      new RequestError(rejected("CLOSED", "the worker was closed before the job ended")),
    );
    this.#jobs.abandon();
    // If the revocation fails, the lease expires.
    await registration?.lease.revoke().catch(() => undefined);
    workers.open.delete(this);
  }

  async #work(): Promise<void> {
    const { connection } = this.#deps;
    const { signal } = this.#stop;
    const backoff = new Backoff({ ...connection.deps, warn: undefined }, "a worker");
    while (!signal.aborted && !connection.isClosed) {
      try {
        await this.#serve();
      } catch (error) {
        if (signal.aborted || connection.isClosed) return;
        if (!(error instanceof RequestError)) throw error;
        if (!isOutage(error) && !hasCode(error, "LEASE_NOT_FOUND")) this.#report(error);
        await backoff.after(error, signal);
      }
    }
  }

  /** Takes jobs for as long as one lease lasts. */
  async #serve(): Promise<void> {
    const { connection, leases } = this.#deps;
    const { signal } = this.#stop;
    const ttlSeconds = this.#ttlSeconds;
    // A full store still grants the leases of claims.
    const lease = await leases.grant({ id: leases.newClaimId(), ttlSeconds, signal }, "revoke");
    if (signal.aborted) return lease.lose("the worker was closed");
    this.#registration = new Registration(lease, this.#shared);
    try {
      await this.#registration.serve();
    } catch (error) {
      if (!lease.lost.aborted) throw error;
    } finally {
      if (!signal.aborted) {
        lease.lose("the worker has lost its registration");
        // Handlers that are about to stop still count against the concurrency.
        const { idle } = this.#jobs;
        if (idle !== undefined)
          await within(connection.deps.clock, ttlSeconds * 1000, idle, signal);
        this.#jobs.abandon();
      }
    }
  }

  #report(error: unknown, run?: JobRun<unknown>): void {
    const { connection, format } = this.#deps;
    const job = run && { id: textOf(run.claimed.id), attempt: run.claimed.attempt };
    const warn = (kind: string, what: string, why: unknown): void => {
      if (this.#warned.has(kind)) return;
      this.#warned.add(kind);
      connection.deps.warn?.(
        `queue ${JSON.stringify(format.name)}: ${what}: ${JSON.stringify(messageOf(why))}`,
      );
    };
    try {
      if (this.#onError !== undefined)
        connection.functions.outside(() => this.#onError?.(error, job));
      else if (job !== undefined)
        warn("job", "a job has failed; set onError to see further failures", error);
      else
        warn((error as RequestError).code, "the worker cannot take jobs, and keeps trying", error);
    } catch (thrown) {
      warn("onError", "onError has thrown", thrown);
    }
  }
}

function upTo(max: number): Rule {
  return rule(
    `an integer from 1 to ${max}`,
    (value) => POSITIVE.accepts(value) && (value as number) <= max,
  );
}
