import { setTimeout as pause } from "node:timers/promises";
import { type Holdfast, RequestError } from "@holdfast/client";
import type { EtcdReader } from "./etcd-reader.ts";

/** Interval for looking for leases to renew, in ms. The shortest time to live of etcd is 2 s. */
const LOOK_MS = 250;
const RENEWALS_PER_TTL = 3;
/** How long renewals wait for the list of the source's leases, in ms. */
const LIST_WAIT_MS = 500;

interface LeaseCopy {
  readonly ttlMs: number;
  renewedAt: number;
}

/**
 * Grants the leases of copied keys in the target cluster, with the same ids and times to live, so that their owners can
 * continue to renew them there. Until then it renews them, as long as they exist in the source.
 */
export class LeaseCopies implements AsyncDisposable {
  readonly #source: EtcdReader;
  readonly #target: Holdfast;
  /** `undefined`: the source does not have the lease. */
  readonly #copies = new Map<bigint, Promise<LeaseCopy | undefined>>();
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
   * Returns the lease for the copy of a key; 0n for none. If the lease has ended since the key was read, returns the
   * present lease of the key, or `undefined` if the source has deleted the key.
   */
  async leaseFor({
    key,
    lease,
  }: {
    readonly key: Uint8Array;
    readonly lease: bigint;
  }): Promise<bigint | undefined> {
    if (await this.#has(lease)) return lease;
    const present = await this.#source.leaseOf(key);
    return present !== undefined && (await this.#has(present)) ? present : undefined;
  }

  /** Stops renewing. Each lease has its full time to live again. */
  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
    await this.#renewing;
    await this.#renew([...this.#copies.keys()]);
  }

  async #has(id: bigint): Promise<boolean> {
    if (id === 0n) return true;
    let copy = this.#copies.get(id);
    if (copy === undefined) {
      copy = this.#copy(id);
      this.#copies.set(id, copy);
    }
    if ((await copy) !== undefined) return true;
    this.#copies.delete(id);
    return false;
  }

  async #copy(id: bigint): Promise<LeaseCopy | undefined> {
    const ttlSeconds = await this.#source.timeToLive(id);
    if (ttlSeconds === undefined) return undefined;
    const renewedAt = performance.now();
    try {
      const lease = await this.#target.lease({ id, ttlSeconds });
      lease.abandon();
    } catch (failure) {
      // An earlier import may have granted it, for other keys.
      if (!(failure instanceof RequestError) || failure.code !== "LEASE_EXISTS") throw failure;
      await this.#target.renewLease(id);
    }
    return { ttlMs: ttlSeconds * 1000, renewedAt };
  }

  async #renewDue(): Promise<void> {
    const due: bigint[] = [];
    for (const [id, copying] of this.#copies) {
      const copy = await copying.catch(() => undefined);
      if (copy === undefined) continue;
      if (performance.now() - copy.renewedAt >= copy.ttlMs / RENEWALS_PER_TTL) due.push(id);
    }
    if (due.length === 0) return;
    this.#listing ??= this.#forgetEnded(due).finally(() => {
      this.#listing = undefined;
    });
    // Without an answer it renews all: the source may have been stopped before the end of the import.
    await Promise.race([this.#listing, pause(LIST_WAIT_MS)]);
    await this.#renew(due);
  }

  /** Forgets those of the leases that the source no longer has. */
  async #forgetEnded(ids: readonly bigint[]): Promise<void> {
    const existing = new Set(await this.#source.leases().catch(() => ids));
    for (const id of ids) if (!existing.has(id)) this.#copies.delete(id);
  }

  async #renew(ids: readonly bigint[]): Promise<void> {
    const renewals = ids.map(async (id) => {
      const copy = await this.#copies.get(id);
      if (copy === undefined) return;
      const renewedAt = performance.now();
      await this.#target.renewLease(id);
      copy.renewedAt = renewedAt;
    });
    // A failed renewal is repeated. If a lease ends nevertheless, the comparison of the clusters finds the missing keys.
    await Promise.allSettled(renewals);
  }
}
