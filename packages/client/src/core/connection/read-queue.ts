import {
  encodeQueries,
  encodeQueueQuery,
  type PointQuery,
  type QueueQuery,
  type QueueQueryResult,
  type RangeQuery,
} from "@holdfast/protocol/commands";
import { type Millis, RenewedMap, RenewedSet } from "@holdfast/protocol/runtime";
import type { ClientLimits } from "../base/client-limits.ts";
import { overloadedError, type RequestError } from "../base/request-error.ts";
import { Call } from "../calls/call.ts";
import type { ReadResponse } from "../calls/operation-response.ts";

type Query = PointQuery | RangeQuery | QueueQuery;

export class ReadCall extends Call<"read", Query, ReadResponse | QueueQueryResult> {
  /** Set while the call is in flight. */
  group: ReadGroup | undefined;
}

/**
 * Queries that were encoded together. They can be sent again after a lost connection, because reads
 * change nothing.
 */
export class ReadGroup {
  readonly readId: number;
  readonly bytes: Uint8Array;
  readonly calls: readonly ReadCall[];
  readonly serializable: boolean;
  /** Set if the only call reads a queue. */
  readonly queueQuery: QueueQuery | undefined;
  /** The number of calls that are not settled yet. */
  openCallCount: number;
  /** The group was sent on the current connection and has no reply yet. */
  awaitsReply = false;
  /** When the group was last sent. */
  sentAt: Millis = 0;
  /** For a serializable read: the same moment, by the clock that counts suspensions. */
  agesFrom: Millis = 0;

  constructor(readId: number, calls: readonly ReadCall[], serializable: boolean) {
    this.readId = readId;
    this.calls = calls;
    this.serializable = serializable;
    const queries = calls.map((call) => call.request);
    this.queueQuery = isQueueQuery(queries[0]) ? queries[0] : undefined;
    this.bytes = this.queueQuery
      ? encodeQueueQuery(this.queueQuery)
      : encodeQueries(queries as readonly (PointQuery | RangeQuery)[]);
    this.openCallCount = calls.length;
  }

  /** Whether the node holds the reply until a worker has jobs. That is no stall, and no load. */
  get isLongPoll(): boolean {
    return this.queueQuery?.of === "claims";
  }

  get expectsReply(): boolean {
    return this.awaitsReply && !this.isLongPoll;
  }
}

/** The queued reads and those in flight. */
export class ReadQueue {
  /** The node's limit for reads in flight. */
  inFlightMax: number = Number.POSITIVE_INFINITY;
  readonly #limits: ClientLimits;
  readonly #waiting = {
    linearizable: new RenewedSet<ReadCall>(),
    serializable: new RenewedSet<ReadCall>(),
    queue: new RenewedSet<ReadCall>(),
  };
  readonly #groups = new RenewedMap<number, ReadGroup>();
  #nextReadId = 1;
  #waitingBytes = 0;
  /** The number of open calls in flight. */
  #inFlight = 0;
  #inFlightBytes = 0;

  constructor(limits: ClientLimits) {
    this.#limits = limits;
  }

  get waitingCount(): number {
    const { linearizable, serializable, queue } = this.#waiting;
    return linearizable.size + serializable.size + queue.size;
  }

  /** Queues a call, or returns the reason for rejecting it. */
  add(call: ReadCall): RequestError | undefined {
    const { queueOperationsMax, queueBytesMax } = this.#limits;
    if (this.waitingCount >= queueOperationsMax) {
      return overloadedError(`${queueOperationsMax} reads are already queued`);
    }
    if (this.#waitingBytes + call.bytes > queueBytesMax) {
      return overloadedError(`${queueBytesMax} bytes of reads are already queued`);
    }
    this.#waitingOf(call).add(call);
    this.#waitingBytes += call.bytes;
    return undefined;
  }

  /**
   * Encodes the next group of one kind, with as many calls as the window and the limits of a batch
   * allow. The group is in flight from then on.
   */
  take(kind: "linearizable" | "serializable"): ReadGroup | undefined {
    const { batchOperationsMax, batchBytesMax, window, inFlightBytesMax } = this.#limits;
    const waiting = this.#waiting[kind];
    if (waiting.size === 0) return undefined;
    const room = Math.min(batchOperationsMax, Math.min(window, this.inFlightMax) - this.#inFlight);
    const calls: ReadCall[] = [];
    let bytes = 0;
    for (const call of waiting) {
      if (calls.length >= room) break;
      if (calls.length > 0 && bytes + call.bytes > batchBytesMax) break;
      const inFlightBytes = this.#inFlightBytes + bytes;
      if (inFlightBytes > 0 && inFlightBytes + call.bytes > inFlightBytesMax) break;
      waiting.delete(call);
      this.#waitingBytes -= call.bytes;
      calls.push(call);
      bytes += call.bytes;
    }
    return calls.length === 0 ? undefined : this.#launch(calls, kind === "serializable");
  }

  /** Puts each read of a queue into a group of its own. They do not wait for the window. */
  takeQueueReads(): readonly ReadGroup[] {
    return Array.from(this.#waiting.queue, (call) => {
      this.#waiting.queue.delete(call);
      this.#waitingBytes -= call.bytes;
      return this.#launch([call], call.terms.serializable === true);
    });
  }

  /** Groups in flight, oldest first. */
  groups(): Iterable<ReadGroup> {
    return this.#groups.values();
  }

  find(readId: number): ReadGroup | undefined {
    return this.#groups.get(readId);
  }

  /** Removes a group. The caller settles its calls. */
  remove(group: ReadGroup): void {
    if (!this.#groups.delete(group.readId)) return;
    if (!group.isLongPoll) this.#count(-group.openCallCount, -group.bytes.length);
    for (const call of group.calls) call.group = undefined;
  }

  /**
   * Call this when a group was rejected because of one query. Puts each query into a group of its
   * own, so that only the invalid one fails.
   */
  split(group: ReadGroup): readonly ReadGroup[] {
    this.remove(group);
    return group.calls
      .filter((call) => !call.settled)
      .map((call) => this.#launch([call], group.serializable));
  }

  /** Removes a call whose caller gives up. The group continues for the other callers. */
  abandon(call: ReadCall): void {
    const { group } = call;
    if (group === undefined) {
      if (this.#waitingOf(call).delete(call)) this.#waitingBytes -= call.bytes;
      return;
    }
    call.group = undefined;
    group.openCallCount -= 1;
    if (!group.isLongPoll) this.#count(-1, 0);
    if (group.openCallCount === 0) this.remove(group);
  }

  /** All open calls, those in flight first. */
  *calls(): Generator<ReadCall> {
    for (const group of this.#groups.values()) {
      for (const call of group.calls) if (call.group === group) yield call;
    }
    yield* this.#waiting.linearizable;
    yield* this.#waiting.serializable;
    yield* this.#waiting.queue;
  }

  #count(calls: number, bytes: number): void {
    this.#inFlight += calls;
    this.#inFlightBytes += bytes;
  }

  #waitingOf(call: ReadCall): RenewedSet<ReadCall> {
    if (isQueueQuery(call.request)) return this.#waiting.queue;
    return call.terms.serializable === true
      ? this.#waiting.serializable
      : this.#waiting.linearizable;
  }

  #launch(calls: readonly ReadCall[], serializable: boolean): ReadGroup {
    const group = new ReadGroup(this.#nextReadId, calls, serializable);
    this.#nextReadId += 1;
    this.#groups.set(group.readId, group);
    if (!group.isLongPoll) this.#count(calls.length, group.bytes.length);
    for (const call of calls) call.group = group;
    return group;
  }
}

function isQueueQuery(query: Query | undefined): query is QueueQuery {
  return typeof query === "object" && "of" in query;
}
