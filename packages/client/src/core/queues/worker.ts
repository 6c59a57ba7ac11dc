import {
  ATTEMPTS_MAX,
  JOB_DEFAULTS,
  WORKER_SLOTS_MAX,
  type WorkerTerms,
} from "@holdfast/protocol/commands";
import { type Millis, messageOf } from "@holdfast/protocol/runtime";
import { onAbort } from "../base/abort-signals.ts";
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
import { resultError } from "../calls/operation-response.ts";
import { toTtlSeconds } from "../calls/operations.ts";
import { within } from "../calls/waiting.ts";
import { Backoff } from "../connection/backoff.ts";
import type { ClientLeases } from "../leases/client-leases.ts";
import { LEASE_TTL_SECONDS, type Lease } from "../leases/lease.ts";
import type { ClientWorkers } from "./client-workers.ts";
import { JOB_MS } from "./job-format.ts";
import { JobRun, REPORT_TIMEOUT_MS, type RunContext } from "./job-run.ts";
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

export interface WorkerDeps<Payload> extends Omit<RunContext<Payload>, "report"> {
  readonly leases: ClientLeases;
  readonly workers: ClientWorkers;
}

const CLOSE_MS: Millis = 30_000;
/** A node ends a wait for claims much earlier. */
const TAKE_TIMEOUT_MS: Millis = 30_000;

/**
 * Runs the jobs that the cluster assigns to it, until it or its client is closed. It outlasts
 * outages, and registers again after the loss of its lease.
 */
export class Worker implements AsyncDisposable {
  readonly #deps: WorkerDeps<unknown>;
  readonly #context: RunContext<unknown>;
  readonly #terms: WorkerTerms;
  readonly #ttlSeconds: number;
  readonly #onError: WorkerOptions["onError"];
  readonly #jobs: RunningJobs<unknown>;
  readonly #stop = new AbortController();
  readonly #warned = new Set<string>();
  #lease: Lease | undefined;
  /** Whether the cluster has stopped assigning jobs, so that a returned one goes elsewhere. */
  #isDraining = false;
  #closing: Promise<void> | undefined;

  /** @internal */
  constructor(deps: WorkerDeps<unknown>, options: WorkerOptions) {
    const { concurrency = 1, attemptsMax = JOB_DEFAULTS.attemptsMax } = options;
    const { backoffMs = JOB_DEFAULTS.backoffMs, timeoutMs = JOB_DEFAULTS.timeoutMs } = options;
    const { connection, workers } = deps;
    this.#deps = deps;
    this.#context = { ...deps, report: (error, run) => this.#report(error, run) };
    this.#ttlSeconds = toTtlSeconds(options.ttlSeconds ?? LEASE_TTL_SECONDS);
    this.#onError = options.onError;
    this.#terms = {
      slots: concurrency,
      attemptsMax,
      backoffMs: Math.ceil(backoffMs),
      // The handler must be told to stop before the cluster gives its job to another.
      timeoutMs: Math.ceil(timeoutMs) + Math.min(this.#ttlSeconds * 1000, REPORT_TIMEOUT_MS),
    };
    this.#jobs = new RunningJobs(connection, { concurrency, timeoutMs }, workers.exclusively);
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
    const { functions } = this.#deps.connection;
    this.#closing ??= functions.outside(() => this.#close(options.timeoutMs ?? CLOSE_MS));
    if (!awaitsCaller) await this.#closing;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(timeoutMs: Millis): Promise<void> {
    const { connection, workers } = this.#deps;
    this.#stop.abort();
    this.#jobs.stop();
    const [lease, idle] = [this.#lease, this.#jobs.idle];
    if (lease !== undefined && idle !== undefined) {
      // If this fails, the revocation returns the same jobs, only later.
      this.#drain(lease).catch(() => undefined);
      await within(connection.deps.clock, timeoutMs, idle, connection.closed);
    }
    this.#jobs.abort(
      new RequestError(rejected("CLOSED", "the worker was closed before the job ended")),
    );
    this.#jobs.abandon();
    // If the revocation fails, the lease expires.
    await lease?.revoke().catch(() => undefined);
    workers.open.delete(this);
  }

  async #drain(lease: Lease): Promise<void> {
    await this.#register(lease, 0);
    this.#isDraining = true;
    this.#returnWaiting();
  }

  #returnWaiting(): void {
    for (const run of this.#jobs.takeWaiting()) void run.send("return");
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
    this.#lease = lease;
    onAbort(lease.lost, () => this.#jobs.abort(lease.lost.reason));
    try {
      await this.#register(lease, this.#terms.slots);
      await this.#take(lease);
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

  async #register(lease: Lease, slots: number): Promise<void> {
    const { connection, format } = this.#deps;
    const change = { action: "work", lease: lease.id, ...this.#terms, slots } as const;
    const operation = { kind: "queue", queue: format.wholeName, change } as const;
    const result = await connection.writeUntraced(operation, { signal: lease.lost });
    if (result.kind !== "queue") throw resultError(result, "queue");
  }

  /** Returns if the cluster has removed the worker, as a recovery does. */
  async #take(lease: Lease): Promise<void> {
    const { connection, format } = this.#deps;
    const backoff = new Backoff(connection.deps, "a worker");
    const signal = lease.lost;
    const terms = { signal, timeoutMs: TAKE_TIMEOUT_MS, serializable: true };
    const query = {
      kind: "queue-query",
      of: "claims",
      key: format.wholeName,
      lease: lease.id,
    } as const;
    for (let after = 0; ;) {
      const take = () => connection.readQueue({ ...query, after }, terms);
      const { jobs, isRegistered } = await backoff.outlast(take, signal);
      if (!isRegistered || signal.aborted) return;
      after = jobs.at(-1)?.token ?? after;
      this.#jobs.add(jobs.map((claimed) => new JobRun(claimed, lease, this.#context)));
      if (this.#isDraining) this.#returnWaiting();
    }
  }

  #report(error: unknown, run?: JobRun<unknown>): void {
    const { connection, format } = this.#deps;
    const job = run && { id: textOf(run.claimed.id), attempt: run.claimed.attempt };
    const warn = (kind: string, what: string, why: unknown): void => {
      if (this.#warned.has(kind)) return;
      this.#warned.add(kind);
      connection.deps.warn?.(`queue ${JSON.stringify(format.name)}: ${what}: ${messageOf(why)}`);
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
