import type { KeyValue, PutOperation } from "@holdfast/protocol/commands";
import { type ByteString, toByteString } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { checkFields } from "./base/fields.ts";
import { invalidArgument } from "./base/request-error.ts";
import { LIST_SETTINGS_FIELDS, type ListSettings } from "./calls/call-options.ts";
import { Entry } from "./calls/entry.ts";
import { KeyPrefix } from "./calls/key-prefix.ts";
import {
  type BytesLike,
  type DeleteSelector,
  type KeyRange,
  type KeySelector,
  type KeySpan,
  spanOf,
  toDeletedRange,
  toKey,
  toKeyRange,
  toListedRange,
  toNamespacePrefix,
} from "./calls/key-selector.ts";
import type { AppendResponse } from "./calls/operation-response.ts";
import {
  ADD_SETTINGS_FIELDS,
  type AddSettings,
  APPEND_SETTINGS_FIELDS,
  type AppendSettings,
  LIFETIME_FIELDS,
  type Lifetime,
  type RangeSelection,
  SELECTION_FIELDS,
  toAdd,
  toAppend,
  toPut,
} from "./calls/operations.ts";
import {
  type CollectionHandle,
  HANDLES,
  type HandleParts,
  type NamespaceHandle,
} from "./collections/handles.ts";
import { type CollectionOptions, RecordFormat } from "./collections/record-format.ts";
import { TransactionCollection } from "./collections/transaction-collection.ts";
import { JobFormat } from "./queues/job-format.ts";
import { QUEUE_HANDLES, type QueueHandle, TransactionQueue } from "./queues/transaction-queue.ts";
import type { Attempt } from "./transactions/attempt.ts";

const RANGE_FIELDS = { limit: SELECTION_FIELDS.limit, order: SELECTION_FIELDS.order };

/**
 * The handle through which a transaction function reads and writes. Reads see one revision, and the
 * function's earlier writes. Writes are buffered in the client until the function returns, so their
 * entries have revisions and version 0.
 */
export class Transaction {
  readonly #attempt: Attempt;
  readonly #prefix: KeyPrefix | undefined;

  constructor(attempt: Attempt, prefix: KeyPrefix | undefined) {
    this.#attempt = attempt;
    this.#prefix = prefix;
  }

  /** Reads one key. */
  get(key: BytesLike): Promise<Entry | undefined> {
    const read = async () =>
      this.#running.get(this.#prefixText + toByteString(toKey(key)), (kv) => this.#entryOf(kv));
    return this.#attempt.calls.track(read());
  }

  /**
   * Reads keys in order, without those of locks. A new, changed or deleted key is a conflict, up to
   * the key at which the caller stops.
   */
  list(keys: KeySelector, options: ListSettings = {}): AsyncGenerator<Entry, void> {
    checkFields("the list options in a transaction", options, LIST_SETTINGS_FIELDS);
    return this.#attempt.calls.trackSteps(
      this.#entriesOf(this.#running.list(this.#spanOf(toListedRange(keys)), options)),
    );
  }

  /** Returns the entries of a key or a range at once, with the same conflicts as {@link list}. */
  range(
    keys: KeySelector,
    options: Pick<RangeSelection, "limit" | "order"> = {},
  ): Promise<{ readonly entries: readonly Entry[] }> {
    const read = async () => {
      checkFields("the range options in a transaction", options, RANGE_FIELDS);
      const settings = { limit: options.limit ?? 0, reverse: options.order === "descend" };
      const entries: Entry[] = [];
      for await (const kv of this.#running.list(this.#spanOf(toKeyRange(keys)), settings))
        entries.push(this.#entryOf(kv));
      return { entries };
    };
    return this.#attempt.calls.track(read());
  }

  /** Writes one key. */
  put(key: BytesLike, value: BytesLike, options: Lifetime = {}): void {
    checkFields("the put options in a transaction", options, LIFETIME_FIELDS);
    this.#running.writes.put(this.#whole(toPut(key, value, options)));
  }

  /**
   * Adds to a key's value without reading it, so it causes no conflict. If it is rejected, as
   * by `min` or `max`, the transaction fails and writes nothing.
   */
  add(key: BytesLike, amount: number, options: AddSettings = {}): void {
    checkFields("the add options in a transaction", options, ADD_SETTINGS_FIELDS);
    this.#running.add(this.#whole(toAdd(key, amount, options)));
  }

  /**
   * Creates a key in commit order, as {@link Namespace.append} does. It causes no conflict. The
   * fields of the result can be read once the transaction has committed.
   */
  append(prefix: BytesLike, value: BytesLike, options: AppendSettings = {}): AppendResponse {
    checkFields("the append options in a transaction", options, APPEND_SETTINGS_FIELDS);
    const append = toAppend(prefix, value, options, this.#prefixText);
    return this.#running.append(this.#whole(append), this.#prefix);
  }

  /** Deletes one key, or all selected keys. */
  delete(keys: DeleteSelector): void {
    this.#running.writes.delete(this.#spanOf(toDeletedRange(keys, this.#prefixText)));
  }

  /**
   * Returns a handle of this transaction for the keys below a prefix, or for those of an existing
   * namespace of the same client.
   */
  namespace(prefix: BytesLike | NamespaceHandle): Transaction {
    const existing = HANDLES.get(prefix as object);
    if (existing !== undefined && existing.format === undefined) return this.#including(existing);
    const bytes = toNamespacePrefix(prefix as BytesLike);
    return new Transaction(this.#attempt, KeyPrefix.below(this.#prefix, bytes));
  }

  /**
   * Returns an existing collection of the same client as a part of this transaction. Await its
   * writes too: a schema may be asynchronous.
   *
   * ```ts
   * await client.transaction((tx) => tx.collection(users).put("ann", { name: "Ann" }));
   * ```
   */
  collection<Input, Output>(
    collection: CollectionHandle<Input, Output>,
  ): TransactionCollection<Input, Output>;
  /** Defines a collection whose calls belong to this transaction. */
  collection<Input = unknown, Output = Input>(
    prefix: string,
    schema?: StandardSchemaV1<Input, Output>,
    options?: CollectionOptions,
  ): TransactionCollection<Input, Output>;
  collection(
    prefix: string | object,
    schema?: StandardSchemaV1,
    options?: CollectionOptions,
  ): TransactionCollection<unknown> {
    const existing = HANDLES.get(prefix as object);
    if (existing?.format !== undefined && (schema ?? options) === undefined)
      return this.#including(existing).#collectionOf(existing.format);
    return this.#collectionOf(new RecordFormat(prefix as string, schema, options));
  }

  /**
   * Returns an existing queue of the same client as a part of this transaction.
   *
   * ```ts
   * await client.transaction((tx) => {
   *   tx.add("credit/7", -1, { min: 0 });
   *   tx.queue(sms).add({ text: "hi" });
   * });
   * ```
   */
  queue<Input>(queue: QueueHandle<Input>): TransactionQueue<Input>;
  /** Returns the queue with this name as a part of this transaction. */
  queue<Input = unknown>(
    name: string,
    schema?: StandardSchemaV1<Input, unknown>,
  ): TransactionQueue<Input>;
  queue(name: string | object, schema?: StandardSchemaV1): TransactionQueue<unknown> {
    const existing = schema === undefined ? QUEUE_HANDLES.get(name as object) : undefined;
    if (existing !== undefined) this.#attempt.include(existing.keys);
    const format = existing?.format ?? new JobFormat(name as string, schema, this.#prefix);
    return new TransactionQueue(() => this.#running, format);
  }

  #collectionOf(format: RecordFormat<unknown, unknown>): TransactionCollection<unknown> {
    return new TransactionCollection(this, this.#attempt.calls, format, this.#prefixText);
  }

  get #prefixText(): ByteString {
    return this.#prefix?.text ?? "";
  }

  #including({ keys }: HandleParts): Transaction {
    this.#attempt.include(keys);
    return new Transaction(this.#attempt, keys.prefix);
  }

  #whole(put: PutOperation): PutOperation {
    return this.#prefix?.operation(put) ?? put;
  }

  #spanOf(range: KeyRange): KeySpan {
    return spanOf(this.#prefix?.range(range) ?? range);
  }

  #entryOf(kv: KeyValue): Entry {
    return new Entry(this.#prefix?.pair(kv) ?? kv);
  }

  async *#entriesOf(kvs: AsyncIterable<KeyValue>): AsyncGenerator<Entry, void> {
    for await (const kv of kvs) yield this.#entryOf(kv);
  }

  get #running(): Attempt {
    if (!this.#attempt.hasEnded) return this.#attempt;
    throw invalidArgument(
      "the transaction has already completed; its function must await all calls before returning",
    );
  }
}
