import {
  decodeQueueResult,
  decodeRangeResults,
  decodeResults,
  isReadRejection,
  type OperationResult,
  type QueueQueryResult,
  type RangeOutcome,
} from "@holdfast/protocol/commands";
import { continuousOf, emptyBytes, type Revision } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import {
  detailsOf,
  malformedResponseError,
  noQueuesError,
  RequestError,
  type RequestErrorDetails,
  readRejectedError,
  sessionExpiredError,
  withKnownCode,
  withRemedy,
} from "../base/request-error.ts";
import { highestPriority, latestDeadline } from "../calls/call.ts";
import { failureError } from "../calls/operation-response.ts";
import { permissionDenied, rangesOfOperation, rangesOfQuery } from "../calls/permission-denied.ts";
import type { ReadCall, ReadGroup, ReadQueue } from "./read-queue.ts";
import type { RetryBudget } from "./retry-budget.ts";
import { RetryTimer } from "./retry-timer.ts";
import type { SessionDeps, SessionLink } from "./session-link.ts";
import type {
  FailureReply,
  ReadResultsReply,
  ResultsReply,
  SessionReply,
  StartedReply,
} from "./session-transport.ts";
import { StallDetector } from "./stall-detector.ts";
import type { WriteBatch, WriteCall, WriteWindow } from "./write-window.ts";

interface DispatcherDeps {
  readonly budget: RetryBudget;
  readonly link: SessionLink;
  readonly writes: WriteWindow;
  readonly reads: ReadQueue;
  /** Called when a node has served a request that needs a quorum. */
  readonly quorumResponded: () => void;
}

/**
 * The minimum timeout of the request that opens a session, in ms. Later writes may need the session
 * too.
 */
const OPENING_MS_MIN = 1000;

/** Rejection codes that concern only the node that sent them. */
const ONLY_THIS_NODE: ReadonlySet<string> = new Set(["NO_LEADER", "STOPPED", "WRONG_CLUSTER"]);

/** The client sends this many reads immediately, not at the end of the event-loop iteration. */
const READS_AT_ONCE = 512;

/**
 * After a lost stream, the next one starts with this many bytes in flight, and adds half of what
 * the node has answered. A proxy may reset a stream at 1 MiB, so sending the whole window again
 * would never get a reply.
 */
const RESTART_BYTES = 256 * 1024;

/**
 * The spans that one batch or group of queries names for the node. Further calls have only the span
 * of the client.
 */
const TRACES_MAX = 64;
const NO_TRACES: readonly string[] = [];
const NO_CALLS: readonly (WriteCall | ReadCall)[] = [];

/**
 * Sends the queued calls, retries what was lost or rejected, and settles the calls with the
 * replies.
 *
 * 1. A batch that may have been applied is retried only as the same bytes, so that the cluster
 *    recognises the copy.
 * 2. A write moves to a new session only if the old one has certainly not applied it (decision 29).
 */
export class RequestDispatcher {
  readonly #deps: SessionDeps;
  readonly #limits: ClientLimits;
  readonly #link: SessionLink;
  readonly #writes: WriteWindow;
  readonly #reads: ReadQueue;
  readonly #quorumResponded: () => void;
  readonly #stall: StallDetector;
  readonly #retry: RetryTimer;
  #lastRejection: RequestError | undefined;
  #latestRevision: Revision = 0;
  /** When the cluster last applied a batch of this session. */
  #sessionUsedAt = 0;
  /** See {@link RESTART_BYTES}. */
  #allowedBytes = Number.POSITIVE_INFINITY;
  /** Whether requests wait for room to be sent again. */
  #hasBacklog = false;
  #isSendScheduled = false;
  #isStopped = false;

  constructor(deps: SessionDeps, limits: ClientLimits, session: DispatcherDeps) {
    this.#deps = deps;
    this.#limits = limits;
    this.#link = session.link;
    this.#writes = session.writes;
    this.#reads = session.reads;
    this.#quorumResponded = session.quorumResponded;
    this.#stall = new StallDetector(deps.clock, limits.stallMs, {
      awaitsReply: () => this.awaitsReply,
      writeBytes: () => this.#writes.inFlightBytes,
      firstDeadline: () => this.#firstDeadline(),
      nodeCount: () => this.#link.addresses.length,
      stalled: (ms) => this.#link.stalled(ms),
    });
    this.#retry = new RetryTimer(deps.clock, session.budget, () => {
      this.#resend();
      this.#send();
    });
  }

  /**
   * Why a node last rejected a request that the client retries; `undefined` once a node has sent
   * results.
   */
  get lastRejection(): RequestError | undefined {
    return this.#lastRejection;
  }

  /** The latest revision in any result. */
  get latestRevision(): Revision {
    return this.#latestRevision;
  }

  /** Whether a request was sent and the node has not replied. */
  get awaitsReply(): boolean {
    for (const batch of this.#writes.batches()) if (batch.awaitsReply) return true;
    for (const group of this.#reads.groups()) if (group.expectsReply) return true;
    return false;
  }

  /**
   * Sends at the end of this event-loop iteration, so that its calls share one message. Many reads
   * are sent earlier, so that the node serves them while the application makes further calls.
   */
  scheduleSend(): void {
    if (!this.#link.isReady) return;
    if (this.#reads.waitingCount >= READS_AT_ONCE && this.#hasRoom(0)) {
      const group = this.#reads.take("linearizable");
      if (group !== undefined) this.#sendFrame(undefined, group);
    }
    if (this.#isSendScheduled) return;
    this.#isSendScheduled = true;
    this.#deps.eventLoop.defer(() => {
      this.#isSendScheduled = false;
      this.#send();
    });
  }

  /** Call this when a node has accepted the stream. */
  started(reply: StartedReply): void {
    this.#adoptLimits(reply);
    this.#resend();
    this.#send();
  }

  /** Call this when the stream is lost, and with it the requests without a reply. */
  disconnected(): void {
    this.#stall.stop();
    this.#retry.stop();
    this.#allowedBytes = RESTART_BYTES;
    for (const batch of this.#writes.batches()) {
      batch.isUncertain ||= batch.awaitsReply;
      batch.awaitsReply = false;
    }
    for (const group of this.#reads.groups()) group.awaitsReply = false;
    this.#writes.dropIdleOpening();
  }

  received(reply: SessionReply): void {
    if (reply.kind === "started") {
      this.#adoptLimits(reply);
      // Writes may have waited for this cluster version.
      return this.#send();
    }
    this.#stall.received();
    switch (reply.kind) {
      case "results":
        this.#settleWrites(reply);
        break;
      case "read-results":
        this.#settleReads(reply);
        break;
      case "failure":
        this.#rejected(reply);
        break;
    }
  }

  /** Starts a new session in another cluster. The caller has ended all writes. */
  clusterChanged(): void {
    this.#latestRevision = 0;
    this.#lastRejection = undefined;
    this.#sessionExpired();
  }

  stop(): void {
    this.#isStopped = true;
    this.#stall.stop();
    this.#retry.stop();
  }

  #firstDeadline(): number {
    let first = Number.POSITIVE_INFINITY;
    const groups = [...this.#reads.groups()].filter((group) => !group.isLongPoll);
    for (const { calls } of [...this.#writes.batches(), ...groups]) {
      for (const { settled, deadline } of calls) if (!settled) first = Math.min(first, deadline);
    }
    return first;
  }

  #adoptLimits(reply: StartedReply): void {
    this.#writes.allow(reply);
    this.#reads.inFlightMax = reply.inFlightMax || Number.POSITIVE_INFINITY;
  }

  #send(): void {
    if (this.#isStopped || !this.#link.isReady) return;
    if (this.#needsNewSession()) this.#renewSession();
    else this.#sendQueued();
  }

  #sendQueued(): void {
    if (this.#hasBacklog) this.#resend();
    while (this.#writes.hasWaiting || this.#reads.waitingCount > 0) {
      const hasRoom = !this.#hasBacklog && this.#hasRoom(0);
      const batch = this.#writes.take(hasRoom ? "any" : "urgent");
      const group = hasRoom ? this.#reads.take("linearizable") : undefined;
      if (batch === undefined && group === undefined) break;
      this.#sendTogether(batch, group);
    }
    if (this.#reads.waitingCount > 0) this.#sendOtherReads();
  }

  #sendOtherReads(): void {
    for (const group of this.#reads.takeQueueReads()) this.#sendFrame(undefined, group);
    while (this.#reads.waitingCount > 0 && this.#hasRoom(0)) {
      const group = this.#reads.take("serializable");
      if (group === undefined) break;
      this.#sendFrame(undefined, group);
    }
  }

  /** Uses one frame if both fit into it. */
  #sendTogether(batch: WriteBatch | undefined, group: ReadGroup | undefined): void {
    if (!batch || !group || batch.bytes.length + group.bytes.length <= this.#limits.batchBytesMax)
      return this.#sendFrame(batch, group);
    this.#sendFrame(batch, undefined);
    this.#sendFrame(undefined, group);
  }

  /** Retries the requests in flight that no node is working on. */
  #resend(): void {
    if (!this.#link.isReady) return;
    this.#hasBacklog = false;
    this.#writes.requeueTooNew();
    for (const batch of this.#writes.batches()) {
      if (this.#mayResend(batch)) this.#sendFrame(batch, undefined);
    }
    for (const group of this.#reads.groups()) {
      if (this.#mayResend(group)) this.#sendFrame(undefined, group);
    }
  }

  #mayResend({ awaitsReply, bytes }: WriteBatch | ReadGroup): boolean {
    if (awaitsReply) return false;
    // A small write must not overtake an earlier large one.
    this.#hasBacklog ||= !this.#hasRoom(bytes.length);
    return !this.#hasBacklog;
  }

  #hasRoom(bytes: number): boolean {
    if (this.#allowedBytes >= this.#limits.inFlightBytesMax) return true;
    let sent = 0;
    for (const batch of this.#writes.batches()) if (batch.awaitsReply) sent += batch.bytes.length;
    for (const group of this.#reads.groups()) if (group.expectsReply) sent += group.bytes.length;
    return sent === 0 || sent + bytes <= this.#allowedBytes;
  }

  #sendFrame(batch: WriteBatch | undefined, group: ReadGroup | undefined): void {
    const calls = callsOf(batch, group);
    if (batch?.isOpening === true) this.#writes.openingSent();
    const now = this.#deps.clock.now();
    if (batch !== undefined) {
      batch.awaitsReply = true;
      batch.sentAt = now;
    }
    if (group !== undefined) {
      group.awaitsReply = true;
      group.sentAt = now;
      if (group.serializable) group.agesFrom = continuousOf(this.#deps.clock).now();
    }
    this.#link.send({
      kind: "request",
      commands: batch?.bytes ?? emptyBytes(),
      readId: group?.readId ?? 0,
      queries: group?.bytes ?? emptyBytes(),
      timeoutMs: Math.max(1, Math.ceil(latestDeadline(calls) - now), this.#openingMs(batch)),
      serializable: group?.serializable ?? false,
      // All queued writes wait for the session to open.
      priority: highestPriority(batch?.isOpening === true ? this.#writes.calls() : calls),
      commandTraces: tracesOf(batch),
      queryTraces: tracesOf(group),
    });
    if (group?.isLongPoll !== true) this.#stall.sent();
  }

  /**
   * The timeout for opening a session: until the last queued write gives up. 0 for other batches.
   */
  #openingMs(batch: WriteBatch | undefined): number {
    if (batch?.isOpening !== true) return 0;
    const waitMs = this.#writes.latestDeadline - this.#deps.clock.now();
    return Math.max(OPENING_MS_MIN, Math.ceil(waitMs));
  }

  #settleWrites(reply: ResultsReply): void {
    const batch = this.#writes.find(reply.firstSequence);
    if (batch === undefined) return;
    const results = decodeExactly(() => decodeResults(reply.results), batch.operations);
    if (results instanceof RequestError) {
      this.#failBatch(batch, results);
      this.#sendMore();
      return;
    }
    this.#sessionUsedAt = continuousOf(this.#deps.clock).now();
    this.#allowedBytes += batch.bytes.length / 2;
    this.#link.responded(batch.sentAt, false);
    this.#quorumResponded();
    if (batch.isOpening) {
      this.#settleOpening(batch, results[0]);
      return;
    }
    this.#writes.remove(batch);
    if (!isRejectedWhole(batch, results[0])) return this.#settleCalls(batch, results);
    this.#writes.retire(batch.calls);
    this.#resultsReceived();
  }

  #settleCalls(batch: WriteBatch, results: readonly OperationResult[]): void {
    let isExpired = false;
    let needsUser = false;
    let position = 0;
    for (const result of results) {
      const call = batch.calls[position++];
      const reason = result.kind === "failed" ? result.failure.reason : undefined;
      if (reason === "session-expired") {
        isExpired = true;
        call?.fail(sessionExpiredError("unknown"));
      } else if (reason === "sequence-forgotten") {
        // This process has not acknowledged the batch, so a copy of it has.
        this.#writes.retire([]);
        call?.fail(sessionExpiredError("unknown"));
      } else if (reason === "user-missing" && call !== undefined) {
        needsUser = true;
        this.#writes.requeue(call);
      } else this.#answerWrite(call, result);
    }
    if (isExpired) this.#sessionExpired();
    // The client logs in for the next stream.
    else if (needsUser) this.#link.move("authentication was enabled after the stream was opened");
    else this.#resultsReceived();
  }

  #answerWrite(call: WriteCall | undefined, result: OperationResult): void {
    this.#saw(result);
    if (result.kind === "failed" && result.failure.reason === "permission-denied")
      call?.fail(permissionDenied(this.#deps.transport.userName, rangesOfOperation(call.request)));
    else call?.answer(result);
  }

  #settleOpening(opening: WriteBatch, result: OperationResult | undefined): void {
    if (result?.kind === "session-open") this.#writes.opened(opening);
    else if (result?.kind === "failed" && result.failure.reason === "session-expired") {
      // The opening reached a node that was far behind. The session has no writes yet, so a new one
      // can replace it.
      this.#writes.remove(opening);
      return this.#renewSession();
    } else if (result?.kind === "failed") this.#failBatch(opening, failureError(result.failure));
    else
      this.#failBatch(
        opening,
        malformedResponseError("an unexpected result when opening a session", result),
      );
    this.#resultsReceived();
  }

  #settleReads(reply: ReadResultsReply): void {
    const group = this.#reads.find(reply.readId);
    if (group === undefined) return;
    const decode = (): readonly (RangeOutcome | QueueQueryResult)[] =>
      group.queueQuery ? [decodeQueueResult(reply.results)] : decodeRangeResults(reply.results);
    const results = decodeExactly(decode, group.calls.length);
    if (results instanceof RequestError) {
      this.#failGroup(group, detailsOf(results));
      this.#sendMore();
      return;
    }
    this.#reads.remove(group);
    this.#allowedBytes += group.bytes.length / 2;
    if (!group.isLongPoll) this.#link.responded(group.sentAt, group.serializable);
    if (!group.serializable) this.#quorumResponded();
    // The node may have read its state at any time since the request was sent.
    const stateAgeMs =
      reply.ageMs === 0
        ? undefined
        : reply.ageMs + Math.ceil(continuousOf(this.#deps.clock).now() - group.agesFrom);
    const { overdueMs } = reply;
    const isCurrent = stateAgeMs === undefined && overdueMs === 0;
    let position = 0;
    for (const result of results) {
      const call = group.calls[position++];
      if ("of" in result) call?.answer(result);
      else if (isReadRejection(result)) call?.fail(readRejectedError(result));
      else {
        this.#saw(result);
        call?.answer(isCurrent ? result : { ...result, stateAgeMs, overdueMs });
      }
    }
    this.#resultsReceived();
  }

  #saw({ revision }: { readonly revision: Revision }): void {
    if (revision > this.#latestRevision) this.#latestRevision = revision;
  }

  #resultsReceived(): void {
    this.#lastRejection = undefined;
    this.#retry.succeeded();
    this.#link.confirm();
    this.#sendMore();
  }

  /** A settled request may have made room in the windows. */
  #sendMore(): void {
    if (this.#hasBacklog || this.#writes.hasWaiting || this.#reads.waitingCount > 0)
      this.scheduleSend();
  }

  #rejected(reply: FailureReply): void {
    if (reply.code === "SESSION_EXPIRED") {
      this.#sessionExpired();
      return;
    }
    const batch = reply.firstSequence === 0 ? undefined : this.#writes.find(reply.firstSequence);
    const group = reply.readId === 0 ? undefined : this.#reads.find(reply.readId);
    if (batch !== undefined) this.#batchRejected(batch, reply);
    if (group !== undefined) this.#groupRejected(group, reply);
    if (batch === undefined && group === undefined) return;
    if (!reply.retryable) {
      this.#sendMore();
      return;
    }
    this.#repeatLater([...(batch?.calls ?? []), ...(group?.calls ?? [])], reply);
  }

  #repeatLater(calls: readonly (ReadCall | WriteCall)[], reply: FailureReply): void {
    this.#lastRejection = new RequestError(withKnownCode(reply));
    for (const call of calls) call.rejection = this.#lastRejection;
    if (reply.code === "NO_QUORUM") {
      this.#link.withoutQuorum(this.#lastRejection);
      this.#retry.schedule();
      return;
    }
    if (ONLY_THIS_NODE.has(reply.code) && this.#link.addresses.length > 1)
      this.#link.move(reply.message);
    else this.#retry.schedule();
  }

  #batchRejected(batch: WriteBatch, reply: FailureReply): void {
    batch.awaitsReply = false;
    if (reply.code === "PERMISSION_DENIED") {
      // The client's token or certificate now names another user, who needs a session of its own.
      if (batch.isOpening || !batch.isUncertain) this.#writes.split(batch);
      this.#sessionExpired();
      return;
    }
    const mayConcernOneOperation = !reply.retryable || reply.code === "CLUSTER_VERSION";
    if (
      mayConcernOneOperation &&
      batch.calls.length > 1 &&
      reply.outcome === "not-applied" &&
      !batch.isUncertain
    ) {
      this.#writes.split(batch);
      return;
    }
    if (reply.retryable) {
      batch.isUncertain ||= reply.outcome !== "not-applied";
      this.#writes.dropIdleOpening();
      return;
    }
    const isKnown = reply.outcome === "applied" || !batch.isUncertain;
    this.#failBatch(
      batch,
      new RequestError({ ...withKnownCode(reply), outcome: isKnown ? reply.outcome : "unknown" }),
    );
  }

  #groupRejected(group: ReadGroup, reply: FailureReply): void {
    group.awaitsReply = false;
    if (reply.retryable) return;
    if (group.calls.length === 1) {
      const isTooNew =
        group.queueQuery && reply.code === "MALFORMED" && !this.#writes.hasSeventhLevel;
      this.#failGroup(group, isTooNew ? detailsOf(noQueuesError()) : withKnownCode(reply));
      return;
    }
    for (const single of this.#reads.split(group)) this.#sendFrame(undefined, single);
  }

  /**
   * Fails the calls of a batch. If it is the session's opening, fails the queued writes, which were
   * never sent.
   */
  #failBatch(batch: WriteBatch, error: RequestError): void {
    if (batch.isOpening) {
      const notApplied = new RequestError({ ...detailsOf(error), outcome: "not-applied" });
      failAll(this.#writes.rejected(batch), notApplied);
      return;
    }
    this.#writes.remove(batch);
    failAll(batch.calls, error);
  }

  #failGroup(group: ReadGroup, details: RequestErrorDetails): void {
    this.#reads.remove(group);
    if (details.code === "PERMISSION_DENIED") {
      for (const call of group.calls)
        call.fail(permissionDenied(this.#deps.transport.userName, rangesOfQuery(call.request)));
      return;
    }
    const message = withRemedy(details.code, details.message);
    failAll(group.calls, new RequestError({ ...details, message, outcome: "not-applied" }));
  }

  #sessionExpired(): void {
    for (const batch of [...this.#writes.batches()]) {
      this.#failBatch(batch, sessionExpiredError("unknown"));
    }
    this.#renewSession();
  }

  /**
   * True if the session is retired, or if the cluster may have expired it because it was idle for
   * too long. The next write would fail in this session, but not in a new one.
   */
  #needsNewSession(): boolean {
    const { hasWaiting, isRetired, isOpen, batchCount } = this.#writes;
    if (!hasWaiting || batchCount > 0) return false;
    if (isRetired) return true;
    const idleMs = continuousOf(this.#deps.clock).now() - this.#sessionUsedAt;
    return isOpen && idleMs > this.#limits.sessionIdleMs;
  }

  #renewSession(): void {
    const endSession = this.#writes.mayEndSession;
    this.#writes.renew();
    this.#link.restart({ endSession });
  }
}

/** Whether a result shows that the session has applied nothing of a batch, and never will. */
function isRejectedWhole(batch: WriteBatch, first: OperationResult | undefined): boolean {
  if (first?.kind !== "failed") return false;
  const { reason } = first.failure;
  if (reason === "sequence-reused") return true;
  // These two say nothing about earlier copies. For a batch with a nonce, the node has checked that
  // it made none itself.
  const isLost = reason === "session-expired" || reason === "sequence-forgotten";
  return isLost && batch.hasNonce && !batch.isUncertain;
}

/**
 * Decodes results; returns an error if the bytes are malformed or the number of results is not
 * `expected`.
 */
function decodeExactly<Result>(
  decode: () => readonly Result[],
  expected: number,
): readonly Result[] | RequestError {
  try {
    const results = decode();
    if (results.length === expected) return results;
    return malformedResponseError(`${results.length} results instead of ${expected}`, undefined);
  } catch (cause) {
    return malformedResponseError("results that cannot be decoded", cause);
  }
}

function callsOf(
  batch: WriteBatch | undefined,
  group: ReadGroup | undefined,
): readonly (WriteCall | ReadCall)[] {
  if (batch === undefined || group === undefined) return batch?.calls ?? group?.calls ?? [];
  return [...batch.calls, ...group.calls];
}

/** Returns the first {@link TRACES_MAX} spans of calls. Most calls have none. */
function tracesOf(sent: WriteBatch | ReadGroup | undefined): readonly string[] {
  let traces = NO_TRACES;
  for (const { terms } of sent?.calls ?? NO_CALLS) {
    if (terms.traceParent === undefined) continue;
    traces = [...traces, terms.traceParent];
    if (traces.length === TRACES_MAX) break;
  }
  return traces;
}

function failAll(calls: readonly (WriteCall | ReadCall)[], error: RequestError): void {
  for (const call of calls) call.fail(error);
}
