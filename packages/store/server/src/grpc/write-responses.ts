import { BytePool } from "@holdfast/base";
import {
  encodeResults,
  encodeResultsSteps,
  type OperationResult,
  resultBytes,
} from "@holdfast/protocol/commands";
import { storedResult } from "@holdfast/state-machine";
import { SLICES } from "../requests/shared-slices.ts";

/**
 * Maximum size of the large results of writes that are being encoded, in bytes. A small memory
 * budget lowers it.
 */
export const ENCODING_BYTES_MAX: number = 512 * 1024 * 1024;
/** The results of a batch of the SDK are encoded in one step up to this size, in bytes. */
const ONE_STEP_BYTES_MAX = 256 * 1024;

/**
 * Limits the memory of the results of writes while they are encoded. A write cannot wait for memory
 * as a read does, because the size of its result is known only after it is applied.
 */
export class WriteResponses {
  readonly #bytesMax: number;
  readonly #pool: BytePool;

  constructor(bytesMax: number = ENCODING_BYTES_MAX) {
    this.#bytesMax = bytesMax;
    this.#pool = new BytePool(bytesMax);
  }

  /**
   * Calls `encode` if the result fits. Otherwise it returns a result that has only the revision.
   */
  encode(
    result: OperationResult,
    encode: () => Promise<Buffer>,
  ): OperationResult | Promise<Buffer> {
    const bytes = resultBytes(result);
    return this.#withMemory(bytes, encode) ?? { kind: "answer-gone", revision: result.revision };
  }

  /**
   * Encodes the results of a batch of the SDK. If they do not fit, the large ones get only their
   * revision.
   */
  encodeBatch(results: readonly OperationResult[]): Uint8Array | Promise<Uint8Array> {
    const bytes = results.reduce((sum, result) => sum + resultBytes(result), 0);
    if (bytes <= ONE_STEP_BYTES_MAX) return encodeResults(results);
    const encoding = this.#withMemory(bytes, () => inSlices(encodeResultsSteps(results)));
    return encoding ?? encodeResults(results.map(storedResult));
  }

  /** Returns `undefined` if `bytes` do not fit. */
  #withMemory<Bytes>(bytes: number, encode: () => Promise<Bytes>): Promise<Bytes> | undefined {
    const reservation = bytes > this.#bytesMax ? undefined : this.#pool.tryReserve(bytes);
    return reservation && encode().finally(() => reservation.release());
  }
}

async function inSlices(steps: Iterator<unknown, Uint8Array>): Promise<Uint8Array> {
  for (;;) {
    await SLICES.pause();
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
