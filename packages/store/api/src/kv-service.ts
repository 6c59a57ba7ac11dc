import type { Steps } from "@holdfast/base";
import {
  type CompactOperation,
  compactedRejection,
  type DeleteRangeOperation,
  type Operation,
  type OperationLimits,
  type OperationResult,
  type PutOperation,
  type RangeOutcome,
  type RangeQuery,
  type ReadRejection,
  type RequestRejection,
  type TxnOperation,
  validateOperation,
  validateQuery,
} from "@holdfast/protocol/commands";
import type { ReadPoint, ReplicaApi } from "@holdfast/replica";
import {
  isReadOnlyTxn,
  type ResponseBudget,
  type RowLayout,
  rangeSteps,
  readOnlyTxnSteps,
} from "@holdfast/state-machine";
import type { CallContext, ReadContext, ReplicaCalls } from "./call-context.ts";
import { userInLog } from "./identity.ts";
import { type RangeChunk, rangeChunks } from "./range-stream.ts";
import type { RequestMeter } from "./request-meter.ts";
import { hasTtl, withTime } from "./session/dated-puts.ts";

export interface KvDeps {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly limits: OperationLimits;
  readonly meter?: RequestMeter | undefined;
  /** The layout of the replica's rows. */
  readonly layout: RowLayout;
  /**
   * The maximum size of the result of one read.
   *
   * @default REPLY_BYTES_MAX
   */
  readonly replyBytesMax?: number;
}

export interface CompactContext extends CallContext {
  /** Whether to wait until this node has deleted the compacted history from its disk. */
  readonly physical: boolean;
}

/**
 * Reads and writes keys, on any node. Invalid requests return a rejection. Promises reject with the
 * errors of the replica.
 */
export class KvService {
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #limits: OperationLimits;
  readonly #meter: RequestMeter | undefined;
  readonly #layout: RowLayout;
  readonly #replyBytesMax: number | undefined;

  constructor(deps: KvDeps) {
    this.#replica = deps.replica;
    this.#calls = deps.calls;
    this.#limits = deps.limits;
    this.#meter = deps.meter;
    this.#layout = deps.layout;
    this.#replyBytesMax = deps.replyBytesMax;
  }

  range(query: RangeQuery, context: ReadContext): RequestRejection | Promise<RangeOutcome> {
    return (
      validateQuery(query) ??
      this.#read(context, query, (point, budget) => rangeSteps(query, point, this.#layout, budget))
    );
  }

  /** Reads a range in chunks. A range that is not sorted by key must fit into one chunk. */
  rangeStream(
    query: RangeQuery,
    context: ReadContext,
  ): RequestRejection | AsyncGenerator<RangeChunk | ReadRejection> {
    const deps = { replica: this.#replica, calls: this.#calls, layout: this.#layout };
    return validateQuery(query) ?? rangeChunks(query, context, deps);
  }

  put(operation: PutOperation, context: CallContext): RequestRejection | Promise<OperationResult> {
    return this.#propose(operation, context);
  }

  deleteRange(
    operation: DeleteRangeOperation,
    context: CallContext,
  ): RequestRejection | Promise<OperationResult> {
    return this.#propose(operation, context);
  }

  /** Runs a transaction. One that only reads is not proposed, but run like {@link range}. */
  txn(
    operation: TxnOperation,
    context: ReadContext,
  ): RequestRejection | Promise<OperationResult | ReadRejection> {
    if (!isReadOnlyTxn(operation)) return this.#proposeTxn(operation, context);
    return (
      validateOperation(operation, this.#limits) ??
      this.#read(context, operation, (point, budget) =>
        readOnlyTxnSteps(operation, point, this.#layout, budget),
      )
    );
  }

  /** Whether {@link txn} would accept a transaction. */
  isValid(operation: TxnOperation): boolean {
    return validateOperation(operation, this.#limits) === undefined;
  }

  /** Compacts the history before a revision, on all members. */
  async compact(
    operation: CompactOperation,
    context: CompactContext,
  ): Promise<OperationResult | ReadRejection> {
    // Revisions start at 0, so a negative one counts as compacted.
    if (operation.revision < 0) {
      return compactedRejection(this.#replica.status().compactRevision);
    }
    const collection = this.#calls.withoutLimit(context);
    const user = userInLog(operation, context.identity);
    const result = await this.#replica.propose(operation, { ...this.#calls.call(context), user });
    if (context.physical && result.kind === "compact") {
      await this.#replica.untilCollected(operation.revision, collection);
    }
    return result;
  }

  #read<Answer>(
    context: ReadContext,
    request: RangeQuery | TxnOperation,
    compute: (point: ReadPoint, budget: ResponseBudget) => Steps<Answer>,
  ): Promise<Answer> {
    const calls = this.#calls;
    const { timeoutMs, caller: receiver, serializable } = context;
    const terms = { timeoutMs, bytesMax: this.#replyBytesMax, receiver };
    return calls.answers.read(terms, (budget, leftMs) => {
      const rest = leftMs === timeoutMs ? context : { ...context, timeoutMs: leftMs };
      const call = calls.read(rest, !serializable, request);
      const steps = (point: ReadPoint): Steps<Answer> => {
        // The replica may begin a read again.
        budget.reset();
        return compute(point, budget);
      };
      return calls.admit(context, call, () => calls.readKeys(steps, call));
    });
  }

  #proposeTxn(
    txn: TxnOperation,
    context: CallContext,
  ): RequestRejection | Promise<OperationResult> {
    const rejection = validateOperation(txn, this.#limits);
    if (rejection !== undefined) return rejection;
    const time = hasTtl(txn) ? this.#replica.leases.putTime() : undefined;
    const proposed = this.#calls.propose(time === undefined ? txn : withTime(txn, time), context);
    return proposed.then((result) => {
      this.#meter?.countConflicts([result]);
      return result;
    });
  }

  #propose(
    operation: Operation,
    context: CallContext,
  ): RequestRejection | Promise<OperationResult> {
    return validateOperation(operation, this.#limits) ?? this.#calls.propose(operation, context);
  }
}
