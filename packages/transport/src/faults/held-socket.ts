import { Socket } from "node:net";
import { Duplex } from "node:stream";
import type { Clock, Endpoint, Random } from "@holdfast/base";
import { lookUpName } from "@holdfast/base/node";
import { type DirectionFault, HeldSteps } from "./held-steps.ts";

export interface HeldSocketDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly fault: (direction: "send" | "receive") => DirectionFault | undefined;
  /** Called once, when the underlying socket has closed. */
  closed(): void;
}

/**
 * Maximum number of bytes that a connection holds back in each direction. As with TCP, the sender
 * then waits.
 */
const HELD_BYTES_MAX: number = 4 * 1024 * 1024;

/**
 * A TCP socket whose bytes can be held back.
 *
 * Connection setup and teardown are held back too: while sending is blocked, the peer does not
 * notice that this side has closed the connection.
 */
export class HeldSocket extends Duplex {
  /** The name of the member at the other end; `undefined` while it is unknown. */
  member: string | undefined;
  readonly #socket: Socket;
  readonly #sent: HeldSteps;
  readonly #received: HeldSteps;
  #unsentBytes = 0;
  #unreadBytes = 0;
  /** Accepts the next chunk to send. */
  #accept: (() => void) | undefined;

  /** `accepted` is the socket of an incoming connection. Without it, call {@link connect}. */
  constructor(accepted: Socket | undefined, { clock, random, fault, closed }: HeldSocketDeps) {
    super({ allowHalfOpen: false });
    this.#sent = new HeldSteps(clock, random, () => fault("send"));
    this.#received = new HeldSteps(clock, random, () => fault("receive"));
    this.#socket = accepted ?? new Socket();
    this.#socket.setNoDelay(true);
    this.#socket.on("connect", () => this.#received.add(() => this.emit("connect")));
    this.#socket.on("data", (chunk: Buffer) => this.#arrived(chunk));
    this.#socket.on("end", () => this.#received.add(() => this.push(null)));
    this.#socket.on("error", (failure) => this.#received.add(() => this.destroy(failure)));
    this.#socket.on("close", closed);
  }

  get remoteAddress(): string | undefined {
    return this.#socket.remoteAddress;
  }

  get remotePort(): number | undefined {
    return this.#socket.remotePort;
  }

  connect(address: Endpoint): void {
    this.#sent.add(() => {
      if (this.destroyed) this.#socket.destroy();
      else this.#socket.connect({ ...address, lookup: lookUpName });
    });
  }

  /**
   * Call this when the peer has identified itself. Returns false if its bytes should not have
   * arrived: ignore them. The connection ends with the fault.
   */
  identified(member: string): boolean {
    if (this.member === member) return true;
    this.member = member;
    if (!this.#received.isBlocked) return true;
    this.#received.add(() => this.destroy());
    return false;
  }

  faultsChanged(): void {
    this.#sent.faultChanged();
    this.#received.faultChanged();
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.#unsentBytes += chunk.length;
    this.#sent.add(() =>
      this.#socket.write(chunk, () => {
        this.#unsentBytes -= chunk.length;
        this.#acceptMore();
      }),
    );
    this.#accept = done;
    this.#acceptMore();
  }

  override _final(done: () => void): void {
    this.#sent.add(() => this.#socket.end());
    done();
  }

  override _read(): void {
    this.#readMore();
  }

  override _destroy(failure: Error | null, done: (failure: Error | null) => void): void {
    // Discards incoming data, so that the socket sees the end of the stream.
    this.#socket.resume();
    this.#sent.add(() => this.#socket.destroy());
    done(failure);
  }

  #acceptMore(): void {
    if (this.#unsentBytes > HELD_BYTES_MAX) return;
    const accept = this.#accept;
    this.#accept = undefined;
    accept?.();
  }

  #arrived(chunk: Buffer): void {
    if (this.destroyed) return;
    this.#unreadBytes += chunk.length;
    if (this.#unreadBytes > HELD_BYTES_MAX) this.#socket.pause();
    this.#received.add(() => {
      this.#unreadBytes -= chunk.length;
      if (this.push(chunk)) this.#readMore();
      else this.#socket.pause();
    });
  }

  #readMore(): void {
    if (this.#unreadBytes <= HELD_BYTES_MAX) this.#socket.resume();
  }
}
