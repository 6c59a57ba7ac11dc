import {
  type Compare,
  type OperationResult,
  pointQuery,
  type RangeQuery,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, fromByteString } from "@holdfast/protocol/runtime";
import { detailsOf, hasCode, RequestError } from "../base/request-error.ts";
import { same } from "../calls/call.ts";
import type { CallOptions } from "../calls/call-options.ts";
import { spanOfKey } from "../calls/key-selector.ts";
import { resultError } from "../calls/operation-response.ts";
import { revisionCheck } from "../calls/operations.ts";
import { checkBounds } from "../calls/out-of-bounds-error.ts";
import { OUTER_READS_HINT } from "../functions/outer-reads.ts";
import type { Attempt } from "./attempt.ts";
import type { Verdict } from "./chain.ts";

const NO_REVISION: number = Number.POSITIVE_INFINITY;
const LOST: Verdict = { kind: "lost", revision: NO_REVISION };

/** The cluster reports these before it validates the reads, which may have been wrong. */
const UNVALIDATED = [
  "INVALID_ARGUMENT",
  "PERMISSION_DENIED",
  "REQUEST_TOO_LARGE",
  "TOO_MANY_OPERATIONS",
] as const;

/** The verdict of a `rejected` transaction has its error. */
export type Validation = Verdict & { readonly error?: unknown };

/** Validates the reads of a run in the log, and applies its writes if `isWriting`. */
export async function commit(
  attempt: Attempt,
  isWriting: boolean,
  options: CallOptions,
): Promise<Validation> {
  const { root, pending, outerReads } = attempt;
  const writes = isWriting ? [...attempt.writes.operations(), ...attempt.jobs.operations()] : [];
  let compares: readonly Compare[] = [];
  try {
    const outer = outerReads.known ?? (await outerReads.fetchStates(readerOf(attempt, options)));
    if (attempt.isVoid) return LOST;
    compares = attempt.compares(outer);
    // The comparisons cannot detect a key that a recovery has taken back to an older revision.
    const check = compares.slice(0, 1).map(({ key }) => revisionCheck(key, attempt.oldestRevision));
    const success = [...(pending?.operations() ?? []), ...writes, ...check];
    const txn: TxnOperation = { kind: "txn", compares, success, failure: [] };
    // Reads need no fence.
    const result = await (isWriting ? root : root.connection).write(txn, options, same);
    if (result.kind === "answer-gone") await reread(attempt, isWriting, result, options);
    return verdictOf(attempt, checkBounds(result, txn));
  } catch (error) {
    if (attempt.hasReadPending && hasCode(error, ...UNVALIDATED)) {
      attempt.wasRejected = true;
      return { kind: "retried", revision: NO_REVISION };
    }
    if (!hasCode(error, "TOO_MANY_OPERATIONS", "REQUEST_TOO_LARGE"))
      return failed(withOutcome(error, isWriting));
    return failed(withCounts(error as RequestError, attempt, compares.length, writes.length));
  }
}

/**
 * Validates a run that has no writes, and has read only committed data. Unlike a commit, this needs
 * no log entry, and has no limit on the number of reads.
 */
export function validateReads(attempt: Attempt, options: CallOptions): Promise<Validation> {
  const revision = attempt.snapshot.revision || attempt.oldestRevision;
  return attempt.outerReads
    .agreeAt(revision, readerOf(attempt, options))
    .then((agree) => (agree && !attempt.isVoid ? { kind: "won", revision } : LOST), failed);
}

function readerOf({ root }: Attempt, options: CallOptions) {
  return (query: RangeQuery) => root.connection.read(query, options, same);
}

function failed(error: unknown): Validation {
  if (hasCode(error, "COMPACTED", "FUTURE_REVISION")) return LOST;
  return { kind: "rejected", revision: NO_REVISION, error };
}

/** A failed validation has written nothing, even if its response was lost. */
function withOutcome(error: unknown, isWriting: boolean): unknown {
  if (isWriting || !(error instanceof RequestError)) return error;
  return new RequestError({ ...detailsOf(error), outcome: "not-applied" });
}

/** Completes the entries of pending writes from the history. It never fails. */
async function reread(
  { root, pending, writes }: Attempt,
  isWriting: boolean,
  result: OperationResult,
  options: CallOptions,
): Promise<void> {
  const { lastClusterChange } = root.connection;
  const read = async (key: ByteString) => {
    // A commit that writes an existing key has its own revision.
    const revision = result.revision - (isWriting && writes.touches(spanOfKey(key)) ? 1 : 0);
    const query = { ...pointQuery(fromByteString(key)), keysOnly: true, revision };
    const { kvs } = await root.connection.read(query, options, same);
    return root.connection.lastClusterChange === lastClusterChange ? kvs[0] : undefined;
  };
  await pending?.reread(read, resultError(result, "txn"));
}

function withCounts(
  error: RequestError,
  { root, outerReads }: Attempt,
  reads: number,
  writes: number,
): RequestError {
  const added = root.fences.flatMap((fence) => fence.compares).length;
  const fence = added === 0 ? "" : `, and its locks add ${added}`;
  const hint = outerReads.all.length > 0 ? OUTER_READS_HINT : "";
  const message = `the function has ${reads} reads (a range counts twice) and ${writes} writes${fence}: ${error.message}${hint}`;
  return new RequestError({ ...detailsOf(error), message });
}

function verdictOf(attempt: Attempt, result: OperationResult): Verdict {
  const { revision } = result;
  // The result of a conflict is so small that a session always stores it.
  if (result.kind === "answer-gone") attempt.committed(result);
  else if (result.kind !== "txn") throw resultError(result, "txn");
  else if (result.succeeded) attempt.committed(result);
  else return { kind: "lost", revision };
  return { kind: "won", revision };
}
