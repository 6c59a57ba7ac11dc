import type { OperationResult, QueueChange, QueueResult } from "@holdfast/protocol/commands";
import { emptyBytes } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { checkFields, isRecord, POSITIVE } from "./base/fields.ts";
import { closedError, invalidArgument } from "./base/request-error.ts";
import {
  CALL_FIELDS,
  type CallOptions,
  READ_FIELDS,
  type ReadOptions,
} from "./calls/call-options.ts";
import { toBytes } from "./calls/key-selector.ts";
import { resultError } from "./calls/operation-response.ts";
import type { ClientResources } from "./client-resources.ts";
import { NO_OPTIONS } from "./connection/connection.ts";
import { Job, type QueueKeys } from "./job.ts";
import {
  type AddedJob,
  JOB_FIELD,
  JOB_SETTINGS_FIELDS,
  JobFormat,
  type JobSettings,
} from "./queues/job-format.ts";
import type { JobRun } from "./queues/job-run.ts";
import {
  type DeadJob,
  deadJobOf,
  type JobCounts,
  type QueueStatus,
  statusOf,
} from "./queues/queue-status.ts";
import { QUEUE_HANDLES } from "./queues/transaction-queue.ts";
import { WORKER_FIELDS, Worker, type WorkerOptions } from "./queues/worker.ts";

export interface JobOptions extends JobSettings, CallOptions {}

/** The id of a dead job, or all dead jobs. */
export type DeadJobSelector = string | { readonly all: true };

const JOB_FIELDS = { ...JOB_SETTINGS_FIELDS, ...CALL_FIELDS };
const NO_BYTES: Uint8Array = emptyBytes();

/**
 * A queue of jobs with JSON payloads. It is part of the replicated state, and needs no creation.
 * Permissions and namespaces treat its name like a key, but no key can collide with it.
 */
export class Queue<Input = unknown, Output = Input, Store = unknown> {
  readonly name: string;
  readonly #home: QueueKeys<Store>;
  readonly #resources: ClientResources;
  readonly #format: JobFormat<Input, Output>;

  /** @internal */
  constructor(
    home: QueueKeys<Store>,
    resources: ClientResources,
    name: string,
    schema: StandardSchemaV1<Input, Output> | undefined,
  ) {
    this.#format = new JobFormat(name, schema, home.keys.prefix);
    this.name = name;
    this.#home = home;
    this.#resources = resources;
    QUEUE_HANDLES.set(this, {
      keys: home.keys,
      format: this.#format as JobFormat<unknown, unknown>,
    });
  }

  /**
   * Adds a job, exactly once. When this resolves, a majority has the job on disk.
   *
   * ```ts
   * await client.queue("sms").add({ text: "hi" }, { group: "ann", delayMs: 60_000 });
   * ```
   *
   * @throws InvalidValueError if the payload is not JSON, or fails the schema
   */
  async add(payload: Input, options: JobOptions = NO_OPTIONS): Promise<AddedJob> {
    if (options !== NO_OPTIONS) checkFields("the job options", options, JOB_FIELDS);
    const keys = this.#home.keys.root.pinned();
    const { id, operation } = this.#format.encode(payload, options, keys.connection);
    return keys.write(await operation, options, (result) => {
      if (result.kind !== "job-add") throw resultError(result, "job-add");
      return { id, isNew: result.isNew };
    });
  }

  /**
   * Starts a worker, which calls `handler` for each job that it gets. The job is finished when the
   * handler returns, and fails when it throws. A job may run more than once. No enclosing lock
   * fences the worker.
   *
   * ```ts
   * await using worker = client.queue("sms").work((job) => send(job.payload), { concurrency: 32 });
   * ```
   */
  work(handler: (job: Job<Output, Store>) => unknown, options: WorkerOptions = {}): Worker {
    checkFields("the worker options", options, WORKER_FIELDS);
    if (typeof handler !== "function")
      throw invalidArgument("work expects a function and options, in that order");
    const { connection, leases, workers, holders } = this.#resources;
    if (holders.stopped.aborted) throw closedError("not-applied");
    const home = { ...this.#home, keys: this.#home.keys.unfenced };
    const handle = (run: JobRun<Output>, payload: Output) => handler(new Job(run, payload, home));
    return new Worker({ connection, leases, workers, format: this.#format, handle }, options);
  }

  /** Counts the jobs in each state. It takes the same time for any number of jobs. */
  async counts(options: ReadOptions = {}): Promise<JobCounts> {
    const { ready, delayed, running, dead } = await this.status(options);
    return { ready, delayed, running, dead };
  }

  /** Returns the counts, the workers, the settings and the age of the oldest job. */
  async status(options: ReadOptions = {}): Promise<QueueStatus> {
    checkFields("the status options", options, READ_FIELDS);
    const range = { key: this.#format.wholeName, rangeEnd: NO_BYTES };
    const query = { kind: "queue-query", of: "queues", ...range } as const;
    const { queues } = await this.#resources.connection.readQueue(query, options);
    return statusOf(this.name, queues[0]);
  }

  /** Lists the dead jobs by id, page by page. The timeout applies to each page. */
  async *dead(options: ReadOptions = {}): AsyncGenerator<DeadJob, void> {
    checkFields("the options of dead", options, READ_FIELDS);
    const query = { kind: "queue-query", of: "dead", key: this.#format.wholeName } as const;
    let cursor = NO_BYTES;
    do {
      const page = await this.#resources.connection.readQueue({ ...query, cursor }, options);
      for (const job of page.jobs) yield deadJobOf(job);
      ({ cursor } = page);
    } while (cursor.length > 0);
  }

  /** Makes dead jobs ready again, with all their attempts. Returns their number. */
  async retryDead(jobs: DeadJobSelector, options: CallOptions = {}): Promise<number> {
    const id = idOf(jobs);
    return this.#changeAll((cursor) => ({ action: "retry", id, cursor }), options);
  }

  /** Deletes dead jobs, which frees their ids. Returns their number. */
  async deleteDead(jobs: DeadJobSelector, options: CallOptions = {}): Promise<number> {
    const id = idOf(jobs);
    return this.#changeAll((cursor) => ({ action: "delete", id, cursor }), options);
  }

  /**
   * Deletes the ready and delayed jobs in batches, and returns their number. Jobs that wait for a
   * running job of their group stay.
   */
  clear(options: CallOptions = {}): Promise<number> {
    return this.#changeAll(() => ({ action: "clear" }), options);
  }

  /** Stops assigning jobs to all workers. Running jobs go on, and new ones are accepted. */
  async pause(options: CallOptions = {}): Promise<void> {
    await this.#changeAll(() => ({ action: "pause" }), options);
  }

  /** Ends a {@link pause}. */
  async resume(options: CallOptions = {}): Promise<void> {
    await this.#changeAll(() => ({ action: "resume" }), options);
  }

  /** Limits the jobs that run at once across all workers. `Infinity` removes the limit. */
  async setConcurrency(concurrency: number, options: CallOptions = {}): Promise<void> {
    const isLimit = POSITIVE.accepts(concurrency);
    if (!isLimit && concurrency !== Number.POSITIVE_INFINITY)
      throw invalidArgument(
        `the concurrency must be ${POSITIVE.expected}, or Infinity; to stop a queue, call pause`,
      );
    await this.#changeAll(
      () => ({ action: "limit", runningMax: isLimit ? concurrency : 0 }),
      options,
    );
  }

  async #changeAll(
    change: (cursor: Uint8Array) => QueueChange,
    options: CallOptions,
  ): Promise<number> {
    checkFields("the queue options", options, CALL_FIELDS);
    const keys = this.#home.keys.root.pinned();
    let [count, cursor] = [0, NO_BYTES];
    do {
      const operation = {
        kind: "queue",
        queue: this.#format.wholeName,
        change: change(cursor),
      } as const;
      const page = await keys.write(operation, options, toQueueResult);
      count += page.count;
      ({ cursor } = page);
    } while (cursor.length > 0);
    return count;
  }
}

function toQueueResult(result: OperationResult): QueueResult {
  if (result.kind === "queue") return result;
  throw resultError(result, "queue");
}

function idOf(jobs: DeadJobSelector): Uint8Array {
  if (typeof jobs === "string" && JOB_FIELD.accepts(jobs)) return toBytes(jobs);
  if (isRecord(jobs) && jobs.all === true && Object.keys(jobs).length === 1) return NO_BYTES;
  throw invalidArgument("expected the id of a dead job, or { all: true }");
}
