import { isSharedLeaseId } from "@holdfast/backup";
import type { Change, RangeResponse } from "@holdfast/client";
import type { EtcdReader } from "./etcd-reader.ts";
import { KeyDigest, type KeysAt } from "./key-digest.ts";
import type { KeySorter } from "./key-sorter.ts";
import type { LeaseCopies } from "./lease-copies.ts";
import type { OrderedWriter } from "./ordered-writer.ts";
import type { SourceDeadlines } from "./source-deadlines.ts";
import type { CopiedChange } from "./write-changes.ts";

type Progress = (keys: number, ofKeys: number) => void;

/** Writes keys and changes of one cluster to another, in the order of their revisions. */
export class KeyCopier {
  readonly #writer: OrderedWriter;
  readonly #leases: LeaseCopies;
  readonly #deadlines: SourceDeadlines;
  #revision = 0;

  constructor(writer: OrderedWriter, leases: LeaseCopies, deadlines: SourceDeadlines) {
    this.#deadlines = deadlines;
    this.#writer = writer;
    this.#leases = leases;
  }

  /** After {@link copySorted}, the target has all changes of the source up to this revision. */
  get revision(): number {
    return this.#revision;
  }

  /**
   * Adds the keys of all pages to the sorter, and grants their leases. Returns the digest of these
   * keys.
   */
  async read(
    pages: AsyncIterable<RangeResponse>,
    sorter: KeySorter,
    progress: Progress,
  ): Promise<KeysAt> {
    const digest = new KeyDigest();
    let first: RangeResponse | undefined;
    for await (const page of pages) {
      first ??= page;
      const keys = await this.#withLeases(
        page.entries.map(({ keyBytes: key, value, lease, createRevision, modRevision }) => {
          return { key, value, lease, createRevision, modRevision };
        }),
      );
      sorter.add(keys);
      for (const { key, value, lease } of keys) digest.add(key, value, lease);
      progress(digest.keys, first.count);
    }
    this.#revision = first?.revision ?? 0;
    return { digest, revision: this.#revision };
  }

  copySorted(sorter: KeySorter, progress: Progress): Promise<void> {
    return this.#writer.write(this.#withTtls(sorter.puts(progress)));
  }

  /** Copies groups of changes until they end. Each group must consist of whole revisions. */
  async copyChanges(groups: AsyncIterable<readonly Change[]>, source: EtcdReader): Promise<void> {
    for await (const group of groups) {
      const changes = group
        .filter((change) => source.isData(change))
        .map(({ keyBytes: key, revision, entry }) => {
          return { key, revision, value: entry?.value, lease: entry?.lease ?? 0n };
        });
      await this.#writer.write(this.#withTtls(await this.#withLeases(changes)));
      this.#revision = changes.at(-1)?.revision ?? this.#revision;
    }
  }

  /** Computes each TTL only when the writer takes the change, so that it is current. */
  *#withTtls(changes: Iterable<CopiedChange>): Generator<CopiedChange> {
    for (const change of changes) {
      if (!isSharedLeaseId(change.lease)) yield change;
      else yield { ...change, lease: 0n, ttlSeconds: this.#deadlines.ttlSecondsOf(change.lease) };
    }
  }

  /** Grants the leases of the keys. Omits keys that the source has deleted with their lease. */
  async #withLeases<Key extends { readonly key: Uint8Array; readonly lease: bigint }>(
    keys: readonly Key[],
  ): Promise<Key[]> {
    const leases = await Promise.all(keys.map((key) => this.#leases.leaseFor(key)));
    const shared = [...new Set(leases)].filter((id) => isSharedLeaseId(id ?? 0n)) as bigint[];
    await Promise.all(shared.map((id) => this.#deadlines.learn(id)));
    return keys.flatMap((key, at) => {
      const lease = leases[at];
      return lease === undefined ? [] : [{ ...key, lease }];
    });
  }
}
