import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import {
  encodeDeleteRange,
  encodeKeyValue,
  encodeRange,
  encodeTxn,
  type WireHeader,
} from "@holdfast/protocol";
import type {
  DeleteRangeResult,
  KeyValue,
  RangeResult,
  TxnResult,
} from "@holdfast/protocol/commands";
import { SLICES } from "../requests/shared-slices.ts";
import { concatInSlices } from "./encode-in-slices.ts";

/** How many pairs are encoded in one step. That takes about a millisecond. */
const PAIRS_PER_STEP = 1000;
/**
 * The size of the keys and values that are encoded in one step, in bytes. The last pair may exceed
 * it.
 */
const BYTES_PER_STEP = 1024 * 1024;
/** A response inside a transaction takes as long to encode as this many pairs. */
const PAIRS_PER_RESPONSE = 4;

/** The numbers of fields in `etcdserverpb`. */
const TXN_RESPONSES = 3;
const RESPONSE_RANGE = 1;
const RESPONSE_DELETE_RANGE = 3;
const RESPONSE_TXN = 4;
/** The wire type of a nested message. */
const LENGTH_DELIMITED = 2;

/** The methods whose handlers may return an encoded response. */
export const LARGE_KV_RESPONSES = ["Range", "DeleteRange", "Txn"] as const;
type LargeMethod = (typeof LARGE_KV_RESPONSES)[number];

/** Whether a result takes more than one step to encode. */
export function isLarge(result: RangeResult | DeleteRangeResult | TxnResult): boolean {
  let pairs = 0;
  let bytes = 0;
  // Both functions return whether the result is large. They stop then, because each level of a
  // transaction is checked again.
  const add = (kvs: readonly KeyValue[]): boolean => {
    pairs += kvs.length;
    if (pairs > PAIRS_PER_STEP) return true;
    for (const { key, value } of kvs) bytes += key.length + value.length;
    return bytes > BYTES_PER_STEP;
  };
  const addStep = (step: TxnResult["responses"][number]): boolean => {
    pairs += PAIRS_PER_RESPONSE;
    if (step.kind === "range") return add(step.range.kvs);
    if (step.kind === "delete-range") return add(step.prevKvs);
    if (step.kind === "txn") return pairs > PAIRS_PER_STEP || step.responses.some(addStep);
    return add(step.kind !== "put" || step.prevKv === undefined ? [] : [step.prevKv]);
  };
  return "kind" in result ? addStep(result) : add(result.kvs);
}

/**
 * Encodes large responses in parts, so that other calls are not delayed (decision 4).
 * Concatenated protobuf messages are one message: repeated fields are appended.
 */
export class LargeKvResponse {
  readonly #service: ServiceDefinition;

  constructor(service: ServiceDefinition) {
    this.#service = service;
  }

  async range(header: WireHeader, range: RangeResult): Promise<Buffer> {
    return concatInSlices(await this.#range(header, range));
  }

  async deleteRange(header: WireHeader, result: DeleteRangeResult): Promise<Buffer> {
    return concatInSlices(await this.#deleteRange(header, result));
  }

  async txn(header: WireHeader, result: TxnResult): Promise<Buffer> {
    return concatInSlices(await this.#txn(header, result));
  }

  async #range(header: WireHeader, range: RangeResult): Promise<readonly Buffer[]> {
    const kvs = await this.#pairs("Range", "kvs", range.kvs);
    return [...kvs, this.#encode("Range", encodeRange(header, { ...range, kvs: [] }))];
  }

  async #deleteRange(header: WireHeader, result: DeleteRangeResult): Promise<readonly Buffer[]> {
    const kvs = await this.#pairs("DeleteRange", "prev_kvs", result.prevKvs);
    const rest = encodeDeleteRange(header, { ...result, prevKvs: [] });
    return [...kvs, this.#encode("DeleteRange", rest)];
  }

  async #txn(header: WireHeader, result: TxnResult): Promise<readonly Buffer[]> {
    const parts = [this.#encode("Txn", encodeTxn(header, { ...result, responses: [] }))];
    for (const step of result.responses) parts.push(...(await this.#step(result, step)));
    return parts;
  }

  /** The headers inside a transaction have only a revision, see {@link encodeTxn}. */
  async #step(txn: TxnResult, step: TxnResult["responses"][number]): Promise<readonly Buffer[]> {
    if (step.kind === "range" && isLarge(step.range)) {
      const { revision } = step.range;
      return response(RESPONSE_RANGE, await this.#range({ revision }, step.range));
    }
    if (step.kind === "delete-range" && isLarge(step)) {
      const { revision } = step;
      return response(RESPONSE_DELETE_RANGE, await this.#deleteRange({ revision }, step));
    }
    if (step.kind === "txn" && isLarge(step)) {
      return response(RESPONSE_TXN, await this.#txn({}, step));
    }
    await SLICES.pause();
    const { responses } = encodeTxn({}, { ...txn, responses: [step] });
    return [this.#encode("Txn", { responses })];
  }

  async #pairs(
    method: LargeMethod,
    field: "kvs" | "prev_kvs",
    kvs: readonly KeyValue[],
  ): Promise<readonly Buffer[]> {
    const parts: Buffer[] = [];
    for (let at = 0; at < kvs.length;) {
      await SLICES.pause();
      const end = sliceEnd(kvs, at);
      parts.push(this.#encode(method, { [field]: kvs.slice(at, end).map(encodeKeyValue) }));
      at = end;
    }
    return parts;
  }

  #encode(method: LargeMethod, message: object): Buffer {
    const { responseSerialize } = this.#service[method] as MethodDefinition<object, object>;
    return responseSerialize(message);
  }
}

/** Returns the end index of the pairs that are encoded together, starting at `from`. */
function sliceEnd(kvs: readonly KeyValue[], from: number): number {
  const most = Math.min(from + PAIRS_PER_STEP, kvs.length);
  let bytes = 0;
  let at = from;
  for (; at < most && bytes < BYTES_PER_STEP; at++) {
    const { key, value } = kvs[at] as KeyValue;
    bytes += key.length + value.length;
  }
  return at;
}

/**
 * Puts an encoded response into `TxnResponse.responses`, as the field `field` of a `ResponseOp`.
 */
function response(field: number, parts: readonly Buffer[]): readonly Buffer[] {
  return nested(TXN_RESPONSES, nested(field, parts));
}

/** Puts the tag and the length of a nested message before its parts. */
export function nested(field: number, parts: readonly Buffer[]): readonly Buffer[] {
  const head = [(field << 3) | LENGTH_DELIMITED];
  let length = parts.reduce((bytes, part) => bytes + part.length, 0);
  for (; length >= 0x80; length = Math.floor(length / 0x80)) head.push((length % 0x80) | 0x80);
  head.push(length);
  return [Buffer.from(head), ...parts];
}
