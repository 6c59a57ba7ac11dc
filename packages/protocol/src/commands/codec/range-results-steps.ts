import { pause, type Steps } from "@holdfast/base";
import type { KeyValue, RangeResult } from "../query.ts";
import { FORMAT_VERSION, type MessageField, packFields } from "./message-codec.ts";
import {
  answerFields,
  isReadRefusal,
  keyValueFields,
  type RangeAnswer,
  rangeHead,
} from "./result-codec.ts";

/**
 * How much is encoded between two pauses, in units of {@link pairWeight}: a thousand small pairs or
 * 1 MiB of large ones.
 */
const WEIGHT_PER_SLICE = 1024 * 1024;
const PAIR_WEIGHT = 1024;

/** Like `encodeRangeResults`, but pauses regularly, because a result may have a million pairs (decision 4). */
export function* encodeRangeResultsSteps(answers: readonly RangeAnswer[]): Steps<Uint8Array> {
  const parts = new MessageParts().array(answers.length);
  let whole: MessageField[] = [];
  let weight = 0;
  for (const answer of answers) {
    const added = answerWeight(answer);
    if (isReadRefusal(answer) || added <= WEIGHT_PER_SLICE) {
      whole.push(answerFields(answer));
      weight += added;
      if (weight < WEIGHT_PER_SLICE) continue;
    }
    parts.fields(whole);
    whole = [];
    weight = 0;
    yield* pause();
    if (!isReadRefusal(answer) && added > WEIGHT_PER_SLICE) yield* addLargeRange(parts, answer);
  }
  return yield* parts.fields(whole).finish();
}

function* addLargeRange(parts: MessageParts, range: RangeResult): Steps<void> {
  const head = rangeHead(range);
  parts
    .array(head.length + 1)
    .fields(head)
    .array(range.kvs.length);
  let pairs: MessageField[] = [];
  let weight = 0;
  for (const pair of range.kvs) {
    pairs.push(keyValueFields(pair));
    weight += pairWeight(pair);
    if (weight < WEIGHT_PER_SLICE) continue;
    parts.fields(pairs);
    pairs = [];
    weight = 0;
    yield* pause();
  }
  parts.fields(pairs);
}

/** Stops counting above {@link WEIGHT_PER_SLICE}. */
function answerWeight(answer: RangeAnswer): number {
  let weight = PAIR_WEIGHT;
  if (isReadRefusal(answer)) return weight;
  for (const pair of answer.kvs) {
    weight += pairWeight(pair);
    if (weight > WEIGHT_PER_SLICE) break;
  }
  return weight;
}

function pairWeight({ key, value }: KeyValue): number {
  return PAIR_WEIGHT + key.length + value.length;
}

/** Bytes copied between two pauses. */
const BYTES_PER_SLICE = 4 * 1024 * 1024;

/**
 * Encodes a message piece by piece, so that it does not block the event loop. The bytes are the
 * same as those of `encodeMessage`.
 */
export class MessageParts {
  readonly #parts: Uint8Array[] = [Uint8Array.of(FORMAT_VERSION)];
  #length = 1;

  /** Starts an array. Its `length` elements must follow. */
  array(length: number): this {
    return this.#add(arrayHead(length));
  }

  /** Adds elements to the open array. */
  fields(fields: readonly MessageField[]): this {
    return this.#add(packFields(fields).subarray(arrayHead(fields.length).length));
  }

  *finish(): Steps<Uint8Array> {
    const bytes = new Uint8Array(this.#length);
    let at = 0;
    let copied = 0;
    for (const part of this.#parts) {
      bytes.set(part, at);
      at += part.length;
      copied += part.length;
      if (copied < BYTES_PER_SLICE) continue;
      copied = 0;
      yield* pause();
    }
    return bytes;
  }

  #add(part: Uint8Array): this {
    this.#parts.push(part);
    this.#length += part.length;
    return this;
  }
}

/** The shortest MessagePack header of an array. */
function arrayHead(length: number): Uint8Array {
  if (length < 16) return Uint8Array.of(0x90 | length);
  if (length < 0x1_0000) return Uint8Array.of(0xdc, length >>> 8, length & 0xff);
  const head = new Uint8Array(5);
  head[0] = 0xdd;
  new DataView(head.buffer).setUint32(1, length);
  return head;
}
