import { folderOf, lifetimeOf } from "./adapter-keys.ts";
import type { Namespace } from "./core/keys/namespace.ts";

/**
 * A store for Keyv 5 and 6, below the prefix `keyv/`. Give each Keyv its own instance. It does not
 * close the client.
 *
 * ```ts
 * const cache = new Keyv({ store: new KeyvHoldfast(client), namespace: "sessions" });
 * ```
 */
export class KeyvHoldfast {
  /** Keyv 5 sets this. Keyv 6 puts its namespace into the keys. */
  namespace: string | undefined;
  /** Keyv 5 iterates only over the kinds of stores that it knows. */
  readonly opts = { dialect: "etcd" } as const;
  readonly #store: Namespace;

  // There is no `has`: without it, Keyv reads the value and checks its expiry to the millisecond.
  constructor(store: Namespace) {
    this.#store = store.namespace("keyv/");
  }

  async get<Value>(key: string): Promise<Value | undefined> {
    return (await this.#keys.get(key))?.text() as Value | undefined;
  }

  /** The TTL is rounded up to whole seconds. */
  async set(key: string, value: string, ttlMs?: number): Promise<boolean> {
    await this.#keys.put(key, value, lifetimeOf((ttlMs ?? 0) / 1000));
    return true;
  }

  async delete(key: string): Promise<boolean> {
    return (await this.#keys.delete(key)).deleted > 0;
  }

  async clear(): Promise<void> {
    await this.#keys.delete({ prefix: "" }, { atomic: false });
  }

  async *iterator(): AsyncGenerator<[string, string], void> {
    for await (const entry of this.#keys.list({ prefix: "" })) yield [entry.key, entry.text()];
  }

  /** Keyv's types require this. There are no events: each call rejects with its own error. */
  on(): this {
    return this;
  }

  get #keys(): Namespace {
    return folderOf(this.#store, this.namespace ?? "");
  }
}
