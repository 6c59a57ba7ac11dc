import { type OperationResult, resultBytes } from "@holdfast/state-machine";

/** Maximum size of the large results of writes that are being encoded, in bytes. The results of two entries always fit. */
const ENCODING_BYTES_MAX = 512 * 1024 * 1024;

/**
 * Limits the memory of the results of writes while they are encoded. A write cannot wait for memory as a read does, because the
 * size of its result is known only after it is applied.
 */
export class WriteAnswers {
  readonly #bytesMax: number;
  #bytes = 0;

  constructor(bytesMax: number = ENCODING_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  /** Calls `encode` if the result fits. Otherwise it returns a result that has only the revision. */
  encode(
    result: OperationResult,
    encode: () => Promise<Buffer>,
  ): OperationResult | Promise<Buffer> {
    const bytes = resultBytes(result);
    if (this.#bytes + bytes > this.#bytesMax)
      return { kind: "answer-gone", revision: result.revision };
    this.#bytes += bytes;
    return encode().finally(() => {
      this.#bytes -= bytes;
    });
  }
}
