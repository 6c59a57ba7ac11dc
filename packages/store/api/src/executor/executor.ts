import type { Millis, Steps } from "@holdfast/base";
import {
  type ClaimsQuery,
  type CompactOperation,
  compactedRejection,
  encodeRangeResultsSteps,
  type Operation,
  type OperationLimits,
  type OperationResult,
  operationBytes,
  type QueueQuery,
  type QueueQueryResult,
  type RangeOperation,
  type RangeOutcome,
  type RangeQuery,
  type ReadRejection,
  type RequestRejection,
  type TxnOperation,
  validateOperation,
  validateQuery,
} from "@holdfast/protocol/commands";
import { isUrgent, type ReadPoint, type ReplicaApi, type ReplicaCall } from "@holdfast/replica";
import {
  isReadOnlyTxn,
  pointReadsSteps,
  queueQuerySteps,
  type Read,
  ResponseBudget,
  type RowLayout,
  rangeSteps,
  readOnlyTxnSteps,
} from "@holdfast/state-machine";
import type { RequestConstraints } from "../admission/fair-queue.ts";
import type { CallContext, ReadContext, ReplicaCalls } from "../call-context.ts";
import { stepOf } from "../forwarding/forwarded-requests.ts";
import { userInLog } from "../identity.ts";
import { type RangeChunk, rangeChunks } from "../range-stream.ts";
import type { RequestMeter } from "../request-meter.ts";
import { CLAIMS_WAIT_MS, type ClaimsWait, ClaimWaiters } from "./claim-waiters.ts";
import { hasTtl, withTime } from "./dated-puts.ts";
import { sessionBatchOf } from "./session-batch.ts";
import type {
  BatchRequest,
  QueriesRequest,
  QueryResults,
  RenewalRequest,
  ResultOf,
  Staleness,
  StoreRequest,
} from "./store-request.ts";

interface ExecutorDeps {
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly limits: OperationLimits;
  readonly meter?: RequestMeter | undefined;
  /** The layout of the replica's rows. */
  readonly layout: RowLayout;
  /** The result size limit for ranges and transactions. Default: REPLY_BYTES_MAX. */
  readonly replyBytesMax?: number;
}

/** Reads are linearizable by default. */
type Context = CallContext & Partial<ReadContext>;
type ReadRequest =
  RangeOperation | Parameters<typeof readOnlyTxnSteps>[0] | QueriesRequest | QueueQuery;

const KEY_WRITES: ReadonlySet<Operation["kind"]> = new Set(["put", "delete-range", "txn"]);
const EMPTY_WRITE: Operation = { kind: "txn", compares: [], success: [], failure: [] };

/**
 * Runs the requests of all protocols (decision 90): it validates a request, reserves memory for its
 * response, waits for its turn in its lane, and gives it to the replica or to a peer.
 */
export class Executor {
  readonly #deps: ExecutorDeps;
  readonly #claims: ClaimWaiters;

  constructor(deps: ExecutorDeps) {
    this.#deps = deps;
    this.#claims = new ClaimWaiters(deps.replica, deps.calls.clock);
  }

  /**
   * Runs a request on the local replica. An invalid one returns a rejection at once. Promises
   * reject with the errors of admission and of the replica.
   *
   * @throws NoLeaderError if a put with a TTL needs a time that this node does not know yet
   */
  run<Request extends StoreRequest>(request: Request, context: Context): ResultOf<Request["kind"]>;
  run(request: StoreRequest, context: Context): RequestRejection | Promise<unknown> {
    switch (request.kind) {
      case "batch":
        return this.#submit(request, context);
      case "queries":
        return this.#read(request, request.read, context);
      case "queue-query":
        return this.#read(request, request, context);
      case "range":
        return validateQuery(request.query) ?? this.#read(request, request.query, context);
      case "renewal":
        return this.#renew(request.id, context);
      case "compact":
        return this.#compact(request, context);
      case "catch-up":
        return this.#catchUp(context);
      case "empty-write":
        return this.#propose(EMPTY_WRITE, context);
      default:
        return (
          this.rejectionOf(request) ??
          (request.kind === "txn" && isReadOnlyTxn(request)
            ? this.#read(request, request, context)
            : this.#propose(request, context))
        );
    }
  }

  /**
   * Like {@link run}, for a step of a long-running call. A peer runs it while the local replica
   * cannot serve promptly (decision 86).
   */
  step(request: RenewalRequest, context: CallContext): Promise<number>;
  step(request: TxnOperation, context: CallContext): Promise<Awaited<ResultOf<"txn">>>;
  step(request: RenewalRequest | TxnOperation, context: CallContext): Promise<unknown> {
    const { calls } = this.#deps;
    const { forwarder, floor, clock } = calls;
    const step = stepOf(request, context, floor, async () => this.run(request, context));
    if (request.kind === "renewal" || isReadOnlyTxn(request)) return forwarder.idempotent(step);
    return forwarder.atMostOnce(step, calls.deadline(context.timeoutMs) - clock.now());
  }

  /** Waits until a worker has new claims, and reads their jobs. It holds no slot meanwhile. */
  takeClaims(
    query: ClaimsQuery,
    context: CallContext,
    waitMs: Millis = CLAIMS_WAIT_MS,
  ): ClaimsWait {
    return this.#claims.wait(query.lease, Math.min(waitMs, CLAIMS_WAIT_MS), (serializable) => {
      const read = this.#read(query, query, { ...context, serializable });
      return read as Promise<QueueQueryResult<"claims">>;
    });
  }

  /** Reads queues from the applied state for the node itself, which needs no permission. */
  inspect(query: QueueQuery, timeoutMs: Millis): Promise<QueueQueryResult> {
    const { replica, calls } = this.#deps;
    const call = { deadline: calls.deadline(timeoutMs), linearizable: false, request: undefined };
    const steps = (point: ReadPoint) => this.#steps(query, point, new ResponseBudget(), true);
    return replica.read(steps, call) as Promise<QueueQueryResult>;
  }

  /** Reads a range in chunks. A range that is not sorted by key must fit into one chunk. */
  stream(
    query: RangeQuery,
    context: ReadContext,
  ): RequestRejection | AsyncGenerator<RangeChunk | ReadRejection> {
    return validateQuery(query) ?? rangeChunks(query, context, this.#deps);
  }

  /** Returns why {@link run} would reject an operation at once. */
  rejectionOf(operation: Operation): RequestRejection | undefined {
    return validateOperation(operation, this.#deps.limits);
  }

  /** Calls `work` when it is the client's turn (decision 22). The node itself does not wait. */
  #admit<Result>(
    { caller }: CallContext,
    terms: RequestConstraints & { readonly isUrgent?: boolean | undefined },
    work: () => Promise<Result>,
  ): Promise<Result> {
    if (caller === undefined) return work();
    const { admission } = this.#deps.calls;
    return (terms.isUrgent ? admission.urgent : admission).run(caller, terms, work);
  }

  /** Proposes an operation in the node's own session. */
  #propose(given: Operation, context: CallContext): Promise<OperationResult> {
    const { replica, calls, meter } = this.#deps;
    const time = hasTtl(given) ? replica.leases.putTime() : undefined;
    const operation = time === undefined ? given : withTime(given, time);
    const call = calls.call(context);
    // Other operations promise an effect on this node, which its revision floor does not cover.
    if (KEY_WRITES.has(given.kind) && given !== EMPTY_WRITE) call.relayed = calls.floor.raise;
    const terms = {
      deadline: call.deadline,
      bytes: operationBytes(operation),
      isUrgent: isUrgent(operation, replica.leases),
    };
    const proposed = this.#admit(context, terms, () => replica.propose(operation, call));
    if (operation.kind !== "txn") return proposed;
    return proposed.then((result) => {
      meter?.countConflicts([result]);
      return result;
    });
  }

  /** Proposes a batch in the client's session. */
  #submit(request: BatchRequest, context: CallContext): Promise<readonly OperationResult[]> {
    const { replica, calls, meter } = this.#deps;
    const { renewed } = request;
    const batch = sessionBatchOf(request, context.identity, replica);
    const call = calls.call(context);
    const { bytes, count, isUrgent } = batch;
    const terms = { deadline: call.deadline, bytes: bytes.length, operations: count, isUrgent };
    const submit = () => replica.submit(batch, call);
    const work = renewed ? async () => (await this.#renewAll(renewed, call)) ?? submit() : submit;
    const submitted = this.#admit(context, terms, work);
    if (!request.batch.operations.some(isTxn)) return submitted;
    return submitted.then((results) => {
      meter?.countConflicts(results);
      return results;
    });
  }

  /** Waits for response memory outside of admission, so a read may be admitted twice. */
  #read(request: ReadRequest, read: Read, context: Context): Promise<unknown> {
    const { calls, replyBytesMax } = this.#deps;
    const { timeoutMs, caller: receiver, serializable = false } = context;
    const queries = request.kind === "queries" ? request : undefined;
    const { bytes = 0, count = 1, answerBytesMax: bytesMax = replyBytesMax } = queries ?? {};
    return calls.answers.read({ timeoutMs, bytesMax, receiver }, (budget, leftMs) => {
      const rest = leftMs === timeoutMs ? context : { ...context, timeoutMs: leftMs };
      const call = calls.read(rest, !serializable, read);
      const terms = { deadline: call.deadline, bytes, operations: Math.max(1, count) };
      const steps = (point: ReadPoint) => this.#steps(request, point, budget, serializable);
      return this.#admit(context, terms, () => calls.readKeys(steps, call));
    });
  }

  #steps(
    request: ReadRequest,
    point: ReadPoint,
    budget: ResponseBudget,
    serializable: boolean,
  ): Steps<unknown> {
    const { replica, layout } = this.#deps;
    // The replica may begin a read again.
    budget.reset();
    if (request.kind === "range") return rangeSteps(request.query, point, layout, budget);
    if (request.kind === "txn") return readOnlyTxnSteps(request, point, layout, budget);
    if (request.kind === "queue-query") {
      const nowMs = (): number =>
        (replica.clusterClock?.latest() ?? 0) + replica.leases.ttlOffsetMs();
      return queueQuerySteps(request, { layout, budget, nowMs });
    }
    const status = serializable ? replica.status() : undefined;
    const ageMs = status ? knownAge(status.stateAgeMs + status.stateSuspendedMs) : 0;
    const staleness = { ageMs, overdueMs: serializable ? 0 : replica.leases.overdueMs() };
    return queriesSteps(request, point, { layout, budget, staleness });
  }

  /** Renewals of many users share an operation, which has no user. So this checks each user. */
  async #renew(id: bigint, context: CallContext): Promise<number> {
    const { replica, calls } = this.#deps;
    const call = calls.call(context);
    await calls.checkPermission({ kind: "lease-renew", ids: [id] }, call);
    return replica.leases.renew(id, call);
  }

  /** Resolves with `undefined` if a permission is missing: the log reports that per operation. */
  async #renewAll(
    ids: readonly bigint[],
    call: ReplicaCall,
  ): Promise<readonly OperationResult[] | undefined> {
    const { replica, calls } = this.#deps;
    try {
      await calls.checkPermission({ kind: "lease-renew", ids }, call);
    } catch {
      return undefined;
    }
    const ttls = await Promise.all(ids.map((id) => replica.leases.renew(id, call)));
    const { revision } = replica.status();
    return ttls.map((ttl) => ({ kind: "lease-renew", revision, ttls: [ttl] }));
  }

  /** Compacts the history before a revision, on all members. It needs no admission. */
  async #compact(
    { revision, physical }: CompactOperation & { readonly physical?: boolean },
    context: CallContext,
  ): Promise<OperationResult | ReadRejection> {
    const { replica, calls } = this.#deps;
    // Revisions start at 0, so a negative one counts as compacted.
    if (revision < 0) return compactedRejection(replica.status().compactRevision);
    const operation = { kind: "compact", revision } as const;
    const collection = calls.withoutLimit(context);
    const user = userInLog(operation, context.identity);
    const result = await replica.propose(operation, { ...calls.call(context), user });
    if (physical && result.kind === "compact") await replica.untilCollected(revision, collection);
    return result;
  }

  #catchUp(context: CallContext): Promise<boolean> {
    const { replica, calls } = this.#deps;
    const call = { ...calls.call(context), requireLeader: true };
    return this.#admit(context, { deadline: call.deadline, bytes: 0 }, () =>
      replica.barrier(call).then(
        () => true,
        () => false,
      ),
    );
  }
}

function knownAge(ageMs: Millis): Millis {
  return Number.isFinite(ageMs) ? Math.max(1, Math.ceil(ageMs)) : 0;
}

function isTxn({ kind }: Operation): boolean {
  return kind === "txn";
}

/** @throws {import("@holdfast/state-machine").ResponseTooLargeError} */
function* queriesSteps(
  { read }: QueriesRequest,
  point: ReadPoint,
  {
    layout,
    budget,
    staleness,
  }: { layout: RowLayout; budget: ResponseBudget; staleness: Staleness },
): Steps<QueryResults> {
  if ("kind" in read)
    return { encoded: yield* pointReadsSteps(read.keys, point, layout, budget), staleness };
  const outcomes: RangeOutcome[] = [];
  for (const query of read) outcomes.push(yield* rangeSteps(query, point, layout, budget));
  return { encoded: yield* encodeRangeResultsSteps(outcomes), staleness };
}
