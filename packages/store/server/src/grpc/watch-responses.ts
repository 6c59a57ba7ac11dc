import {
  type Headers,
  type WatchedEvent,
  type WatchOutput,
  type WatchSink,
  weightOf,
} from "@holdfast/api";
import type { EventLoop, HoldfastError } from "@holdfast/base";
import {
  encodeWatchHead,
  encodeWatchResponse,
  statusOfError,
  unexpectedStatus,
  type WireWatchRequest,
  type WireWatchResponse,
} from "@holdfast/protocol";
import { RECEIVE_BYTES_MAX } from "../client-port/shared-limits.ts";
import type { CallOutbox } from "./call-outbox.ts";
import type { EventEncoder } from "./event-encoder.ts";

type EventsResponse = Extract<WatchOutput, { readonly kind: "events" }>;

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
  #behind: WatchOutput[] = [];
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

  send(response: WatchOutput): void {
    const isNext = this.#incomplete === undefined || belongsTo(this.#incomplete, response);
    if (this.#isEncoding || !isNext) this.#queue(response);
    else this.#send(response);
  }

  #send(response: WatchOutput): void {
    const fail = (failure: unknown): void => this.#outbox.close(unexpectedStatus(failure));
    const wasIncomplete = this.#incomplete !== undefined;
    this.#incomplete = response.kind === "events" && response.isPart ? response.watchId : undefined;
    if (response.kind !== "events") this.#write(response);
    else if (isLarge(response)) this.#sendInSlices(response).catch(fail);
    else this.#sendEvents(response);
    if (wasIncomplete && this.#incomplete === undefined) this.#sendQueued();
  }

  #queue(response: WatchOutput): void {
    if (response.kind === "events") this.#behindBytes += weightOfAll(response.events);
    this.#behind.push(response);
    if (this.#behind.length === BEHIND_MAX) this.#outbox.pause();
  }

  /** Sends the queued responses. Those that have to wait again keep their order. */
  #sendQueued(): void {
    const behind = this.#behind;
    if (behind.length >= BEHIND_MAX) this.#outbox.resume();
    this.#behind = [];
    this.#behindBytes = 0;
    for (const response of behind) this.send(response);
  }

  fail(failure: HoldfastError): void {
    this.#outbox.closeAfterWrites(statusOfError(failure) ?? unexpectedStatus(failure));
  }

  #write(response: Exclude<WatchOutput, EventsResponse>): void {
    const revision = response.kind === "compacted" ? 0 : response.revision;
    this.#outbox.write(encodeWatchResponse(this.#headers.at(revision), response), 0);
  }

  /** Encodes the events first. The encoder keeps the bytes until they are written. */
  async #sendInSlices(response: EventsResponse): Promise<void> {
    this.#isEncoding = true;
    this.#encodingBytes = weightOfAll(response.events);
    let count = 0;
    let bytes = 0;
    for (const event of response.events) {
      if (this.#outbox.isClosed) break;
      count += 1;
      bytes += this.#encoder.bytesOf(event).length;
      if (count < EVENTS_PER_ITERATION && bytes < BYTES_PER_ITERATION) continue;
      count = 0;
      bytes = 0;
      await this.#eventLoop.next();
    }
    const messages = this.#messagesOf(response);
    for (const events of messages) {
      const isLast = events === messages.at(-1);
      // The stream looks at the outbox again only when a message has been sent.
      if (isLast) this.#encodingBytes = 0;
      this.#writeEvents(response, events, isLast);
      await this.#eventLoop.next();
    }
    this.#isEncoding = false;
    this.#sendQueued();
  }

  #sendEvents(response: EventsResponse): void {
    const messages = this.#messagesOf(response);
    for (const events of messages) this.#writeEvents(response, events, events === messages.at(-1));
  }

  #writeEvents(response: EventsResponse, events: readonly WatchedEvent[], isLast: boolean): void {
    const { watchId, revision, isPart } = response;
    const head = encodeWatchHead(this.#headers.at(revision), watchId, !isLast || isPart);
    const body = this.#encoder.joined(events);
    this.#outbox.write([head, body], body.length);
  }

  /**
   * Returns the events of each message. If the client accepts fragments, each message is below half
   * of the size that gRPC clients accept by default. A single event may exceed it.
   */
  #messagesOf({ events, fragment }: EventsResponse): readonly (readonly WatchedEvent[])[] {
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
function belongsTo(watchId: bigint, response: WatchOutput): boolean {
  const { kind } = response;
  return (
    (kind === "events" || kind === "canceled" || kind === "compacted") &&
    response.watchId === watchId
  );
}

function isLarge({ events }: EventsResponse): boolean {
  return events.length > EVENTS_PER_ITERATION || weightOfAll(events) > BYTES_PER_ITERATION;
}

function weightOfAll(events: readonly WatchedEvent[]): number {
  let bytes = 0;
  for (const { event, previous } of events) bytes += weightOf(event, previous);
  return bytes;
}
