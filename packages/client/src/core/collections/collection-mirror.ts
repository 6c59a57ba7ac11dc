import { type Revision, toByteString } from "@holdfast/protocol/runtime";
import type { CallOptions } from "../calls/call-options.ts";
import { type Entry, escapedKey } from "../calls/entry.ts";
import type { FunctionTracker } from "../functions/running-function.ts";
import type { Change } from "../watches/change.ts";
import { Listeners } from "../watches/listeners.ts";
import type { Mirror } from "../watches/mirror.ts";
import type { CollectionChange } from "./collection-watch.ts";
import { copyOf } from "./json-value.ts";
import type { RecordFormat } from "./record-format.ts";

type Listener<Value> = (changes: readonly CollectionChange<Value>[]) => void;

interface Unchecked extends Pick<Change, "keyBytes" | "entry" | "revision"> {
  /** Whether the key did not exist when the last check began. */
  readonly isNew: boolean;
}

/**
 * A {@link Mirror} with the values of a collection. Their plain objects and arrays are frozen. If a
 * value becomes invalid and the collection has no `onInvalid`, reads of that value throw until it
 * is repaired. A key that is not UTF-8 makes iteration throw in the same way.
 */
export class CollectionMirror<Value> implements Iterable<[string, Value]>, AsyncDisposable {
  readonly #mirror: Mirror;
  readonly #format: RecordFormat<unknown, Value>;
  readonly #values = new Map<string, { readonly value: Value } | { readonly failure: unknown }>();
  readonly #listeners: Listeners<CollectionChange<Value>>;
  /** The latest change of each key that the schema, which may be asynchronous, has not seen. */
  #unchecked = new Map<string, Unchecked>();
  #checking: Promise<void>;
  #isCheckQueued = false;
  #revision: Revision = 0;
  /** After the latest change. */
  #cursor = "";

  private constructor(
    mirror: Mirror,
    format: RecordFormat<unknown, Value>,
    functions: FunctionTracker,
  ) {
    this.#listeners = new Listeners(functions);
    this.#mirror = mirror;
    this.#format = format;
    for (const entry of mirror.values()) {
      const { keyBytes, modRevision: revision } = entry;
      this.#unchecked.set(toByteString(keyBytes), { keyBytes, entry, revision, isNew: true });
    }
    this.#checking = this.#check();
    mirror.onChange((changes) => {
      if (!this.#isCheckQueued) this.#checking = this.#checking.then(() => this.#check());
      this.#isCheckQueued = true;
      for (const change of changes) this.#note(change);
      this.#cursor = changes.at(-1)?.cursor ?? this.#cursor;
    });
  }

  /** @internal */
  static async open<Value>(
    mirror: Mirror,
    format: RecordFormat<unknown, Value>,
    functions: FunctionTracker,
  ): Promise<CollectionMirror<Value>> {
    const opened = new CollectionMirror(mirror, format, functions);
    await opened.#checking;
    const invalid = [...opened.#values.values()].find((one) => "failure" in one);
    if (invalid === undefined) return opened;
    mirror.close();
    throw invalid.failure;
  }

  /** A revision at which the collection had exactly these values. */
  get revision(): Revision {
    return this.#revision;
  }

  /** See {@link Mirror.isStale}. */
  get isStale(): boolean {
    return this.#mirror.isStale;
  }

  /** See {@link Mirror.error}. */
  get error(): Mirror["error"] {
    return this.#mirror.error;
  }

  /** The number of keys. */
  get size(): number {
    return this.#values.size;
  }

  /** Takes the key without the prefix. */
  get(key: string): Value | undefined {
    const found = this.#values.get(key);
    if (found !== undefined && "failure" in found) throw found.failure;
    return found?.value;
  }

  /** Whether the key exists. */
  has(key: string): boolean {
    return this.#values.has(key);
  }

  /** The keys, in no particular order. */
  *keys(): IterableIterator<string> {
    for (const [key, found] of this.#values) {
      if ("failure" in found && !key.isWellFormed()) throw found.failure;
      yield key;
    }
  }

  /** The values. */
  *values(): IterableIterator<Value> {
    for (const [, value] of this) yield value;
  }

  /** The keys with their values. */
  *entries(): IterableIterator<[string, Value]> {
    for (const key of this.keys()) yield [key, this.get(key) as Value];
  }

  [Symbol.iterator](): IterableIterator<[string, Value]> {
    return this.entries();
  }

  /**
   * See {@link Mirror.onChange}. Rapid changes to a key may be coalesced into the last one, so all
   * changes of one call share the cursor of the latest.
   */
  onChange(listener: Listener<Value>): () => void {
    return this.#listeners.add(listener);
  }

  /** Waits until the mirror has all writes that completed before this call. */
  async sync(options?: CallOptions): Promise<void> {
    await this.#mirror.sync(options);
    await this.#checking;
  }

  /** Stops following the cluster. */
  close(): void {
    this.#mirror.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.close();
  }

  /** Forgets a key that came and went, so that the mirror's `bytesMax` limits the backlog too. */
  #note({ keyBytes, entry, revision, previous }: Change): void {
    const key = toByteString(keyBytes);
    const isNew = this.#unchecked.get(key)?.isNew ?? previous === undefined;
    if (isNew && entry === undefined) this.#unchecked.delete(key);
    else this.#unchecked.set(key, { keyBytes, entry, revision, isNew });
  }

  /** Freezes a copy, because the schema may return objects of the application, such as defaults. */
  async #read(entry: Entry): Promise<{ readonly value: Value } | undefined> {
    const record = await this.#format.record(entry);
    return record && { value: copyOf(record.value, Object.freeze) };
  }

  /** Publishes all changes atomically, so that no reader sees a partial transaction. */
  async #check(): Promise<void> {
    const [unchecked, upTo] = [this.#unchecked, this.#mirror.revision];
    this.#unchecked = new Map();
    this.#isCheckQueued = false;
    const checked = [];
    const cursor = this.#cursor;
    for (const { keyBytes, entry, revision } of unchecked.values()) {
      const found = entry && (await this.#read(entry).catch((failure: unknown) => ({ failure })));
      // A key that is not UTF-8 gets an ill-formed name, which callers never see.
      const key = this.#format.ownKey(keyBytes) ?? escapedKey(keyBytes);
      checked.push({ key, found, revision });
    }
    this.#revision = upTo;
    const changes = checked.flatMap(({ key, found, revision }): CollectionChange<Value>[] => {
      if (found === undefined)
        return this.#values.delete(key) && key.isWellFormed()
          ? [{ kind: "delete", key, value: undefined, revision, cursor }]
          : [];
      this.#values.set(key, found);
      return "value" in found ? [{ kind: "put", key, value: found.value, revision, cursor }] : [];
    });
    this.#listeners.notify(changes);
  }
}
