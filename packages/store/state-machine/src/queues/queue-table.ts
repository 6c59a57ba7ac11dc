import {
  type ByteString,
  isFullScan,
  needRows,
  needScan,
  pause,
  type Row,
  type RowWriter,
  type Steps,
} from "@holdfast/base";
import { DEADLINES, type WorkerTerms } from "@holdfast/protocol/commands";
import type { DeadlineIndex } from "../leases/deadline-index.ts";
import type { LimitsTable } from "../limits/limits-table.ts";
import { queueRowsPrefix } from "../rows/job-row.ts";
import { idAt } from "../rows/lease-row.ts";
import {
  type ClaimRecord,
  decodeQueue,
  decodeQueuesHead,
  decodeWorker,
  emptyQueue,
  encodeQueue,
  encodeQueuesHead,
  encodeWorker,
  type QueueRecord,
  type Ticket,
  workerKey,
} from "../rows/queue-row.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import type { RowLayout } from "../rows/row-layout.ts";
import { SummedRows, sumOfRow } from "./summed-rows.ts";

/** Queues and workers of a keyspace together, however much memory the members have. */
export const QUEUE_ITEMS_MAX = 50_000;
/** The claims of this many slots take about as much memory as a queue or a worker. */
const SLOTS_PER_ITEM = 8;
/** Numbers follow the clock up to this time, so that they stay far below 2^53. */
const NUMBERED_MS_MAX = 8e12;
const NUMBERS_PER_MS = 1000;
/** Ids are forgotten in steps of this length, because nothing waits for that. */
const FORGET_STEP_MS = 1000;
const LEASE_BYTES = 8;
const LOAD_SCAN = { limit: 1000, bytesMax: 512 * 1024 } as const;
const NO_LEASES: ReadonlySet<bigint> = new Set();

/** The counters of a queue. */
export const JOB_EVENTS = ["added", "finished", "failed"] as const;
export type JobTotals = Record<(typeof JOB_EVENTS)[number], number>;

export interface Queue {
  readonly name: ByteString;
  /** The prefix of the rows of its jobs. */
  readonly prefix: ByteString;
  readonly state: QueueRecord;
  /** In the order of their leases, which a restart does not change. */
  readonly workers: Worker[];
  /** The sum of its row as last written. */
  sum: number;
}

export interface Worker {
  readonly lease: bigint;
  readonly queue: Queue;
  terms: WorkerTerms;
  /** In the order of their tokens. */
  readonly claims: Claim[];
  sum: number;
}

export interface Claim extends ClaimRecord {
  readonly worker: Worker;
}

/**
 * All queues, workers and claims, in memory (decision 91). Jobs are only in rows.
 *
 * Pass each queue to {@link changed} when its state changes. {@link write} then stores it, or
 * removes it if nothing is left to remember.
 */
export class QueueTable {
  readonly layout: RowLayout;
  readonly rows: SummedRows;
  readonly encoder: RowEncoder = new RowEncoder();
  /** Nothing in a queue is due earlier. It is not replicated, so no result may depend on it. */
  nextMs: number = Number.POSITIVE_INFINITY;
  /** The queues, the workers and their slots, in units of a queue's memory. */
  items = 0;
  /** Add the counters of all queues to get the totals since the load. It is not replicated. */
  readonly totalsOffset: JobTotals = { added: 0, finished: 0, failed: 0 };
  /** See `QueuesHead`. */
  isRestored = false;
  readonly #writer: RowWriter;
  readonly #limits: LimitsTable;
  readonly #deadlines: Pick<DeadlineIndex, "clock">;
  readonly #queues = new Map<ByteString, Queue>();
  readonly #workers = new Map<bigint, readonly Worker[]>();
  readonly #claims = new Map<number, Claim>();
  readonly #changedQueues = new Set<Queue>();
  readonly #changedWorkers = new Set<Worker>();
  #woken = new Set<bigint>();
  #lastNumber = 0;

  constructor(
    rows: RowWriter,
    layout: RowLayout,
    limits: LimitsTable,
    deadlines: Pick<DeadlineIndex, "clock">,
  ) {
    this.#writer = rows;
    this.rows = new SummedRows(rows);
    this.layout = layout;
    this.#limits = limits;
    this.#deadlines = deadlines;
  }

  get count(): number {
    return this.#queues.size;
  }

  /** Whether the keyspace has ever had a queue. */
  get isUsed(): boolean {
    return this.#lastNumber > 0;
  }

  /** See {@link SummedRows.publishedChecksum}. */
  get checksum(): number {
    return this.rows.publishedChecksum;
  }

  /** See {@link SummedRows.removedBytes}. */
  get removedBytes(): number {
    return this.rows.removedBytes;
  }

  get itemsMax(): number {
    return Math.min(QUEUE_ITEMS_MAX, this.#limits.items);
  }

  /** The time of the running entry on the TTL clock, rounded down. */
  get timeMs(): number {
    return this.#deadlines.clock?.timeMs ?? 0;
  }

  /** The same time in ms since 1970. */
  get wallMs(): number {
    return Math.max(0, this.timeMs - (this.#deadlines.clock?.offsetMs ?? 0));
  }

  *load(): Steps<void> {
    const { queuesKey, queuePrefix, queueEnd, workerPrefix, workerEnd } = this.layout;
    const [head] = yield* needRows([queuesKey]);
    if (head === undefined) return;
    const { lastNumber, checksum, isRestored } = decodeQueuesHead(head);
    [this.#lastNumber, this.rows.checksum, this.isRestored] = [lastNumber, checksum, isRestored];
    this.rows.publish();
    yield* eachRow(queuePrefix, queueEnd, ({ key, value }) => {
      this.#addQueue(key.slice(queuePrefix.length), decodeQueue(value)).sum = sumOfRow(key, value);
    });
    yield* eachRow(workerPrefix, workerEnd, (row) => this.#loadWorker(row));
    this.findNextMs();
  }

  #loadWorker({ key, value }: Row): void {
    const at = this.layout.workerPrefix.length;
    const queue = this.#queues.get(key.slice(at + LEASE_BYTES));
    if (queue === undefined) throw new CorruptRowError("a worker's queue is missing");
    const { terms, claims } = decodeWorker(value);
    const worker = this.#addWorker(queue, idAt(key, at), terms);
    worker.sum = sumOfRow(key, value);
    for (const claim of claims) this.#addClaim({ ...claim, worker });
  }

  /**
   * Returns a number that is higher than all before. It follows the clock, so that it is not used
   * again after a recovery or a restore has discarded entries.
   */
  nextNumber(): number {
    const least = Math.min(this.timeMs, NUMBERED_MS_MAX) * NUMBERS_PER_MS;
    this.#lastNumber = Math.max(this.#lastNumber + 1, least);
    return this.#lastNumber;
  }

  find(name: ByteString): Queue | undefined {
    return this.#queues.get(name);
  }

  /** In no particular order. */
  all(): IterableIterator<Queue> {
    return this.#queues.values();
  }

  /** Whether the queue exists or may be created, and may get a worker with these slots. */
  hasRoom(name: ByteString, addedItems = 0): boolean {
    const added = addedItems + (this.#queues.has(name) ? 0 : 1);
    return added <= 0 || this.items + added <= this.itemsMax;
  }

  /** Returns a queue for a change, and creates it if necessary. */
  open(name: ByteString): Queue {
    const queue = this.#queues.get(name) ?? this.#addQueue(name, emptyQueue(this.nextNumber()));
    return this.changed(queue);
  }

  changed(queue: Queue): Queue {
    this.#changedQueues.add(queue);
    return queue;
  }

  /** In the order of their queues' numbers. */
  workersOf(lease: bigint): readonly Worker[] {
    return this.#workers.get(lease) ?? [];
  }

  /** Registers a worker, or changes its terms. */
  setWorker(queue: Queue, lease: bigint, terms: WorkerTerms): Worker {
    const worker =
      this.workersOf(lease).find((one) => one.queue === queue) ??
      this.#addWorker(queue, lease, terms);
    this.items += workerItems(terms) - workerItems(worker.terms);
    worker.terms = terms;
    this.expect(timeoutOf(worker));
    this.changedWorker(worker);
    return worker;
  }

  /** The worker must have no claims. */
  removeWorker(worker: Worker): void {
    const { lease, queue } = worker;
    const others = this.workersOf(lease).filter((one) => one !== worker);
    if (others.length > 0) this.#workers.set(lease, others);
    else this.#workers.delete(lease);
    queue.workers.splice(queue.workers.indexOf(worker), 1);
    this.items -= workerItems(worker.terms);
    this.rows.replace(workerKey(this.layout, lease, queue.name), undefined, worker.sum);
    this.#changedWorkers.delete(worker);
    this.#woken.add(lease);
    this.changed(queue);
  }

  changedWorker(worker: Worker): void {
    this.#changedWorkers.add(worker);
    this.changed(worker.queue);
  }

  findClaim(token: number): Claim | undefined {
    return this.#claims.get(token);
  }

  assign(worker: Worker, { position, losses, isSuspect }: Ticket): void {
    const [token, sinceMs] = [this.nextNumber(), this.timeMs];
    this.#addClaim({ token, sinceMs, position, losses, isSuspect, isStarted: false, worker });
    worker.queue.state.running++;
    this.expect(timeoutOf(worker));
    this.#woken.add(worker.lease);
    this.changedWorker(worker);
  }

  removeClaim(claim: Claim): void {
    const { worker } = claim;
    this.#claims.delete(claim.token);
    worker.claims.splice(worker.claims.indexOf(claim), 1);
    worker.queue.state.running--;
    // A worker gets its suspect only after its other jobs.
    if (worker.claims[0]?.isSuspect) this.#woken.add(worker.lease);
    this.changedWorker(worker);
  }

  /** Call this after removing the workers of a restored state. */
  endRestore(): void {
    this.isRestored = false;
    this.#writeHead();
    this.findNextMs();
  }

  /** Call this with the time of each new delay. */
  expect(dueMs: number): void {
    if (dueMs < this.nextMs) this.nextMs = dueMs;
  }

  findNextMs(): void {
    this.nextMs = this.isRestored && this.#workers.size > 0 ? 0 : Number.POSITIVE_INFINITY;
    for (const queue of this.#queues.values()) this.expect(nextMsOf(queue));
  }

  /** Writes what has changed. Returns the leases of the workers that have something to read. */
  write(): ReadonlySet<bigint> {
    if (this.#changedQueues.size === 0) return NO_LEASES;
    const { rows, layout, encoder } = this;
    for (const worker of this.#changedWorkers) {
      const { lease, queue, terms, claims } = worker;
      const row = encodeWorker(encoder, { queueNumber: queue.state.number, terms, claims });
      worker.sum = rows.replace(workerKey(layout, lease, queue.name), row, worker.sum);
    }
    for (const queue of this.#changedQueues) this.#writeQueue(queue);
    this.#writeHead();
    this.#changedWorkers.clear();
    this.#changedQueues.clear();
    const woken = this.#woken;
    this.#woken = new Set();
    return woken;
  }

  #writeHead(): void {
    const { rows, isRestored } = this;
    const head = { lastNumber: this.#lastNumber, checksum: rows.checksum, isRestored };
    this.#writer.put(this.layout.queuesKey, encodeQueuesHead(this.encoder, head));
  }

  #writeQueue(queue: Queue): void {
    const { name, state, workers } = queue;
    state.workers = workers.length;
    state.slots = workers.reduce((sum, { terms }) => sum + terms.slots, 0);
    const jobs = readyCount(state) + state.delayed + state.dead;
    const isUsed = jobs + state.remembered + state.workers + state.runningMax + state.isPaused > 0;
    const row = isUsed ? encodeQueue(this.encoder, state) : undefined;
    queue.sum = this.rows.replace(this.layout.queuePrefix + name, row, queue.sum);
    if (isUsed) return;
    this.#queues.delete(name);
    for (const event of JOB_EVENTS) this.totalsOffset[event] += state[event];
    this.items--;
  }

  #addQueue(name: ByteString, state: QueueRecord): Queue {
    const prefix = queueRowsPrefix(this.layout, state.number);
    const queue = { name, prefix, state, workers: [], sum: 0 };
    this.#queues.set(name, queue);
    for (const event of JOB_EVENTS) this.totalsOffset[event] -= state[event];
    this.items++;
    return queue;
  }

  #addWorker(queue: Queue, lease: bigint, terms: WorkerTerms): Worker {
    const worker = { lease, queue, terms, claims: [], sum: 0 };
    queue.workers.splice(queue.workers.findLastIndex((one) => one.lease < lease) + 1, 0, worker);
    const ofLease = [...this.workersOf(lease), worker];
    this.#workers.set(
      lease,
      ofLease.sort((a, b) => a.queue.state.number - b.queue.state.number),
    );
    this.items += workerItems(terms);
    return worker;
  }

  #addClaim(claim: Claim): void {
    claim.worker.claims.push(claim);
    this.#claims.set(claim.token, claim);
  }
}

export function workerItems({ slots }: Pick<WorkerTerms, "slots">): number {
  return 1 + Math.ceil(slots / SLOTS_PER_ITEM);
}

/** The jobs that are due and have no claim, including those that wait for their group. */
export function readyCount({ head, tail, returned, grouped }: QueueRecord): number {
  return tail - head + returned + grouped;
}

/** Rounds up to a time that the TTL clock can show in the state. */
export function roundUp(ms: number, stepMs: number = DEADLINES.stepMs): number {
  return Math.ceil(ms / stepMs) * stepMs;
}

/** When the worker's oldest claim times out. */
export function timeoutOf({ claims, terms }: Worker): number {
  const sinceMs = claims[0]?.sinceMs ?? Number.POSITIVE_INFINITY;
  return roundUp(sinceMs + DEADLINES.stepMs + terms.timeoutMs);
}

export function delayEndOf({ state }: Queue): number {
  return state.delayed > 0 ? state.delayedFromMs : Number.POSITIVE_INFINITY;
}

export function forgetTimeOf({ state }: Queue): number {
  if (state.remembered === 0) return Number.POSITIVE_INFINITY;
  return roundUp(state.rememberedFromMs, FORGET_STEP_MS);
}

export function nextMsOf(queue: Queue): number {
  const ownMs = Math.min(delayEndOf(queue), forgetTimeOf(queue));
  return queue.workers.reduce((ms, worker) => Math.min(ms, timeoutOf(worker)), ownMs);
}

/** Visits all rows of a range, in slices. */
export function* eachRow(
  first: ByteString,
  to: ByteString,
  visit: (row: Row) => void,
): Steps<void> {
  for (let from = first; ; yield* pause()) {
    const scan = { from, to, ...LOAD_SCAN };
    const rows = yield* needScan(scan);
    for (const row of rows) visit(row);
    if (!isFullScan(scan, rows)) return;
    from = `${rows.at(-1)?.key}\0`;
  }
}
