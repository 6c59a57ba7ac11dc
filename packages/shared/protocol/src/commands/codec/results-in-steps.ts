// A result may have a million pairs, so these encoders pause regularly (decision 4).

import { fromByteString, pause, type Revision, type Steps } from "@holdfast/base";
import type { OperationResult } from "../command.ts";
import { DELETE_RANGE } from "../operations/delete-range.ts";
import { RANGE, type RangeOperationResult } from "../operations/range.ts";
import { TXN } from "../operations/txn.ts";
import type { KeyValue, RangeResult } from "../query.ts";
import { encodeMessage, FORMAT_VERSION, type MessageField, wholeNumber } from "./message-codec.ts";
import { encodePairs } from "./pair-codec.ts";
import { encodePointResults, type PointPair } from "./point-codec.ts";
import {
  isReadRejection,
  type RangeOutcome,
  responseFields,
  resultBytes,
  resultFields,
} from "./result-codec.ts";

/** A step encodes about this many pairs and results, or this many bytes. */
const PARTS_PER_STEP = 1_024;
const BYTES_PER_STEP = 1024 * 1024;

/** Returns the same bytes as `encodeResults`. The steps need no rows. */
export function* encodeResultsSteps(results: readonly OperationResult[]): Steps<Uint8Array> {
  const message = new LargeMessage();
  yield* message.results(results);
  return yield* message.finish();
}

/** Returns the same bytes as `encodeRangeResults`. */
export function* encodeRangeResultsSteps(responses: readonly RangeOutcome[]): Steps<Uint8Array> {
  const message = new LargeMessage();
  yield* message.answers(responses);
  return yield* message.finish();
}

/**
 * Encodes the results of reads of single keys, in the short form if that takes one step.
 *
 * @param pairs one for each query; `undefined` if the key does not exist
 */
export function* encodePointResultsSteps(
  revision: Revision,
  pairs: readonly (PointPair | undefined)[],
): Steps<Uint8Array> {
  if (bytesOf(pairs) <= BYTES_PER_STEP) return encodePointResults(revision, pairs);
  const responses = pairs.map((pair) => {
    const kvs = pair === undefined ? [] : [{ ...pair, key: fromByteString(pair.key) }];
    return { revision, count: kvs.length, more: false, kvs };
  });
  return yield* encodeRangeResultsSteps(responses);
}

function fitsOneStep(pairs: readonly KeyValue[]): boolean {
  return pairs.length <= PARTS_PER_STEP && bytesOf(pairs) <= BYTES_PER_STEP;
}

function bytesOf(pairs: readonly (KeyValue | PointPair | undefined)[]): number {
  let bytes = 0;
  for (const pair of pairs) if (pair !== undefined) bytes += pair.key.length + pair.value.length;
  return bytes;
}

/** Lets msgpackr encode the elements of long arrays in groups, and joins the pieces. */
class LargeMessage {
  readonly #pieces: Uint8Array[] = [Uint8Array.of(FORMAT_VERSION)];
  /** The values that follow the last piece. */
  #values: MessageField[] = [];
  #partsOfStep = 0;
  #bytesOfStep = 0;

  *results(results: readonly (OperationResult | RangeOperationResult)[]): Steps<void> {
    this.#array(results.length);
    for (const result of results) {
      let bytes = 0;
      if (result.kind === "txn") {
        this.#array(4, TXN.result.tag, wholeNumber(result.revision), result.succeeded);
        yield* this.results(result.responses);
      } else if (result.kind === "range") {
        this.#array(2, RANGE.result.tag);
        yield* this.#range(result.range);
      } else if (result.kind === "delete-range" && result.prevKvs.length > 0) {
        this.#array(
          4,
          DELETE_RANGE.result.tag,
          wholeNumber(result.revision),
          wholeNumber(result.deleted),
        );
        yield* this.#pairs(result.prevKvs);
      } else {
        this.#values.push(resultFields(result));
        bytes = resultBytes(result);
      }
      if (this.#endsStep(bytes)) yield* pause();
    }
  }

  *answers(responses: readonly RangeOutcome[]): Steps<void> {
    this.#array(responses.length);
    for (const response of responses) {
      if (isReadRejection(response) || fitsOneStep(response.kvs)) {
        this.#values.push(responseFields(response));
        const kvs = isReadRejection(response) ? [] : response.kvs;
        if (this.#endsStep(bytesOf(kvs), 1 + kvs.length)) yield* pause();
      } else yield* this.#range(response);
    }
  }

  *finish(): Steps<Uint8Array> {
    this.#encodeValues();
    // From the end, so that each piece can be released after it is copied.
    let at = this.#pieces.reduce((sum, { length }) => sum + length, 0);
    const bytes = new Uint8Array(at);
    for (let piece = this.#pieces.pop(); piece !== undefined; piece = this.#pieces.pop()) {
      at -= piece.length;
      bytes.set(piece, at);
      if (this.#endsStep(piece.length)) yield* pause();
    }
    return bytes;
  }

  *#range({ revision, count, more, kvs }: RangeResult): Steps<void> {
    this.#array(4, wholeNumber(revision), wholeNumber(count), more);
    yield* this.#pairs(kvs);
  }

  *#pairs(pairs: readonly KeyValue[]): Steps<void> {
    this.#array(pairs.length);
    let first = 0;
    for (let at = 0; at < pairs.length; at++) {
      const { key, value } = pairs[at] as KeyValue;
      const endsStep = this.#endsStep(key.length + value.length);
      if (!endsStep && at + 1 < pairs.length) continue;
      this.#pieces.push(encodePairs(pairs.slice(first, at + 1)));
      first = at + 1;
      if (endsStep) yield* pause();
    }
  }

  /** Starts an array of `length` elements with the `first` of them. */
  #array(length: number, ...first: MessageField[]): void {
    this.#encodeValues();
    this.#pieces.push(arrayHead(length));
    this.#values = first;
  }

  /** Counts work. If the step is full, it encodes the step's values and returns true. */
  #endsStep(bytes: number, parts = 1): boolean {
    this.#partsOfStep += parts;
    this.#bytesOfStep += bytes;
    if (this.#partsOfStep < PARTS_PER_STEP && this.#bytesOfStep < BYTES_PER_STEP) return false;
    this.#partsOfStep = 0;
    this.#bytesOfStep = 0;
    this.#encodeValues();
    return true;
  }

  #encodeValues(): void {
    if (this.#values.length === 0) return;
    const versionAndHead = 1 + arrayHead(this.#values.length).length;
    this.#pieces.push(encodeMessage(this.#values).subarray(versionAndHead));
    this.#values = [];
  }
}

/** The shortest MessagePack header of an array. msgpackr cannot write a header alone. */
function arrayHead(length: number): Uint8Array {
  if (length < 16) return Uint8Array.of(0x90 | length);
  if (length < 0x1_0000) return Uint8Array.of(0xdc, length >>> 8, length);
  return Uint8Array.of(0xdd, length >>> 24, length >>> 16, length >>> 8, length);
}
