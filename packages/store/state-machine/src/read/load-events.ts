import { emptyBytes, needRows, type Steps } from "@holdfast/base";
import type { KeyValue } from "@holdfast/protocol/commands";
import { type BlockEvent, readBlockEvent } from "../rows/block.ts";
import type { CurrentRecord } from "../rows/current-row.ts";
import { CorruptRowError } from "../rows/row-decoder.ts";
import { RowEncoder } from "../rows/row-encoder.ts";
import { blockKey, type EventReference, isSameBlock } from "../rows/row-layout.ts";
import type { ResponseBudget } from "./response-budget.ts";
import type { RowSource } from "./state-point.ts";

/** Maximum number of events whose blocks one read requests. */
const READ_EVENTS_MAX = 16;
/**
 * Reads grow until they return about this many bytes. Several large blocks together would hold the
 * event loop for too long.
 */
const READ_BYTES_TARGET = 64 * 1024;

const COPIES = new RowEncoder();

/** Adds a loaded event to the size of the response. */
export type Weigh = (event: BlockEvent) => void;

/** Adds only the values, for pairs that were counted without them. */
export function valuesInto(budget: ResponseBudget): Weigh {
  return ({ value }) => budget.spendValue(value.length);
}

/**
 * Loads the events of `references`, in the same order. Without `withValues` the values are empty.
 *
 * With `weigh`, loading stops when the response is too large, and only the first events are
 * returned.
 *
 * @throws CorruptRowError if a block or an event is missing
 */
export function* loadEvents(
  source: RowSource,
  references: readonly EventReference[],
  { withValues, weigh }: { readonly withValues: boolean; readonly weigh?: Weigh | undefined },
): Steps<readonly BlockEvent[]> {
  const events: BlockEvent[] = [];
  const reader = new EventReader(source, references, withValues);
  while (events.length < references.length) {
    if (weigh !== undefined && source.budget.isExceeded) break;
    const event = yield* reader.next();
    weigh?.(event);
    events.push(event);
  }
  return events;
}

/** The value of a version, from its block if the record lacks it. */
export function* loadValue(record: CurrentRecord, source: RowSource): Steps<Uint8Array> {
  return record.value ?? (yield* new EventReader(source, [record], true).next()).value;
}

export function* loadPair(
  key: Uint8Array,
  record: CurrentRecord,
  source: RowSource,
): Steps<KeyValue> {
  const { createRevision, modRevision, version, lease } = record;
  const value = yield* loadValue(record, source);
  return { key, value, createRevision, modRevision, version, lease };
}

/**
 * Reads the events of a list of references, one after the other. Without `withValues` the values
 * are empty.
 */
export class EventReader {
  readonly #source: RowSource;
  readonly #references: readonly EventReference[];
  readonly #withValues: boolean;
  #at = 0;
  /** The blocks of the last read, for the references from `#first` on. */
  #blocks: readonly (Uint8Array | undefined)[] = [];
  #first = 0;
  #eventsPerRead = 1;

  constructor(source: RowSource, references: readonly EventReference[], withValues: boolean) {
    this.#source = source;
    this.#references = references;
    this.#withValues = withValues;
  }

  /** @throws CorruptRowError if the block or the event is missing */
  *next(): Steps<BlockEvent> {
    const at = this.#at++;
    const reference = this.#references[at] as EventReference;
    const written = this.#source.openBlock?.find(reference);
    if (written !== undefined) return this.#withValues ? written : withoutValue(written);
    if (at >= this.#first + this.#blocks.length) yield* this.#readFrom(at);
    const block = this.#blocks[at - this.#first];
    if (block === undefined) {
      const { blockRevision, blockSub } = reference;
      throw new CorruptRowError(`the block of revision ${blockRevision}.${blockSub} is missing`);
    }
    const event = readBlockEvent(reference, block, reference.ordinal);
    return this.#withValues ? detached(event, block) : withoutValue(event);
  }

  *#readFrom(at: number): Steps<void> {
    const next = this.#references.slice(at, at + this.#eventsPerRead);
    const distinct = next.filter((one, place) => !isSameBlock(one, next[place - 1]));
    const blocks = yield* needRows(distinct.map((id) => blockKey(this.#source.layout, id)));
    let read = -1;
    this.#blocks = next.map(
      (one, place) => blocks[isSameBlock(one, next[place - 1]) ? read : ++read],
    );
    this.#first = at;
    const bytes = blocks.reduce((sum, block) => sum + (block?.length ?? 0), 0);
    this.#eventsPerRead =
      bytes > READ_BYTES_TARGET ? 1 : Math.min(READ_EVENTS_MAX, 2 * next.length);
  }
}

function withoutValue(event: BlockEvent): BlockEvent {
  return { ...event, value: emptyBytes() };
}

/**
 * Copies a value, because a view would keep the whole block in memory. A value that is most of its
 * block stays a view.
 */
function detached(event: BlockEvent, block: Uint8Array): BlockEvent {
  const { value } = event;
  if (2 * value.length >= block.length) return event;
  return { ...event, value: COPIES.begin(value.length).raw(value).finish() };
}
