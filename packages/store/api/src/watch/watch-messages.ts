import type { HoldfastError, Millis, Revision } from "@holdfast/base";
import type { KeyValue } from "@holdfast/protocol/commands";
import type { BlockEvent } from "@holdfast/state-machine";

/** A client creates a watch. */
export interface WatchCreateRequest {
  /** 0n if the server chooses the id. */
  readonly watchId: bigint;
  readonly key: Uint8Array;
  /** As in a range request: empty for `key` alone, a zero byte for no end. */
  readonly rangeEnd: Uint8Array;
  /** The first revision to watch; 0 for the next one. Negative revisions are rejected. */
  readonly startRevision: Revision;
  readonly progressNotify: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  readonly prevKv: boolean;
  /** The client accepts a revision in several responses. */
  readonly fragment: boolean;
}

/**
 * What a watch keeps of its request. It does not keep the keys, because they are views of the whole
 * received message.
 */
export type WatcherOptions = Omit<WatchCreateRequest, "key" | "rangeEnd" | "watchId">;

/** An event, with the previous pair if the watch wants it and there is one. */
export interface WatchedEvent {
  readonly event: BlockEvent;
  readonly previous: KeyValue | undefined;
}

/** The messages to the client of a watch stream, in order. */
export type WatchOutput =
  | { readonly kind: "created"; readonly watchId: bigint; readonly revision: Revision }
  /** The request is invalid. There was no watch. */
  | { readonly kind: "rejected"; readonly revision: Revision; readonly reason: string }
  /** This node has too many watches. Another node may have room. */
  | { readonly kind: "full"; readonly revision: Revision; readonly reason: string }
  /** The client may not have this watch. */
  | {
      readonly kind: "not-permitted";
      readonly revision: Revision;
      readonly rejection: HoldfastError;
    }
  /** The client has cancelled the watch, or has lost the permission. */
  | {
      readonly kind: "canceled";
      readonly watchId: bigint;
      readonly revision: Revision;
      readonly rejection?: HoldfastError;
    }
  /** The next events of the watch were compacted. */
  | { readonly kind: "compacted"; readonly watchId: bigint; readonly compactRevision: Revision }
  | {
      readonly kind: "events";
      readonly watchId: bigint;
      /**
       * With this message the client has all events of the watch up to this revision, unless
       * `isPart`.
       */
      readonly revision: Revision;
      readonly events: readonly WatchedEvent[];
      /** See {@link WatchCreateRequest.fragment}. */
      readonly fragment: boolean;
      /**
       * The next message with events of this watch continues the same revision. Until then, or
       * until the watch is cancelled, no other message may be sent, because the client joins
       * consecutive messages.
       */
      readonly isPart: boolean;
    }
  /**
   * The client has all events up to `revision`: of one watch, or of all if `watchId` is
   * `undefined`.
   */
  | {
      readonly kind: "progress";
      readonly watchId: bigint | undefined;
      readonly revision: Revision;
    };

/** Why the client gets no watch. */
export type WatchRejection = Extract<
  WatchOutput,
  { readonly kind: "rejected" | "full" | "not-permitted" }
>;

/** Sends the messages of a watch stream to its client. */
export interface WatchSink {
  send(response: WatchOutput): void;
  /** The number of sent bytes that the client has not read. */
  readonly outboxBytes: number;
  /** Called about once a second while this node is known to lack newer events. Optional. */
  delayed?(): void;
  /** Ends the stream with an error. */
  fail(failure: HoldfastError): void;
}

/** The limits of one node (docs/reference/limits.md). */
export interface WatchLimits {
  /** The maximum number of watches. */
  readonly watchesMax: number;
  /** The maximum total size of their keys and range ends. */
  readonly keyBytesMax: number;
  /** The maximum memory of the watches of all keyspaces, without their events. */
  readonly nodeBytesMax: number;
  /**
   * The size of the events that may wait for the client of one stream. Later ones are read from
   * disk.
   */
  readonly streamBytesMax: number;
  /** The size and number of the most recent events, which stay in memory. */
  readonly recentBytesMax: number;
  readonly recentEventsMax: number;
  /** The size of one read from disk for watches that are behind. */
  readonly pageEvents: number;
  readonly pageBytes: number;
  /**
   * The number of events that are offered to watches per event-loop iteration, in about a
   * millisecond.
   */
  readonly sliceEvents: number;
  /** The number of messages with events that all streams together send per event-loop iteration. */
  readonly sliceMessages: number;
  /** How long a stream pauses for each message with events that it has just sent (decision 45). */
  readonly pauseMsPerMessage: Millis;
  /** The longest such pause. */
  readonly pauseMsMax: Millis;
  /**
   * The interval of progress notifications for watches without events. Up to a tenth is added at
   * random.
   */
  readonly progressMs: Millis;
}

export const WATCH_LIMITS: WatchLimits = {
  watchesMax: 100_000,
  keyBytesMax: 64 * 1024 * 1024,
  nodeBytesMax: 1024 * 1024 * 1024,
  streamBytesMax: 4 * 1024 * 1024,
  recentBytesMax: 2 * 1024 * 1024,
  recentEventsMax: 4_096,
  pageEvents: 1_000,
  pageBytes: 1024 * 1024,
  sliceEvents: 1_000,
  sliceMessages: 500,
  pauseMsPerMessage: 0.05,
  pauseMsMax: 20,
  progressMs: 600_000,
};

/** Approximate memory of an event besides its key and values. */
const EVENT_OVERHEAD_BYTES = 512;

/** Returns the approximate memory that an event needs while it waits for the client, in bytes. */
export function weightOf({ key, value }: BlockEvent, previous?: KeyValue): number {
  return EVENT_OVERHEAD_BYTES + key.length + value.length + (previous?.value.length ?? 0);
}
