import { emptyBytes, fromByteString, needScan, type Steps, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  QueueChange,
  QueueOperation,
  QueueResult,
} from "@holdfast/protocol/commands";
import type { RevisionWriter } from "../apply/revision-writer.ts";
import { rangeOfKey } from "../auth/access.ts";
import { none, type OperationRules } from "../operation-rules.ts";
import { dispatch, endClaim, finishClaims, takeReturned } from "../queues/claims.ts";
import { endJob, makeReady, needRow, takeDelayed, takeJob } from "../queues/jobs.ts";
import { type Claim, type Queue, type QueueTable, workerItems } from "../queues/queue-table.ts";
import { deadBounds, type JobRecord, lineKey } from "../rows/job-row.ts";
import { uint64Key } from "../rows/row-layout.ts";

/** The jobs that one operation retries or deletes. Other writes wait for it. */
const PAGE_JOBS = 256;
/** The most memory that the rows of a moved job take. */
const JOB_BYTES_MAX = 4096;
const NO_BYTES: Uint8Array = emptyBytes();
/** The cursor of `clear`, which always continues at the front. */
const MORE: Uint8Array = Uint8Array.of(1);

type Page = Pick<QueueResult, "count" | "cursor">;
type Change<Action> = Extract<QueueChange, { readonly action: Action }>;

const NO_JOBS: Page = { count: 0, cursor: NO_BYTES };

export const QUEUE: OperationRules<"queue"> = {
  keys: none,
  access({ queue, change }, access) {
    access.writes.push(rangeOfKey(queue));
    if (change.action !== "work") return;
    access.reads.push(rangeOfKey(queue));
    access.writtenLeases.push(change.lease);
  },
  needsNoUser: () => false,
  rejectedBy: () => ["corrupt"],
  apply(operation, { writer }) {
    const failure = queueFailure(operation, writer);
    return failure === undefined ? changeQueue(operation, writer) : writer.failed(failure);
  },
};

/** Applies an operation that has passed {@link queueFailure}. */
export function* changeQueue(
  operation: QueueOperation,
  writer: RevisionWriter,
): Steps<QueueResult> {
  const queue = writer.queues.open(toByteString(operation.queue));
  const page = yield* applyChange(writer.queues, queue, operation.change);
  if (operation.change.action !== "finish") writer.countCopied(page.count * JOB_BYTES_MAX);
  yield* dispatch(writer, queue);
  return { kind: "queue", revision: writer.revision, ...page };
}

export function queueFailure(
  { queue: nameBytes, change }: QueueOperation,
  { queues, leases }: RevisionWriter,
): ApplyFailure | undefined {
  const name = toByteString(nameBytes);
  const tooMany = { reason: "too-many-queues" } as const;
  if (change.action === "pause" || (change.action === "limit" && change.runningMax > 0))
    return queues.hasRoom(name) ? undefined : tooMany;
  if (change.action !== "work") return undefined;
  const lease = leases.find(change.lease);
  if (lease === undefined || lease.isShared || leases.isEnding(lease))
    return { reason: "lease-not-found" };
  const known = queues.workersOf(change.lease).find(({ queue }) => queue.name === name);
  const added = workerItems(change) - (known === undefined ? 0 : workerItems(known.terms));
  return change.slots === 0 || queues.hasRoom(name, added) ? undefined : tooMany;
}

function* applyChange(table: QueueTable, queue: Queue, change: QueueChange): Steps<Page> {
  if ("cursor" in change) return yield* actOnDead(table, queue, change);
  if (change.action === "clear") return yield* clear(table, queue);
  if (change.action === "release") return yield* release(table, queue, change);
  if (change.action === "finish") return yield* finish(table, queue, change.tokens);
  if (change.action === "work") register(table, queue, change);
  else if (change.action === "limit") queue.state.runningMax = change.runningMax;
  else queue.state.isPaused = change.action === "pause" ? 1 : 0;
  return NO_JOBS;
}

function register(table: QueueTable, queue: Queue, change: Change<"work">): void {
  const { lease, slots, attemptsMax, backoffMs, timeoutMs } = change;
  const worker = table.setWorker(queue, lease, { slots, attemptsMax, backoffMs, timeoutMs });
  if (slots === 0 && worker.claims.length === 0) table.removeWorker(worker);
}

function* release(
  table: QueueTable,
  queue: Queue,
  { lease, after }: Change<"release">,
): Steps<Page> {
  const worker = table.workersOf(lease).find((one) => one.queue === queue);
  const claims = worker?.claims.filter(({ token }) => token > after) ?? [];
  for (const claim of claims) yield* endClaim(table, claim, "return", NO_BYTES);
  return { count: claims.length, cursor: fromByteString(uint64Key(table.nextNumber())) };
}

function* finish(table: QueueTable, queue: Queue, tokens: readonly number[]): Steps<Page> {
  const claims = new Set<Claim>();
  const lost = new Uint8Array(tokens.length);
  for (const [at, token] of tokens.entries()) {
    const claim = table.findClaim(token);
    if (claim?.worker.queue === queue) claims.add(claim);
    else lost[at] = 1;
  }
  yield* finishClaims(table, queue, [...claims]);
  return { count: claims.size, cursor: lost };
}

function* actOnDead(
  table: QueueTable,
  queue: Queue,
  { action, id, cursor }: Extract<QueueChange, { readonly cursor: unknown }>,
): Steps<Page> {
  const { start, from, to } = deadBounds(queue.prefix, id, cursor);
  const rows = from < to ? yield* needScan({ from, to, limit: PAGE_JOBS }) : [];
  for (const row of rows) {
    const job = takeJob(table, row);
    queue.state.dead--;
    if (action === "delete") yield* endJob(table, queue, job, "deleted");
    else
      yield* makeReady(table, queue, {
        ...job,
        attempts: 0,
        sinceMs: table.timeMs,
        error: NO_BYTES,
      });
  }
  const last = rows[PAGE_JOBS - 1]?.key.slice(start.length);
  return { count: rows.length, cursor: last === undefined ? NO_BYTES : fromByteString(last) };
}

/** The end of a job puts the next one of its group into the line, so groups are cleared too. */
function* clear(table: QueueTable, queue: Queue): Steps<Page> {
  const { prefix, state } = queue;
  const all = { untilMs: Number.MAX_SAFE_INTEGER - 1, limit: PAGE_JOBS };
  const delayed: readonly JobRecord[] =
    state.delayed > 0 ? yield* takeDelayed(table, queue, all) : [];
  for (const job of delayed) yield* endJob(table, queue, job, "deleted");
  let count = delayed.length;
  for (; count < PAGE_JOBS && (state.returned > 0 || state.head < state.tail); count++) {
    const position =
      state.returned > 0 ? (yield* takeReturned(table, queue)).position : state.head++;
    yield* endJob(
      table,
      queue,
      takeJob(table, yield* needRow(lineKey(prefix, position))),
      "deleted",
    );
  }
  return { count, cursor: count === PAGE_JOBS ? MORE : NO_BYTES };
}
