import type { JobClaimOperation, Operation } from "@holdfast/protocol/commands";
import { emptyBytes } from "@holdfast/protocol/runtime";
import type { RequestError } from "../base/request-error.ts";
import type { Fence, JobCheck } from "./fence.ts";

const NONE: readonly never[] = [];
const NO_ERROR: Uint8Array = emptyBytes();

/** Makes the cluster reject the writes of a job's handler once its claim is lost (decision 91). */
export class JobFence implements Fence, JobCheck {
  readonly compares: readonly never[] = NONE;
  readonly lock: undefined = undefined;
  loss: RequestError | undefined;
  /** Whether the job's end has committed. No other run can follow, so writes need no check. */
  isFinished = false;
  readonly #queue: Uint8Array;
  readonly #token: number;
  readonly #lease: { checkTime(): void };
  /** The latest write that ends the job. */
  #ending: Promise<unknown> | undefined;
  #openWrites: Set<Promise<unknown>> | undefined;
  /** Created on demand, because it costs more than the rest of a job. */
  #lost: AbortController | undefined;
  /** Runs the listeners of {@link lost}, whose writes must be fenced too. */
  emit: (fire: () => void) => unknown = (fire) => fire();

  /** @param queue with the prefix of its namespace */
  constructor(queue: Uint8Array, token: number, lease: { checkTime(): void }) {
    this.#queue = queue;
    this.#token = token;
    this.#lease = lease;
  }

  get lost(): AbortSignal {
    this.#lost ??= new AbortController();
    if (this.loss !== undefined) this.#lost.abort(this.loss);
    return this.#lost.signal;
  }

  get job(): JobCheck | undefined {
    return this.isFinished ? undefined : this;
  }

  isEndedBy(operation: Operation): boolean {
    return (
      operation.kind === "txn" &&
      operation.success.some(
        (one) => one.kind === "job-claim" && one.action === "finish" && one.token === this.#token,
      )
    );
  }

  noteEnd(outcome: Promise<boolean>): void {
    this.#ending = outcome.then(
      (commits) => {
        this.isFinished ||= commits;
      },
      () => undefined,
    );
  }

  async hasFinished(): Promise<boolean> {
    await this.#ending;
    return this.isFinished;
  }

  /** Resolves when the writes that the handler has not awaited are settled, if there are any. */
  get writesSettled(): Promise<unknown> | undefined {
    return this.#openWrites?.size ? Promise.allSettled(this.#openWrites) : undefined;
  }

  operation(action: JobClaimOperation["action"], error: Uint8Array = NO_ERROR): JobClaimOperation {
    return { kind: "job-claim", queue: this.#queue, token: this.#token, action, error };
  }

  lose(reason: RequestError): void {
    this.loss ??= reason;
    const lost = this.#lost;
    if (lost !== undefined) this.emit(() => lost.abort(this.loss));
  }

  checkTime(): void {
    this.#lease.checkTime();
  }

  noteWrite(_operation: Operation, sent: Promise<unknown>): void {
    this.#openWrites ??= new Set();
    const open = this.#openWrites.add(sent);
    const end = (): void => void open.delete(sent);
    sent.then(end, end);
  }
}
