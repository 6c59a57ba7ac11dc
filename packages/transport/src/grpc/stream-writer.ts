import { FIRST_GROUP, type Logger } from "@holdfast/base";
import type { PeerMessage } from "../interface/peer-messages.ts";
import { encodePeerFrameInParts, peerMessageBytes } from "../peer-codec.ts";
import { FRAME_OVERHEAD_BYTES, type PeerLimits } from "../peer-limits.ts";
import type { PeerCounters } from "../peer-stats.ts";

/**
 * Writes messages to one stream. Messages that are queued together share a frame.
 *
 * 1. Messages keep their order.
 * 2. The queue stays within its limits. A new message that does not fit is dropped, never a queued
 * one.
 * 3. At most `framesInFlightMax` frames and about `frameBytesMax` bytes are in flight. Other
 * messages wait in the queue.
 */
export class StreamWriter {
  readonly #write: (frame: readonly Uint8Array[], taken: () => void) => void;
  readonly #counters: PeerCounters;
  readonly #logger: Logger;
  readonly #limits: PeerLimits;
  #queue: PeerMessage[] = [];
  #queuedBytes = 0;
  #framesInFlight = 0;
  #bytesInFlight = 0;
  #closed = false;

  /**
   * @param write Writes the parts of a frame to the stream and calls `taken` when the socket has
   * accepted it, possibly immediately.
   */
  constructor(
    write: (frame: readonly Uint8Array[], taken: () => void) => void,
    counters: PeerCounters,
    logger: Logger,
    limits: PeerLimits,
  ) {
    this.#write = write;
    this.#counters = counters;
    this.#logger = logger;
    this.#limits = limits;
  }

  get queuedBytes(): number {
    return this.#queuedBytes + this.#bytesInFlight;
  }

  /** Queues a message for the next frame. Returns false if it was dropped. */
  push(message: PeerMessage): boolean {
    const bytes = peerMessageBytes(message);
    if (bytes > this.#limits.wireBytesMax - FRAME_OVERHEAD_BYTES) {
      this.#logger.error(
        { bytes, bytesMax: this.#limits.wireBytesMax },
        "message exceeds the frame limit",
      );
      return false;
    }
    if (this.#closed || this.#queue.length >= this.#limits.queueMessagesMax) return false;
    if (this.#queuedBytes + bytes > this.#limits.queueBytesMax) return false;
    this.#queue.push(message);
    this.#queuedBytes += bytes;
    return true;
  }

  /** Drops all queued messages and returns their number. */
  close(): number {
    const lost = this.#queue.length;
    this.#closed = true;
    this.#queue = [];
    this.#queuedBytes = 0;
    return lost;
  }

  /**
   * Writes the queued messages, as far as the limits allow. The others follow when the socket has
   * accepted earlier frames.
   */
  flush(): void {
    while (this.#queue.length > 0 && this.#mayWrite()) this.#writeFrame();
  }

  #mayWrite(): boolean {
    const { framesInFlightMax, frameBytesMax } = this.#limits;
    return this.#framesInFlight < framesInFlightMax && this.#bytesInFlight < frameBytesMax;
  }

  #writeFrame(): void {
    const messages = this.#takeFrame();
    const frame = encodePeerFrameInParts({ groupId: FIRST_GROUP, messages });
    const bytes = frame.reduce((sum, part) => sum + part.length, 0);
    this.#counters.messagesSent += messages.length;
    this.#counters.bytesSent += bytes;
    this.#framesInFlight += 1;
    this.#bytesInFlight += bytes;
    this.#write(frame, () => {
      this.#framesInFlight -= 1;
      this.#bytesInFlight -= bytes;
      this.flush();
    });
  }

  /** As many queued messages as fit into a frame, but at least one. */
  #takeFrame(): readonly PeerMessage[] {
    let count = 0;
    let bytes = 0;
    for (const message of this.#queue) {
      const weight = peerMessageBytes(message);
      if (count > 0 && bytes + weight > this.#limits.frameBytesMax) break;
      bytes += weight;
      count += 1;
    }
    this.#queuedBytes -= bytes;
    return this.#queue.splice(0, count);
  }
}
