declare const brand: unique symbol;

/**
 * A type that the compiler distinguishes from `T`. Its values are checked once, where they enter
 * the system.
 */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };

/**
 * The id of a Raft member, above 0 and below 2^53: a hash of cluster, name and store for the first
 * members of a cluster, random for later ones (decision 28).
 */
export type MemberId = Brand<number, "MemberId">;
/**
 * The id of a node's store: 32 random hexadecimal digits, created with the data directory. A node
 * with an erased directory has another store.
 */
export type StoreId = Brand<string, "StoreId">;
/** The id of a cluster: random, above 0 and below 2^53, created at the bootstrap. */
export type ClusterId = Brand<number, "ClusterId">;
/** The id of one run of a process: 32 hexadecimal digits. */
export type BootId = Brand<string, "BootId">;

/** A Raft term. The first one is 1. */
export type Term = number;
/** An index in the log. The first entry has 1. */
export type LogIndex = number;
/** A revision as in etcd. An empty store is at 1. */
export type Revision = number;
/** Milliseconds of a monotonic clock. */
export type Millis = number;
/**
 * One of the Raft groups of a store. It is always 1, because each keyspace has its own store
 * (decision 28).
 */
export type GroupId = number;

export const FIRST_GROUP: GroupId = 1;

/** Checks an id from outside this process. */
export function isWireId(value: number): boolean {
  return Number.isSafeInteger(value) && value > 0;
}

/** An id in hexadecimal form, as in etcd. */
export function hexId(id: number | bigint): string {
  return id.toString(16);
}
