import type { ByteString } from "@holdfast/protocol/runtime";

/**
 * For each key that a transaction reads, whether it writes the key too. A range is represented by
 * its first key.
 */
export type KeyUses = ReadonlyMap<ByteString, "read" | "write">;

/** Counts the transactions of a client that are about to commit, by the keys that they use. */
export class KeyUsers {
  readonly #counts = new Map<ByteString, { read: number; write: number }>();

  add(uses: KeyUses): void {
    for (const [key, use] of uses) {
      const counts = this.#counts.get(key) ?? { read: 0, write: 0 };
      counts[use]++;
      this.#counts.set(key, counts);
    }
  }

  remove(uses: KeyUses): void {
    for (const [key, use] of uses) {
      const counts = this.#counts.get(key);
      if (counts === undefined) continue;
      counts[use]--;
      if (counts.read + counts.write === 0) this.#counts.delete(key);
    }
  }

  /** Returns a key on which an added transaction conflicts with another one. */
  contendedKey(uses: KeyUses): ByteString | undefined {
    for (const key of uses.keys()) {
      const { read = 0, write = 0 } = this.#counts.get(key) ?? {};
      if (write > 0 && read + write > 1) return key;
    }
    return undefined;
  }
}
