import { ConnectionError, PREFACE, PROTOCOL_ERROR } from "./frames.ts";

/** Checks the bytes with which a client begins its connection (RFC 9113, section 3.4). */
export class Preface {
  #received = 0;

  /** Returns the part of a chunk after the preface. @throws ConnectionError */
  skip(chunk: Buffer): Buffer {
    if (this.#received === PREFACE.length) return chunk;
    const bytes = Math.min(PREFACE.length - this.#received, chunk.length);
    const expected = PREFACE.subarray(this.#received, this.#received + bytes);
    if (!expected.equals(chunk.subarray(0, bytes))) {
      throw new ConnectionError(PROTOCOL_ERROR, "the connection preface is wrong");
    }
    this.#received += bytes;
    return chunk.subarray(bytes);
  }
}
