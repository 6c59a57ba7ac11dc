import {
  backoffMs,
  below,
  type Cancel,
  type Clock,
  type EventLoop,
  type Millis,
  type Random,
} from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import { RequestError, withKnownCode } from "../base/request-error.ts";
import type { AddressBook } from "./address-book.ts";
import { HEDGE_MS } from "./address-policy.ts";
import type { AddressRecords } from "./address-records.ts";
import { Attempt, unavailable } from "./attempt.ts";
import type { ClusterIdentity } from "./cluster-identity.ts";
import type { LinkEvents } from "./link-events.ts";
import type { RetryBudget } from "./retry-budget.ts";
import {
  AT_ONCE_MS,
  betterNode,
  type DelayRange,
  FOLLOW_TRANSFER_MS,
  IDLE_WAIT_MS,
  LEAVE_MS,
  LEAVE_RETRY_MS,
  type Move,
  planMove,
  RETURN_HOME_MS,
  TO_LEADER_MS,
} from "./session-moves.ts";
import type {
  FailureReply,
  RequestFrame,
  SessionReply,
  SessionTransport,
  StartedReply,
} from "./session-transport.ts";
import type { SlowNodes } from "./slow-nodes.ts";
import { StreamSwitcher } from "./stream-switcher.ts";

export interface SessionDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly transport: SessionTransport;
  readonly eventLoop: EventLoop;
}

/** A member of the cluster, as the connected node reported it. */
export interface SessionMember {
  readonly address: string;
  /** Its zone in the cluster file, or an empty string. */
  readonly zone: string;
}

/** For a client that has chosen a keyspace. Nodes without a replica forward its requests. */
export interface KeyspaceRoute {
  /**
   * A working node of the right cluster. It leads to the keyspace when all known nodes are gone.
   */
  entry(): string | undefined;
}

interface LinkParts {
  readonly book: AddressBook;
  readonly records: AddressRecords;
  readonly slowNodes: SlowNodes;
  readonly budget: RetryBudget;
  readonly cluster: ClusterIdentity;
  readonly route: KeyspaceRoute | undefined;
}

/**
 * Keeps one stream to one node, and connects to another node when it breaks.
 *
 * - `chooseAddress` picks each node. An attempt on an unproven address is hedged with a proven one.
 * - The first round over all addresses has no backoff. Each later round backs off longer.
 * - A reply, or a stream that lasted {@link STEADY_MS}, resets the backoff.
 * - The home node is the leader, because every other node forwards writes to it. Until a node names
 *   the leader, it is the first node of the client. A client returns to it later.
 * - The link leaves a slow node, even the leader, and does not return before it has recovered.
 * - A node of another cluster gets no request.
 * - If every address rejects with an error that is not retryable, and no reply came in between, all
 *   calls fail, because a retry would fail too.
 */
export class SessionLink {
  readonly #deps: SessionDeps;
  readonly #limits: ClientLimits;
  readonly #events: LinkEvents;
  readonly #book: AddressBook;
  readonly #records: AddressRecords;
  readonly #slowNodes: SlowNodes;
  readonly #budget: RetryBudget;
  readonly #cluster: ClusterIdentity;
  readonly #route: KeyspaceRoute | undefined;
  /** What the node reported last. */
  #members: readonly SessionMember[] = [];
  #attempt: Attempt | undefined;
  #cancelPause: Cancel | undefined;
  #failedAttempts = 0;
  /** The streams that the link has left because of their node, since the last reply. */
  #abandoned = 0;
  /**
   * The leader. If unknown, the first node of this client, or its successor after it left the
   * cluster.
   */
  #home: string;
  /** To the home node, to a node that may have a quorum, or to a proven address. */
  readonly #switcher: StreamSwitcher<Attempt>;
  /** What {@link planMove} returned when the next move was scheduled. */
  #plan: Move = "stay";
  #isClosed = false;
  /** Set while the link makes no attempts, because the keyspace does not exist. */
  #isSuspended = false;
  /** Resolves the promise of {@link endSession}. */
  #sessionEnded: () => void = noop;

  constructor(deps: SessionDeps, limits: ClientLimits, parts: LinkParts, events: LinkEvents) {
    this.#deps = deps;
    this.#limits = limits;
    this.#book = parts.book;
    this.#records = parts.records;
    this.#slowNodes = parts.slowNodes;
    this.#budget = parts.budget;
    this.#cluster = parts.cluster;
    this.#route = parts.route;
    this.#events = events;
    this.#switcher = new StreamSwitcher(deps.clock, parts.records, {
      connect: (address) => this.#connect(address),
      switchTo: (attempt) => this.#switchTo(attempt),
    });
    this.#chooseEntry();
    this.#home = this.#book.current;
  }

  get isReady(): boolean {
    return this.#attempt?.startedAt !== undefined;
  }

  get addresses(): readonly string[] {
    return this.#book.all;
  }

  get members(): readonly SessionMember[] {
    return this.#members;
  }

  /** The address of the connected node. */
  get address(): string | undefined {
    return this.isReady ? this.#attempt?.address : undefined;
  }

  /** What the connected node rejects. */
  get degradationLevel(): number | undefined {
    return this.#attempt?.report?.degradationLevel;
  }

  /** Connects, and reconnects until {@link close}. */
  open(): void {
    this.#attempt = this.#connect(this.#book.current);
    this.#hedge(this.#attempt);
  }

  /** The delay grows, so that a useless node that accepts streams cannot always beat a far one. */
  #hedge({ address }: Attempt): void {
    const delayMs = backoffMs(Math.max(0, this.#abandoned - 1), HEDGE_MS, this.#limits.openMs);
    this.#switcher.hedge(address, () => Math.max(delayMs, this.#pauseMs()));
  }

  /** Call this for each new call: its keyspace may have been created meanwhile. */
  wake(): void {
    if (!this.#isSuspended || this.#isClosed) return;
    this.#isSuspended = false;
    this.#chooseEntry();
    this.open();
  }

  #chooseEntry(): void {
    const entry = this.#route?.entry();
    if (entry === undefined) return;
    this.updateAddresses();
    this.#records.worked(entry);
    this.#book.choose(entry);
  }

  /** Whether an address certainly leads to the user's cluster. An advertised one may not. */
  isTrusted(address: string): boolean {
    return this.#book.isGiven(address) || address === this.#route?.entry();
  }

  #connect(address: string): Attempt {
    const attempt = new Attempt(
      this.#deps,
      { address, openMs: this.#limits.openMs },
      {
        received: (from, reply) => {
          if (from === this.#attempt) this.#received(from, reply);
          else if (from === this.#switcher.candidate) this.#candidateReceived(address, reply);
        },
        failed: (from, why) => {
          this.#records.openBreaker(address);
          if (from === this.#switcher.candidate) this.#candidateFailed(address);
          else this.#lose(from, why, "broken");
        },
      },
    );
    attempt.send(this.#events.startFrame());
    return attempt;
  }

  send(frame: RequestFrame): void {
    this.#attempt?.send(frame);
  }

  /** Closes the stream and connects to the next node. */
  move(why: string): void {
    const attempt = this.#attempt;
    this.#abandoned += 1;
    if (attempt !== undefined) this.#lose(attempt, unavailable(attempt.address, why));
  }

  /** Call this with each result, and the time at which its request was sent. */
  responded(sentAt: Millis, isSerializable: boolean): void {
    const { address } = this;
    if (address !== undefined)
      this.#slowNodes.noteCall(address, this.#deps.clock.now() - sentAt, isSerializable);
  }

  /** Call this when the set of avoided nodes may have changed. */
  reviewNode(): void {
    if (this.isReady && planMove(this.#book.current, this.#home, this.#slowNodes) !== this.#plan)
      this.#scheduleMove(TO_LEADER_MS);
  }

  /** Leaves a node that keeps its connection open but does not reply. */
  stalled(silentMs: Millis): void {
    if (this.#attempt === undefined) return;
    this.#records.openBreaker(this.#attempt.address);
    this.#slowNodes.suspect(this.#attempt.address);
    this.move(`no response for ${silentMs} ms`);
  }

  /**
   * Call this when the node has no quorum. Connects to another node, which may have one, unless
   * every node was tried recently. Until that node accepts the stream, the current one stays in
   * use: it may get its quorum back first.
   */
  withoutQuorum(rejection: RequestError): void {
    const attempt = this.#attempt;
    if (attempt === undefined) return;
    this.#noteUnavailable(attempt.address, rejection);
    const next = this.#book.all.find((address) => !this.#records.isUnavailable(address));
    if (next === undefined || this.#switcher.candidate !== undefined) return;
    this.#switcher.open(next, "escape");
  }

  /** Also reports an outage and the loss of the quorum, if no known node is available. */
  #noteUnavailable(address: string, rejection?: RequestError): void {
    const at = this.#deps.clock.now();
    this.#records.noteFailure(address, { unavailable: { at, noQuorum: rejection } });
    const why = this.#records.noQuorum;
    const isNoneAvailable = this.#book.all.every((one) => this.#records.isUnavailable(one));
    // A round over many silent nodes takes longer than each counts as unavailable.
    if (isNoneAvailable || this.#records.isLast(address)) this.#slowNodes.noteOutage();
    if (isNoneAvailable && why !== undefined) this.#events.noQuorum(why);
  }

  /**
   * Opens a new stream to the same node, for another session. With `endSession` the node ends the
   * old session.
   */
  restart({ endSession }: { readonly endSession: boolean }): void {
    const attempt = this.#attempt;
    if (attempt === undefined || this.#isClosed) return;
    if (endSession && this.isReady) this.#endAndForget(attempt);
    else this.#drop(attempt);
    this.#events.disconnected();
    this.open();
  }

  /** The node closes the stream when it has ended the session. */
  #endAndForget(attempt: Attempt): void {
    this.#switcher.cancel();
    attempt.send({ kind: "end" });
    this.#deps.clock.timer(END_SESSION_MS, () => attempt.close());
    this.#attempt = undefined;
  }

  /** Call this when the node has replied to a request. */
  confirm(): void {
    this.#failedAttempts = 0;
    this.#abandoned = 0;
    this.#records.forgetRejections();
    this.#switchIfIdle();
  }

  close(): void {
    this.#isClosed = true;
    this.#switcher.cancel();
    this.#cancelPause?.();
    if (this.#attempt !== undefined) this.#drop(this.#attempt);
    this.#sessionEnded();
  }

  /**
   * Ends the session on the node, if there is a connection, and closes the link. Resolves when the
   * node has done so, or after `waitMs`.
   */
  endSession(waitMs: Millis): Promise<void> {
    if (!this.isReady) {
      this.close();
      return Promise.resolve();
    }
    this.#isClosed = true;
    this.#switcher.cancel();
    this.#attempt?.send({ kind: "end" });
    return new Promise((resolve) => {
      const cancel = this.#deps.clock.timer(waitMs, () => this.close());
      this.#sessionEnded = () => {
        cancel();
        resolve();
      };
    });
  }

  #received(attempt: Attempt, reply: SessionReply): void {
    if (this.#isClosed) return;
    if (reply.kind === "started") {
      const rejection = this.#cluster.check(attempt.address, reply.clusterId);
      if (rejection === undefined) this.#started(attempt, reply);
      else this.#metOtherCluster(attempt, reply.clusterId, rejection);
    } else if (isStreamFailure(reply) && reply.code !== "SESSION_EXPIRED") {
      this.#rejected(attempt, reply);
    } else {
      this.#events.received(reply);
    }
  }

  #started(attempt: Attempt, reply: StartedReply): void {
    // A keyspace's client leaves its first node immediately, and also one that only forwards to the
    // replicas.
    const isDetour =
      this.#route !== undefined &&
      (this.#members.length === 0 || !reply.endpoints.includes(attempt.address));
    const wasOnLeader = attempt.startedAt !== undefined && attempt.address === this.#home;
    const followMs = wasOnLeader ? FOLLOW_TRANSFER_MS : TO_LEADER_MS;
    const toLeaderMs = isDetour ? AT_ONCE_MS : followMs;
    const hasNewLeader = this.#learn(reply) || isDetour;
    this.#records.worked(attempt.address);
    this.#records.prune();
    // Nodes send `started` again when the members, the leader, the degradation level or the rate
    // limit have changed.
    if (attempt.startedAt !== undefined) {
      this.#events.received(reply);
      // A move off a slow node continues: a restart would only delay it.
      if (hasNewLeader && this.#plan !== "leave") this.#scheduleMove(toLeaderMs);
      else this.reviewNode();
      return;
    }
    attempt.startedAt = this.#deps.clock.now();
    this.#records.started(attempt.address);
    this.#scheduleMove(hasNewLeader ? toLeaderMs : RETURN_HOME_MS);
    this.#events.started(reply);
  }

  /**
   * All other addresses come first, so that one wrong address does not take the client from a
   * cluster that works.
   */
  #metOtherCluster(attempt: Attempt, clusterId: number, rejection: string): void {
    const { address } = attempt;
    const { clusterChanged } = this.#events;
    const mayIntroduce = clusterId !== 0 && !this.isReady && this.isTrusted(address);
    if (clusterChanged !== undefined && mayIntroduce && this.#records.isLast(address)) {
      this.#records.forgetFailures();
      clusterChanged(address, clusterId);
    } else {
      this.#records.openBreaker(address);
      this.#lose(attempt, unavailable(address, rejection));
    }
  }

  /**
   * Makes the addresses of the members known, except those at which another cluster has responded.
   */
  updateAddresses(): void {
    const advertised = this.#members.map(({ address }) => address);
    const entry = this.#route?.entry();
    if (entry !== undefined) advertised.push(entry);
    this.#book.learn(
      advertised,
      (address) => address !== entry && this.#cluster.isDropped(address),
    );
  }

  /** Returns whether the node named another leader than before. */
  #learn({ endpoints, zones, leaderEndpoint, degradedEndpoints = [] }: StartedReply): boolean {
    const reported = endpoints.map((address, at) => ({ address, zone: zones[at] ?? "" }));
    // A node that has not joined a cluster knows no members.
    if (endpoints.length > 0) this.#members = reported;
    this.updateAddresses();
    // Nodes without a replica of the keyspace are no alternative: they only forward.
    const serving = this.#book.all.filter(
      (one) => this.#route === undefined || endpoints.includes(one),
    );
    this.#slowNodes.update(serving, leaderEndpoint, degradedEndpoints);
    if (leaderEndpoint === this.#home || !this.#book.all.includes(leaderEndpoint)) return false;
    this.#home = leaderEndpoint;
    return true;
  }

  #rejected(attempt: Attempt, reply: FailureReply): void {
    const error = new RequestError({
      ...withKnownCode(reply),
      message: `${attempt.address}: ${reply.message}`,
      outcome: "not-applied",
    });
    if (reply.code === "KEYSPACE_NOT_FOUND" && this.#knowsKeyspaces(attempt.address))
      return this.#suspend(
        attempt,
        new RequestError({ ...withKnownCode(reply), outcome: "not-applied" }),
      );
    this.#records.noteFailure(attempt.address, { isRejected: !reply.retryable });
    this.#lose(attempt, error);
    if (this.#records.isRejectedByAll) {
      this.#records.forgetRejections();
      this.#events.rejectedByAll(error);
    }
  }

  /**
   * A node of another cluster lacks the keyspace too, and must not end a session that works
   * elsewhere.
   */
  #knowsKeyspaces(address: string): boolean {
    return (
      this.isReady ||
      (this.isTrusted(address) && (this.#cluster.id === 0 || this.#records.isLast(address)))
    );
  }

  #suspend(attempt: Attempt, why: RequestError): void {
    this.#drop(attempt);
    this.#isSuspended = true;
    this.#members = [];
    this.#failedAttempts = 0;
    this.#records.forgetFailures();
    this.#book.forget();
    this.#events.disconnected();
    this.#events.keyspaceMissing(why);
  }

  #lose(attempt: Attempt, why: RequestError, how?: "broken"): void {
    if (this.#attempt !== attempt) return;
    if (this.#isClosed) return this.close();
    const { startedAt } = attempt;
    const failure = startedAt === undefined ? { error: why, hasNotStarted: true } : { error: why };
    this.#records.noteFailure(attempt.address, failure);
    if (startedAt !== undefined && this.#deps.clock.now() - startedAt >= STEADY_MS)
      this.#failedAttempts = 0;
    this.#drop(attempt);
    // A proxy may end a stream that has worked, and accept the next one.
    const mayRetry = how === "broken" && startedAt !== undefined && this.#failedAttempts === 0;
    if (this.#failedAttempts === 0) this.#book.startRound();
    if (!mayRetry) this.#book.noteTried();
    this.updateAddresses();
    // After a full round of failures, a slow node is better than none.
    const mayChoose = this.#failedAttempts < this.#book.size;
    this.#book.advance({
      isAvoided: (address) =>
        (this.#records.breaker(address) === "open" && !(mayRetry && address === attempt.address)) ||
        (mayChoose && this.#slowNodes.isAvoided(address)),
      reachabilityOf: (address) => this.#records.reachability(address),
    });
    this.#failedAttempts += 1;
    this.#events.disconnected();
    this.#cancelPause = this.#deps.clock.timer(this.#pauseMs(), () => {
      this.#cancelPause = undefined;
      this.open();
    });
    if (startedAt === undefined) this.#noteUnavailable(attempt.address);
  }

  /** The delay is random, so that the clients of a failed node do not all return at once. */
  #scheduleMove(returnMs: DelayRange, leaveMs: DelayRange = LEAVE_MS): void {
    this.#switcher.cancel();
    const { current, all } = this.#book;
    if (!all.includes(this.#home)) this.#home = current;
    this.#plan = planMove(this.#book.current, this.#home, this.#slowNodes);
    if (this.#plan === "stay") return;
    const { min, max } = this.#plan === "leave" ? leaveMs : returnMs;
    const delayMs = min + below(this.#deps.random, max - min);
    const isUnavailable = (address: string) => this.#records.isUnavailable(address);
    const choose = (): string =>
      this.#plan === "leave"
        ? betterNode(this.#slowNodes, this.#home, isUnavailable, this.#deps.random)
        : this.#home;
    this.#switcher.handOverAfter(delayMs, choose);
  }

  #candidateReceived(address: string, reply: SessionReply): void {
    if (reply.kind !== "started" || this.#cluster.check(address, reply.clusterId) !== undefined)
      return this.#candidateFailed(address);
    // Nodes with different views must not send the client back and forth.
    if (this.#switcher.purpose === "handover" && reply.degradedEndpoints?.includes(address))
      return this.#scheduleMove(RETURN_HOME_MS, LEAVE_RETRY_MS);
    this.#switcher.accepted(IDLE_WAIT_MS);
    this.#switchIfIdle();
  }

  #candidateFailed(address: string): void {
    if (this.isReady) this.#scheduleMove(RETURN_HOME_MS, LEAVE_RETRY_MS);
    else if (this.#attempt !== undefined) this.#hedge(this.#attempt);
    this.#noteUnavailable(address);
  }

  /** A handover waits for the outstanding replies, so that no request is sent twice. */
  #switchIfIdle(): void {
    if (this.#switcher.state === "handing-over" && this.#events.isIdle()) this.#switcher.complete();
  }

  /** The requests in flight are sent again on the new stream. */
  #switchTo(attempt: Attempt): void {
    if (this.#attempt !== undefined) this.#drop(this.#attempt);
    this.#events.disconnected();
    this.#book.choose(attempt.address);
    this.#attempt = attempt;
    if (attempt.report !== undefined) this.#received(attempt, attempt.report);
  }

  #drop(attempt: Attempt): void {
    this.#switcher.cancel();
    attempt.close();
    this.#attempt = undefined;
  }

  #pauseMs(): number {
    const rounds = Math.floor(this.#failedAttempts / this.#book.size);
    return rounds === 0 ? 0 : this.#budget.pauseMs(rounds);
  }
}

/** How long the client waits for a node to end a session, in ms. */
export const END_SESSION_MS = 1000;

/** A stream that lasted this long counts as a success. */
const STEADY_MS = 5000;

function isStreamFailure(reply: SessionReply): reply is FailureReply {
  return reply.kind === "failure" && reply.firstSequence === 0 && reply.readId === 0;
}

function noop(): void {
  // Nothing to cancel or to resolve yet.
}
