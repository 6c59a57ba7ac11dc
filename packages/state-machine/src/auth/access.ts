import { assertNever, type ByteString } from "@holdfast/base";
import type {
  Operation,
  RangeQuery,
  TxnBranchOperation,
  TxnOperation,
  UserName,
} from "@holdfast/protocol/commands";
import { type KeyRange, keyRange } from "../rows/row-layout.ts";

/** What a request reads and writes, and so which permissions its user needs. */
export interface Access {
  /** The user needs the role `root`. */
  isRootOnly: boolean;
  readonly reads: KeyRange[];
  readonly writes: KeyRange[];
  /** The user needs the permission to read, or to write, every key that is attached to these leases. */
  readonly readLeases: bigint[];
  readonly writtenLeases: bigint[];
}

/** A read of keys, or of the keys that are attached to leases. */
export type Read =
  | RangeQuery
  | Pick<RangeQuery, "key" | "rangeEnd">
  | readonly RangeQuery[]
  | TxnOperation
  | { readonly kind: "keys"; readonly keys: readonly ByteString[] }
  | { readonly kind: "lease-keys"; readonly ids: readonly bigint[] };

/**
 * The user name in a client's operation if the client has no user, but nodes propose such operations too. Theirs have no user name
 * and are always permitted. No user can have this name, so the client's operation is refused if authentication is on.
 */
export const NOBODY: UserName = "";

/** Whether the operation needs no user, because nodes also propose it themselves. */
export function needsNoUser(
  operation: Operation | Extract<Read, { readonly kind: string }>,
): boolean {
  switch (operation.kind) {
    case "session-open":
    case "session-expire":
    case "lease-renew":
    case "lease-checkpoint":
    case "compact":
      return true;
    case "lease-revoke":
      return operation.expiry !== undefined;
    case "alarm":
      return operation.action === "leader-raise" || operation.action === "leader-clear";
    default:
      return false;
  }
}

/** Returns what a request reads and writes. Both branches of a transaction count, at every depth, as in etcd. */
export function accessOf(request: Operation | Read): Access {
  const access: Access = {
    isRootOnly: false,
    reads: [],
    writes: [],
    readLeases: [],
    writtenLeases: [],
  };
  if (!("kind" in request)) {
    const queries = "key" in request ? [request] : request;
    for (const query of queries) access.reads.push(keyRange(query));
  } else if (request.kind === "keys") {
    for (const key of request.keys) access.reads.push({ from: key, to: `${key}\0` });
  } else if (request.kind === "lease-keys") access.readLeases.push(...request.ids);
  else addOperation(request, access);
  return access;
}

function addOperation(operation: Operation | TxnBranchOperation, access: Access): void {
  switch (operation.kind) {
    case "put":
      access.writes.push(rangeOfKey(operation.key));
      if (operation.prevKv || operation.amount !== undefined)
        access.reads.push(rangeOfKey(operation.key));
      // Otherwise the user could attach keys to a lease that it may not revoke.
      if (operation.lease !== 0n) access.writtenLeases.push(operation.lease);
      return;
    case "delete-range":
      access.writes.push(keyRange(operation));
      if (operation.prevKv) access.reads.push(keyRange(operation));
      return;
    case "range":
      access.reads.push(keyRange(operation.query));
      return;
    case "txn":
      for (const compare of operation.compares) access.reads.push(keyRange(compare));
      for (const inner of operation.success) addOperation(inner, access);
      for (const inner of operation.failure) addOperation(inner, access);
      return;
    case "lease-grant":
    case "session-open":
      return;
    case "lease-revoke":
      access.writtenLeases.push(operation.id);
      return;
    case "lease-renew":
      access.writtenLeases.push(...operation.ids);
      return;
    case "auth":
    case "alarm":
    case "compact":
    case "raise-revision":
    case "session-expire":
    case "lease-checkpoint":
      access.isRootOnly = true;
      return;
    default:
      // An operation without a case would need no permission.
      assertNever(operation, "operation");
  }
}

const SINGLE_KEY: Uint8Array = new Uint8Array(0);

function rangeOfKey(key: Uint8Array): KeyRange {
  return keyRange({ key, rangeEnd: SINGLE_KEY });
}

/** A set of keys as ordered ranges that neither touch nor overlap. */
export class KeySet {
  readonly #ranges: { readonly from: ByteString; to: ByteString | undefined }[] = [];

  constructor(ranges: readonly KeyRange[]) {
    const sorted = ranges.toSorted((a, b) => (a.from < b.from ? -1 : a.from > b.from ? 1 : 0));
    for (const { from, to } of sorted) {
      const last = this.#ranges.at(-1);
      if (last === undefined || (last.to !== undefined && last.to < from)) {
        this.#ranges.push({ from, to });
      } else if (last.to !== undefined && (to === undefined || to > last.to)) last.to = to;
    }
  }

  get isEverything(): boolean {
    const [first] = this.#ranges;
    return first !== undefined && first.from <= "\0" && first.to === undefined;
  }

  /** Whether all keys of the range are in the set. */
  covers({ from, to }: KeyRange): boolean {
    let [low, high] = [0, this.#ranges.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ranges[middle]?.from ?? "") <= from) low = middle + 1;
      else high = middle;
    }
    const range = this.#ranges[low - 1];
    // A range that ends before it starts has no keys. As in etcd, it is still not covered if it ends before the permitted keys.
    if (range === undefined || (to !== undefined && to <= range.from)) return false;
    return range.to === undefined || (to !== undefined && to <= range.to && from < range.to);
  }
}
