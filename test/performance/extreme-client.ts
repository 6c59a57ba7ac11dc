import { randomBytes, randomInt } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { codeOf } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client";

const FOLDERS = 4;
const KEY_BYTES = [10, 10, 200, 2_000, 2_000, 50_000, 1_000_000];
const VALUE_BYTES = [20_000, 100_000, 1_000_000];
/** The keys and values that one burst of puts has in flight, in bytes. */
const BURST_BYTES = 2_000_000;
const BURST_PUTS_MAX = 3_000;
const DAY_SECONDS = 86_400;
/** Random, because LevelDB compresses. */
const NOISE = randomBytes(2_000_000);

function pick<Item>(items: readonly Item[]): Item {
  return items[randomInt(items.length)] as Item;
}

function noise(bytes: number): Buffer {
  const at = randomInt(NOISE.length - bytes);
  return NOISE.subarray(at, at + bytes);
}

/** Sends valid requests of extreme shapes to one keyspace, and counts their outcomes. */
export class ExtremeClient {
  /** By the kind of request and the code of its error. */
  readonly outcomes: Map<string, number> = new Map();
  readonly #store: Holdfast;
  /** Also those whose grant has failed. */
  readonly #leases = new Set<bigint>();
  #keys = 0;

  constructor(store: Holdfast) {
    this.#store = store;
  }

  async sendAny(): Promise<void> {
    const store = this.#store;
    const prefix = pick([`${randomInt(FOLDERS)}/`, `${randomInt(FOLDERS)}/${randomInt(10)}`]);
    const sorted = { sortBy: pick(["mod", "value"] as const), limit: pick([0, 5]) };
    const requests: Readonly<Record<string, () => Promise<unknown>>> = {
      "long keys": () => this.#burst(pick(KEY_BYTES), 0, () => ({})),
      "large values": async () => {
        const bytes = pick(VALUE_BYTES);
        for (let bursts = 0; bursts < 10; bursts++) await this.#burst(10, bytes, () => ({}));
      },
      TTLs: () =>
        this.#burst(pick([10, 2_000]), 10, () => ({
          ttlSeconds: Math.ceil((90 * DAY_SECONDS) ** Math.random()),
        })),
      "full lease": () => this.#fillLease(),
      "many leases": () =>
        Promise.all(Array.from({ length: 500 }, () => this.#grant(pick([5, 600])))),
      deletion: () => store.delete({ prefix }, { previous: pick([false, true]) }),
      "deletion in steps": () =>
        store.delete({ prefix: `${prefix}${randomInt(10)}` }, { atomic: false }),
      range: () =>
        store.range({ prefix }, pick([{}, { keysOnly: true }, { countOnly: true }, sorted])),
      "sorting write": () =>
        store.txn({
          then: [
            { kind: "range", keys: { prefix }, ...sorted },
            { kind: "delete", keys: "none" },
          ],
        }),
      lock: () =>
        store.withLock("cleanup", async () => undefined, { signal: AbortSignal.timeout(10_000) }),
    };
    const [name, request] = pick(Object.entries(requests));
    const code = await request().then(
      () => "OK",
      (failure: unknown) => codeOf(failure) ?? Promise.reject(failure),
    );
    // A rejection can come at once, and a client that spins takes the CPU from the nodes.
    if (code !== "OK") await setTimeout(500);
    this.outcomes.set(`${name}: ${code}`, (this.outcomes.get(`${name}: ${code}`) ?? 0) + 1);
  }

  /** Deletes all keys and leases. May be repeated after a failure. */
  async cleanUp(): Promise<void> {
    await this.#store.delete({ all: true }, { atomic: false });
    while (this.#leases.size > 0) {
      const revoke = async (id: bigint): Promise<void> => {
        await this.#store.revokeLease(id).catch((failure: unknown) => {
          if (codeOf(failure) !== "LEASE_NOT_FOUND") throw failure;
        });
        this.#leases.delete(id);
      };
      await Promise.all([...this.#leases].slice(0, 1_000).map(revoke));
    }
  }

  async #grant(ttlSeconds: number): Promise<bigint> {
    const id = BigInt(randomInt(1, 2 ** 47));
    this.#leases.add(id);
    (await this.#store.lease({ id, ttlSeconds })).abandon();
    return id;
  }

  async #fillLease(): Promise<void> {
    const lease = await this.#grant(pick([10, 30, 600]));
    const keyBytes = pick([10, 200, 2_000, 50_000]);
    try {
      for (let bursts = 0; bursts < 6; bursts++) await this.#burst(keyBytes, 0, () => ({ lease }));
    } finally {
      if (randomInt(4) === 0) await this.#store.revokeLease(lease);
    }
  }

  async #burst(
    keyBytes: number,
    valueBytes: number,
    options: () => { lease: bigint } | { ttlSeconds: number } | Record<string, never>,
  ): Promise<void> {
    const count = Math.min(BURST_PUTS_MAX, Math.ceil(BURST_BYTES / (keyBytes + valueBytes)));
    const folder = randomInt(FOLDERS);
    const results = await Promise.allSettled(
      Array.from({ length: count }, () => {
        const name = Buffer.from(`${folder}/${randomInt(100)}/${this.#keys++}/`);
        const key = Buffer.concat([name, noise(Math.max(0, keyBytes - name.length))]);
        return this.#store.put(key, noise(valueBytes), options());
      }),
    );
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }
}
