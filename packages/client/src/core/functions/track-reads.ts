import type {
  Operation,
  OperationResult,
  PointQuery,
  RangeQuery,
  RangeResult,
  TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import { invalidArgument, type RequestError } from "../base/request-error.ts";
import { divide, type KeySpan, spanOf, spanOfKey } from "../calls/key-selector.ts";
import type { OuterRead, SpanState } from "./outer-reads.ts";
import {
  type ClientIdentity,
  isSameKeyspace,
  outsideTransactionError,
  type RunningFunction,
} from "./running-function.ts";

interface Asked {
  readonly span: KeySpan;
  /** 0: the latest. */
  readonly revision: Revision;
}

/**
 * Reports a read through `client` to the transactions among these functions (decision 77). Call the
 * result with the response.
 *
 * @throws RequestError `INVALID_ARGUMENT` for a read that a transaction cannot validate
 */
export function trackQuery(
  functions: readonly RunningFunction[],
  client: ClientIdentity,
  query: PointQuery | RangeQuery,
): ((response: RangeResult) => void) | undefined {
  if (!functions.some(({ outerReads }) => outerReads !== undefined)) return undefined;
  const isPoint = typeof query === "string";
  const asked = isPoint ? { span: spanOfKey(query), revision: 0 } : askedBy(query);
  const report = track(functions, client, [asked]);
  return (response) => {
    const revision = asked.revision || response.revision;
    const seen = isPoint ? { span: asked.span, state: stateOf(response) } : seenBy(query, response);
    report([{ ...seen, revision }], response.revision);
  };
}

/**
 * Like {@link trackQuery}, for an operation of the log.
 *
 * @throws RequestError `INVALID_ARGUMENT` also if the operation could write
 */
export function trackTxn(
  transactions: readonly RunningFunction[],
  client: ClientIdentity,
  operation: Operation,
): ((result: OperationResult) => void) | undefined {
  if (transactions.length === 0) return undefined;
  const asked = readsOf(operation);
  const report = track(transactions, client, asked);
  return ({ kind, revision: latest }) => {
    if (kind !== "txn") return;
    const readOf = ({ span, revision }: Asked) => ({ span, revision: revision || latest });
    report(
      asked.map((one) => ({ ...readOf(one), state: undefined })),
      latest,
    );
  };
}

function track(
  functions: readonly RunningFunction[],
  client: ClientIdentity,
  asked: readonly Asked[],
): (reads: readonly OuterRead[], latest: Revision) => void {
  for (const { connection, outerReads } of functions) {
    if (outerReads === undefined || !isSameKeyspace(client, connection)) continue;
    for (const { span, revision } of asked)
      if (!outerReads.isHistory(revision)) outerReads.check(span);
  }
  // A client that has just been created learns its keyspace's ID only with the response.
  return (reads, latest) => {
    for (const { connection, outerReads } of functions) {
      if (outerReads === undefined || reads.length === 0) continue;
      if (!isSameKeyspace(client, connection)) throw otherKeyspaceError();
      for (const read of reads) outerReads.add(read, latest);
    }
  };
}

function otherKeyspaceError(): RequestError {
  return invalidArgument(
    "this read is inside a transaction function, but uses another keyspace, so the commit cannot check that its result is still true; read before the transaction, or inside store.unfenced() if a stale result does no harm",
  );
}

function askedBy(query: RangeQuery): Asked {
  return { span: spanOf(query), revision: query.revision };
}

function seenBy(query: RangeQuery, response: RangeResult): Omit<OuterRead, "revision"> {
  const span = spanOf(query);
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = query;
  const isFiltered = minModRevision + maxModRevision + minCreateRevision + maxCreateRevision > 0;
  if (query.countOnly || isFiltered) return { span, state: undefined };
  if (!response.more) return { span, state: stateOf(response) };
  const last = response.kvs.at(-1);
  if (last === undefined || query.skipsCount !== true || query.sortTarget !== "key")
    return { span, state: undefined };
  // A page of a list depends on no key after its last one.
  const { passed } = divide(span, toByteString(last.key), query.sortOrder === "descend");
  return { span: passed, state: stateOf(response) };
}

function stateOf({ kvs }: RangeResult): SpanState {
  const modRevision = kvs.reduce((newest, kv) => Math.max(newest, kv.modRevision), 0);
  return { count: kvs.length, modRevision };
}

function readsOf(operation: Operation | TxnBranchOperation): readonly Asked[] {
  if (operation.kind === "range") return [askedBy(operation.query)];
  if (operation.kind !== "txn") throw outsideTransactionError();
  const { compares, success, failure } = operation;
  const compared = compares.map((compare) => ({ span: spanOf(compare), revision: 0 }));
  return [...compared, ...[...success, ...failure].flatMap(readsOf)];
}
