import {
  type Headers,
  type WatchAnswer,
  type WatchedEvent,
  type WatchSink,
  weightOf,
} from "@holdfast/api";
import type { EventLoop, HoldfastError } from "@holdfast/base";
import {
  encodeWatchAnswer,
  encodeWatchHead,
  statusOfError,
  unexpectedStatus,
  type WireWatchRequest,
  type WireWatchResponse,
} from "@holdfast/protocol";
import { RECEIVE_BYTES_MAX } from "../client-port/shared-limits.ts";
import type { CallOutbox } from "./call-outbox.ts";
import type { EventEncoder } from "./event-encoder.ts";

type EventsAnswer = Extract<WatchAnswer, { readonly kind: "events" }>;

/**
 * A response with events is encoded already, and in parts, so that watches can share its events
 * without a copy.
 */
export type WatchResponse = WireWatchResponse | readonly Buffer[];
export type WatchOutbox = CallOutbox<WireWatchRequest, WatchResponse>;

/**
 * How many events, and how many bytes of them, are encoded in one event-loop iteration. That takes
 * a few milliseconds.
 */
const EVENTS_PER_ITERATION = 1_000;
const BYTES_PER_ITERATION = 2 * 1024 * 1024;

/**
 * Responses that wait behind another one. At this number the node stops reading the client's
 * requests.
 */
const BEHIND_MAX = 1_024;

/** Writes the responses of one watch stream, in order. */
export class WatchResponses implements WatchSink {
  readonly #outbox: WatchOutbox;
  readonly #headers: Pick<Headers, "at">;
  readonly #eventLoop: EventLoop;
  readonly #encoder: EventEncoder;
  /** A large response is being encoded over several event-loop iterations. */
  #isEncoding = false;
  /** Its size, until its last message is in the outbox. */
  #encodingBytes = 0;
  /** The watch whose last response is incomplete. Nothing may come between its parts. */
  #incomplete: bigint | undefined;
  /** Responses that wait behind the one that is being encoded or is incomplete. */
  #behind: WatchAnswer[] = [];
  #behindBytes = 0;

  constructor(
    outbox: WatchOutbox,
    headers: Pick<Headers, "at">,
    eventLoop: EventLoop,
    encoder: EventEncoder,
  ) {
    this.#outbox = outbox;
    this.#headers = headers;
    this.#eventLoop = eventLoop;
    this.#encoder = encoder;
  }

  get outboxBytes(): number {
    return this.#outbox.bytes + this.#encodingBytes + this.#behindBytes;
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
    else this.#sendEvents(answer);
    if (wasIncomplete && this.#incomplete === undefined) this.#sendQueued();
  }

  #queue(answer: WatchAnswer): void {
    if (answer.kind === "events") this.#behindBytes += weightOfAll(answer.events);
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
    this.#outbox.write(encodeWatchAnswer(this.#headers.at(revision), answer), 0);
  }

  /** Encodes the events first. The encoder keeps the bytes until they are written. */
  async #sendInSlices(answer: EventsAnswer): Promise<void> {
    this.#isEncoding = true;
    this.#encodingBytes = weightOfAll(answer.events);
    let count = 0;
    let bytes = 0;
    for (const event of answer.events) {
      if (this.#outbox.isClosed) break;
      count += 1;
      bytes += this.#encoder.bytesOf(event).length;
      if (count < EVENTS_PER_ITERATION && bytes < BYTES_PER_ITERATION) continue;
      count = 0;
      bytes = 0;
      await this.#eventLoop.next();
    }
    const messages = this.#messagesOf(answer);
    for (const events of messages) {
      const isLast = events === messages.at(-1);
      // The stream looks at the outbox again only when a message has been sent.
      if (isLast) this.#encodingBytes = 0;
      this.#writeEvents(answer, events, isLast);
      await this.#eventLoop.next();
    }
    this.#isEncoding = false;
    this.#sendQueued();
  }

  #sendEvents(answer: EventsAnswer): void {
    const messages = this.#messagesOf(answer);
    for (const events of messages) this.#writeEvents(answer, events, events === messages.at(-1));
  }

  #writeEvents(answer: EventsAnswer, events: readonly WatchedEvent[], isLast: boolean): void {
    const { watchId, revision, isPart } = answer;
    const head = encodeWatchHead(this.#headers.at(revision), watchId, !isLast || isPart);
    const body = this.#encoder.joined(events);
    this.#outbox.write([head, body], body.length);
  }

  /**
   * Returns the events of each message. If the client accepts fragments, each message is below half
   * of the size that gRPC clients accept by default. A single event may exceed it.
   */
  #messagesOf({ events, fragment }: EventsAnswer): readonly (readonly WatchedEvent[])[] {
    if (!fragment) return [events];
    const messages: WatchedEvent[][] = [];
    let bytes = Number.POSITIVE_INFINITY;
    for (const event of events) {
      const { length } = this.#encoder.bytesOf(event);
      bytes += length;
      if (bytes >= RECEIVE_BYTES_MAX) {
        messages.push([]);
        bytes = length;
      }
      messages.at(-1)?.push(event);
    }
    return messages;
  }
}

/** Returns whether a response continues or ends the incomplete response of a watch. */
function belongsTo(watchId: bigint, answer: WatchAnswer): boolean {
  const { kind } = answer;
  return (
    (kind === "events" || kind === "canceled" || kind === "compacted") && answer.watchId === watchId
  );
}

function isLarge({ events }: EventsAnswer): boolean {
  return events.length > EVENTS_PER_ITERATION || weightOfAll(events) > BYTES_PER_ITERATION;
}

function weightOfAll(events: readonly WatchedEvent[]): number {
  let bytes = 0;
  for (const { event, previous } of events) bytes += weightOf(event, previous);
  return bytes;
}
