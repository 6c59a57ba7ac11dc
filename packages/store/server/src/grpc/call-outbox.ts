import { type ServerDuplexStream, type StatusObject, status } from "@grpc/grpc-js";
import type { ResponseReservation } from "@holdfast/api";
import type { StreamCall } from "@holdfast/grpc-http2";
import type { MethodCalls } from "../requests/rpc-metrics.ts";

/** Memory that a response needs in addition to its bytes, until it is sent. */
export const RESPONSE_OVERHEAD_BYTES = 1024;
/** How long a failed stream waits for the client to take its last responses, in ms. */
const FLUSH_MS_MAX = 250;

/**
 * Writes the responses of one stream and ends the call once. It counts the bytes that wait because
 * the client reads too slowly. Above `bytesMax`, or after {@link pause}, the node stops reading the
 * client's requests.
 */
export class CallOutbox<Request, Response> {
  readonly #call: ServerDuplexStream<Request, Response>;
  readonly #calls: MethodCalls;
  readonly #bytesMax: number;
  readonly #responseRead: () => void;
  #bytes = 0;
  #emptied: (() => void) | undefined;
  /** The number of calls of {@link pause} without a {@link resume}. */
  #pauses = 0;
  #isHalfClosed = false;
  #isClosed = false;

  constructor(
    call: ServerDuplexStream<Request, Response>,
    parts: {
      readonly calls: MethodCalls;
      readonly bytesMax: number;
      /** Called when a response has been sent, within the client's flow-control windows. */
      readonly responseRead?: () => void;
    },
  ) {
    this.#call = call;
    this.#calls = parts.calls;
    this.#bytesMax = parts.bytesMax;
    this.#responseRead = parts.responseRead ?? (() => undefined);
    call.on("end", () => {
      this.#isHalfClosed = true;
    });
  }

  /** The approximate size of the responses that are not sent yet, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the client has closed its half of the stream. */
  get isHalfClosed(): boolean {
    return this.#isHalfClosed;
  }

  /** Releases `reservation` when the response is sent or discarded. */
  write(response: Response, bytes: number, reservation?: ResponseReservation): void {
    if (this.#isClosed) return reservation?.release();
    reservation?.sending(() => (this.#call as unknown as StreamCall).abort());
    const weight = bytes + RESPONSE_OVERHEAD_BYTES;
    this.#bytes += weight;
    // The connection itself counts the response that it is sending.
    const budget =
      this.#call.writableLength > 0
        ? (this.#call as unknown as StreamCall).connection.budget
        : undefined;
    budget?.hold(weight);
    this.#call.write(response, () => {
      budget?.hold(-weight);
      reservation?.release();
      this.#bytes -= weight;
      this.#updateFlow();
      this.#responseRead();
      if (this.#bytes === 0) this.#emptied?.();
    });
    this.#updateFlow();
  }

  pause(): void {
    this.#pauses++;
    this.#call.pause();
  }

  resume(): void {
    this.#pauses--;
    this.#updateFlow();
  }

  close(final: Pick<StatusObject, "code" | "details">): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (final.code === status.OK) this.#call.end();
    else this.#call.emit("error", final);
    this.#calls.ended(final.code);
  }

  /** Like {@link close}, but the queued responses go first, unless the client does not read. */
  closeAfterWrites(final: Pick<StatusObject, "code" | "details">): void {
    if (this.#bytes === 0) return this.close(final);
    const timer = setTimeout(() => this.close(final), FLUSH_MS_MAX).unref();
    this.#emptied = () => {
      clearTimeout(timer);
      this.close(final);
    };
  }

  /** Ends the call after the client has cancelled it. */
  cancelled(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#calls.ended(status.CANCELLED);
  }

  #updateFlow(): void {
    if (this.#isClosed) return;
    if (this.#pauses > 0 || this.#bytes > this.#bytesMax) this.#call.pause();
    else if (this.#call.isPaused()) this.#call.resume();
  }
}
