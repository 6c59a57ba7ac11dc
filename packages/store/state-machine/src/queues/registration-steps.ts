import { needRows, type Steps, toByteString } from "@holdfast/base";
import type { ClaimsQuery, WorkerTerms } from "@holdfast/protocol/commands";
import { decodeQueuesHead, decodeWorker, workerKey } from "../rows/queue-row.ts";
import type { RowLayout } from "../rows/row-layout.ts";

/** How the state knows a worker. */
export interface Registration {
  readonly terms: WorkerTerms;
  /** No claim has had a higher token. */
  readonly tokenMax: number;
}

/** Returns `undefined` if the lease is no worker of the queue. */
export function* registrationSteps(
  { key, lease }: ClaimsQuery,
  layout: RowLayout,
): Steps<Registration | undefined> {
  const [row, head] = yield* needRows([
    workerKey(layout, lease, toByteString(key)),
    layout.queuesKey,
  ]);
  if (row === undefined || head === undefined) return undefined;
  const { lastNumber: tokenMax, isRestored } = decodeQueuesHead(head);
  return isRestored ? undefined : { terms: decodeWorker(row).terms, tokenMax };
}
