import {
  type Clock,
  type EventLoop,
  type FeatureLevel,
  messageOf,
  NEWEST_LEVEL,
} from "@holdfast/base";
import {
  declaredQueries,
  decodeBatch,
  decodeQueries,
  encodeRangeResults,
  encodeResults,
  pointQuery,
} from "@holdfast/protocol/commands";
import type {
  FailureReply,
  RequestFrame,
  SessionFrame,
  SessionReply,
  SessionStream,
  SessionStreamHandlers,
  SessionTransport,
} from "../src/core/connection/session-transport.ts";
import { MemoryMachine } from "./memory-machine.ts";

/** How a node handles requests. */
export type NodeBehavior =
  /** Applies them and replies. */
  | { readonly kind: "healthy" }
  /** Reads from a state to which nothing was applied. */
  | { readonly kind: "lagging" }
  /** Applies them without a reply. */
  | { readonly kind: "silent" }
  /** Has no quorum: serves only serializable reads. */
  | { readonly kind: "without-quorum" }
  /** Cannot decode batches: rejects the whole stream after each. */
  | { readonly kind: "cannot-decode" }
  /** Does nothing, like a paused process. */
  | { readonly kind: "paused" }
  /** Rejects each message, as if it could not accept the stream. */
  | { readonly kind: "rejects-streams"; readonly code: string; readonly retryable: boolean }
  /** Rejects each request. */
  | { readonly kind: "rejects-requests"; readonly code: string; readonly retryable: boolean };

/** A frame that a node received. */
export interface SeenFrame {
  readonly address: string;
  readonly frame: SessionFrame;
}

/**
 * Session servers in memory. The nodes share one real state machine, as if they replicated a log.
 * Each message takes one event-loop iteration.
 */
export class MemoryCluster implements SessionTransport {
  /** The members' addresses in `SessionStarted`. */
  addresses: readonly string[];
  readonly seen: SeenFrame[] = [];
  /** The nodes that received latency probes, which `seen` omits. */
  readonly probed: string[] = [];
  readonly machine = new MemoryMachine();
  readonly #clock: Clock;
  readonly #eventLoop: EventLoop;
  readonly #behaviors = new Map<string, NodeBehavior>();
  readonly #down = new Set<string>();
  readonly #streams = new Set<MemoryStream>();
  /** Delays of the nodes' replies, in ms. */
  readonly delaysMs = new Map<string, number | (() => number)>();
  /** The zones of the members in `SessionStarted`. */
  readonly zones = new Map<string, string>();
  /** The cluster ids of the nodes in `SessionStarted`; 1 for all others. */
  readonly clusterIds = new Map<string, number>();
  /** The leader's address in `SessionStarted`. */
  leader = "";
  /** The degraded nodes in `SessionStarted`. */
  degraded: readonly string[] = [];
  /** The age of the nodes' state in their replies to serializable reads. */
  stateAgeMs = 1;
  /** The window in `SessionStarted`. */
  window = 8192;
  inFlightBytesMax = 0;
  degradationLevel = 0;
  clusterVersion: FeatureLevel = NEWEST_LEVEL;
  /** The seed in the latest `SessionStarted`. */
  seed = 0;
  /** The nodes reject a deletion of more keys. */
  deletionsMax: number | undefined;

  constructor(
    time: { readonly clock: Clock; readonly eventLoop: EventLoop },
    addresses: readonly string[],
  ) {
    this.#clock = time.clock;
    this.#eventLoop = time.eventLoop;
    this.addresses = addresses;
  }

  open(address: string, handlers: SessionStreamHandlers): SessionStream {
    const stream = new MemoryStream(this, address, handlers);
    this.#streams.add(stream);
    if (this.#down.has(address)) this.later(() => stream.end("connection refused"));
    return stream;
  }

  later(task: () => void): void {
    this.#eventLoop.defer(task);
  }

  /** Runs the task after the node's delay. */
  replyLater(address: string, task: () => void): void {
    const delayMs = this.delaysMs.get(address);
    if (delayMs === undefined) this.later(task);
    else this.#clock.timer(typeof delayMs === "number" ? delayMs : delayMs(), task);
  }

  behaviorOf(address: string): NodeBehavior {
    return this.#behaviors.get(address) ?? { kind: "healthy" };
  }

  isDown(address: string): boolean {
    return this.#down.has(address);
  }

  set(behavior: NodeBehavior, addresses: readonly string[] = this.addresses): void {
    for (const address of addresses) this.#behaviors.set(address, behavior);
  }

  /** Breaks all streams to these nodes and rejects new ones until {@link start}. */
  kill(...addresses: readonly string[]): void {
    for (const address of addresses) this.#down.add(address);
    for (const stream of [...this.#streams]) {
      if (addresses.includes(stream.address)) stream.end("connection reset");
    }
  }

  start(...addresses: readonly string[]): void {
    for (const address of addresses) this.#down.delete(address);
  }

  /** Breaks all streams. The nodes accept new ones. */
  breakStreams(): void {
    for (const stream of [...this.#streams]) stream.end("connection reset");
  }

  /** Reports the current members on all streams. */
  reportMembers(): void {
    for (const stream of this.#streams) stream.sendStarted();
  }

  forget(stream: MemoryStream): void {
    this.#streams.delete(stream);
  }

  /** The number of open streams. */
  get streams(): number {
    return this.#streams.size;
  }

  /** The received requests, in order. */
  get requests(): readonly RequestFrame[] {
    return this.seen.map(({ frame }) => frame).filter((frame) => frame.kind === "request");
  }
}

/** A client's stream to one node, with the node's replies. */
class MemoryStream implements SessionStream {
  readonly address: string;
  readonly #cluster: MemoryCluster;
  readonly #handlers: SessionStreamHandlers;
  #isOver = false;

  constructor(cluster: MemoryCluster, address: string, handlers: SessionStreamHandlers) {
    this.#cluster = cluster;
    this.address = address;
    this.#handlers = handlers;
  }

  send(frame: SessionFrame): void {
    if (this.#isOver) return;
    this.#cluster.later(() => {
      if (this.#isOver || this.#cluster.isDown(this.address)) return;
      if (frame.kind === "request" && declaredQueries(frame.queries) === 0)
        this.#cluster.probed.push(this.address);
      else this.#cluster.seen.push({ address: this.address, frame });
      this.#serve(frame);
    });
  }

  close(): void {
    this.#isOver = true;
    this.#cluster.forget(this);
  }

  end(reason: string): void {
    if (this.#isOver) return;
    this.close();
    this.#handlers.ended(reason);
  }

  #serve(frame: SessionFrame): void {
    const behavior = this.#cluster.behaviorOf(this.address);
    if (behavior.kind === "paused") return;
    if (behavior.kind === "rejects-streams") {
      this.#reply(failure({ ...behavior, firstSequence: 0, readId: 0 }));
      return;
    }
    if (frame.kind === "start") return this.sendStarted();
    if (frame.kind === "end") return this.end("this node closed the session stream");
    const isSilent = behavior.kind === "silent";
    for (const reply of this.#respond(frame, behavior)) if (!isSilent) this.#reply(reply);
  }

  sendStarted(): void {
    const { window, inFlightBytesMax, addresses, degradationLevel } = this.#cluster;
    this.#reply({
      kind: "started",
      protocol: 1,
      clusterId: this.#cluster.clusterIds.get(this.address) ?? 1,
      memberId: 1,
      window,
      inFlightBytesMax,
      requestBytesMax: 0,
      degradationLevel,
      clusterVersion: this.#cluster.clusterVersion,
      seed: ++this.#cluster.seed,
      endpoints: addresses,
      zones: addresses.map((address) => this.#cluster.zones.get(address) ?? ""),
      leaderEndpoint: this.#cluster.leader,
      degradedEndpoints: this.#cluster.degraded,
    });
  }

  #respond(frame: RequestFrame, behavior: NodeBehavior): readonly SessionReply[] {
    const replies: SessionReply[] = [];
    const { machine } = this.#cluster;
    const hasCommands = frame.commands.length > 0;
    const firstSequence = hasCommands ? decodeBatch(frame.commands).firstSequence : 0;
    if (
      behavior.kind === "rejects-requests" &&
      !(behavior.code === "NO_QUORUM" && frame.serializable)
    ) {
      const { code, retryable } = behavior;
      return [failure({ code, retryable, firstSequence, readId: frame.readId })];
    }
    if (behavior.kind === "cannot-decode" && hasCommands) {
      return [failure({ code: "MALFORMED", retryable: false, firstSequence: 0, readId: 0 })];
    }
    if (hasCommands && this.#deletesTooMany(frame))
      return [failure({ code: "TOO_MANY_KEYS", retryable: false, firstSequence, readId: 0 })];
    const hasNoQuorum = behavior.kind === "without-quorum";
    if (hasCommands && !hasNoQuorum) {
      const results = encodeResults(machine.apply(frame.commands));
      replies.push({ kind: "results", firstSequence, results });
    }
    if (frame.readId !== 0 && (frame.serializable || !hasNoQuorum)) {
      replies.push(this.#readReply(frame, behavior));
    }
    return replies;
  }

  #deletesTooMany({ commands }: RequestFrame): boolean {
    const { machine, deletionsMax } = this.#cluster;
    if (deletionsMax === undefined) return false;
    const queries = decodeBatch(commands).operations.flatMap((one) =>
      one.kind === "delete-range" ? { ...pointQuery(one.key), rangeEnd: one.rangeEnd } : [],
    );
    return machine.read(queries).some((range) => "count" in range && range.count > deletionsMax);
  }

  #readReply(
    { readId, queries, serializable }: RequestFrame,
    behavior: NodeBehavior,
  ): SessionReply {
    const { machine, stateAgeMs } = this.#cluster;
    const source = behavior.kind === "lagging" ? new MemoryMachine() : machine;
    try {
      const results = encodeRangeResults(source.read(decodeQueries(queries)));
      return {
        kind: "read-results",
        readId,
        results,
        ageMs: serializable ? stateAgeMs : 0,
        overdueMs: 0,
      };
    } catch (error) {
      const message = messageOf(error);
      return failure({
        code: "INVALID_ARGUMENT",
        retryable: false,
        firstSequence: 0,
        readId,
        message,
      });
    }
  }

  #reply(reply: SessionReply): void {
    this.#cluster.replyLater(this.address, () => {
      if (!this.#isOver) this.#handlers.received(reply);
    });
  }
}

function failure(
  fields: Pick<FailureReply, "code" | "retryable" | "firstSequence" | "readId"> & {
    readonly message?: string;
  },
): FailureReply {
  const { code, retryable, firstSequence, readId, message = `rejected: ${code}` } = fields;
  const outcome = "not-applied";
  return { kind: "failure", code, retryable, firstSequence, readId, message, outcome };
}
