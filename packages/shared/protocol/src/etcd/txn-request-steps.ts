import protobuf from "protobufjs/minimal.js";
import type { RequestOp__Output } from "../generated/etcdserverpb/RequestOp.ts";
import type { TxnRequest__Output } from "../generated/etcdserverpb/TxnRequest.ts";

/** The numbers of fields in `etcdserverpb`. */
const SUCCESS = 2;
const FAILURE = 3;
const REQUEST_TXN = 4;

/**
 * The size of the fields that are decoded in one step, in bytes: at most 256 messages. A longer
 * field is one step.
 */
const STEP_BYTES = 512;

type Decode = (bytes: Buffer) => TxnRequest__Output;

/**
 * Returns the same as `decode`, but yields regularly, because thousands of operations take tens of
 * milliseconds. Concatenated protobuf messages are one message, so it can decode the fields in
 * groups.
 *
 * @param bytes a `TxnRequest` that {@link import("./request-parts.ts").checkParts} has accepted
 */
export function* txnRequestSteps(
  bytes: Buffer,
  decode: Decode,
): Generator<void, TxnRequest__Output> {
  const txn = decode(bytes.subarray(0, 0));
  const reader = protobuf.Reader.create(bytes);
  let from = 0;
  const addUpTo = (end: number): void => {
    const { compare, success, failure } = decode(bytes.subarray(from, end));
    txn.compare.push(...compare);
    txn.success.push(...success);
    txn.failure.push(...failure);
    from = end;
  };
  while (reader.pos < reader.len) {
    const start = reader.pos;
    const tag = reader.uint32();
    const content = reader.pos;
    reader.skipType(tag & 7);
    const field = tag >>> 3;
    if ((field === SUCCESS || field === FAILURE) && reader.pos - start > STEP_BYTES) {
      addUpTo(start);
      const operation = yield* operationSteps(contentAt(bytes, content), decode);
      (field === SUCCESS ? txn.success : txn.failure).push(operation);
      from = reader.pos;
    } else if (reader.pos - from >= STEP_BYTES) addUpTo(reader.pos);
    else continue;
    yield;
  }
  addUpTo(reader.len);
  return txn;
}

/**
 * Decodes a long `RequestOp`. As in the generated decoder, only the last occurrence of each field
 * counts.
 */
function* operationSteps(bytes: Buffer, decode: Decode): Generator<void, RequestOp__Output> {
  const reader = protobuf.Reader.create(bytes);
  const contents = new Map<number, number>();
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    const field = tag >>> 3;
    if (field >= 1 && field <= REQUEST_TXN) contents.set(field, reader.pos);
    reader.skipType(tag & 7);
  }
  const writer = protobuf.Writer.create().uint32(tagOf(SUCCESS)).fork();
  for (const [field, at] of contents) {
    if (field !== REQUEST_TXN) writer.uint32(tagOf(field)).bytes(contentAt(bytes, at));
  }
  const operation = decode(writer.ldelim().finish() as Buffer).success[0] as RequestOp__Output;
  const nested = contents.get(REQUEST_TXN);
  if (nested === undefined) return operation;
  const request_txn = yield* txnRequestSteps(contentAt(bytes, nested), decode);
  return { ...operation, request_txn, request: "request_txn" };
}

/** Returns the content of a field whose length is at `at`. */
function contentAt(bytes: Buffer, at: number): Buffer {
  return protobuf.Reader.create(bytes.subarray(at)).bytes() as Buffer;
}

function tagOf(field: number): number {
  return (field << 3) | 2;
}
