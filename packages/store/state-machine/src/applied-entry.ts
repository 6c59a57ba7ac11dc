import { type ByteString, type LogIndex, type Term, toByteString } from "@holdfast/base";
import {
  batchOfEntry,
  type CommandBatch,
  decodeBatch,
  isOnQueues,
  MalformedCommandError,
  type Operation,
} from "@holdfast/protocol/commands";
import { needsSpace, rulesOf } from "./operation-table.ts";

/**
 * A committed entry. `payload` is `undefined` if the entry has no commands, such as a leader's
 * no-op or a membership.
 */
export interface AppliedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly payload: Uint8Array | undefined;
  /** The decoded payload, if the caller used `StateMachine.prepare`. */
  readonly prepared?: PreparedBatch | undefined;
}

/** The decoded commands of an entry. */
export interface PreparedBatch {
  readonly batch: CommandBatch;
  /** The keys that applying the commands looks up. A batch of puts may repeat a key. */
  readonly keys: readonly ByteString[];
  /** For each operation, its key if it is a put. */
  readonly putKeys: readonly (ByteString | undefined)[];
  readonly hasOnlyPuts: boolean;
}

/**
 * Decodes the payload of an entry; `undefined` if it is not a valid batch.
 *
 * @throws MalformedCommandError on a batch of an unknown version
 */
export function commandsOf({ payload, prepared }: AppliedEntry): PreparedBatch | undefined {
  if (prepared !== undefined) return prepared;
  if (payload === undefined) return undefined;
  try {
    return decodeAndPrepare(payload);
  } catch (error) {
    if (!(error instanceof MalformedCommandError)) throw error;
    if (error.unknownVersion !== undefined) throw error;
    return undefined;
  }
}

/**
 * Decodes a payload and names the keys to prefetch; `undefined` if it cannot be decoded.
 * `StateMachine.apply` handles that error.
 */
export function prepareBatch(payload: Uint8Array): PreparedBatch | undefined {
  try {
    return decodeAndPrepare(payload);
  } catch (error) {
    if (error instanceof MalformedCommandError) return undefined;
    throw error;
  }
}

/** Whether the alarm `NOSPACE` would reject all operations of an encoded batch. */
export function onlyNeedsSpace(payload: Uint8Array): boolean {
  return prepareBatch(payload)?.batch.operations.every(needsSpace) ?? true;
}

/** Whether an encoded batch has operations on queues. */
export function changesJobs(payload: Uint8Array): boolean {
  return prepareBatch(payload)?.batch.operations.some(isOnQueues) ?? false;
}

function decodeAndPrepare(payload: Uint8Array): PreparedBatch {
  const batch = decodeBatch(batchOfEntry(payload));
  const { operations } = batch;
  const putKeys = operations.map((operation) =>
    operation.kind === "put" ? toByteString(operation.key) : undefined,
  );
  const hasOnlyPuts = !putKeys.includes(undefined);
  const keys = hasOnlyPuts ? (putKeys as ByteString[]) : [...touchedKeys(operations)];
  return { batch, keys, putKeys, hasOnlyPuts };
}

/** The rows of this many puts are still in the processor's caches when the puts replace them. */
export const PUTS_PER_FETCH = 64;

/**
 * Returns the keys to read before the operation at this position; `undefined` if those of the last
 * fetch suffice. A put needs only its own key, so a batch of puts reads its keys in parts.
 */
export function keysToFetch(
  { keys, hasOnlyPuts }: PreparedBatch,
  position: number,
): readonly ByteString[] | undefined {
  if (!hasOnlyPuts) return position === 0 ? keys : undefined;
  if (position % PUTS_PER_FETCH !== 0) return undefined;
  return keys.slice(position, position + PUTS_PER_FETCH);
}

/** The single keys that `operations` look up. Keys of ranges are not included. */
function touchedKeys(operations: readonly Operation[]): Set<ByteString> {
  const keys = new Set<ByteString>();
  for (const operation of operations) rulesOf(operation).keys(operation, keys);
  return keys;
}
