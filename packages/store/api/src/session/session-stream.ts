import {
  type Clock,
  equalBytes,
  HoldfastError,
  type Logger,
  messageOf,
  toHex,
} from "@holdfast/base";
import {
  BATCH_ARRAYS_MAX,
  type CommandBatch,
  decodeBatch,
  decodeBatchHeader,
  describeFailure,
  encodeBatch,
  encodeRangeResults,
  encodeResults,
  type Operation,
  type OperationLimits,
  type OperationResult,
  SESSION_ID_BYTES,
  SESSION_WINDOW,
  type UserName,
  validateBatch,
} from "@holdfast/protocol/commands";
import {
  areUrgent,
  type ReplicaApi,
  ReplicaStoppedError,
  type SessionBatch,
} from "@holdfast/replica";
import {
  accessOf,
  isNodeSession,
  needsNoUser,
  type Read,
  type ResponseBudget,
  type RowLayout,
} from "@holdfast/state-machine";
import type { Caller } from "../admission/admission.ts";
import type { ResponseReservation } from "../admission/response-memory-limiter.ts";
import type { ReplicaCalls } from "../call-context.ts";
import { degradationLevel } from "../degradation-level.ts";
import { type Identity, identityProblem, userInLog } from "../identity.ts";
import {
  firstKey,
  type RequestClient,
  type RequestDescription,
  type RequestTimes,
} from "../measured-request.ts";
import type { RequestMeter } from "../request-meter.ts";
import { hasTtl, withTime } from "./dated-puts.ts";
import {
  invalidBatchError,
  NoQuorumError,
  type RequestAudit,
  SESSION_PROTOCOL,
  type SessionLimits,
  type SessionMembers,
  SessionRejectedError,
  type SessionRequest,
  type SessionSink,
  type SessionStartRequest,
} from "./session-messages.ts";
import { prepareQueries } from "./session-queries.ts";
import { SessionRenewals } from "./session-renewals.ts";

export interface SessionDeps {
  readonly clock: Clock;
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly logger: Logger;
  readonly operationLimits: OperationLimits;
  readonly limits: SessionLimits;
  readonly layout: RowLayout;
  /** Optional: without it, requests are not measured. */
  readonly meter?: Pick<RequestMeter, "ended" | "countConflicts">;
  /**
   * Encodes the results of a batch. Returns a promise if that takes several event-loop iterations.
   *
   * @default encodeResults, in one step
   */
  readonly encode?:
    | ((results: readonly OperationResult[]) => Uint8Array | Promise<Uint8Array>)
    | undefined;
}

interface StreamOwner {
  /** The client's user while authentication is on. */
  readonly identity: Identity | undefined;
  readonly audit: RequestAudit | undefined;
  readonly client: RequestClient;
  members(): SessionMembers;
  /** Called when the client has closed its session. */
  closed(session: Uint8Array): void;
  ended(stream: SessionStream): void;
}

/** Names the commands or the queries to which a failure belongs. */
interface Part {
  readonly firstSequence: number;
  readonly readId: number;
}

const WHOLE_STREAM: Part = { firstSequence: 0, readId: 0 };

/** The sequence number of the operation that opens a session. */
const OPENING_SEQUENCE = 1;

/**
 * The server side of one stream of holdfast.v1.Session (docs/reference/formats/sessions.md).
 *
 * A request may contain commands and queries. Each of the two parts gets one reply, in any order.
 * If too many requests are in flight, the stream is not read. Only this node takes part in the
 * start of a stream. The session is replicated: the client opens it with its first batch.
 */
export class SessionStream {
  readonly #deps: SessionDeps;
  readonly #sink: SessionSink;
  readonly #owner: StreamOwner;
  readonly #renewals: SessionRenewals;
  #state: "waiting" | "open" | "draining" | "ended" = "waiting";
  #session: Uint8Array = new Uint8Array(0);
  #name = "";
  /** Aborted when the stream has ended. */
  readonly #signal = { aborted: false };
  /** The number of request parts that have no reply yet. */
  #parts = 0;
  #requests = 0;
  #bytes = 0;
  #paused = false;
  /** The client has ended the stream and closed its session. */
  #hasClientEnded = false;

  constructor(deps: SessionDeps, sink: SessionSink, owner: StreamOwner) {
    this.#deps = deps;
    this.#sink = sink;
    this.#owner = owner;
    this.#renewals = new SessionRenewals(deps, owner.identity);
  }

  /** Handles the first message of the client. */
  start(request: SessionStartRequest): void {
    const violation = this.#violationOf(request);
    if (violation !== undefined) {
      this.#reject(violation);
      return;
    }
    const { role, notServingReason = "it has stopped" } = this.#deps.replica.status();
    if (role === "stopped") {
      this.#fail(WHOLE_STREAM, new ReplicaStoppedError(notServingReason, "not-applied"));
      this.#end();
      return;
    }
    this.#session = request.sessionId;
    this.#name = toHex(request.sessionId);
    this.#state = "open";
    this.#sendStarted(this.#owner.members());
  }

  /**
   * Sends the members and the degradation level again. The client needs the other nodes when this
   * one stops.
   */
  changed(members: SessionMembers): void {
    if (this.#state === "open") this.#sendStarted(members);
  }

  #sendStarted(members: SessionMembers): void {
    const { replica, calls } = this.#deps;
    const status = replica.status();
    this.#sink.started({
      protocol: SESSION_PROTOCOL,
      clusterId: status.clusterId ?? 0,
      memberId: status.memberId ?? 0,
      window: SESSION_WINDOW,
      inFlightMax: calls.admission.inFlightMax,
      inFlightBytesMax: this.#deps.limits.bytesMax,
      requestBytesMax: this.#deps.operationLimits.requestBytesMax,
      ...members,
      degradationLevel: degradationLevel(status, calls.admission),
    });
  }

  /**
   * Handles one message. It contains all commands and queries of one event-loop iteration of the
   * client.
   */
  request(request: SessionRequest): void {
    if (this.#state === "draining" || this.#state === "ended") return;
    if (this.#state !== "open") {
      this.#reject("a stream must begin with a start message");
      return;
    }
    if (identityProblem(this.#deps.replica.auth, this.#owner.identity) !== undefined) {
      // The client opens another stream, for which it has to log in again.
      this.#end();
      return;
    }
    const parts = (request.commands.length > 0 ? 1 : 0) + (request.queries.length > 0 ? 1 : 0);
    if (parts === 0) return;
    const bytes = request.commands.length + request.queries.length;
    const inFlight = new RequestInFlight(parts, bytes);
    this.#parts += parts;
    this.#requests += 1;
    this.#bytes += inFlight.bytes;
    this.#updateFlow();
    if (request.commands.length > 0) this.#write(request, inFlight);
    if (request.queries.length > 0) this.#read(request, inFlight);
  }

  /** Call this when the client ends the stream and closes its session. */
  clientEnded(): void {
    if (this.#state === "ended" || this.#hasClientEnded) return;
    this.#hasClientEnded = true;
    if (this.#session.length > 0) this.#owner.closed(this.#session);
    this.drain();
  }

  /** Accepts no more requests, and ends after the last outstanding reply. */
  drain(): void {
    if (this.#state === "ended") return;
    this.#state = "draining";
    if (this.#parts === 0) this.#end();
  }

  /** Call this when the connection to the client is closed. */
  disconnected(): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#signal.aborted = true;
    this.#owner.ended(this);
  }

  #violationOf(request: SessionStartRequest): string | undefined {
    if (this.#state !== "waiting") return "the stream has already been started";
    if (request.protocol !== SESSION_PROTOCOL) {
      return `protocol mismatch (server ${SESSION_PROTOCOL}, client ${request.protocol}): install the SDK version that matches the server`;
    }
    if (request.sessionId.length !== SESSION_ID_BYTES) {
      return `a session id must be ${SESSION_ID_BYTES} bytes`;
    }
    if (isNodeSession(request.sessionId))
      return "this session id is reserved for nodes: use random bytes";
    return undefined;
  }

  #write(request: SessionRequest, inFlight: RequestInFlight): void {
    // The header may be readable even if the operations are not. Then only this batch is rejected,
    // not the stream.
    const firstSequence = decodeBatchHeader(request.commands)?.firstSequence ?? 0;
    const part = firstSequence === 0 ? WHOLE_STREAM : { firstSequence, readId: 0 };
    try {
      const batch = decodeBatch(request.commands, { arraysMax: BATCH_ARRAYS_MAX });
      this.#check(batch);
      this.#checkQuorum();
      const count = batch.operations.length;
      const opens = firstSequence === OPENING_SEQUENCE;
      const user = this.#owner.identity?.name;
      const complete = (): Uint8Array => this.#completed(batch, user, request.commands);
      const bytes = opens ? this.#fencedOpening(batch, user) : complete();
      const audited = this.#owner.audit?.(batch.operations);
      const caller = this.#callerOf(request, request.commandTraces);
      const describeBatch = describerOf(batch, request.commands, this.#owner.client);
      const ended = (why: string | undefined): void =>
        this.#deps.meter?.ended(caller, "write", count, why, describeBatch);
      const { encode = encodeResults } = this.#deps;
      const failed = (failure: unknown): void => {
        this.#settleFailed(inFlight, part, failure);
        audited?.([], failure);
        ended(messageOf(failure));
      };
      const { leases } = this.#deps.replica;
      const proposed = {
        bytes,
        redate: batch.operations.some(hasTtl) ? complete : undefined,
        session: this.#session,
        firstSequence,
        count,
        user,
        isUrgent: areUrgent(batch.operations, leases),
      };
      const renewed = this.#renewals.leasesOf(batch.operations);
      this.#propose(proposed, renewed, request, caller).then(async (results) => {
        const rejection = foreignSessionError(results);
        if (rejection !== undefined) return failed(rejection);
        if (renewed === undefined) this.#renewals.logged();
        this.#deps.meter?.countConflicts(results);
        const encoding = encode(results);
        const encoded = encoding instanceof Promise ? await encoding : encoding;
        if (this.#canReply()) this.#sink.results(firstSequence, encoded);
        this.#settle(inFlight);
        audited?.(results);
        ended(undefined);
      }, failed);
    } catch (error) {
      this.#settleFailed(inFlight, part, error);
    }
  }

  /** Adds users and times. Without authentication, the bytes of most batches stay as they are. */
  #completed(batch: CommandBatch, user: UserName | undefined, bytes: Uint8Array): Uint8Array {
    const { identity } = this.#owner;
    const { replica } = this.#deps;
    const time = batch.operations.some(hasTtl) ? replica.leases.putTime() : undefined;
    const isDated = time !== undefined;
    if (identity === undefined && !isDated && !batch.operations.some(needsNoUser)) return bytes;
    const operations = batch.operations.map((operation) => ({
      ...(isDated ? withTime(operation, time) : operation),
      user: userInLog(operation, identity),
    }));
    return encodeBatch({ ...batch, user, operations });
  }

  /** Adds the applied index, so that a late copy cannot reopen an ended session (decision 18). */
  #fencedOpening(batch: CommandBatch, user: UserName | undefined): Uint8Array {
    const { applied: appliedIndex } = this.#deps.replica.status();
    return encodeBatch({ ...batch, user, operations: [{ kind: "session-open", appliedIndex }] });
  }

  /** @throws {SessionRejectedError} if the batch may not be proposed on this stream. */
  #check(batch: CommandBatch): void {
    if (batch.firstSequence === 0) {
      throw new SessionRejectedError(
        "SESSION_PROTOCOL",
        "session sequence numbers must start at 1",
      );
    }
    if (!equalBytes(batch.session, this.#session)) {
      throw new SessionRejectedError(
        "SESSION_MISMATCH",
        "the batch belongs to a different session than the stream",
      );
    }
    if (batch.user !== undefined || batch.operations.some(({ user }) => user !== undefined)) {
      throw new SessionRejectedError("INVALID_REQUEST", "only a node may set the user");
    }
    const rejection = validateBatch(batch, this.#deps.operationLimits);
    if (rejection !== undefined) {
      throw invalidBatchError(rejection, this.#deps.operationLimits);
    }
    const opens = batch.operations[0]?.kind === "session-open";
    if (opens !== (batch.firstSequence === OPENING_SEQUENCE)) {
      throw new SessionRejectedError(
        "INVALID_REQUEST",
        "sequence 1 must open the session, and no other sequence may",
      );
    }
  }

  /** @throws {NoQuorumError} */
  #checkQuorum(): void {
    const { lacksQuorum, notServingReason } = this.#deps.replica.status();
    if (lacksQuorum) throw new NoQuorumError(notServingReason ?? "quorum is unreachable");
  }

  #read(request: SessionRequest, inFlight: RequestInFlight): void {
    const part = { firstSequence: 0, readId: request.readId };
    const { limits, layout, replica, calls } = this.#deps;
    try {
      const { read, answer } = prepareQueries(request.queries, layout, limits);
      if (!request.serializable) this.#checkQuorum();
      if (!request.serializable && countOf(read) === 0) return this.#probe(request, inFlight);
      const caller = this.#callerOf(request, request.queryTraces);
      const audited = this.#owner.audit?.([read]);
      let ageMs = 0;
      const ended = (why: string | undefined): void =>
        this.#deps.meter?.ended(caller, "read", countOf(read), why, () =>
          describeRead(read, this.#owner.client),
        );
      let reservation: ResponseReservation | undefined;
      const keep = (kept: ResponseReservation): void => {
        reservation = kept;
      };
      const terms = {
        timeoutMs: request.timeoutMs || Number.POSITIVE_INFINITY,
        bytesMax: limits.answerBytesMax,
        receiver: { signal: this.#signal, keep },
      };
      const attempt = (budget: ResponseBudget, timeoutMs: number): Promise<Uint8Array> => {
        const context = { timeoutMs, requireLeader: false, identity: this.#owner.identity };
        const call = { ...calls.read(context, !request.serializable, read), progress: caller };
        const size = {
          deadline: call.deadline,
          bytes: request.queries.length,
          operations: Math.max(1, countOf(read)),
        };
        return calls.admission.run(caller, size, () =>
          calls.readKeys((point) => {
            if (request.serializable) ageMs = knownAge(replica.status().stateAgeMs);
            // The replica may begin a read again.
            budget.reset();
            return answer(point, budget);
          }, call),
        );
      };
      calls.answers.read(terms, attempt).then(
        (responses) => {
          if (this.#canReply())
            this.#sink.readResults(request.readId, responses, ageMs, reservation);
          else reservation?.release();
          this.#settle(inFlight);
          audited?.([]);
          ended(undefined);
        },
        (failure: unknown) => {
          this.#settleFailed(inFlight, part, failure);
          audited?.([], failure);
          ended(messageOf(failure));
        },
      );
    } catch (error) {
      this.#settleFailed(inFlight, part, error);
    }
  }

  /**
   * Responds to a latency probe. It skips admission: a queue would send the clients of a busy
   * leader to followers, which only forward their load.
   */
  #probe({ readId, timeoutMs }: SessionRequest, inFlight: RequestInFlight): void {
    const { replica, calls } = this.#deps;
    replica.barrier({ deadline: calls.deadline(timeoutMs || Number.POSITIVE_INFINITY) }).then(
      () => {
        if (this.#canReply()) this.#sink.readResults(readId, encodeRangeResults([]), 0);
        this.#settle(inFlight);
      },
      (error: unknown) => this.#settleFailed(inFlight, { firstSequence: 0, readId }, error),
    );
  }

  #callerOf(
    { priority = "normal" }: SessionRequest,
    traces: readonly string[] = [],
  ): RequestCaller {
    const { clock, limits } = this.#deps;
    const traceParents =
      traces.length > limits.tracesMax ? traces.slice(0, limits.tracesMax) : traces;
    const since = clock.now();
    return { client: this.#name, priority, signal: this.#signal, since, traceParents };
  }

  #propose(
    batch: SessionBatch,
    renewed: readonly bigint[] | undefined,
    { timeoutMs }: SessionRequest,
    caller: RequestCaller,
  ) {
    const { replica, calls } = this.#deps;
    const deadline = calls.deadline(timeoutMs || Number.POSITIVE_INFINITY);
    const call = { deadline, progress: caller };
    const terms = { deadline, bytes: batch.bytes.length, operations: batch.count };
    const lane = batch.isUrgent ? calls.admission.urgent : calls.admission;
    const submit = () => replica.submit(batch, call);
    if (renewed === undefined) return lane.run(caller, terms, submit);
    return lane.run(
      caller,
      terms,
      async () => (await this.#renewals.renew(renewed, call)) ?? submit(),
    );
  }

  #settleFailed(inFlight: RequestInFlight, part: Part, failure: unknown): void {
    this.#fail(part, failure);
    // The batch has no readable sequence number for a reply, so the stream must end.
    if (part === WHOLE_STREAM) this.#end();
    this.#settle(inFlight);
  }

  /** Call this when a part of a request has been answered. */
  #settle(inFlight: RequestInFlight): void {
    this.#parts -= 1;
    inFlight.parts -= 1;
    if (inFlight.parts === 0) {
      this.#requests -= 1;
      this.#bytes -= inFlight.bytes;
      this.#updateFlow();
    }
    if (this.#state === "draining" && this.#parts === 0) this.#end();
  }

  #reject(message: string): void {
    this.#fail(WHOLE_STREAM, new SessionRejectedError("SESSION_PROTOCOL", message));
    this.#end();
  }

  #fail(part: Part, failure: unknown): void {
    if (!(failure instanceof HoldfastError)) {
      this.#deps.logger.error({ failure }, "a session request failed unexpectedly");
    }
    if (!this.#canReply()) return;
    this.#sink.failed({ ...part, ...describe(failure) });
  }

  #canReply(): boolean {
    return this.#state !== "ended";
  }

  #end(): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#signal.aborted = true;
    this.#owner.ended(this);
    this.#sink.ended(this.#hasClientEnded);
  }

  #updateFlow(): void {
    const { requestsMax, bytesMax } = this.#deps.limits;
    const full = this.#requests >= requestsMax || this.#bytes >= bytesMax;
    if (full === this.#paused || this.#state === "ended") return;
    this.#paused = full;
    if (full) this.#sink.pause();
    else this.#sink.resume();
  }
}

/** Rejects the batch as a whole, because such results say nothing about earlier copies of it. */
function foreignSessionError(
  results: readonly OperationResult[],
): SessionRejectedError | undefined {
  const first = results[0];
  if (first?.kind !== "failed" || first.failure.reason !== "foreign-session") return undefined;
  return new SessionRejectedError("PERMISSION_DENIED", describeFailure(first.failure).message);
}

/** In whole ms, at least 1; 0 if unknown. */
function knownAge(ageMs: number): number {
  return Number.isFinite(ageMs) ? Math.max(1, Math.ceil(ageMs)) : 0;
}

/** A request of which at least one part has no reply yet. */
class RequestInFlight {
  readonly bytes: number;
  parts: number;

  constructor(parts: number, bytes: number) {
    this.parts = parts;
    this.bytes = bytes;
  }
}

/** The client of one part of a request, with the times of that part. */
type RequestCaller = RequestTimes &
  Pick<Caller, "client" | "priority" | "admittedAt"> & {
    readonly signal: { readonly aborted: boolean };
  };

/**
 * The result does not keep the decoded batch in memory. It decodes it again, unless a large
 * transaction could make that slow.
 */
function describerOf(
  batch: CommandBatch,
  commands: Uint8Array,
  client: RequestClient,
): () => RequestDescription {
  const method = `holdfast.v1.Session/${batch.operations[0]?.kind}`;
  const count = batch.operations.length;
  const keys = batch.operations.some(isTxn) ? batch.operations.map(firstKey) : undefined;
  return () => {
    if (keys !== undefined) return { method, client, operations: count, keyOf: (at) => keys[at] };
    const { operations } = decodeBatch(commands);
    return {
      method,
      client,
      operations: count,
      keyOf: (at) => operations[at] && firstKey(operations[at]),
    };
  };
}

function isTxn({ kind }: Operation): boolean {
  return kind === "txn";
}

function describeRead(read: Read, client: RequestClient): RequestDescription {
  const { reads } = accessOf(read);
  const method = "holdfast.v1.Session/range";
  return { method, client, operations: reads.length, keyOf: (at) => reads[at]?.from };
}

/** The number of queries in a read. */
function countOf(read: Read): number {
  if ("kind" in read) return read.kind === "keys" ? read.keys.length : 1;
  return "key" in read ? 1 : read.length;
}

function describe(failure: unknown) {
  if (failure instanceof HoldfastError) {
    const { code, message, outcome, retryable } = failure;
    return { code, message, outcome, retryable };
  }
  const message = "the request failed unexpectedly; see the node's log";
  return { code: "INTERNAL", message, outcome: "unknown" as const, retryable: false };
}
