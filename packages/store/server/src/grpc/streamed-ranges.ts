import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type { ReadContext, ResponseReservation } from "@holdfast/api";
import { assert } from "@holdfast/base";
import { MessageError, StreamedResponse } from "@holdfast/grpc-http2";
import {
  encodeHeader,
  encodeKeyValue,
  encodeRange,
  statusOfError,
  statusOfRejection,
} from "@holdfast/protocol";
import type { RangeQuery, RangeResult, ReadRejection } from "@holdfast/protocol/commands";
import { CallAbortedError } from "@holdfast/replica";
import { ResponseTooLargeError } from "@holdfast/state-machine";
import type { ClientServices } from "../client-services.ts";
import { SLICES } from "../requests/shared-slices.ts";

/**
 * The memory that one streamed range reserves, in bytes: for the rows, the pairs and the encoding
 * of its current chunk.
 */
const STREAMED_RANGE_BYTES = 8 * 1024 * 1024;

interface EncodedChunk {
  readonly pairs: Buffer;
  readonly end: Omit<RangeResult, "kvs"> | undefined;
}

/**
 * Answers a Range that is too large for memory (decision 58). gRPC sends the size of a message
 * first, so the node reads the range twice at one revision: to add up its size, and then as fast as
 * the client receives it.
 */
export class StreamedRanges {
  readonly #services: ClientServices;
  readonly #encode: (response: object) => Buffer;

  constructor(services: ClientServices, service: ServiceDefinition) {
    this.#services = services;
    this.#encode = (service["Range"] as MethodDefinition<object, object>).responseSerialize;
  }

  /**
   * Streams a range whose read has failed because of its size.
   *
   * @throws `failure` if streaming does not help; ResponseTooLargeError above `rangeBytesMax`; the
   * errors of a read
   */
  async insteadOf(
    failure: unknown,
    query: RangeQuery,
    context: ReadContext,
  ): Promise<StreamedResponse | ReadRejection> {
    const { calls, headers, rangeBytesMax } = this.#services;
    const { caller, timeoutMs } = context;
    const helps = failure instanceof ResponseTooLargeError && query.sortTarget === "key";
    if (!helps || caller?.takesParts !== true) throw failure;
    const terms = { timeoutMs, receiver: caller };
    const reservation = await calls.streamedResponses.reserve(STREAMED_RANGE_BYTES, terms);
    caller.keep?.(reservation);

    const measured = await this.#measure(query, context);
    if ("kind" in measured) return measured;
    const { end } = measured;
    const last = this.#encode(
      encodeRange(encodeHeader(headers.at(end.revision)), { ...end, kvs: [] }),
    );
    const bytes = measured.bytes + last.length;
    if (bytes > rangeBytesMax) throw new ResponseTooLargeError(rangeBytesMax);

    const revision = query.revision > 0 ? query.revision : end.revision;
    const local = { ...context, serializable: true, requireLeader: false };
    const chunks = this.#chunks({ ...query, revision }, local);
    return new StreamedResponse(bytes, padAfterFailure(partsOf(chunks, last, reservation), bytes));
  }

  async #measure(query: RangeQuery, context: ReadContext) {
    const { rangeBytesMax } = this.#services;
    let bytes = 0;
    for await (const chunk of this.#chunks(query, context)) {
      if ("kind" in chunk) return chunk;
      bytes += chunk.pairs.length;
      if (chunk.end !== undefined) return { bytes, end: chunk.end };
      if (bytes > rangeBytesMax) break;
    }
    throw new ResponseTooLargeError(rangeBytesMax);
  }

  async *#chunks(
    query: RangeQuery,
    context: ReadContext,
  ): AsyncGenerator<EncodedChunk | ReadRejection> {
    const chunks = this.#services.executor.stream(query, context);
    assert(!("kind" in chunks), "the first read has validated the query");
    for await (const chunk of chunks) {
      await SLICES.pause();
      if ("kind" in chunk) yield chunk;
      else yield { pairs: this.#encode({ kvs: chunk.kvs.map(encodeKeyValue) }), end: chunk.end };
      if (context.caller?.signal.aborted === true) {
        throw new CallAbortedError("the call was cancelled", "not-applied");
      }
    }
  }
}

/** Concatenated protobuf messages are one message: repeated fields are appended. */
async function* partsOf(
  chunks: AsyncIterable<EncodedChunk | ReadRejection>,
  last: Buffer,
  reservation: ResponseReservation,
): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    if ("kind" in chunk) {
      const { code, details } = statusOfRejection(chunk);
      throw new MessageError(code, details);
    }
    yield chunk.pairs;
    reservation.progressed();
  }
  yield last;
}

/** The tag of field 15 with a length. RangeResponse has no such field, so clients skip it. */
const PADDING_TAG = 0x7a;
/** The tag and a length of five bytes. The header, which is the last part, is longer. */
const PADDING_HEAD_BYTES = 6;
const PADDING_PART_BYTES = 1024 * 1024;

/**
 * Completes the message before it reports a failure. After half a message, Go's gRPC reports
 * `unexpected EOF` instead of the status.
 */
async function* padAfterFailure(
  parts: AsyncIterable<Buffer>,
  bytes: number,
): AsyncGenerator<Buffer> {
  let left = bytes;
  try {
    for await (const part of parts) {
      left -= part.length;
      yield part;
    }
  } catch (error) {
    left -= PADDING_HEAD_BYTES;
    const length = [0, 7, 14, 21].map((shift) => ((left >>> shift) & 0x7f) | 0x80);
    yield Buffer.from([PADDING_TAG, ...length, left >>> 28]);
    const zeros = Buffer.alloc(PADDING_PART_BYTES);
    for (; left > 0; left -= zeros.length) yield zeros.subarray(0, left);
    const known = statusOfError(error);
    throw known === undefined ? error : new MessageError(known.code, known.details);
  }
}
