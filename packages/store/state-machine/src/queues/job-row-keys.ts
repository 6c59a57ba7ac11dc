import { type ByteString, toByteString } from "@holdfast/base";
import type { Operation, TxnBranchOperation } from "@holdfast/protocol/commands";
import { lineKey } from "../rows/job-row.ts";
import { groupKey, idKeyOf } from "./jobs.ts";
import type { QueueTable } from "./queue-table.ts";

/** The rows of queues that an operation reads first, for a prefetch. */
export function jobRowKeys(
  operation: Operation | TxnBranchOperation,
  table: QueueTable,
): readonly ByteString[] {
  if (operation.kind === "txn") return operation.success.flatMap((one) => jobRowKeys(one, table));
  if (operation.kind === "job-claim")
    return operation.action === "check" ? [] : claimedRowKeys([operation.token], table);
  if (operation.kind === "queue" && operation.change.action === "finish")
    return claimedRowKeys(operation.change.tokens, table);
  if (operation.kind !== "job-add") return [];
  const queue = table.find(toByteString(operation.queue));
  if (queue === undefined) return [];
  return [
    ...(operation.idTtlSeconds > 0 ? [idKeyOf(queue, operation.id)] : []),
    ...(operation.group.length > 0 ? [groupKey(queue, operation.group)] : []),
  ];
}

function claimedRowKeys(tokens: readonly number[], table: QueueTable): readonly ByteString[] {
  return tokens
    .flatMap((token) => table.findClaim(token) ?? [])
    .map(({ worker, position }) => lineKey(worker.queue.prefix, position));
}
