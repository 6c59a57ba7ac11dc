import { folderOf, isItem, lifetimeOf } from "./adapter-keys.ts";
import { checkFields, type Fields, rule, TEXT } from "./core/base/fields.ts";
import { exactText } from "./core/calls/entry.ts";
import { toKey } from "./core/calls/key-selector.ts";
import type { Namespace } from "./core/namespace.ts";
import type { Mirror } from "./core/watches/mirror.ts";

export interface HoldfastDriverOptions {
  /**
   * Drivers with different bases share no key.
   *
   * @default "default"
   */
  readonly base?: string;
  /**
   * The TTL of items without their own `ttl`, in seconds. Both are rounded up.
   *
   * @default 0: none
   */
  readonly ttl?: number;
}

const DRIVER_FIELDS: Fields<HoldfastDriverOptions> = {
  base: TEXT,
  ttl: rule("a number of at least 0", (value) => typeof value === "number" && value >= 0),
};

/** A subset of unstorage's `Driver`, so that the SDK does not depend on that package. */
export interface HoldfastDriver {
  readonly name: string;
  readonly flags: { readonly ttl: true };
  hasItem(key: string): Promise<boolean>;
  /** Returns bytes if the item is not text. */
  getItem(key: string): Promise<string | Uint8Array | null>;
  getItemRaw(key: string): Promise<Uint8Array | null>;
  setItem(key: string, value: string | Uint8Array, options?: { ttl?: number }): Promise<void>;
  setItemRaw: HoldfastDriver["setItem"];
  removeItem(key: string): Promise<void>;
  getKeys(base?: string): Promise<string[]>;
  clear(base?: string): Promise<void>;
  watch(changed: (event: "update" | "remove", key: string) => void): Promise<() => void>;
  dispose(): void;
}

/**
 * Returns a driver for unstorage, below the prefix `unstorage/<base>/`. It does not close the
 * client. `watch` reports changes from all clients; it keeps a mirror of the items in memory, so
 * that it survives compactions.
 *
 * ```ts
 * const storage = createStorage({ driver: holdfastDriver(client, { base: "app" }) });
 * ```
 */
export function holdfastDriver(
  store: Namespace,
  options: HoldfastDriverOptions = {},
): HoldfastDriver {
  checkFields("the holdfastDriver options", options, DRIVER_FIELDS);
  const { base = "default", ttl = 0 } = options;
  const items = folderOf(store.namespace("unstorage/"), base);
  const mirrors = new Set<Mirror>();
  const unwatch = (mirror: Mirror): void => {
    mirror.close();
    mirrors.delete(mirror);
  };
  const setItem: HoldfastDriver["setItem"] = async (key, value, own) => {
    // Other drivers take a negative TTL for "expired" or for "never".
    checkFields("the setItem options", { ttl: own?.ttl ?? ttl }, DRIVER_FIELDS);
    await items.put(key, value, lifetimeOf(own?.ttl ?? ttl));
  };
  return {
    name: "holdfast",
    flags: { ttl: true },
    hasItem: async (key) => (await items.range(toKey(key), { countOnly: true })).count > 0,
    async getItem(key) {
      const entry = await items.get(key);
      if (entry === undefined) return null;
      return exactText(entry.value) ?? entry.value;
    },
    getItemRaw: async (key) => (await items.get(key))?.value ?? null,
    setItem,
    setItemRaw: setItem,
    removeItem: async (key) => void (await items.delete(toKey(key))),
    async getKeys(prefix = "") {
      const keys: string[] = [];
      for await (const entry of items.list({ prefix }, { keysOnly: true }))
        if (isItem(entry)) keys.push(entry.key);
      return keys;
    },
    clear: async (prefix = "") => void (await items.delete({ prefix }, { atomic: false })),
    async watch(changed) {
      const mirror = await items.mirror({ prefix: "" });
      mirrors.add(mirror);
      mirror.onChange((changes) => {
        for (const { kind, key } of changes.filter(isItem))
          changed(kind === "put" ? "update" : "remove", key);
      });
      return () => unwatch(mirror);
    },
    dispose: () => mirrors.forEach(unwatch),
  };
}
