import type { Reservation } from "@holdfast/base";
import type { ClientSocket } from "../describe-connection.ts";
import { ConnectionBudget } from "../limits/connection-budget.ts";
import { DATA, FRAME_BYTES_MAX, FRAME_HEADER_BYTES, writeFrameHeader } from "./frames.ts";

/** If the client has not read this many bytes, the server sends no further data. */
const UNREAD_BYTES_MAX = 1024 * 1024;
/**
 * A write to a socket costs as much as copying tens of kilobytes. So the server writes large
 * responses in parts of this size.
 */
const LARGE_WRITE_BYTES = 96 * 1024;

/** Collects the frames of a connection and writes them to its socket together. */
export class FrameOutput {
  readonly #socket: ClientSocket;
  readonly #drained: () => void;
  /** The bytes that the operating system has not taken. */
  readonly #unsent: Reservation;
  #frames: Buffer[] = [];
  #bytes = 0;
  /** The last frame, if it is a DATA frame, which can still grow. */
  #data: { readonly header: Buffer; readonly streamId: number; length: number } | undefined;

  /** @param drained called when the output may no longer be {@link isCongested} */
  constructor(socket: ClientSocket, drained: () => void) {
    this.#socket = socket;
    this.#drained = drained;
    this.#unsent = ConnectionBudget.of(socket).open();
    socket.on("drain", () => {
      this.#unsent.resize(0);
      drained();
    });
  }

  /** Whether the client has too many unread bytes. */
  get isCongested(): boolean {
    return this.#socket.writableLength + this.#bytes >= UNREAD_BYTES_MAX;
  }

  /**
   * Adds frames, which are written after the current callback, or with the waiting frames of
   * {@link writeLater}.
   */
  write(frames: Buffer): void {
    if (this.#add(frames) === 1) process.nextTick(() => this.flush());
  }

  /**
   * Like {@link write}, but waits for the responses to calls that arrive in this iteration of the
   * event loop.
   */
  writeLater(frames: Buffer): void {
    if (this.#add(frames) === 1) setImmediate(() => this.flush());
  }

  /**
   * Adds data of a stream, at most as much as fits into a frame. Messages of a stream that follow
   * each other share a frame, which costs the server and the client less.
   */
  writeData(streamId: number, data: Buffer): void {
    let frame = this.#data;
    if (frame?.streamId !== streamId || frame.length + data.length > FRAME_BYTES_MAX) {
      frame = { header: Buffer.allocUnsafe(FRAME_HEADER_BYTES), streamId, length: 0 };
      this.write(frame.header);
      this.#data = frame;
    }
    frame.length += data.length;
    writeFrameHeader(frame.header, 0, { type: DATA, flags: 0, streamId, length: frame.length });
    this.#bytes += data.length;
    this.#frames.push(data);
  }

  /** Writes the frames now if they have {@link LARGE_WRITE_BYTES}. */
  flushIfLarge(): void {
    if (this.#bytes >= LARGE_WRITE_BYTES) this.flush();
  }

  /** Writes all frames now. */
  flush(): void {
    const wasCongested = this.isCongested;
    const frames = this.#frames;
    this.#frames = [];
    this.#bytes = 0;
    this.#data = undefined;
    if (!this.#socket.writable || frames.length === 0) return;
    const bytes = frames.length === 1 ? (frames[0] as Buffer) : Buffer.concat(frames);
    // Node.js emits no "drain" if the operating system takes all bytes at once, however many they
    // are.
    if (this.#socket.write(bytes) && wasCongested) setImmediate(this.#drained);
    this.#unsent.resize(this.#socket.writableLength);
  }

  /** Returns the number of waiting buffers. */
  #add(frames: Buffer): number {
    this.#data = undefined;
    this.#bytes += frames.length;
    return this.#frames.push(frames);
  }
}
