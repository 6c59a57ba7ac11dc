import type { EventLoop, HoldfastError } from "@holdfast/base";
import {
  encodeEvent,
  encodeWatchAnswer,
  encodeWatchEvents,
  statusOfError,
  unexpectedStatus,
  type WireEvent,
  type WireWatchRequest,
  type WireWatchResponse,
} from "@holdfast/protocol";
import type { Headers, WatchAnswer, WatchedEvent, WatchSink } from "@holdfast/service";
import type { KeyValue } from "@holdfast/state-machine";
import type { CallOutbox } from "./call-outbox.ts";
import { RECEIVE_BYTES_MAX } from "./server-options.ts";

type EventsAnswer = Extract<WatchAnswer, { readonly kind: "events" }>;

export type WatchSerializer = (response: WireWatchResponse) => Buffer;

/**
 * Encodes each change once for all watches that receive it. Concatenated protobuf messages are one message, so the encoded
 * events are appended to each response.
 */
export class EventEncoder {
  readonly #serialize: WatchSerializer;
  readonly #plain = new WeakMap<WatchedEvent["event"], WireEvent>();
  /** Indexed by the previous pair: the node may keep the change longer, which would keep the encoded pair in memory. */
  readonly #withPrevious = new WeakMap<KeyValue, WireEvent>();
  readonly #bytes = new WeakMap<WireEvent, Buffer>();
  /** The last small response with events, and its bytes without the watch's id. Most changes go to many watches. */
  #last: WireWatchResponse = {};
  #lastParts: readonly Buffer[] = [];

  constructor(serialize: WatchSerializer) {
    this.#serialize = serialize;
  }

  wireOf({ event, previous }: WatchedEvent): WireEvent {
    const known =
      previous === undefined ? this.#plain.get(event) : this.#withPrevious.get(previous);
    if (known !== undefined) return known;
    const wire = encodeEvent(event, previous);
    if (previous === undefined) this.#plain.set(event, wire);
    else this.#withPrevious.set(previous, wire);
    return wire;
  }

  /** Returns the event as a part of an encoded response. */
  bytesOf(event: WireEvent): Buffer {
    let bytes = this.#bytes.get(event);
    if (bytes === undefined) {
      bytes = this.#serialize({ events: [event] });
      this.#bytes.set(event, bytes);
    }
    return bytes;
  }

  /** Replaces the serializer of the gRPC method. */
  readonly serialize: WatchSerializer = (response) => {
    const { events = [], watch_id = 0 } = response;
    if (events.length === 0) return this.#serialize(response);
    const id = this.#serialize({ watch_id });
    if (differsOnlyInWatch(response, this.#last)) {
      // Watches that catch up get different events, so the encoder joins the parts only when a second watch needs them.
      if (this.#lastParts.length > 1) this.#lastParts = [Buffer.concat(this.#lastParts)];
      return Buffer.concat([id, ...this.#lastParts]);
    }
    const { events: _, watch_id: __, ...rest } = response;
    const parts = [this.#serialize(rest), ...events.map((event) => this.bytesOf(event))];
    const bytes = parts.reduce((sum, part) => sum + part.length, 0);
    if (bytes <= SHARED_BYTES_MAX) [this.#last, this.#lastParts] = [response, parts];
    return Buffer.concat([id, ...parts]);
  };
}

/** The encoder does not keep a larger response for the next watch, because it may stay in memory for long. */
const SHARED_BYTES_MAX = 64 * 1024;

function differsOnlyInWatch(one: WireWatchResponse, other: WireWatchResponse): boolean {
  const { events = [] } = one;
  return (
    events.length === other.events?.length &&
    events.every((event, at) => event === other.events?.[at]) &&
    one.fragment === other.fragment &&
    one.header?.revision === other.header?.revision &&
    one.header?.raft_term === other.header?.raft_term
  );
}

export interface WatchResponseParts {
  readonly headers: Pick<Headers, "at">;
  readonly eventLoop: EventLoop;
  readonly encoder: EventEncoder;
}

/** How many events, and how many bytes of them, are encoded in one event-loop iteration. That takes a few milliseconds. */
const EVENTS_PER_ITERATION = 1_000;
const BYTES_PER_ITERATION = 2 * 1024 * 1024;

/** Responses that wait behind another one. At this number the node stops reading the client's requests. */
const BEHIND_MAX = 1_024;

/** Writes the responses of one watch stream, in order. */
export class WatchResponses implements WatchSink {
  readonly #outbox: CallOutbox<WireWatchRequest, WireWatchResponse>;
  readonly #parts: WatchResponseParts;
  /** A large response is being encoded over several event-loop iterations. */
  #isEncoding = false;
  /** The watch whose last response is incomplete. Nothing may come between its parts. */
  #incomplete: bigint | undefined;
  /** Responses that wait behind the one that is being encoded or is incomplete. */
  #behind: WatchAnswer[] = [];
  #behindBytes = 0;

  constructor(outbox: CallOutbox<WireWatchRequest, WireWatchResponse>, parts: WatchResponseParts) {
    this.#outbox = outbox;
    this.#parts = parts;
  }

  get outboxBytes(): number {
    return this.#outbox.bytes + this.#behindBytes;
  }

  send(answer: WatchAnswer): void {
    const isNext = this.#incomplete === undefined || belongsTo(this.#incomplete, answer);
    if (this.#isEncoding || !isNext) this.#queue(answer);
    else this.#send(answer);
  }

  #send(answer: WatchAnswer): void {
    const fail = (failure: unknown): void => this.#outbox.close(unexpectedStatus(failure));
    const wasIncomplete = this.#incomplete !== undefined;
    this.#incomplete = answer.kind === "events" && answer.isPart ? answer.watchId : undefined;
    if (answer.kind !== "events") this.#write(answer);
    else if (isLarge(answer)) this.#sendInSlices(answer).catch(fail);
    else for (const write of this.#writes(answer)) write();
    if (wasIncomplete && this.#incomplete === undefined) this.#sendQueued();
  }

  #queue(answer: WatchAnswer): void {
    this.#behindBytes += valueBytes(answer);
    this.#behind.push(answer);
    if (this.#behind.length === BEHIND_MAX) this.#outbox.pause();
  }

  /** Sends the queued responses. Those that have to wait again keep their order. */
  #sendQueued(): void {
    const behind = this.#behind;
    if (behind.length >= BEHIND_MAX) this.#outbox.resume();
    this.#behind = [];
    this.#behindBytes = 0;
    for (const answer of behind) this.send(answer);
  }

  fail(failure: HoldfastError): void {
    this.#outbox.close(statusOfError(failure) ?? unexpectedStatus(failure));
  }

  #write(answer: Exclude<WatchAnswer, EventsAnswer>): void {
    const revision = answer.kind === "compacted" ? 0 : answer.revision;
    this.#outbox.write(encodeWatchAnswer(this.#parts.headers.at(revision), answer), 0);
  }

  /** Encodes the events first. The encoder keeps the bytes until they are written. */
  async #sendInSlices(answer: EventsAnswer): Promise<void> {
    this.#isEncoding = true;
    this.#behindBytes += valueBytes(answer);
    const { encoder, eventLoop } = this.#parts;
    let count = 0;
    let bytes = 0;
    for (const event of answer.events) {
      if (this.#outbox.isClosed) break;
      count += 1;
      bytes += encoder.bytesOf(encoder.wireOf(event)).length;
      if (count < EVENTS_PER_ITERATION && bytes < BYTES_PER_ITERATION) continue;
      count = 0;
      bytes = 0;
      await eventLoop.next();
    }
    for (const write of this.#writes(answer)) {
      write();
      await eventLoop.next();
    }
    this.#isEncoding = false;
    this.#sendQueued();
  }

  /** Returns one function for each message, which writes the message. */
  #writes(answer: EventsAnswer): readonly (() => void)[] {
    const { headers, encoder } = this.#parts;
    const header = headers.at(answer.revision);
    const messages = answer.fragment
      ? this.#fragments(answer)
      : [answer.events.map((event) => encoder.wireOf(event))];
    return messages.map((events, at) => () => {
      const fragment = at < messages.length - 1 || answer.isPart;
      const response = encodeWatchEvents(header, { watchId: answer.watchId, fragment, events });
      this.#outbox.write(response, this.#bytesOf(events));
    });
  }

  /** Divides the events into messages below half of the size that gRPC clients accept by default. A single event may exceed it. */
  #fragments(answer: EventsAnswer): WireEvent[][] {
    const { encoder } = this.#parts;
    const fragments: WireEvent[][] = [];
    let bytes = Number.POSITIVE_INFINITY;
    for (const watched of answer.events) {
      const wire = encoder.wireOf(watched);
      bytes += encoder.bytesOf(wire).length;
      if (bytes >= RECEIVE_BYTES_MAX) {
        fragments.push([]);
        bytes = encoder.bytesOf(wire).length;
      }
      fragments.at(-1)?.push(wire);
    }
    return fragments;
  }

  #bytesOf(events: readonly WireEvent[]): number {
    const { encoder } = this.#parts;
    return events.reduce((sum, event) => sum + encoder.bytesOf(event).length, 0);
  }
}

/** Returns whether a response continues or ends the incomplete response of a watch. */
function belongsTo(watchId: bigint, answer: WatchAnswer): boolean {
  const { kind } = answer;
  return (
    (kind === "events" || kind === "canceled" || kind === "compacted") && answer.watchId === watchId
  );
}

function isLarge(answer: EventsAnswer): boolean {
  return answer.events.length > EVENTS_PER_ITERATION || valueBytes(answer) > BYTES_PER_ITERATION;
}

function valueBytes(answer: WatchAnswer): number {
  if (answer.kind !== "events") return 0;
  return answer.events.reduce(
    (sum, { event, previous }) => sum + event.value.length + (previous?.value.length ?? 0),
    0,
  );
}
