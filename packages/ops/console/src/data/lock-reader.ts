import { isClaimId, isClaimKey } from "@holdfast/base";
import { call } from "../requests.ts";
import { bytesOf, fromBase64, prefixRange, textOf } from "./bytes.ts";
import { type GatewayPair, NO_LEASE } from "./key-state.ts";
import { type Lease, readLease, readLeaseIds } from "./leases.ts";
import { type Range, readRange } from "./read-range.ts";
import type { ReadOptions } from "./use-chosen.ts";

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
  /** Missing if more than {@link KEYS_SEARCHED} keys are below the name: the queue is unknown. */
  readonly holder?: Claim;
  /** `undefined` if the holder has no lease. */
  readonly holderLease?: Lease | undefined;
  /** The first of those that wait, in their order. */
  readonly waiting: readonly Claim[];
  readonly waitingCount: number;
}

export interface Locks {
  /** The first ones by name. */
  readonly locks: readonly LockQueue[];
  /** The number of locks found so far. */
  readonly total: number;
  readonly leaseCount: number;
  /** The number of leases that were never searched. */
  readonly unsearched: number;
}

/** The leases that one read searches, each with a request. */
export const LEASES_SEARCHED = 50;
/** The keys below the name of a lock that one read searches for its clients. */
export const KEYS_SEARCHED = 5_000;
const WAITING_MAX = 10;

/**
 * Finds the locks and elections of etcd's clients and of the SDK. Each client has a key
 * `NAME/LEASE`, with the id of its lease in hex, and the oldest one holds the lock.
 */
export class LockReader {
  /** The names of the locks of each lease. The lease that was searched longest ago comes first. */
  readonly #names = new Map<string, readonly string[]>();

  /** Searches some leases for locks, the new ones first, and reads up to `limit` known locks. */
  async read(limit: number, options: ReadOptions): Promise<Locks> {
    const ids = new Set(await readLeaseIds(options));
    for (const id of this.#names.keys()) if (!ids.has(id)) this.#names.delete(id);
    const due = [...ids.difference(this.#names), ...this.#names.keys()].slice(0, LEASES_SEARCHED);
    for (const lease of await Promise.all(due.map((id) => readLease(id, options)))) {
      this.#names.delete(lease.ID);
      this.#names.set(lease.ID, lockNames(lease));
    }
    const names = [...new Set([...this.#names.values()].flat())].sort();
    const read = await Promise.all(names.slice(0, limit).map((name) => readLock(name, options)));
    const locks = read.filter((lock) => lock !== undefined);
    return {
      locks,
      total: names.length - (read.length - locks.length),
      leaseCount: ids.size,
      unsearched: ids.size - this.#names.size,
    };
  }
}

/** Returns `undefined` if the lock is free. */
async function readLock(name: string, options: ReadOptions): Promise<LockQueue | undefined> {
  const request = { ...prefixRange(bytesOf(`${name}/`)), keys_only: true, limit: KEYS_SEARCHED };
  const { kvs = [], count } = await readRange(request, options);
  if (Number(count) > kvs.length) return { name, waiting: [], waitingCount: 0 };
  const keys = kvs.toSorted((a, b) => Number(a.create_revision) - Number(b.create_revision));
  const claims = keys.filter(({ key, lease }) => lockOf(key, lease) === name);
  const [first] = claims;
  if (first === undefined) return undefined;
  // The SDK ignores data and other locks below the name, whereas etcd's clients wait for them.
  const oldest = isClaimId(BigInt(first.lease ?? NO_LEASE)) ? first : (keys[0] ?? first);
  const queue = claims.filter((claim) => claim !== oldest);
  const shown = [oldest, ...queue.slice(0, WAITING_MAX)];
  const [holder, ...waiting] = await readClaims(shown, options);
  if (holder === undefined) return undefined;
  const holderLease =
    holder.lease === NO_LEASE ? undefined : await readLease(holder.lease, options);
  return { name, holder, holderLease, waiting, waitingCount: queue.length };
}

/** Returns the name of the lock that a key claims, if any. The key is given as base64. */
function lockOf(key: string, lease = NO_LEASE): string | undefined {
  const bytes = fromBase64(key);
  if (!isClaimKey(bytes, BigInt(lease))) return undefined;
  return textOf(bytes)?.match(/^(.*)\//s)?.[1];
}

/** Uses one request, because all tabs of a browser share six connections to a node. */
async function readClaims(
  pairs: readonly GatewayPair[],
  options: ReadOptions,
): Promise<readonly Claim[]> {
  const { serializable } = options;
  const { responses } = await call<{
    readonly responses: readonly { readonly response_range: Range }[];
  }>(
    "/v3/kv/txn",
    { success: pairs.map(({ key }) => ({ request_range: { key, serializable } })) },
    options,
  );
  return pairs.map(({ key, lease = NO_LEASE }, at) => {
    const value = responses[at]?.response_range.kvs?.[0]?.value;
    return { key, lease, value: textOf(fromBase64(value)) ?? "" };
  });
}

function lockNames({ ID, keys = [] }: Lease): readonly string[] {
  return keys.flatMap((key) => lockOf(key, ID) ?? []);
}
