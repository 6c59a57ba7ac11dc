import { createHash } from "node:crypto";
import { isSharedLeaseId } from "@holdfast/backup";
import type { RangeResponse } from "@holdfast/client";
import type { EtcdReader } from "./etcd-reader.ts";

/**
 * Counts and hashes keys and values. Equal digests mean that two clusters have the same keys and
 * values, apart from keys with a TTL: those expire during an import, so they are only counted.
 */
export class KeyDigest {
  readonly #sha256 = createHash("sha256");
  #keys = 0;
  #hex: string | undefined;

  /** The keys must be added in their order. */
  add(key: Uint8Array, value: Uint8Array = new Uint8Array(), lease = 0n): void {
    this.#keys += 1;
    if (isSharedLeaseId(lease)) return;
    const lengths = Buffer.alloc(8);
    lengths.writeUInt32LE(key.length, 0);
    lengths.writeUInt32LE(value.length, 4);
    this.#sha256.update(lengths).update(key).update(value);
  }

  get keys(): number {
    return this.#keys;
  }

  /** No keys can be added after the first use. */
  get hash(): string {
    this.#hex ??= this.#sha256.digest("hex");
    return this.#hex;
  }

  equals(other: KeyDigest): boolean {
    return this.hash === other.hash;
  }
}

/** The keys of a cluster at one revision. */
export interface KeysAt {
  readonly digest: KeyDigest;
  readonly revision: number;
}

/** Reads all keys with a prefix at one revision. `lastPut` is their highest mod revision. */
export async function digestOf(
  reader: EtcdReader,
  prefix: string,
  progress: (keys: number, ofKeys: number) => void = () => undefined,
): Promise<KeysAt & { readonly lastPut: number }> {
  let lastPut = 0;
  const digest = new KeyDigest();
  let first: RangeResponse | undefined;
  for await (const page of reader.pages(prefix)) {
    for (const { keyBytes, value, lease, modRevision } of page.entries) {
      digest.add(keyBytes, value, lease);
      lastPut = Math.max(lastPut, modRevision);
    }
    first ??= page;
    progress(digest.keys, first.count);
  }
  return { digest, revision: first?.revision ?? 0, lastPut };
}
