import type { Reservation } from "@holdfast/base";
import type { ClientStream } from "./client-stream.ts";
import type { FrameOutput } from "./http2/frame-output.ts";
import { FRAME_BYTES_MAX, INITIAL_WINDOW_BYTES, WINDOW_BYTES_MAX } from "./http2/frames.ts";
import type { TransferBudget } from "./limits/transfer-budget.ts";

/** Data that waits for the client's windows. */
interface WaitingData {
  readonly bytes: Buffer;
  readonly sent: () => void;
}

/** The waiting data of one stream. */
interface Sending {
  readonly stream: ClientStream;
  readonly data: WaitingData[];
  /** The frames that end the stream. */
  end: Buffer | undefined;
}

/** The part of a connection in the limits of its server. */
interface Shares {
  readonly memory: Reservation | undefined;
  readonly writes: TransferBudget | undefined;
  /** Called when it is the connection's turn to write again. */
  readonly resume: () => void;
}

/**
 * Sends the DATA frames of a connection within the client's flow-control windows (RFC 9113, section
 * 5.2).
 */
export class ResponseData {
  readonly #output: FrameOutput;
  /** Sends the last frames of a stream, after all its data. */
  readonly #end: (stream: ClientStream, frames: Buffer) => void;
  readonly #sending = new Map<number, Sending>();
  /**
   * The streams whose own window may have space. Searching all streams would be slow if many of
   * them are stalled.
   */
  readonly #ready = new Set<Sending>();
  /** The client's windows for the connection and for a new stream, in bytes. */
  #window = INITIAL_WINDOW_BYTES;
  #streamWindow = INITIAL_WINDOW_BYTES;
  #waitingBytes = 0;
  readonly #shares: Shares;

  constructor(
    output: FrameOutput,
    end: (stream: ClientStream, frames: Buffer) => void,
    shares: Shares,
  ) {
    this.#shares = shares;
    this.#output = output;
    this.#end = end;
  }

  /** The size of the waiting data of all streams, in bytes. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  /**
   * Changes the initial window, which also changes the windows of open streams. They may become
   * negative.
   */
  setStreamWindow(bytes: number): void {
    this.#streamWindow = bytes;
    for (const sending of this.#sending.values()) this.#ready.add(sending);
  }

  /**
   * Enlarges the window of a stream, or of the connection. Returns false if the window exceeds the
   * protocol's limit.
   */
  credit(stream: ClientStream | undefined, bytes: number): boolean {
    if (stream === undefined) {
      this.#window += bytes;
      return this.#window <= WINDOW_BYTES_MAX;
    }
    stream.credit += bytes;
    const sending = this.#sending.get(stream.id);
    if (sending !== undefined) this.#ready.add(sending);
    return this.#streamWindow + stream.credit <= WINDOW_BYTES_MAX;
  }

  /** Reserves window space for a response of one frame. Returns false if the response must wait. */
  reserve(stream: ClientStream, bytes: number): boolean {
    if (bytes > this.#room(stream) || this.#output.isCongested) return false;
    this.#window -= bytes;
    return true;
  }

  /** Sends data, now or later. Returns a promise if the stream has to wait before it sends more. */
  send(stream: ClientStream, data: Buffer): Promise<void> | undefined {
    const before = this.#sending.get(stream.id);
    if (before === undefined && data.length <= this.#room(stream) && !this.#output.isCongested) {
      this.#write(stream, data);
      return undefined;
    }
    return new Promise((sent) => {
      const sending = before ?? { stream, data: [], end: undefined };
      sending.data.push({ bytes: data, sent });
      this.#count(data.length);
      if (before !== undefined) return;
      this.#sending.set(stream.id, sending);
      this.#ready.add(sending);
      this.#sendParts(sending);
    });
  }

  /** Stores the last frames of a stream until its data is sent. Returns false if no data waits. */
  endLater(stream: ClientStream, frames: Buffer): boolean {
    const sending = this.#sending.get(stream.id);
    if (sending === undefined) return false;
    sending.end = frames;
    return true;
  }

  /** Drops the waiting data of a stream that was reset. */
  drop(streamId: number): void {
    const sending = this.#sending.get(streamId);
    if (sending === undefined) return;
    this.#remove(sending);
    for (const { bytes, sent } of sending.data) {
      this.#count(-bytes.length);
      sent();
    }
  }

  /** Sends waiting data, one frame of each stream in turn. */
  sendWaiting(): void {
    // The loop moves a stream with more data to the end of the set, so that it visits the stream
    // again.
    for (const sending of this.#ready) {
      if (this.#window <= 0 || !this.#mayWrite()) return;
      this.#ready.delete(sending);
      if (this.#sendPart(sending) && sending.data.length > 0) this.#ready.add(sending);
    }
  }

  #count(bytes: number): void {
    this.#waitingBytes += bytes;
    this.#shares.memory?.resize(this.#waitingBytes);
  }

  #sendParts(sending: Sending): void {
    while (sending.data.length > 0 && this.#mayWrite() && this.#sendPart(sending));
  }

  #mayWrite(): boolean {
    if (this.#output.isCongested) return false;
    const { writes, resume } = this.#shares;
    if (writes?.isUsedUp !== true) return true;
    writes.wait(resume);
    return false;
  }

  /** Sends one frame of a stream. Returns false if the windows are used up. */
  #sendPart(sending: Sending): boolean {
    const { stream, data } = sending;
    const [first] = data;
    const room = this.#room(stream);
    if (first === undefined || room <= 0) return false;
    const part = first.bytes.subarray(0, room);
    this.#count(-part.length);
    this.#write(stream, part);
    this.#shares.writes?.add(part.length);
    this.#output.flushIfLarge();
    if (part.length < first.bytes.length) {
      data[0] = { ...first, bytes: first.bytes.subarray(room) };
      return true;
    }
    data.shift();
    first.sent();
    if (data.length === 0) {
      this.#remove(sending);
      if (sending.end !== undefined) this.#end(stream, sending.end);
    }
    return true;
  }

  #remove(sending: Sending): void {
    this.#sending.delete(sending.stream.id);
    this.#ready.delete(sending);
  }

  #room(stream: ClientStream): number {
    return Math.min(this.#window, this.#streamWindow + stream.credit, FRAME_BYTES_MAX);
  }

  #write(stream: ClientStream, data: Buffer): void {
    this.#window -= data.length;
    stream.credit -= data.length;
    this.#output.writeData(stream.id, data);
  }
}
