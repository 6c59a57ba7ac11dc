import { HoldfastError, type Millis } from "@holdfast/base";
import type { KeyValueHistory } from "./key-value-history.ts";
import type { KeyValueInput, KeyValueOutput } from "./models/key-value-operation.ts";

/** Limit for one history. Checking that many takes several hundred megabytes of memory. */
export const HISTORY_OPERATIONS_MAX = 500_000;

export interface HistoryRecorderOptions {
  /**
   * The clock that all clients share. It must never go back, because the history depends on the
   * order of the times.
   */
  now(): Millis;
  /** @default 500000 */
  readonly operationsMax?: number | undefined;
}

export interface OperationCall {
  /**
   * A client has one operation at a time. After an unknown outcome it must continue with a new
   * name.
   */
  readonly client: string;
  readonly input: KeyValueInput;
}

type RecordedOperation = KeyValueHistory[number];

/**
 * Records the calls of clients and their results for the checker. Record only linearizable reads,
 * not serializable ones.
 */
export class HistoryRecorder {
  readonly #now: () => Millis;
  readonly #operationsMax: number;
  readonly #ended: RecordedOperation[] = [];
  readonly #inFlight = new Set<Pick<RecordedOperation, "client" | "input" | "called">>();
  #answered = 0;
  #rejected = 0;

  constructor({ now, operationsMax = HISTORY_OPERATIONS_MAX }: HistoryRecorderOptions) {
    this.#now = now;
    this.#operationsMax = operationsMax;
  }

  /** The number of operations with a result. */
  get answered(): number {
    return this.#answered;
  }

  /**
   * The number of failed operations that are not in the history: all failed reads, and the writes
   * that were certainly not applied.
   */
  get rejected(): number {
    return this.#rejected;
  }

  /** All operations except the rejected ones. Those without `returned` have an unknown outcome. */
  get history(): KeyValueHistory {
    return [...this.#ended, ...this.#inFlight];
  }

  /**
   * Makes a call and records it with its result, converted by `toOutput`.
   *
   * @throws the error of the call, or an Error before the call if the history is full
   */
  async record<Answer>(
    asked: OperationCall,
    call: () => Promise<Answer>,
    toOutput: (response: Answer) => KeyValueOutput,
  ): Promise<Answer> {
    const operation = this.begin(asked);
    try {
      const response = await call();
      operation.answered(toOutput(response));
      return response;
    } catch (error) {
      operation.failed(error);
      throw error;
    }
  }

  /**
   * Records the start of a call. Report its end to the returned object.
   *
   * @throws Error if the history is full
   */
  begin({ client, input }: OperationCall): PendingOperation {
    if (this.#ended.length + this.#inFlight.size >= this.#operationsMax) {
      throw new Error(
        `the history is full: it has ${this.#operationsMax} operations; make fewer calls or raise operationsMax`,
      );
    }
    const operation = { client, input, called: this.#now() };
    this.#inFlight.add(operation);
    const end = (outcome: Pick<RecordedOperation, "returned" | "output"> | undefined): void => {
      if (!this.#inFlight.delete(operation)) return;
      if (outcome === undefined) this.#rejected += 1;
      else this.#ended.push({ ...operation, ...outcome });
      if (outcome?.output !== undefined) this.#answered += 1;
    };
    return {
      answered: (output) => end({ returned: this.#now(), output }),
      failed: (failure) => end(this.#endOf(input, failure)),
    };
  }

  /** `undefined` if the operation was not applied or is a read. */
  #endOf(input: KeyValueInput, failure: unknown): Pick<RecordedOperation, "returned"> | undefined {
    const outcome = failure instanceof HoldfastError ? failure.outcome : "unknown";
    if (input.kind === "get" || outcome === "not-applied") return undefined;
    return outcome === "applied" ? { returned: this.#now() } : {};
  }
}

/** Receives the end of a recorded operation. */
export interface PendingOperation {
  answered(output: KeyValueOutput): void;
  /** The failure's `outcome` tells whether the operation was applied. */
  failed(failure: unknown): void;
}
