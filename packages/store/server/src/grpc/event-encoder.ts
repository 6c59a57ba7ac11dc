import type { WatchedEvent } from "@holdfast/api";
import { encodeEvent } from "@holdfast/protocol";

/**
 * The encoder does not keep a larger response for the next watch, because it may stay in memory for
 * long.
 */
const SHARED_BYTES_MAX = 1024 * 1024;

/** Encodes each change once for all watches that receive it. */
export class EventEncoder {
  readonly #plain = new WeakMap<object, Buffer>();
  /**
   * Indexed by the previous pair: the node may keep the change longer, which would keep the encoded
   * pair in memory.
   */
  readonly #withPrevious = new WeakMap<object, Buffer>();
  /**
   * The events of the last response, and their bytes. The next watch often gets the same events.
   */
  #lastEvents: readonly WatchedEvent[] = [];
  #lastBytes: Buffer = Buffer.alloc(0);

  /** Returns the event as a part of an encoded response. */
  bytesOf({ event, previous }: WatchedEvent): Buffer {
    const encoded = previous === undefined ? this.#plain : this.#withPrevious;
    let bytes = encoded.get(previous ?? event);
    if (bytes === undefined) {
      bytes = encodeEvent(event, previous);
      encoded.set(previous ?? event, bytes);
    }
    return bytes;
  }

  /**
   * Returns the events as one part of an encoded response. Several responses may share the buffer.
   */
  joined(events: readonly WatchedEvent[]): Buffer {
    if (events.length === 1) return this.bytesOf(events[0] as WatchedEvent);
    if (areSame(events, this.#lastEvents)) return this.#lastBytes;
    const bytes = Buffer.concat(events.map((event) => this.bytesOf(event)));
    if (bytes.length <= SHARED_BYTES_MAX) {
      this.#lastEvents = events;
      this.#lastBytes = bytes;
    }
    return bytes;
  }
}

function areSame(some: readonly WatchedEvent[], others: readonly WatchedEvent[]): boolean {
  return (
    some.length === others.length &&
    some.every(
      ({ event, previous }, at) => event === others[at]?.event && previous === others[at].previous,
    )
  );
}
