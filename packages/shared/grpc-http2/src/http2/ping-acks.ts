import type { FrameOutput } from "./frame-output.ts";
import { ACK, encodeFrame, PING } from "./frames.ts";

/**
 * The server answers pings after this time, in ms. `grpc-go` sends one after each response, unless
 * an earlier one has no response yet, to estimate the bandwidth. If the server answered them
 * immediately, they would cost as much as the calls.
 *
 * If data waits for the client's window, the server does answer at once: `grpc-go` enlarges its
 * windows only if the responses show that the connection could transfer more.
 */
export const PING_ACK_DELAY_MS = 100;
/** Maximum number of pings that wait for their response. */
const PINGS_MAX = 16;

/** Collects the pings of a client and answers them together. */
export class PingAcks {
  readonly #output: FrameOutput;
  /** The payloads of the pings without a response. */
  #payloads: Buffer[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(output: FrameOutput) {
    this.#output = output;
  }

  /** @param isWindowFull whether data waits for the client's window */
  add(payload: Buffer, isWindowFull: boolean): void {
    if (this.#payloads.push(Buffer.from(payload)) >= PINGS_MAX || isWindowFull) this.#respond();
    else this.#timer ??= setTimeout(() => this.#respond(), PING_ACK_DELAY_MS).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #respond(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const payload of this.#payloads) {
      this.#output.write(encodeFrame(PING, { flags: ACK }, payload));
    }
    this.#payloads = [];
  }
}
