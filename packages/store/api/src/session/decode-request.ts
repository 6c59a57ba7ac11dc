import { equalBytes } from "@holdfast/base";
import {
  BATCH_ARRAYS_MAX,
  type CommandBatch,
  declaredQueries,
  decodeBatch,
  decodeQueries,
  type Operation,
  type OperationLimits,
  type QueueQuery,
  validateBatch,
  validateQuery,
} from "@holdfast/protocol/commands";
import type { QueriesRequest } from "../executor/store-request.ts";
import { invalidBatchError, type SessionLimits, SessionRejectedError } from "./session-messages.ts";

/** The sequence number of the operation that opens a session. */
const OPENING_SEQUENCE = 1;

/**
 * Decodes the commands of a request, and checks that a stream of `session` may propose them.
 *
 * @throws SessionRejectedError, MalformedCommandError
 */
export function checkedBatch(
  bytes: Uint8Array,
  session: Uint8Array,
  limits: OperationLimits,
): CommandBatch {
  const batch = decodeBatch(bytes, { arraysMax: BATCH_ARRAYS_MAX });
  if (batch.firstSequence === 0)
    throw new SessionRejectedError("SESSION_PROTOCOL", "session sequence numbers must start at 1");
  if (!equalBytes(batch.session, session)) {
    throw new SessionRejectedError(
      "SESSION_MISMATCH",
      "the batch belongs to a different session than the stream",
    );
  }
  if (batch.user !== undefined || batch.operations.some(({ user }) => user !== undefined))
    throw new SessionRejectedError("INVALID_REQUEST", "only a node may set the user");
  const rejection = validateBatch(batch, limits);
  if (rejection !== undefined) throw invalidBatchError(rejection, limits);
  const opens = batch.operations[0]?.kind === "session-open";
  if (opens !== (batch.firstSequence === OPENING_SEQUENCE)) {
    throw new SessionRejectedError(
      "INVALID_REQUEST",
      "sequence 1 must open the session, and no other sequence may",
    );
  }
  return batch;
}

/**
 * Decodes and checks the queries of a request.
 *
 * @throws SessionRejectedError, MalformedCommandError
 */
export function checkedQueries(
  bytes: Uint8Array,
  { queriesMax, answerBytesMax }: SessionLimits,
): QueriesRequest | QueueQuery {
  const declared = declaredQueries(bytes);
  if (declared > queriesMax) {
    throw new SessionRejectedError(
      "TOO_MANY_QUERIES",
      `a request contains ${declared} queries; the limit is ${queriesMax}`,
    );
  }
  const read = decodeQueries(bytes, { queriesMax });
  if ("of" in read) return read;
  for (const [at, query] of "kind" in read ? [] : read.entries()) {
    const rejection = validateQuery(query);
    if (rejection !== undefined)
      throw new SessionRejectedError("INVALID_REQUEST", `query ${at}: ${rejection.message}`);
  }
  const count = "kind" in read ? read.keys.length : read.length;
  return { kind: "queries", read, count, bytes: bytes.length, answerBytesMax };
}

/** Returns the lease of each operation, if all of them renew a single lease. */
export function renewedLeases(operations: readonly Operation[]): readonly bigint[] | undefined {
  const ids: bigint[] = [];
  for (const operation of operations) {
    if (operation.kind !== "lease-renew" || operation.ids.length !== 1) return undefined;
    ids.push(...operation.ids);
  }
  return ids;
}
