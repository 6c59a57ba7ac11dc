import type {
  JobAddOperation,
  JobClaimOperation,
  OperationResult,
} from "@holdfast/protocol/commands";
import { invalidArgument } from "../base/request-error.ts";
import { resultError } from "../calls/operation-response.ts";

/** The jobs that a transaction function adds, and the one that it finishes. */
export class PendingJobs {
  /** Set for the function of `job.finish`. */
  finish: JobClaimOperation | undefined;
  /** A schema may be asynchronous. */
  readonly #encoding: Promise<JobAddOperation>[] = [];
  #added: readonly JobAddOperation[] = [];
  #result: OperationResult | undefined;

  get isEmpty(): boolean {
    return !this.hasNewJobs && this.finish === undefined;
  }

  get hasNewJobs(): boolean {
    return this.#encoding.length > 0;
  }

  /** Returns a function that tells after the commit whether the job was new. */
  add(operation: Promise<JobAddOperation>): () => boolean {
    // The function may fail before `encode` awaits this.
    operation.catch(() => undefined);
    const position = this.#encoding.push(operation) - 1;
    return () => this.#isNew(position);
  }

  /** Call this before {@link operations} if there are new jobs. */
  async encode(): Promise<void> {
    this.#added = await Promise.all(this.#encoding);
  }

  operations(): readonly (JobAddOperation | JobClaimOperation)[] {
    return this.finish === undefined ? this.#added : [this.finish, ...this.#added];
  }

  committed(result: OperationResult): void {
    this.#result = result;
  }

  #isNew(position: number): boolean {
    const result = this.#result;
    if (result === undefined)
      throw invalidArgument(
        "isNew is unknown before the commit; return the result of add from the function, and read it afterwards",
      );
    const added =
      result.kind === "txn" ? result.responses.filter((one) => one.kind === "job-add") : [];
    const own = added[position];
    if (own === undefined) throw resultError(result, "job-add");
    return own.isNew;
  }
}
