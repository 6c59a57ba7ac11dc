// Assigns jobs to workers, and ends their claims (decision 91).

import {
  type ByteString,
  fromByteString,
  isLocalClaimId,
  needScan,
  pause,
  type Row,
  type Steps,
} from "@holdfast/base";
import { BACKOFF_MS_MAX, type ClaimAction, type WorkerTerms } from "@holdfast/protocol/commands";
import type { WorkMeter } from "../apply/work-meter.ts";
import type { Lease } from "../leases/lease-table.ts";
import { decodeJob, lineKey, SECTIONS, sectionEnd } from "../rows/job-row.ts";
import { decodeNumbers, encodeNumbers, type QueueRecord, type Ticket } from "../rows/queue-row.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import { uint64At, uint64Key } from "../rows/row-layout.ts";
import { bury, delay, endJob, needAll, needRow, takeJob } from "./jobs.ts";
import type { Claim, Queue, QueueTable, Worker } from "./queue-table.ts";

/** The part of the `RevisionWriter` that queues use. */
export interface QueueWriter {
  readonly queues: QueueTable;
  readonly work: WorkMeter;
}

/** One lost worker is routine. A job that loses this many in a row is a suspect. */
const SUSPECT_LOSSES = 2;
const NO_CRASH = Number.NEGATIVE_INFINITY;
const POSTPONE_MS = 1000;
/** The jitter adds up to this share to a backoff. */
const JITTER = 0.5;
const CRASHED = fromByteString(
  "its worker crashed or stopped responding while it ran only this job",
);

/** Gives ready jobs to the workers that have free slots. Call this after each change of a queue. */
export function* dispatch({ queues, work }: QueueWriter, queue: Queue): Steps<void> {
  const { state } = queue;
  while (state.returned > 0 || state.head < state.tail) {
    if (state.isPaused === 1 || (state.runningMax > 0 && state.running >= state.runningMax)) return;
    const worker = leastBusyWorker(queue);
    if (worker === undefined) return;
    const ticket =
      state.returned > 0
        ? yield* takeReturned(queues, queue)
        : { position: state.head++, losses: 0, isSuspect: false };
    queues.assign(worker, ticket);
    if (work.spend()) yield* pause();
  }
}

/**
 * A dead worker keeps its claims until its lease ends, so it soon stops being the least busy one.
 * Equal workers take turns.
 */
function leastBusyWorker({ workers, state }: Queue): Worker | undefined {
  let best: Worker | undefined;
  for (let step = 0; step < workers.length && best?.claims.length !== 0; step++) {
    const worker = workers[(state.head + step) % workers.length] as Worker;
    const { length } = worker.claims;
    if (length >= worker.terms.slots || (length > 0 && worker.claims[length - 1]?.isSuspect))
      continue;
    if (best === undefined || length < best.claims.length) best = worker;
  }
  return best;
}

/** Finds the ticket of the oldest returned job. The queue must have one. */
export function* firstReturned(
  prefix: ByteString,
  { returnedFrom }: QueueRecord,
): Steps<{ readonly row: Row; readonly position: number }> {
  const start = prefix + SECTIONS.returned;
  const from = start + uint64Key(returnedFrom);
  const [row] = yield* needScan({ from, to: sectionEnd(prefix, "returned"), limit: 1 });
  if (row === undefined) throw new CorruptRowError("a queue is missing a returned job");
  return { row, position: uint64At(row.key, start.length) };
}

export function* takeReturned(table: QueueTable, { prefix, state }: Queue): Steps<Ticket> {
  const { row, position } = yield* firstReturned(prefix, state);
  table.rows.remove(row);
  const [losses = 0, isSuspect] = decodeNumbers(row.value, "ticket", 2);
  state.returned--;
  state.returnedFrom = position + 1;
  return { position, losses, isSuspect: isSuspect === 1 };
}

function putBack(table: QueueTable, { prefix, state }: Queue, ticket: Ticket): void {
  const { position, losses, isSuspect } = ticket;
  const row = encodeNumbers(table.encoder, [losses, isSuspect ? 1 : 0]);
  table.rows.add(prefix + SECTIONS.returned + uint64Key(position), row);
  state.returnedFrom = state.returned++ === 0 ? position : Math.min(state.returnedFrom, position);
}

export function* finishClaims(
  table: QueueTable,
  queue: Queue,
  claims: readonly Claim[],
): Steps<void> {
  const rows = yield* needAll(claims.map(({ position }) => lineKey(queue.prefix, position)));
  for (const claim of claims) removeClaim(table, claim);
  for (const row of rows) yield* endJob(table, queue, takeJob(table, row), "finished");
  queue.state.finished += claims.length;
}

/** Also removes a worker without slots after its last claim. */
function removeClaim(table: QueueTable, claim: Claim): void {
  const { worker } = claim;
  table.removeClaim(claim);
  if (worker.terms.slots === 0 && worker.claims.length === 0) table.removeWorker(worker);
}

/** Ends a claim, and moves its job. */
export function* endClaim(
  table: QueueTable,
  claim: Claim,
  action: Exclude<ClaimAction, "check" | "start">,
  error: Uint8Array,
): Steps<void> {
  const { queue, terms } = claim.worker;
  if (action === "finish") return yield* finishClaims(table, queue, [claim]);
  removeClaim(table, claim);
  if (action === "return") return putBack(table, queue, claim);
  const job = takeJob(table, yield* needRow(lineKey(queue.prefix, claim.position)));
  const earlier = job.attempts + claim.losses;
  if (action === "postpone") return delay(table, queue, { ...job, attempts: earlier }, POSTPONE_MS);
  const attempts = earlier + 1;
  queue.state.failed++;
  if (action === "reject" || attempts >= terms.attemptsMax)
    yield* bury(table, queue, { ...job, attempts, error });
  else delay(table, queue, { ...job, attempts }, backoffMs(terms, attempts, claim.token));
}

/** The jitter comes from the token, because all members must get the same result. */
function backoffMs({ backoffMs: firstMs }: WorkerTerms, attempts: number, token: number): number {
  const doublings = Math.min(attempts - 1, 32);
  const baseMs = Math.max(firstMs, Math.min(BACKOFF_MS_MAX, firstMs * 2 ** doublings));
  const share = (Math.imul(token % 2 ** 32, 0x9e37_79b1) >>> 0) / 2 ** 32;
  return Math.ceil(baseMs * (1 + JITTER * share));
}

/**
 * Removes the workers of a lease, and gives their jobs to others. Only an expiry counts as an
 * attempt: a worker that revokes its lease has not crashed.
 */
export function* endWorkers(writer: QueueWriter, lease: Lease, hasExpired: boolean): Steps<void> {
  const { queues } = writer;
  // A live worker renews its lease within half of the TTL, so later claims went to a dead one. A
  // local lease ends as soon as its directory is opened again.
  const deadMs = isLocalClaimId(lease.id) ? 0 : (lease.ttlSeconds * 1000) / 2;
  for (const worker of queues.workersOf(lease.id)) {
    yield* endWorker(writer, worker, hasExpired ? queues.timeMs - deadMs : NO_CRASH);
    yield* dispatch(writer, worker.queue);
  }
}

/** The workers of a restored state may have seen later claims, or belong to another cluster. */
export function* endRestoredWorkers(writer: QueueWriter): Steps<void> {
  yield* endAllWorkers(writer);
  writer.queues.endRestore();
}

export function* endAllWorkers(writer: QueueWriter): Steps<void> {
  for (const queue of writer.queues.all())
    for (const worker of [...queue.workers]) yield* endWorker(writer, worker, NO_CRASH);
}

/** @param diedByMs the latest time at which the worker can have crashed */
function* endWorker({ queues, work }: QueueWriter, worker: Worker, diedByMs: number): Steps<void> {
  for (const claim of [...worker.claims]) {
    queues.removeClaim(claim);
    const mayHaveRun = claim.sinceMs <= diedByMs && (claim.isStarted || !claim.isSuspect);
    if (mayHaveRun) yield* countLoss(queues, claim);
    else putBack(queues, worker.queue, claim);
    if (work.spend(2)) yield* pause();
  }
  queues.removeWorker(worker);
}

/** A job dies of a crash only if it ran alone. */
function* countLoss(table: QueueTable, claim: Claim): Steps<void> {
  const { queue, terms } = claim.worker;
  const row = yield* needRow(lineKey(queue.prefix, claim.position));
  const losses = claim.losses + 1;
  const attempts = decodeJob(row.value).attempts + losses;
  queue.state.failed++;
  if (claim.isSuspect && attempts >= terms.attemptsMax)
    return yield* bury(table, queue, { ...takeJob(table, row), attempts, error: CRASHED });
  const isSuspect = losses >= SUSPECT_LOSSES;
  putBack(table, queue, { position: claim.position, losses, isSuspect });
}
