import { callChosen } from "../requests.ts";
import { bytesOf, fromBase64, prefixRange, textOf } from "./bytes.ts";
import type { GatewayPair } from "./key-history.ts";
import { isActive, LEASES_READ, type Lease, readLease, readLeases } from "./leases.ts";

/** A client that holds a lock, or waits for it. */
export interface Claim {
  /** As base64. */
  readonly key: string;
  /** The id of its lease as a decimal number; `0` if it has none. */
  readonly lease: string;
  /** Candidates of an election say here who they are. Other claims are empty. */
  readonly value: string;
}

export interface LockQueue {
  readonly name: string;
  readonly holder: Claim;
  /** `undefined` if the holder has no lease. */
  readonly holderLease: Lease | undefined;
  /** The first of those that wait, in their order. */
  readonly waiting: readonly Claim[];
  readonly waitingCount: number;
}

const LOCKS_MAX = 50;
const WAITING_MAX = 10;
const NO_LEASE = "0";

/**
 * Finds the locks and elections of etcd's clients and of the SDK. Each client has a key
 * `NAME/LEASE`, with the id of its lease in hex, and the oldest key holds the lock.
 */
export class LockReader {
  readonly #names = new Set<string>();
  #nextLease = 0;
  #isComplete = false;

  /**
   * Reads the known locks, and searches some leases for more of them. All are known once
   * `isComplete` is true.
   */
  async read(): Promise<{ readonly locks: readonly LockQueue[]; readonly isComplete: boolean }> {
    const { leases, total } = await readLeases(this.#nextLease);
    for (const name of leases.flatMap(lockNames)) this.#names.add(name);
    this.#nextLease += LEASES_READ;
    if (this.#nextLease >= total) {
      this.#nextLease = 0;
      this.#isComplete = true;
    }
    const names = [...this.#names].sort().slice(0, LOCKS_MAX);
    const locks = await Promise.all(names.map((name) => this.#readLock(name)));
    return {
      locks: locks.filter((lock) => lock !== undefined),
      isComplete: this.#isComplete,
    };
  }

  async #readLock(name: string): Promise<LockQueue | undefined> {
    const { kvs = [], count } = await callChosen<{
      readonly kvs?: readonly GatewayPair[];
      readonly count?: string;
    }>("/v3/kv/range", {
      ...prefixRange(bytesOf(`${name}/`)),
      sort_target: "CREATE",
      sort_order: "ASCEND",
      limit: 1 + WAITING_MAX,
    });
    const [holder, ...waiting] = kvs.map(claimOf);
    if (holder === undefined) {
      this.#names.delete(name);
      return undefined;
    }
    const holderLease = holder.lease === NO_LEASE ? undefined : await readLease(holder.lease);
    // The next call sees the next holder.
    if (holderLease !== undefined && !isActive(holderLease)) return undefined;
    return { name, holder, holderLease, waiting, waitingCount: Number(count) - 1 };
  }
}

function claimOf({ key, lease = NO_LEASE, value }: GatewayPair): Claim {
  return { key, lease, value: textOf(fromBase64(value)) ?? "" };
}

function lockNames({ ID, keys = [] }: Lease): readonly string[] {
  const ending = `/${BigInt(ID).toString(16)}`;
  return keys
    .map((key) => textOf(fromBase64(key)) ?? "")
    .filter((key) => key.endsWith(ending))
    .map((key) => key.slice(0, -ending.length));
}
