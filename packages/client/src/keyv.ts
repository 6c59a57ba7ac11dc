import { folderOf, isItem, lifetimeOf } from "./adapter-keys.ts";
import { isBytes } from "./core/base/fields.ts";
import { invalidArgument } from "./core/base/request-error.ts";
import { type Entry, exactText } from "./core/calls/entry.ts";
import { toKey } from "./core/calls/key-selector.ts";
import type { Namespace } from "./core/namespace.ts";

/** Keyv 6 joins its namespace and each key with this, and gives the store only the result. */
const SEPARATOR = "::";
const CONCURRENT_DELETIONS_MAX = 64;
const SHARED =
  "another Keyv uses this KeyvHoldfast, and both would share one namespace; create a KeyvHoldfast for each Keyv";

/**
 * A store for Keyv 5 and 6, below the prefix `keyv/`. It does not close the client.
 *
 * ```ts
 * const cache = new Keyv({ store: new KeyvHoldfast(client), namespace: "sessions" });
 * ```
 */
export class KeyvHoldfast {
  /** Keyv 5 iterates only over the kinds of stores that it knows. */
  readonly opts = { dialect: "etcd" } as const;
  readonly #store: Namespace;
  #namespace: string | undefined;
  #keyvCount = 0;
  /** Keyv 5 calls `on` right before it first sets the namespace. */
  #isNewKeyv = false;

  // There is no `has`: without it, Keyv reads the value and checks its expiry to the millisecond.
  constructor(store: Namespace) {
    this.#store = store.namespace("keyv/");
  }

  /** Keyv 5 sets this, so a second Keyv with another namespace is rejected. */
  get namespace(): string | undefined {
    return this.#namespace;
  }

  set namespace(name: string | undefined) {
    const keyvCount = this.#keyvCount + Number(this.#isNewKeyv);
    this.#isNewKeyv = false;
    if (keyvCount > 1 && name !== this.#namespace) throw invalidArgument(SHARED);
    this.#keyvCount = keyvCount;
    this.#namespace = name;
  }

  /**
   * Keyv 6 reads this when it takes the adapter, and never sets the namespace. So this rejects an
   * adapter that has the namespace of a Keyv 5.
   *
   * @internal
   */
  get capabilities(): undefined {
    if (this.#namespace) throw invalidArgument(SHARED);
    this.#keyvCount ||= 1;
    return undefined;
  }

  async get<Value>(key: string): Promise<Value | undefined> {
    return (await this.#keys.get(key))?.text() as Value | undefined;
  }

  /** The TTL is rounded up to whole seconds. */
  async set(key: string, value: string, ttlMs?: number): Promise<boolean> {
    if (isBytes(value) && exactText(value) === undefined)
      throw invalidArgument("Keyv's serializer must return text; encode its bytes as base64");
    await this.#keys.put(key, value, lifetimeOf((ttlMs ?? 0) / 1000));
    return true;
  }

  async delete(key: string): Promise<boolean> {
    return (await this.#keys.delete(toKey(key))).deleted > 0;
  }

  /**
   * @throws RequestError `INVALID_ARGUMENT` without a namespace if a key has `::`, because that key
   * may belong to a namespace of Keyv 6. Nothing is deleted then.
   */
  async clear(): Promise<void> {
    if (this.#namespace) return void (await this.#keys.delete({ prefix: "" }, { atomic: false }));
    // The first pass only checks the keys.
    for await (const _ of this.#withoutNamespace(true));
    const batch: string[] = [];
    const flush = () => Promise.all(batch.splice(0).map((key) => this.delete(key)));
    for await (const { key } of this.#withoutNamespace(true))
      if (batch.push(key) === CONCURRENT_DELETIONS_MAX) await flush();
    await flush();
  }

  /** Keyv 6 also uses this to clear a namespace. */
  async *iterator(namespace?: string): AsyncGenerator<[string, string], void> {
    const prefix = this.#namespace ? "" : namespace || undefined;
    const entries =
      prefix === undefined ? this.#withoutNamespace(false) : this.#keys.list({ prefix });
    for await (const entry of entries) if (isItem(entry)) yield [entry.key, entry.text()];
  }

  /** Keyv's types require this. There are no events: each call rejects with its own error. */
  on(): this {
    this.#isNewKeyv = true;
    return this;
  }

  async *#withoutNamespace(keysOnly: boolean): AsyncGenerator<Entry, void> {
    for await (const entry of this.#keys.list({ prefix: "" }, { keysOnly })) {
      if (!isItem(entry)) continue;
      if (entry.key.includes(SEPARATOR))
        throw invalidArgument(
          `a Keyv without a namespace cannot tell whether the keys with "${SEPARATOR}" are its own or another Keyv's; give each Keyv a namespace`,
        );
      yield entry;
    }
  }

  get #keys(): Namespace {
    return folderOf(this.#store, this.#namespace ?? "");
  }
}
