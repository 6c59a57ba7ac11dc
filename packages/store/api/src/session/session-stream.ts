import {
  type Clock,
  type FeatureLevel,
  HoldfastError,
  type Logger,
  type Millis,
  messageOf,
  type Random,
} from "@holdfast/base";
import {
  decodeBatchHeader,
  describeFailure,
  encodeQueueResult,
  encodeRangeResults,
  encodeResults,
  type OperationLimits,
  type OperationResult,
  type QueueQuery,
  SESSION_ID_BYTES,
  SESSION_WINDOW,
} from "@holdfast/protocol/commands";
import { OverloadedError, type ReplicaApi, ReplicaStoppedError } from "@holdfast/replica";
import { accessOf, isNodeSession } from "@holdfast/state-machine";
import type { ResponseReservation } from "../admission/response-memory-limiter.ts";
import type { ReplicaCalls } from "../call-context.ts";
import { degradationLevel } from "../degradation-level.ts";
import type { ClaimsWait } from "../executor/claim-waiters.ts";
import type { Executor } from "../executor/executor.ts";
import type { BatchRequest, QueriesRequest, Staleness } from "../executor/store-request.ts";
import { type Identity, identityProblem } from "../identity.ts";
import {
  firstKey,
  type RequestClient,
  type RequestDescription,
  type RequestTimes,
} from "../measured-request.ts";
import type { RequestMeter } from "../request-meter.ts";
import { checkedBatch, checkedQueries, renewedLeases } from "./decode-request.ts";
import {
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

export interface SessionDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly replica: ReplicaApi;
  readonly calls: ReplicaCalls;
  readonly executor: Executor;
  readonly logger: Logger;
  readonly operationLimits: OperationLimits;
  readonly limits: SessionLimits;
  /** Optional: without it, requests are not measured. */
  readonly meter?: RequestMeter;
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

const FRESH: Staleness = { ageMs: 0, overdueMs: 0 };

/** A request of which at least one part has no reply yet. */
interface InFlight {
  readonly bytes: number;
  parts: number;
}

/**
 * A session that only renews leases still logs a batch at this interval, in ms. Otherwise the
 * cluster would expire it as idle (decision 29).
 */
const SESSION_REFRESH_MS: Millis = 300_000;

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
  /** These count against no other limit of the stream, and do not delay its end. */
  readonly #waits = new Set<ClaimsWait>();
  /** The client has ended the stream and closed its session. */
  #hasClientEnded = false;
  /** When the latest batch arrived that went through the log. */
  #loggedAt: Millis = Number.NEGATIVE_INFINITY;
  /** The cluster version that the client was told last. */
  #reportedVersion: FeatureLevel = 0;

  constructor(deps: SessionDeps, sink: SessionSink, owner: StreamOwner) {
    this.#deps = deps;
    this.#sink = sink;
    this.#owner = owner;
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
    this.#name = request.sessionId.toHex();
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
    const { replica, calls, random } = this.#deps;
    const status = replica.status();
    this.#reportedVersion = status.membership.clusterVersion;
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
      clusterVersion: this.#reportedVersion,
      seed: random.uint32(),
    });
  }

  /**
   * The client encodes its first writes when its session is open. If the stream is older than the
   * cluster, or than this node's membership, it must know the cluster version by then.
   */
  #reportVersion(): void {
    const { clusterVersion } = this.#deps.replica.status().membership;
    if (clusterVersion !== this.#reportedVersion) this.changed(this.#owner.members());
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
    const inFlight = { parts, bytes };
    this.#parts += parts;
    this.#requests += 1;
    this.#bytes += bytes;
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
    for (const wait of this.#waits) wait.stop();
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

  #write(message: SessionRequest, inFlight: InFlight): void {
    const { executor, operationLimits, encode = encodeResults } = this.#deps;
    const bytes = message.commands;
    try {
      const batch = checkedBatch(bytes, this.#session, operationLimits);
      this.#checkQuorum();
      const context = this.#contextOf(message, message.commandTraces);
      const { caller } = context;
      const mayBypassLog = caller.since - this.#loggedAt < SESSION_REFRESH_MS;
      const renewed = mayBypassLog ? renewedLeases(batch.operations) : undefined;
      const request = { kind: "batch", batch, bytes, renewed } as const;
      const failed = (failure: unknown): void => {
        this.#settleFailed(inFlight, partOfCommands(bytes), failure);
        this.#record(request, caller, [], failure);
      };
      executor.run(request, context).then((results) => {
        const rejection = foreignSessionError(results);
        if (rejection !== undefined) return failed(rejection);
        if (renewed === undefined) this.#loggedAt = caller.since;
        if (results[0]?.kind === "session-open") this.#reportVersion();
        const reply = (encoded: Uint8Array): void => {
          if (this.#state !== "ended") this.#sink.results(batch.firstSequence, encoded);
          this.#settle(inFlight);
          this.#record(request, caller, results);
        };
        const encoding = encode(results);
        return encoding instanceof Promise ? encoding.then(reply) : reply(encoding);
      }, failed);
    } catch (error) {
      this.#settleFailed(inFlight, partOfCommands(bytes), error);
    }
  }

  #read(message: SessionRequest, inFlight: InFlight): void {
    const { readId, serializable } = message;
    const part = { firstSequence: 0, readId };
    try {
      const request = checkedQueries(message.queries, this.#deps.limits);
      if (!serializable) this.#checkQuorum();
      if (request.kind === "queue-query") return this.#readQueue(request, message, inFlight);
      if (!serializable && request.count === 0) return this.#probe(message, inFlight);
      let reservation: ResponseReservation | undefined;
      const context = this.#contextOf(message, message.queryTraces, (kept) => {
        reservation = kept;
      });
      this.#deps.executor.run(request, context).then(
        ({ encoded, staleness }) => {
          if (this.#state === "ended") reservation?.release();
          else this.#sink.readResults(readId, encoded, staleness, reservation);
          this.#settle(inFlight);
          this.#record(request, context.caller, []);
        },
        (failure: unknown) => {
          this.#settleFailed(inFlight, part, failure);
          this.#record(request, context.caller, [], failure);
        },
      );
    } catch (error) {
      this.#settleFailed(inFlight, part, error);
    }
  }

  /** @throws {OverloadedError} */
  #readQueue(query: QueueQuery, message: SessionRequest, inFlight: InFlight): void {
    const { executor, limits } = this.#deps;
    if (query.of === "claims" && this.#waits.size >= limits.workersMax)
      throw new OverloadedError(
        `${limits.workersMax} workers of this client already wait for jobs`,
      );
    let reservation: ResponseReservation | undefined;
    const context = this.#contextOf(message, message.queryTraces, (kept) => {
      reservation = kept;
    });
    const wait = query.of === "claims" ? executor.takeClaims(query, context) : undefined;
    const ended = (isAudited: boolean, failure?: unknown): void => {
      if (wait === undefined) this.#settle(inFlight);
      else this.#waits.delete(wait);
      if (isAudited) this.#owner.audit?.([query], [], failure);
    };
    (wait?.result ?? executor.run(query, context)).then(
      (result) => {
        if (this.#state === "ended") reservation?.release();
        else this.#sink.readResults(message.readId, encodeQueueResult(result), FRESH, reservation);
        // An idle worker has seen nothing.
        ended(result.of !== "claims" || result.jobs.length > 0);
      },
      (failure: unknown) => {
        this.#fail({ firstSequence: 0, readId: message.readId }, failure);
        ended(true, failure);
      },
    );
    if (wait === undefined) return;
    this.#waits.add(wait);
    this.#settle(inFlight);
  }

  /**
   * Responds to a latency probe. It skips admission: a queue would send the clients of a busy
   * leader to followers, which only forward their load.
   */
  #probe({ readId, timeoutMs }: SessionRequest, inFlight: InFlight): void {
    const { replica, calls } = this.#deps;
    replica.barrier({ deadline: calls.deadline(timeoutMs || Number.POSITIVE_INFINITY) }).then(
      () => {
        if (this.#state !== "ended") this.#sink.readResults(readId, encodeRangeResults([]), FRESH);
        this.#settle(inFlight);
      },
      (error: unknown) => this.#settleFailed(inFlight, { firstSequence: 0, readId }, error),
    );
  }

  /** @throws {NoQuorumError} */
  #checkQuorum(): void {
    const { lacksQuorum, notServingReason } = this.#deps.replica.status();
    if (lacksQuorum) throw new NoQuorumError(notServingReason ?? "quorum is unreachable");
  }

  /** The caller has no `interrupt`: a request that has started outlives its stream. */
  #contextOf(
    { timeoutMs, serializable, priority = "normal" }: SessionRequest,
    traces: readonly string[] = [],
    keep?: (reservation: ResponseReservation) => void,
  ) {
    const { clock, limits } = this.#deps;
    const traceParents =
      traces.length > limits.tracesMax ? traces.slice(0, limits.tracesMax) : traces;
    const since = clock.now();
    return {
      timeoutMs: timeoutMs || Number.POSITIVE_INFINITY,
      requireLeader: false,
      serializable,
      identity: this.#owner.identity,
      caller: { client: this.#name, priority, signal: this.#signal, since, traceParents, keep },
    };
  }

  /** Audits and meters a request that has its reply. */
  #record(
    request: BatchRequest | QueriesRequest,
    times: RequestTimes,
    results: readonly OperationResult[],
    failure?: unknown,
  ): void {
    const { audit, client } = this.#owner;
    const isWrite = request.kind === "batch";
    audit?.(isWrite ? request.batch.operations : [request.read], results, failure);
    const count = isWrite ? request.batch.operations.length : request.count;
    const why = failure === undefined ? undefined : messageOf(failure);
    this.#deps.meter?.ended(times, isWrite ? "write" : "read", count, why, () => ({
      ...describeRequest(request, client),
      failure,
    }));
  }

  #settleFailed(inFlight: InFlight, part: Part, failure: unknown): void {
    this.#fail(part, failure);
    // The batch has no readable sequence number for a reply, so the stream must end.
    if (part === WHOLE_STREAM) this.#end();
    this.#settle(inFlight);
  }

  /** Call this when a part of a request has been answered. */
  #settle(inFlight: InFlight): void {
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
    if (this.#state !== "ended") this.#sink.failed({ ...part, ...describe(failure) });
  }

  #end(): void {
    if (this.#state === "ended") return;
    this.disconnected();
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

/**
 * The header may be readable even if the operations are not. Then only this batch is rejected, not
 * the stream.
 */
function partOfCommands(commands: Uint8Array): Part {
  const firstSequence = decodeBatchHeader(commands)?.firstSequence ?? 0;
  return firstSequence === 0 ? WHOLE_STREAM : { firstSequence, readId: 0 };
}

function describeRequest(
  request: BatchRequest | QueriesRequest,
  client: RequestClient,
): RequestDescription {
  if (request.kind === "queries") {
    const { reads } = accessOf(request.read);
    const method = "holdfast.v1.Session/range";
    return { method, client, operations: reads.length, keyOf: (at) => reads[at]?.from };
  }
  const { operations } = request.batch;
  return {
    method: `holdfast.v1.Session/${operations[0]?.kind}`,
    client,
    operations: operations.length,
    keyOf: (at) => operations[at] && firstKey(operations[at]),
  };
}

function describe(failure: unknown) {
  if (failure instanceof HoldfastError) {
    const { code, message, outcome, retryable } = failure;
    return { code, message, outcome, retryable };
  }
  const message = "the request failed unexpectedly; see the node's log";
  return { code: "INTERNAL", message, outcome: "unknown" as const, retryable: false };
}
