import type { ObjectContent } from "./backup-store.ts";

/** Cuts the content of an object into parts. Between two parts it holds only one of its pieces. */
export class ObjectParts {
  readonly #source: AsyncGenerator<Uint8Array, void>;
  readonly #pieces: Uint8Array[] = [];
  #bytes = 0;
  #hasEnded = false;

  constructor(content: ObjectContent) {
    this.#source = (async function* () {
      yield* content;
    })();
  }

  /** Reads ahead, and returns whether more than `bytes` are left. */
  async exceeds(bytes: number): Promise<boolean> {
    while (this.#bytes <= bytes && !this.#hasEnded) {
      const { done, value } = await this.#source.next();
      if (done) this.#hasEnded = true;
      else {
        this.#pieces.push(value);
        this.#bytes += value.length;
      }
    }
    return this.#bytes > bytes;
  }

  /** Only the last part is shorter than `bytes`. */
  async next(bytes: number): Promise<Buffer> {
    const part = Buffer.allocUnsafe(this.#hasEnded ? Math.min(this.#bytes, bytes) : bytes);
    let at = 0;
    while (at < bytes && (await this.exceeds(0))) {
      const piece = this.#pieces.shift() as Uint8Array;
      const length = Math.min(piece.length, bytes - at);
      part.set(piece.subarray(0, length), at);
      if (length < piece.length) this.#pieces.unshift(piece.subarray(length));
      this.#bytes -= length;
      at += length;
    }
    return part.subarray(0, at);
  }

  async close(): Promise<void> {
    await this.#source.return();
  }
}
