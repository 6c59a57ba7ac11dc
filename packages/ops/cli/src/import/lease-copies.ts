import { isSharedLeaseId } from "@holdfast/backup";
import type { Holdfast } from "@holdfast/client";
import type { EtcdReader } from "./etcd-reader.ts";
import { hasCode } from "./import-errors.ts";

/** Interval for looking for leases to renew, in ms. The shortest TTL of etcd is 2 s. */
const LOOK_MS = 250;
const RENEWALS_PER_TTL = 3;
/** Leases that are copied, renewed or revoked at the same time. */
const LEASES_AT_ONCE = 1000;

interface LeaseCopy {
  readonly ttlMs: number;
  /** False if the target had the lease before. Its owner may then use it there already. */
  readonly isNew: boolean;
  renewedAt: number;
}

/**
 * Grants the leases of copied keys in the target cluster, with the same ids and TTLs, so
 * that their owners can continue to renew them there. Until then it renews them.
 */
export class LeaseCopies implements AsyncDisposable {
  readonly #source: EtcdReader;
  readonly #target: Holdfast;
  readonly #copies = new Map<bigint, LeaseCopy>();
  /** The copies that are in progress. False: the source does not have the lease. */
  readonly #copying = new Map<bigint, Promise<boolean>>();
  /**
   * New copies of leases that have ended in the source, until they have expired in the target too.
   */
  readonly #ended = new Map<bigint, LeaseCopy>();
  #followsEnds = false;
  readonly #timer: NodeJS.Timeout;
  #renewing: Promise<void> | undefined;
  #listing: Promise<void> | undefined;

  constructor(source: EtcdReader, target: Holdfast) {
    this.#source = source;
    this.#target = target;
    this.#timer = setInterval(() => {
      this.#renewing ??= this.#renewDue().finally(() => {
        this.#renewing = undefined;
      });
    }, LOOK_MS);
  }

  /**
   * Returns the lease for the copy of a key; 0n for none. If the lease has ended since the key was
   * read, returns the present lease of the key, or `undefined` if the source has deleted the key.
   * The shared lease of a key with a TTL is not copied.
   */
  async leaseFor({
    key,
    lease,
  }: {
    readonly key: Uint8Array;
    readonly lease: bigint;
  }): Promise<bigint | undefined> {
    const isUsable = async (id: bigint) => isSharedLeaseId(id) || (await this.#has(id));
    if (await isUsable(lease)) return lease;
    const present = await this.#source.leaseOf(key);
    return present !== undefined && (await isUsable(present)) ? present : undefined;
  }

  /** Copies all leases of the source, also those without keys. */
  async copyAll(): Promise<void> {
    const owned = (await this.#source.leases()).filter((id) => !isSharedLeaseId(id));
    await inGroups(owned, (id) => this.#has(id));
  }

  /**
   * From now on, lets a copy expire when its lease has ended in the source. Until now, the copied
   * keys had to stay.
   */
  followEnds(): void {
    this.#followsEnds = true;
  }

  /** Stops renewing the leases that the source no longer has. */
  async findEnded(): Promise<void> {
    for (const [id, { renewedAt, ttlMs }] of this.#ended) {
      if (performance.now() > renewedAt + 2 * ttlMs) this.#ended.delete(id);
    }
    // The list only saves requests: a node that is behind omits leases, and a user may not be
    // allowed to list them.
    const listed = new Set(await this.#source.leases().catch(() => []));
    const missing = [...this.#copies.keys()].filter((id) => !listed.has(id));
    await inGroups(missing, async (id) => {
      const copy = this.#copies.get(id);
      if ((await this.#source.timeToLive(id)) !== undefined) return;
      this.#copies.delete(id);
      if (copy?.isNew === true) this.#ended.set(id, copy);
    });
  }

  /**
   * Revokes the copies that {@link findEnded} has found, so that their owners cannot renew them in
   * the target.
   */
  async revokeEnded(): Promise<void> {
    await inGroups([...this.#ended.keys()], (id) =>
      this.#target.revokeLease(id).catch((failure: unknown) => {
        if (!hasCode(failure, "LEASE_NOT_FOUND")) throw failure;
      }),
    );
  }

  /** Stops renewing. Each lease has its full TTL again. */
  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await this.#renewing;
    await this.#renew([...this.#copies.keys()]);
  }

  async #has(id: bigint): Promise<boolean> {
    if (id === 0n || this.#copies.has(id)) return true;
    const copy = () => this.#copy(id).finally(() => this.#copying.delete(id));
    return this.#copying.getOrInsertComputed(id, copy);
  }

  async #copy(id: bigint): Promise<boolean> {
    const ttlSeconds = await this.#source.timeToLive(id);
    if (ttlSeconds === undefined) return false;
    // The source may have granted the same id again.
    let isNew = this.#ended.delete(id);
    const renewedAt = performance.now();
    try {
      const lease = await this.#target.lease({ id, ttlSeconds });
      lease.abandon();
      isNew = true;
    } catch (error) {
      // An earlier import may have granted it, for other keys.
      if (!hasCode(error, "LEASE_EXISTS")) throw error;
      await this.#target.renewLease(id);
    }
    this.#copies.set(id, { ttlMs: ttlSeconds * 1000, isNew, renewedAt });
    return true;
  }

  async #renewDue(): Promise<void> {
    const due: bigint[] = [];
    for (const [id, copy] of this.#copies) {
      if (performance.now() - copy.renewedAt >= copy.ttlMs / RENEWALS_PER_TTL) due.push(id);
    }
    if (due.length === 0) return;
    // The renewals do not wait for the source, which may have been stopped before the end of the
    // import.
    if (this.#followsEnds) {
      this.#listing ??= Promise.allSettled([this.findEnded()]).then(() => {
        this.#listing = undefined;
      });
    }
    await this.#renew(due);
  }

  async #renew(ids: readonly bigint[]): Promise<void> {
    const renew = async (id: bigint): Promise<void> => {
      const copy = this.#copies.get(id);
      if (copy === undefined) return;
      const renewedAt = performance.now();
      await this.#target.renewLease(id);
      copy.renewedAt = renewedAt;
    };
    // A failed renewal is repeated. If a lease ends nevertheless, the comparison of the clusters
    // finds the missing keys.
    await inGroups(ids, (id) => renew(id).catch(() => undefined));
  }
}

async function inGroups(
  ids: readonly bigint[],
  work: (id: bigint) => Promise<unknown>,
): Promise<void> {
  for (let at = 0; at < ids.length; at += LEASES_AT_ONCE) {
    await Promise.all(ids.slice(at, at + LEASES_AT_ONCE).map(work));
  }
}
