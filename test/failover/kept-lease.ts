import { type Etcd3, EtcdLeaseInvalidError, type Lease } from "etcd3";

const RENEW_EVERY_MS = 300;

/**
 * A lease with one key. It is renewed every 300 ms, even after a failed renewal. The cluster
 * decides whether it still exists, not a clock of the client.
 */
export class KeptLease {
  readonly key: string;
  readonly #client: Etcd3;
  readonly #lease: Lease;
  readonly #timer: NodeJS.Timeout;
  /** The time when the cluster reported the lease as missing. */
  lostAt: number | undefined;
  /** The number of successful renewals. */
  renewals = 0;
  #isRenewing = false;

  static async grant(client: Etcd3, key: string, ttlSeconds: number): Promise<KeptLease> {
    const lease = client.lease(ttlSeconds, { autoKeepAlive: false });
    lease.on("lost", () => undefined);
    await lease.put(key).value("held");
    return new KeptLease(client, key, lease);
  }

  private constructor(client: Etcd3, key: string, lease: Lease) {
    this.#client = client;
    this.key = key;
    this.#lease = lease;
    this.#timer = setInterval(() => void this.#renew(), RENEW_EVERY_MS);
  }

  /** Whether the lease's key exists. Repeats the linearizable read until it succeeds. */
  async isHeld(): Promise<boolean> {
    for (;;) {
      const found = await this.#client.get(this.key).then(
        (value) => value !== null,
        () => undefined,
      );
      if (found !== undefined) return found;
    }
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  async #renew(): Promise<void> {
    if (this.#isRenewing) return;
    this.#isRenewing = true;
    try {
      await this.#lease.keepaliveOnce({ deadline: Date.now() + 2_000 });
      this.renewals++;
    } catch (error) {
      if (error instanceof EtcdLeaseInvalidError) this.lostAt ??= performance.now();
    } finally {
      this.#isRenewing = false;
    }
  }
}
