import { messageOf } from "@holdfast/base";
import type { Machine, Process } from "../machine/machine.ts";
import type { Delivery } from "../network/network.ts";

/** Handles the events of a stream on the server. */
export interface ServerHandlers<Frame> {
  receive(frame: Frame): void;
  /** Called when the client has closed the stream, or the connection was reset. */
  close(): void;
}

/** A stream as the server uses it. */
export interface ServerStream<Reply> {
  reply(reply: Reply): void;
  /** The server receives no more frames from the client until {@link resume}. */
  pause(): void;
  resume(): void;
  end(reason: string): void;
}

export interface StreamDeps<Frame, Reply> {
  readonly machine: Machine;
  sendToServer(delivery: Delivery): void;
  sendToClient(delivery: Delivery): void;
  /** Opens the stream in a process. Returns `undefined` if its port is not open. May throw. */
  serve(process: Process, connection: ServerStream<Reply>): ServerHandlers<Frame> | undefined;
  received(reply: Reply): void;
  ended(reason: string): void;
  /** Called if the client will receive nothing more, not even an error. */
  silent?(): void;
  /** Called when the connection no longer exists. */
  removed(): void;
}

type Sent<Frame> = { readonly frame: Frame } | "dial" | "close";

/**
 * One stream of a client to a process, with the behaviour of TCP. Frames arrive in order. A lost
 * frame resets the connection. A cut link ends it silently: neither side receives an error.
 */
export class StreamConnection<Frame, Reply> {
  readonly #deps: StreamDeps<Frame, Reply>;
  #process: Process | undefined;
  #served: ServerHandlers<Frame> | undefined;
  /** The client has closed it, or has received its end. */
  #isClosed = false;
  /** A cut link or a power loss has ended it. */
  #isSilent = false;
  /** It has ended with a reason, which is sent to the client. */
  #isEnded = false;
  /** Replies are numbered, because a missing one resets the connection. */
  #repliesSent = 0;
  #repliesReceived = 0;
  /** After a reset, only the error arrives. */
  #isReset = false;
  #isPaused = false;
  #held: Sent<Frame>[] = [];

  constructor(deps: StreamDeps<Frame, Reply>) {
    this.#deps = deps;
  }

  get machine(): Machine {
    return this.#deps.machine;
  }

  dial(): void {
    this.#send("dial");
  }

  send(frame: Frame): void {
    if (!this.#isClosed) this.#send({ frame });
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#send("close");
  }

  /** Resets the connection: the client receives an error, and the server's side is closed. */
  break(): void {
    if (this.#isOver) return;
    this.#isReset = true;
    this.#closeServerSide();
    this.#endWithReason("connection reset");
  }

  /**
   * After a kill the operating system resets the connection. After a power loss the client receives
   * nothing.
   */
  processEnded({ powerLost }: { readonly powerLost: boolean }): void {
    if (this.#process === undefined) return;
    this.#process = undefined;
    this.#served = undefined;
    if (powerLost) this.#endSilently();
    else this.#endWithReason("connection reset");
  }

  get #isOver(): boolean {
    return this.#isSilent || this.#isEnded;
  }

  #endSilently(): void {
    if (this.#isSilent) return;
    this.#isSilent = true;
    this.#deps.removed();
    if (!this.#isClosed) this.#deps.silent?.();
  }

  #deliveryFailed(why: Parameters<NonNullable<Delivery["fails"]>>[0]): void {
    if (why === "lost") this.break();
    else this.#endSilently();
  }

  #send(sent: Sent<Frame>): void {
    if (this.#isOver) return;
    this.#deps.sendToServer({
      arrive: () => this.#arrive(sent),
      fails: (why) => this.#deliveryFailed(why),
    });
  }

  #arrive(sent: Sent<Frame>): void {
    if (this.#isOver) return;
    if (sent === "dial") this.#accept();
    else this.#process?.time.run(() => this.#receiveFrame(sent));
  }

  #accept(): void {
    const { process } = this.#deps.machine;
    if (process === undefined) return this.#endWithReason("connection refused");
    this.#process = process;
    process.time.run(() => {
      try {
        this.#served = this.#deps.serve(process, this.#serverStream());
        if (this.#served === undefined) this.#endWithReason("connection refused");
      } catch (error) {
        this.#endWithReason(messageOf(error));
      }
    });
  }

  #receiveFrame(sent: Sent<Frame>): void {
    if (this.#isPaused && sent !== "close") {
      this.#held.push(sent);
      return;
    }
    if (sent === "dial") return;
    if (sent === "close") return this.#closeServerSide();
    this.#served?.receive(sent.frame);
  }

  #closeServerSide(): void {
    const served = this.#served;
    this.#served = undefined;
    this.#process?.time.run(() => served?.close());
    this.#process = undefined;
    this.#deps.removed();
  }

  #serverStream(): ServerStream<Reply> {
    return {
      reply: (reply) => {
        const nth = this.#repliesSent++;
        this.#replyWith(() => this.#receive(nth, reply));
      },
      pause: () => {
        this.#isPaused = true;
      },
      resume: () => {
        this.#isPaused = false;
        const held = this.#held;
        this.#held = [];
        for (const sent of held) this.#receiveFrame(sent);
      },
      end: (reason) => this.#endWithReason(reason),
    };
  }

  #receive(nth: number, reply: Reply): void {
    if (this.#isClosed || this.#isReset) return;
    if (nth !== this.#repliesReceived) return this.break();
    this.#repliesReceived++;
    this.#deps.received(reply);
  }

  #endWithReason(reason: string): void {
    if (this.#isOver) return;
    this.#isEnded = true;
    this.#deliverToClient(() => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#deps.ended(reason);
    });
    this.#deps.removed();
  }

  #replyWith(arrive: () => void): void {
    if (!this.#isOver) this.#deliverToClient(arrive);
  }

  #deliverToClient(arrive: () => void): void {
    this.#deps.sendToClient({
      arrive: () => {
        if (!this.#isSilent) arrive();
      },
      // If a reply or the reason is lost after the end, the client receives nothing more.
      fails: (why) => (this.#isEnded ? this.#endSilently() : this.#deliveryFailed(why)),
    });
  }
}
