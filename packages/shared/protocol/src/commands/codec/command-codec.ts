import { fromByteString, toByteString } from "@holdfast/base";
import { BATCH_FORMATS, type CommandBatch, formatOf, type Operation } from "../command.ts";
import { decoderOf } from "../operation-format.ts";
import { decodeBatchHeader } from "./batch-header.ts";
import {
  decodeMessage,
  encodeMessage,
  MalformedCommandError,
  type MessageField,
  wholeNumber,
} from "./message-codec.ts";
import { bytesAt, countAt, fieldsOf, listOf, readEach } from "./message-fields.ts";

/** The tag of a wrapper that adds a user to an operation. No operation may have it. */
const BY_USER = 13;

const readPlainOperation = decoderOf<Operation>(BATCH_FORMATS, "a batch has no operation");

/** Encodes a `CommandBatch` of docs/reference/formats/commands.md. */
export function encodeBatch(batch: CommandBatch): Uint8Array {
  const { session, firstSequence, ackedBelow, operations, user } = batch;
  const fields: MessageField[] = [
    session,
    wholeNumber(firstSequence),
    wholeNumber(ackedBelow),
    operations.map(userAndOperationFields),
  ];
  if (user !== undefined) fields.push(fromByteString(user));
  return encodeMessage(fields);
}

/**
 * Decodes a batch. Keys and values are views of `bytes`.
 *
 * It checks only the format, which is the same on every member; `validateBatch` checks the
 * contents. For bytes from clients, set `arraysMax` to {@link BATCH_ARRAYS_MAX} to reject oversized
 * batches early.
 *
 * @throws MalformedCommandError on invalid bytes
 */
export function decodeBatch(
  bytes: Uint8Array,
  bounds: { readonly arraysMax?: number } = {},
): CommandBatch {
  const fields = fieldsOf(decodeMessage(bytes, bounds.arraysMax), "batch", 4, 5);
  const header = decodeBatchHeader(bytes);
  if (header === undefined) {
    throw new MalformedCommandError(
      "header: expected a session id of 16 bytes, encoded in its shortest form, and a first sequence number below 2^53",
    );
  }
  const { session, firstSequence } = header;
  const encoded = listOf(fields[3], "operations");
  if (!Number.isSafeInteger(firstSequence + encoded.length)) {
    throw new MalformedCommandError("first sequence: the batch would exceed 2^53");
  }
  const operations = readEach(encoded, "operation", readOperation);
  const batch = {
    session,
    firstSequence,
    ackedBelow: countAt(fields, 2, "acked below"),
    operations,
  };
  return fields.length === 4 ? batch : { ...batch, user: toByteString(bytesAt(fields, 4, "user")) };
}

function userAndOperationFields(operation: Operation): MessageField[] {
  const { tag, encode } = formatOf(operation.kind);
  const fields = encode(tag, operation);
  return operation.user === undefined ? fields : [BY_USER, fromByteString(operation.user), fields];
}

function readOperation(value: unknown): Operation {
  const fields = listOf(value, "operation");
  if (fields[0] !== BY_USER) return readPlainOperation(fields);
  fieldsOf(fields, "operation by a user", 3);
  const user = toByteString(bytesAt(fields, 1, "user"));
  return { ...readPlainOperation(listOf(fields[2], "operation")), user };
}
