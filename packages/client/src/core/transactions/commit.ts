import {
  type OperationResult,
  pointQuery,
  type RangeQuery,
  type TxnOperation,
} from "@holdfast/protocol/commands";
import { type ByteString, fromByteString } from "@holdfast/protocol/runtime";
import type { CallOptions } from "../call-options.ts";
import { spanOfKey } from "../keys/key-selector.ts";
import { resultError } from "../keys/operation-response.ts";
import { revisionCheck } from "../keys/operations.ts";
import { checkBounds } from "../keys/out-of-bounds-error.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { detailsOf, hasCode, RequestError } from "../request-error.ts";
import { same } from "../session/call.ts";
import type { Attempt } from "./attempt.ts";
import type { Verdict } from "./chain.ts";
import { unchangedSince } from "./outer-reads.ts";

const NO_REVISION: number = Number.POSITIVE_INFINITY;

/** The cluster reports these before it validates the reads, which may have been wrong. */
const UNVALIDATED = [
  "INVALID_ARGUMENT",
  "PERMISSION_DENIED",
  "REQUEST_TOO_LARGE",
  "TOO_MANY_OPERATIONS",
] as const;

/**
 * Validates the reads of a run, and applies its writes if `isWriting`. Resolves with an error
 * unless the result is a success or a conflict.
 */
export async function commit(
  attempt: Attempt,
  isWriting: boolean,
  options: CallOptions,
): Promise<Verdict & { readonly error?: unknown }> {
  const { root, pending } = attempt;
  const writes = isWriting ? attempt.writes.operations() : [];
  const compares = attempt.compares();
  // The comparisons cannot detect a key that a recovery has taken back to an older revision.
  const check = compares
    .slice(0, 1)
    .map(({ key }) => revisionCheck(key, attempt.snapshot.revision));
  try {
    const read = (query: RangeQuery) => root.read(query, options, same);
    const outer = attempt.outerReads.written.filter(
      ({ span, revision }) => isWriting && !attempt.covers(span, revision),
    );
    if (outer.length > 0)
      compares.push(...(await Promise.all(outer.map((one) => unchangedSince(one, read)))).flat());
    const success = [...(pending?.operations() ?? []), ...writes, ...check];
    const txn: TxnOperation = { kind: "txn", compares, success, failure: [] };
    // Reads need no fence.
    const result = await (isWriting ? root : root.connection).write(txn, options, same);
    if (result.kind === "answer-gone") await reread(attempt, isWriting, result, options);
    return verdictOf(attempt, checkBounds(result, txn));
  } catch (error) {
    const lost = { succeeded: false, revision: NO_REVISION };
    if (hasCode(error, "COMPACTED", "FUTURE_REVISION")) return lost;
    if (attempt.hasReadPending && hasCode(error, ...UNVALIDATED)) {
      attempt.wasRejected = true;
      return lost;
    }
    if (error instanceof RequestError && error.code === "TOO_MANY_OPERATIONS")
      return {
        ...lost,
        error: withCounts(error, root, compares.length, writes.length),
      };
    return { ...lost, error: withOutcome(error, isWriting) };
  }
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
    const { kvs } = await root.read(query, options, same);
    return root.connection.lastClusterChange === lastClusterChange ? kvs[0] : undefined;
  };
  await pending?.reread(read, resultError(result, "txn"));
}

function withCounts(
  error: RequestError,
  { fences }: PrefixedKeys,
  reads: number,
  writes: number,
): RequestError {
  const added = fences.flatMap((fence) => fence.compares).length;
  const fence = added === 0 ? "" : `, and its locks add ${added}`;
  const message = `the function has ${reads} reads (a range counts twice) and ${writes} writes${fence}: ${error.message}`;
  return new RequestError({ ...detailsOf(error), message });
}

function verdictOf(attempt: Attempt, result: OperationResult): Verdict {
  const { revision } = result;
  // The result of a conflict is so small that a session always stores it.
  if (result.kind === "answer-gone") attempt.committed(result);
  else if (result.kind !== "txn") throw resultError(result, "txn");
  else if (result.succeeded) attempt.committed(result);
  else return { succeeded: false, revision };
  return { succeeded: true, revision };
}
