import { checkFields } from "../base/fields.ts";
import {
  type CallOptions,
  LIST_FIELDS,
  type ListOptions,
  type ListSettings,
  type PutIfAbsentOptions,
} from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import type { KeySelector } from "../calls/key-selector.ts";
import { LIFETIME_FIELDS, type Lifetime } from "../calls/operations.ts";
import { PAGE_FIELDS, type Page, type PageOptions, readPage } from "../keys/page.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import { TRANSACTION_FIELDS, type TransactionOptions } from "../transactions/run-transaction.ts";
import type { Mirror, MirrorOptions } from "../watches/mirror.ts";
import { WATCH_FIELDS, type Watch, type WatchOptions } from "../watches/watch.ts";
import { CollectionMirror } from "./collection-mirror.ts";
import { CollectionWatch } from "./collection-watch.ts";
import { type CollectionHandle, HANDLES } from "./handles.ts";
import {
  COLLECTION_RANGE_FIELDS,
  type CollectionEntry,
  type CollectionRange,
  type RecordFormat,
} from "./record-format.ts";
import type { TransactionCollection } from "./transaction-collection.ts";
import type { Update } from "./value-codec.ts";

/** The part of `Namespace` that a collection uses. */
interface CollectionStore {
  get(key: string, options?: CallOptions): Promise<Entry | undefined>;
  list(keys: KeySelector, options: ListOptions): AsyncIterable<Entry>;
  put(key: string, value: string, options?: Lifetime): Promise<object>;
  delete(key: string, options?: CallOptions): unknown;
  transaction<Result>(
    run: (tx: CollectionTransaction) => Promise<Result>,
    options: TransactionOptions,
  ): Promise<Result>;
  watch(keys: KeySelector, options: WatchOptions): Watch;
  mirror(keys: KeySelector, options?: MirrorOptions): Promise<Mirror>;
}

/** The part of `Transaction` that a collection uses. */
interface CollectionTransaction {
  collection<Input, Output>(
    collection: CollectionHandle<Input, Output>,
  ): TransactionCollection<Input, Output>;
}

/**
 * JSON values of one type below a prefix. Keys are given and returned without the prefix. Reads and
 * writes of an invalid value throw {@link InvalidValueError}. Locks below the prefix are not
 * listed.
 */
export class Collection<Input, Output = Input> {
  readonly #prefixed: PrefixedKeys;
  readonly #storeOf: (keys: PrefixedKeys) => CollectionStore;
  readonly #store: CollectionStore;
  readonly #format: RecordFormat<Input, Output>;
  readonly #keys: KeySelector;

  /** @internal */
  constructor(
    keys: PrefixedKeys,
    storeOf: (keys: PrefixedKeys) => CollectionStore,
    format: RecordFormat<Input, Output>,
  ) {
    HANDLES.set(this, { keys, format });
    this.#prefixed = keys;
    this.#storeOf = storeOf;
    this.#store = storeOf(keys);
    this.#format = format;
    this.#keys = { prefix: format.prefix };
  }

  /** Reads one value; `undefined` if the key is missing. */
  async get(key: string, options?: CallOptions): Promise<Output | undefined> {
    const entry = await this.#store.get(this.#format.keyOf(key), options);
    return entry && this.#format.decode(entry);
  }

  /**
   * Reads all values, or those of a range, at one revision and in key order.
   *
   * ```ts
   * for await (const { key, value } of orders.list({ prefix: "ann/" })) console.log(key, value);
   * ```
   */
  async *list(
    options: ListSettings & CallOptions & CollectionRange = {},
  ): AsyncGenerator<CollectionEntry<Output>, void> {
    checkFields("the list options", options, { ...COLLECTION_RANGE_FIELDS, ...LIST_FIELDS });
    const {
      keys,
      others: { limit, ...others },
    } = this.#format.select<ListOptions>(options);
    yield* this.#format.records(this.#store.list(keys, others), limit);
  }

  /** Reads one page of values, as {@link Namespace.page} does. */
  async page(options: PageOptions & CollectionRange = {}): Promise<Page<CollectionEntry<Output>>> {
    checkFields("the page options", options, { ...COLLECTION_RANGE_FIELDS, ...PAGE_FIELDS });
    const { keys, others } = this.#format.select<PageOptions>(options);
    return readPage(this.#store, keys, others, (entry) => this.#format.record(entry));
  }

  /**
   * Writes one value if the key is missing, and returns whether it was.
   *
   * @throws InvalidValueError
   */
  put(key: string, value: Input, options: PutIfAbsentOptions): Promise<boolean>;
  /**
   * Replaces one value, with the schema's defaults and without the fields that it removes. If
   * the schema transforms a field, this writes the field as it was given.
   *
   * @throws InvalidValueError including when {@link get} could not return the same value, as with a
   * promise, a class instance, or a `Date` that the schema does not restore. A field that is
   * `undefined` is omitted.
   */
  put(key: string, value: Input, options?: Lifetime & CallOptions): Promise<void>;
  async put(key: string, value: Input, options?: Lifetime & CallOptions): Promise<unknown> {
    const pinned = this.#prefixed.pinned();
    const store = pinned === this.#prefixed ? this.#store : this.#storeOf(pinned);
    const json = await this.#format.encode(key, value);
    const response = await store.put(this.#format.keyOf(key), json, options);
    return "succeeded" in response ? response.succeeded : undefined;
  }

  /**
   * Changes or creates one value in a transaction, and returns the new value. The function may run
   * several times. The key keeps its TTL, unless the options override it.
   *
   * What the function returns unchanged stays as it is stored. The value, and each object that the
   * function moves or changes in place, keeps the stored fields that the schema does not know. To
   * remove one, or to store the default or fallback that the schema already returns, use
   * {@link put}.
   *
   * @throws InvalidValueError if stored data could be lost, as when the function changes a copy of
   * a nested object with such fields. With a loose schema, the function gets all fields.
   */
  async update(
    key: string,
    update: Update<Input, Output>,
    options: Lifetime & TransactionOptions = {},
  ): Promise<Output> {
    checkFields("the update options", options, { ...LIFETIME_FIELDS, ...TRANSACTION_FIELDS });
    const { lease, keepLease, ttlSeconds, ...others } = options;
    const lifetime = { lease, keepLease, ttlSeconds } as Lifetime;
    return this.#store.transaction(
      (tx) => tx.collection<Input, Output>(this).update(key, update, lifetime),
      others,
    );
  }

  /** Deletes one key, if it exists. */
  async delete(key: string, options?: CallOptions): Promise<void> {
    await this.#store.delete(this.#format.keyOf(key), options);
  }

  /** Watches all values, as {@link Namespace.watch} does. */
  watch(options: Omit<WatchOptions, "previous"> = {}): CollectionWatch<Output> {
    const { previous: _, ...fields } = WATCH_FIELDS;
    checkFields("the watch options", options, fields);
    // Only the previous entry shows that a deletion is a lock release.
    return new CollectionWatch(
      this.#store.watch(this.#keys, { ...options, previous: true }),
      this.#format,
    );
  }

  /** Copies all values into memory, as {@link Namespace.mirror} does. */
  async mirror(options?: MirrorOptions): Promise<CollectionMirror<Output>> {
    const mirror = await this.#store.mirror(this.#keys, options);
    return CollectionMirror.open(mirror, this.#format, this.#prefixed.connection.functions);
  }
}
