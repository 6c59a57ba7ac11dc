import { toByteString } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { LIST_SETTINGS_FIELDS, type ListSettings } from "../call-options.ts";
import { type CollectionOptions, RecordFormat } from "../collections/record-format.ts";
import { TransactionCollection } from "../collections/transaction-collection.ts";
import { checkFields } from "../fields.ts";
import type { Entry } from "../keys/entry.ts";
import {
  type BytesLike,
  type KeySelector,
  spanOf,
  toKey,
  toKeyRange,
} from "../keys/key-selector.ts";
import {
  ADD_SETTINGS_FIELDS,
  type AddSettings,
  LIFETIME_FIELDS,
  type Lifetime,
  type RangeSelection,
  SELECTION_FIELDS,
  toAdd,
  toPut,
} from "../keys/operations.ts";
import { invalidArgument } from "../request-error.ts";
import type { Attempt } from "./attempt.ts";

const RANGE_FIELDS = { limit: SELECTION_FIELDS.limit, order: SELECTION_FIELDS.order };

/**
 * The handle through which a transaction function reads and writes. Reads see one revision, and the
 * function's earlier writes. Writes are buffered in the client until the function returns, so their
 * entries have revisions and version 0.
 */
export class Transaction {
  readonly #attempt: Attempt;

  constructor(attempt: Attempt) {
    this.#attempt = attempt;
  }

  /** Reads one key. */
  get(key: BytesLike): Promise<Entry | undefined> {
    const read = async () => this.#running.get(toByteString(toKey(key)));
    return this.#attempt.calls.track(read());
  }

  /**
   * Reads keys in order. A new, changed or deleted key is a conflict, up to the key at which the
   * caller stops.
   */
  list(keys: KeySelector, options: ListSettings = {}): AsyncGenerator<Entry, void> {
    checkFields("the list options in a transaction", options, LIST_SETTINGS_FIELDS);
    return this.#attempt.calls.trackSteps(this.#running.list(spanOf(toKeyRange(keys)), options));
  }

  /** Like {@link list}, but returns all entries at once. */
  range(
    keys: KeySelector,
    options: Pick<RangeSelection, "limit" | "order"> = {},
  ): Promise<{ readonly entries: readonly Entry[] }> {
    const read = async () => {
      checkFields("the range options in a transaction", options, RANGE_FIELDS);
      const settings = { limit: options.limit ?? 0, reverse: options.order === "descend" };
      const entries: Entry[] = [];
      for await (const entry of this.list(keys, settings)) entries.push(entry);
      return { entries };
    };
    return this.#attempt.calls.track(read());
  }

  /** Writes one key. */
  put(key: BytesLike, value: BytesLike, options: Lifetime = {}): void {
    checkFields("the put options in a transaction", options, LIFETIME_FIELDS);
    this.#running.writes.put(toPut(key, value, options));
  }

  /**
   * Adds to a key's value without reading it, so it causes no conflict. If it is rejected, the
   * transaction fails.
   */
  add(key: BytesLike, amount: number, options: AddSettings = {}): void {
    checkFields("the add options in a transaction", options, ADD_SETTINGS_FIELDS);
    this.#running.writes.add(toAdd(key, amount, options));
  }

  /** Deletes one key, or all selected keys. */
  delete(keys: KeySelector): void {
    this.#running.writes.delete(spanOf(toKeyRange(keys)));
  }

  /**
   * Returns a collection whose calls belong to this transaction. Await its writes too: a schema may
   * be asynchronous.
   */
  collection<Input = unknown, Output = Input>(
    prefix: string,
    schema?: StandardSchemaV1<Input, Output>,
    options?: CollectionOptions,
  ): TransactionCollection<Input, Output> {
    return new TransactionCollection(
      this,
      this.#attempt.calls,
      new RecordFormat(prefix, schema, options),
    );
  }

  get #running(): Attempt {
    if (!this.#attempt.hasEnded) return this.#attempt;
    throw invalidArgument(
      "the transaction has already completed; its function must await all calls before returning",
    );
  }
}
