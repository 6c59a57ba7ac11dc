import type { ByteString } from "@holdfast/base";
import type { WorkerTerms } from "@holdfast/protocol/commands";
import { idKey } from "./lease-row.ts";
import { RowDecoder } from "./row-decoder.ts";
import type { RowEncoder } from "./row-encoder.ts";
import type { RowLayout } from "./row-layout.ts";

/** The fields of a queue's row, in order. All times are on the TTL clock. */
const QUEUE_FIELDS = [
  /** Names the queue in the keys of its jobs. */
  "number",
  /** The jobs at the positions from `head` up to `tail` have never had a claim there. */
  "head",
  "tail",
  "returned",
  /** No returned job has a lower position. */
  "returnedFrom",
  /** The jobs that wait for their turn in a group. */
  "grouped",
  "delayed",
  /** No delayed job is due earlier. */
  "delayedFromMs",
  /** 1 if the last step has left jobs delayed that were due. */
  "isBehind",
  "running",
  "dead",
  /** The ids of finished jobs that still have rows. */
  "remembered",
  /** None of them ends earlier. */
  "rememberedFromMs",
  "workers",
  "slots",
  "runningMax",
  "isPaused",
  "added",
  "finished",
  "failed",
] as const;

export type QueueRecord = Record<(typeof QUEUE_FIELDS)[number], number>;

/** What a job in the line takes from one claim to the next. Its row does not change meanwhile. */
export interface Ticket {
  readonly position: number;
  /** The attempts that ended with their worker's lease since the job's row was written. */
  readonly losses: number;
  /** Whether the job may crash its workers, and must run alone. */
  readonly isSuspect: boolean;
}

export interface ClaimRecord extends Ticket {
  readonly token: number;
  /** The timeout counts from this time. */
  sinceMs: number;
  /** Whether the worker has reported the start of a suspect. */
  isStarted: boolean;
}

export interface WorkerRecord {
  readonly queueNumber: number;
  readonly terms: WorkerTerms;
  /** In the order of their tokens. */
  readonly claims: readonly ClaimRecord[];
}

const VERSION = 1;
const NUMBER_BYTES_MAX = 8;
const SUSPECT = 1;
const STARTED = 2;

export function workerKey(layout: RowLayout, lease: bigint, queue: ByteString): ByteString {
  return layout.workerPrefix + idKey(lease) + queue;
}

/** The row that all queues share. */
export interface QueuesHead {
  readonly lastNumber: number;
  readonly checksum: number;
  /** Set from a restore until the next dated entry, which removes the old cluster's workers. */
  readonly isRestored: boolean;
}

export function encodeQueuesHead(encoder: RowEncoder, head: QueuesHead): Uint8Array {
  return encodeNumbers(encoder, [head.lastNumber, head.checksum, ...(head.isRestored ? [1] : [])]);
}

export function decodeQueuesHead(row: Uint8Array): QueuesHead {
  const decoder = new RowDecoder(row, "queues").version(VERSION);
  return { lastNumber: decoder.varint(), checksum: decoder.varint(), isRestored: !decoder.isAtEnd };
}

export function emptyQueue(number: number): QueueRecord {
  return queueOf([number]);
}

export function encodeQueue(encoder: RowEncoder, queue: QueueRecord): Uint8Array {
  return encodeNumbers(
    encoder,
    QUEUE_FIELDS.map((field) => queue[field]),
  );
}

export function decodeQueue(row: Uint8Array): QueueRecord {
  return queueOf(decodeNumbers(row, "queue", QUEUE_FIELDS.length));
}

function queueOf(numbers: readonly number[]): QueueRecord {
  const fields = QUEUE_FIELDS.map((field, at) => [field, numbers[at] ?? 0]);
  return Object.fromEntries(fields);
}

export function encodeWorker(
  encoder: RowEncoder,
  { queueNumber, terms, claims }: WorkerRecord,
): Uint8Array {
  encoder
    .begin(1 + NUMBER_BYTES_MAX * 5 * (1 + claims.length))
    .byte(VERSION)
    .varint(queueNumber);
  encoder
    .varint(terms.slots)
    .varint(terms.attemptsMax)
    .varint(terms.backoffMs)
    .varint(terms.timeoutMs);
  for (const { token, sinceMs, position, losses, isSuspect, isStarted } of claims) {
    encoder.varint(token).varint(sinceMs).varint(position).varint(losses);
    encoder.byte((isSuspect ? SUSPECT : 0) | (isStarted ? STARTED : 0));
  }
  return encoder.finish();
}

export function decodeWorker(row: Uint8Array): WorkerRecord {
  const decoder = new RowDecoder(row, "worker").version(VERSION);
  const next = (): number => decoder.varint();
  const queueNumber = next();
  const terms = { slots: next(), attemptsMax: next(), backoffMs: next(), timeoutMs: next() };
  const claims: ClaimRecord[] = [];
  while (!decoder.isAtEnd) {
    const [token, sinceMs, position, losses, flags] = [next(), next(), next(), next(), next()];
    const [isSuspect, isStarted] = [(flags & SUSPECT) !== 0, (flags & STARTED) !== 0];
    claims.push({ token, sinceMs, position, losses, isSuspect, isStarted });
  }
  return { queueNumber, terms, claims };
}

/** The format of the small rows of queues: a version, and some counts. */
export function encodeNumbers(encoder: RowEncoder, numbers: readonly number[]): Uint8Array {
  encoder.begin(1 + NUMBER_BYTES_MAX * numbers.length).byte(VERSION);
  for (const number of numbers) encoder.varint(number);
  return encoder.finish();
}

/** @throws CorruptRowError */
export function decodeNumbers(row: Uint8Array, what: string, count: number): readonly number[] {
  const decoder = new RowDecoder(row, what).version(VERSION);
  const numbers: number[] = [];
  while (numbers.length < count) numbers.push(decoder.varint());
  return numbers;
}
