import {
  type ClaimAction,
  type ClaimedJob,
  JOB_ERROR_BYTES_MAX,
  type JobClaimOperation,
} from "@holdfast/protocol/commands";
import { type Millis, messageOf } from "@holdfast/protocol/runtime";
import { linkSignals } from "../base/abort-signals.ts";
import {
  hasCode,
  invalidArgument,
  isTemporary,
  RequestError,
  rejected,
} from "../base/request-error.ts";
import { textOf } from "../calls/entry.ts";
import { resultError } from "../calls/operation-response.ts";
import { within } from "../calls/waiting.ts";
import { InvalidValueError } from "../collections/invalid-value-error.ts";
import { Backoff } from "../connection/backoff.ts";
import type { Connection } from "../connection/connection.ts";
import { JobFence } from "../functions/job-fence.ts";
import { RunningFunction } from "../functions/running-function.ts";
import type { Lease } from "../leases/lease.ts";
import { type FinishBatches, REPORT_OPTIONS } from "./finish-batches.ts";
import type { FullStorePause } from "./full-store-pause.ts";
import type { HandlerSlices } from "./handler-slices.ts";
import type { JobFormat } from "./job-format.ts";
import { UnrecoverableError } from "./unrecoverable-error.ts";

/** What all runs of a worker share. */
export interface RunContext<Payload> {
  readonly connection: Connection;
  readonly format: Pick<JobFormat<unknown, Payload>, "name" | "wholeName" | "decode">;
  readonly slices: HandlerSlices;
  readonly finishes: FinishBatches;
  readonly fullStore: FullStorePause;
  /** Calls the application's handler. */
  handle(run: JobRun<Payload>, payload: Payload): unknown;
  /** Reports a failed attempt, or an outcome that the cluster has not accepted. */
  report(error: unknown, run: JobRun<Payload>): void;
}

const encoder = new TextEncoder();

/** One attempt of a job in this process, from its claim to the report of its outcome. */
export class JobRun<Payload> {
  readonly claimed: ClaimedJob;
  readonly fence: JobFence;
  /** When the handler times out. */
  deadline: Millis = Number.POSITIVE_INFINITY;
  readonly #context: RunContext<Payload>;
  readonly #lease: Lease;
  readonly #running: RunningFunction;
  /** The handler's latest call of `finish`. If it has failed, so does the attempt. */
  #finishing: Promise<unknown> | undefined;
  #mayFinish = true;
  #isReported = false;

  constructor(claimed: ClaimedJob, lease: Lease, context: RunContext<Payload>) {
    this.claimed = claimed;
    this.#lease = lease;
    this.#context = context;
    this.fence = new JobFence(context.format.wholeName, claimed.token, lease);
    this.#running = new RunningFunction(context.connection, [this.fence]);
  }

  /** Whether the caller runs inside this job's handler. */
  get isEnclosing(): boolean {
    const { functions } = this.#context.connection;
    return this.#running.phase === "running" && functions.enclosing().includes(this.#running);
  }

  /**
   * Runs the handler, and reports its outcome. Calls `returned` between the two, and `resumed` to
   * set a new deadline. Never rejects.
   */
  async run(returned: () => void, resumed: () => void): Promise<void> {
    let isDecoded = false;
    try {
      const payload = await this.#context.format.decode(this.claimed.payload);
      isDecoded = true;
      const { slices } = this.#context;
      for (let wait = slices.wait(); wait !== undefined; wait = slices.wait()) {
        // The time that other handlers take must not count against this one.
        this.deadline = Number.POSITIVE_INFINITY;
        await wait;
        resumed();
      }
      this.fence.checkTime();
      if (this.fence.loss === undefined) await this.#handle(payload);
      // The end of the job must not overtake the writes that the handler has not awaited.
      const open = this.#finishing ?? this.fence.writesSettled;
      if (open !== undefined) await open;
    } catch (error) {
      returned();
      const isFatal = isDecoded
        ? error instanceof UnrecoverableError
        : error instanceof InvalidValueError;
      return this.fail(error, isFatal ? "reject" : "fail");
    }
    this.#running.enter("returned");
    returned();
    if (this.fence.loss !== undefined) return this.#reportLoss();
    this.#context.fullStore.reset();
    if (this.fence.isFinished) return this.#running.enter("succeeded");
    // The next job of a group waits for this one's end, and so does the next suspect.
    const { group, token, isSuspect } = this.claimed;
    const batch =
      group.length === 0 && !isSuspect ? this.#context.finishes.finish(token) : undefined;
    const sent =
      batch?.then((isFinished) => isFinished || this.send("finish")) ?? this.send("finish");
    this.fence.noteEnd(sent);
    this.#running.enter((await sent) ? "succeeded" : "failed");
  }

  #handle(payload: Payload): unknown {
    const { connection, format, handle } = this.#context;
    const { functions, tracer } = connection;
    const start = (): unknown =>
      functions.run(this.#running, () => {
        this.fence.emit = functions.bind((fire: () => void) => fire());
        return handle(this, payload);
      });
    const { trace, id } = this.claimed;
    if (trace.length === 0 || tracer === undefined) return start();
    return tracer.resume(textOf(trace), { queue: format.name, id: textOf(id) }, start);
  }

  /** Runs the handler's `finish`. `commit` must write the given operation in its transaction. */
  finish<Result>(commit: (finish: JobClaimOperation) => Promise<Result>): Promise<Result> {
    if (!this.#mayFinish)
      return Promise.reject(invalidArgument("finish was already called for this job"));
    const finishing = commit(this.fence.operation("finish"));
    this.#finishing = finishing;
    this.#mayFinish = false;
    finishing.catch(() => {
      this.#mayFinish = true;
    });
    return finishing;
  }

  /** Stops the handler and its writes. The cluster ends the claim itself. */
  abort(reason: RequestError): void {
    this.fence.lose(reason);
    this.#running.enter("failed");
  }

  /** Ends the attempt as a failure, unless the claim has ended. Never rejects. */
  async fail(error: unknown, action: "fail" | "reject", reason?: RequestError): Promise<void> {
    if (this.fence.loss !== undefined) return this.#reportLoss();
    this.#isReported = true;
    this.abort(reason ?? new RequestError(rejected("LEASE_LOST", "the job's handler has failed")));
    this.#context.report(error, this);
    if (this.fence.isFinished) return;
    if (hasCode(error, "NO_SPACE", "DISK_FULL")) await this.#postpone();
    else await this.send(action, errorBytes(error));
  }

  /**
   * A full store is not the job's fault, and must not use up its attempts. Keeping the claim for a
   * while stops the cluster from sending further jobs that would fail too.
   */
  async #postpone(): Promise<void> {
    const { connection, fullStore } = this.#context;
    const { clock } = connection.deps;
    const waitMs = Math.min(fullStore.pauseMs(clock.now()), (this.deadline - clock.now()) / 2);
    using stop = linkSignals(this.#lease.lost, fullStore.stop);
    if (!stop.signal.aborted) await within(clock, waitMs, undefined, stop.signal);
    await this.send("postpone");
  }

  /** Call this when the handler has ended without its claim. */
  #reportLoss(): void {
    const { loss, isFinished } = this.fence;
    this.#running.enter("failed");
    if (!this.#isReported && !isFinished && hasCode(loss, "LEASE_LOST"))
      this.#context.report(loss, this);
    this.#isReported = true;
  }

  /** Acts on the claim, with retries while the lease lasts. Returns whether the cluster did so. */
  async send(action: ClaimAction, error?: Uint8Array): Promise<boolean> {
    const { connection, report } = this.#context;
    const operation = this.fence.operation(action, error);
    for (let backoff: Backoff | undefined; !this.#lease.lost.aborted;) {
      try {
        const result = await connection.writeUntraced(operation, REPORT_OPTIONS);
        if (result.kind === "job-claim") return true;
        throw resultError(result, "job-claim");
      } catch (failure) {
        if (!isTemporary(failure)) {
          if (action === "finish" || !hasCode(failure, "LEASE_LOST", "CLOSED"))
            report(failure, this);
          return false;
        }
        backoff ??= new Backoff(connection.deps, "a job's report");
        await backoff.after(failure, this.#lease.lost);
      }
    }
    return false;
  }
}

/** Returns the message and the stack, cut between two characters. */
function errorBytes(error: unknown): Uint8Array {
  const bytes = new Uint8Array(JOB_ERROR_BYTES_MAX);
  return bytes.subarray(0, encoder.encodeInto(errorText(error), bytes).written);
}

function errorText(error: unknown): string {
  if (error instanceof Error && error.stack?.includes(error.message)) return error.stack;
  try {
    return `${messageOf(error)}`;
  } catch {
    return "the handler threw a value that has no text";
  }
}
