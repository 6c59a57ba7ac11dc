import { type ByteString, toByteString } from "@holdfast/protocol/runtime";
import { checkFields } from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";
import {
  CALL_FIELDS,
  type CallOptions,
  LIST_SETTINGS_FIELDS,
  type ListSettings,
} from "../calls/call-options.ts";
import type { Entry } from "../calls/entry.ts";
import { type KeySelector, toKey } from "../calls/key-selector.ts";
import { LIFETIME_FIELDS, type Lifetime } from "../calls/operations.ts";
import type { OpenCalls } from "../transactions/open-calls.ts";
import {
  COLLECTION_RANGE_FIELDS,
  type CollectionEntry,
  type CollectionRange,
  type RecordFormat,
} from "./record-format.ts";
import type { Update } from "./value-codec.ts";

/** The part of `Transaction` that a collection uses. */
interface TransactionKeys {
  get(key: string): Promise<Entry | undefined>;
  list(keys: KeySelector, options: ListSettings): AsyncIterable<Entry>;
  put(key: string, value: string, options?: Lifetime): void;
  delete(key: string): void;
}

/**
 * A {@link Collection} in a transaction. Its calls have the timeout, signal and priority of the
 * transaction, which writes nothing if its function returns before they complete.
 */
export class TransactionCollection<Input, Output = Input> {
  readonly #tx: TransactionKeys;
  readonly #calls: OpenCalls;
  readonly #format: RecordFormat<Input, Output>;
  /** The prefix that `tx` adds to each key. */
  readonly #namespace: ByteString;

  /** @internal */
  constructor(
    tx: TransactionKeys,
    calls: OpenCalls,
    format: RecordFormat<Input, Output>,
    namespace: ByteString,
  ) {
    this.#namespace = namespace;
    this.#tx = tx;
    this.#calls = calls;
    this.#format = format;
  }

  /** Reads one value; `undefined` if the key is missing. */
  get(key: string, options: CallOptions = {}): Promise<Output | undefined> {
    return this.#run(async () => {
      checkFields("the get options", options, CALL_FIELDS);
      const entry = await this.#tx.get(this.#format.keyOf(key));
      return entry && this.#format.decode(entry);
    });
  }

  /** Reads values in key order. */
  async *list(
    options: ListSettings & CollectionRange = {},
  ): AsyncGenerator<CollectionEntry<Output>, void> {
    checkFields("the list options in a transaction", options, {
      ...COLLECTION_RANGE_FIELDS,
      ...LIST_SETTINGS_FIELDS,
    });
    const {
      keys,
      others: { limit, ...others },
    } = this.#format.select<ListSettings>(options);
    yield* this.#format.records(this.#tx.list(keys, others), limit);
  }

  /** Replaces one value, as {@link Collection.put} does. */
  put(key: string, value: Input, options?: Lifetime): Promise<void> {
    return this.#run(async () =>
      this.#tx.put(this.#format.keyOf(key), await this.#format.encode(key, value), options),
    );
  }

  /**
   * See {@link Collection.update}.
   *
   * @throws RequestError `INVALID_ARGUMENT` while another update of the key runs
   */
  update(key: string, update: Update<Input, Output>, options: Lifetime = {}): Promise<Output> {
    return this.#run(async () => {
      checkFields("the update options", options, LIFETIME_FIELDS);
      if (typeof update !== "function")
        throw invalidArgument(
          "update requires a function that returns the new value; use put to write a value",
        );
      const whole = this.#namespace + toByteString(toKey(this.#format.keyOf(key)));
      return this.#calls.updateAlone(whole, async () => {
        const current = await this.#tx.get(this.#format.keyOf(key));
        const keepLease = options.keepLease ?? (options.ttlSeconds ?? options.lease) === undefined;
        const lifetime = { ...options, keepLease: keepLease && current !== undefined } as Lifetime;
        const json = await this.#format.encodeUpdate(key, current, update);
        this.#tx.put(this.#format.keyOf(key), json, lifetime);
        return (await this.get(key)) as Output;
      });
    });
  }

  /** Deletes one key, if it exists. */
  delete(key: string, options: CallOptions = {}): Promise<void> {
    // The deletion is synchronous, so it needs no `await`.
    checkFields("the delete options", options, CALL_FIELDS);
    this.#tx.delete(this.#format.keyOf(key));
    return Promise.resolve();
  }

  #run<Result>(call: () => Promise<Result>): Promise<Result> {
    return this.#calls.track(call());
  }
}
