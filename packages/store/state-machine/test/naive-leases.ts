import { type ByteString, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  KeyValue,
  LeaseOperation,
  OperationResult,
  PutOperation,
} from "@holdfast/protocol/commands";

/**
 * A lease in the simple model that tests compare with the state machine. It has no list of its
 * keys.
 */
export interface NaiveLease {
  isOpen?: true;
  ttlSeconds: number;
  remainingSeconds: number;
  renewedIndex: number;
}

export interface NaiveState {
  revision: number;
  readonly index: number;
  readonly leases: Map<bigint, NaiveLease>;
  /** The time of the last expiry; `undefined` before the first operation with a deadline. */
  clockMs: number | undefined;
  /** Whether any entry has had a time, and whether the running one has. */
  readonly hasEntryTimes: boolean;
  readonly isEntryDated: boolean;
  readonly deletionsMax: number;
  stateAt(revision: number): ReadonlyMap<ByteString, KeyValue>;
  write(changes: readonly { readonly key: ByteString; readonly pair: undefined }[]): void;
}

/** The term of all entries in the tests. */
const TERM = 1;

export function applyToLeases(store: NaiveState, operation: LeaseOperation): OperationResult {
  const { leases, index } = store;
  const failed = (failure: ApplyFailure): OperationResult => {
    return { kind: "failed", revision: store.revision, failure };
  };
  switch (operation.kind) {
    case "lease-grant": {
      const { id, ttlSeconds } = operation;
      if (leases.has(id) || deadlineIn(store, id) !== undefined)
        return failed({ reason: "lease-exists" });
      leases.set(id, { ttlSeconds, remainingSeconds: ttlSeconds, renewedIndex: index });
      return { kind: "lease-grant", revision: store.revision };
    }
    case "lease-revoke": {
      const failure = revocationFailure(store, operation);
      if (failure !== undefined) return failed(failure);
      const keys = attachedTo(store.stateAt(store.revision), operation.id);
      store.write(keys.map((key) => ({ key, pair: undefined })));
      leases.delete(operation.id);
      return { kind: "lease-revoke", revision: store.revision, deleted: keys.length };
    }
    case "lease-renew": {
      const ttls = operation.ids.map((id) => {
        const lease = leases.get(id);
        if (lease === undefined) return 0;
        lease.remainingSeconds = lease.ttlSeconds;
        lease.renewedIndex = index;
        return lease.ttlSeconds;
      });
      return { kind: "lease-renew", revision: store.revision, ttls };
    }
    case "lease-checkpoint":
      for (const { id, renewedIndex, remainingSeconds } of operation.leases) {
        const lease = leases.get(id);
        delete lease?.isOpen;
        if (lease?.renewedIndex !== renewedIndex) continue;
        lease.remainingSeconds = Math.min(lease.remainingSeconds, remainingSeconds);
      }
      return { kind: "lease-checkpoint", revision: store.revision };
  }
}

function revocationFailure(
  store: NaiveState,
  { id, expiry }: Extract<LeaseOperation, { kind: "lease-revoke" }>,
): ApplyFailure | undefined {
  if (expiry === undefined && isPending(store, id)) return { reason: "permission-denied" };
  const lease = store.leases.get(id);
  if (lease === undefined) return { reason: "lease-not-found" };
  const isCurrent = expiry?.renewedIndex === lease.renewedIndex && expiry.term === TERM;
  return expiry === undefined || isCurrent ? undefined : { reason: "expiry-overtaken" };
}

const FIRST_DEADLINE = 0x7474_6c00_0000_0000n;
const FIRST_FINE_DEADLINE = 0x7474_6c10_0000_0000n;

/** The deadline in ms for which a lease id stands, if it does. */
export function deadlineIn(store: NaiveState, id: bigint): number | undefined {
  if (store.clockMs === undefined || store.leases.has(id) || id < FIRST_DEADLINE) return undefined;
  if (id < FIRST_FINE_DEADLINE) return Number(id - FIRST_DEADLINE) * 250;
  const isFine = store.hasEntryTimes && id < 0x7474_6e00_0000_0000n;
  return isFine ? Number(id - FIRST_FINE_DEADLINE) * 10 : undefined;
}

export function isPending(store: NaiveState, id: bigint): boolean {
  return (deadlineIn(store, id) ?? 0) > (store.clockMs ?? 0);
}

export function expireKeys(store: NaiveState, timeMs: number, term: number): OperationResult {
  if (term !== TERM)
    return { kind: "failed", revision: store.revision, failure: { reason: "expiry-overtaken" } };
  const nowMs = Math.max(store.clockMs ?? 0, store.isEntryDated ? 0 : timeMs);
  store.clockMs = nowMs;
  const state = store.stateAt(store.revision);
  const keys = [...new Set(Array.from(state.values(), ({ lease }) => lease))]
    .filter((id) => (deadlineIn(store, id) ?? Number.POSITIVE_INFINITY) <= nowMs)
    .sort((a, b) => Number(a - b))
    .flatMap((id) => attachedTo(state, id));
  store.write(keys.slice(0, store.deletionsMax).map((key) => ({ key, pair: undefined })));
  return { kind: "expire-keys", revision: store.revision };
}

/** The lease that a put gives its key. */
export function leaseFor(store: NaiveState, put: PutOperation, revision: number): bigint {
  const { ttlSeconds = 0, writtenAtMs = 0 } = put;
  const isDated = store.isEntryDated && ttlSeconds > 0;
  if (!isDated && put.clockOffsetMs === undefined)
    return sharedLease(store, put.ttlSeconds, revision) ?? put.lease;
  store.clockMs ??= 0;
  const deadlineMs = Math.max(writtenAtMs, store.clockMs) + ttlSeconds * 1000;
  let id = isDated
    ? FIRST_FINE_DEADLINE + BigInt(Math.ceil(store.clockMs / 10) + 1 + ttlSeconds * 100)
    : FIRST_DEADLINE + BigInt(Math.ceil(deadlineMs / 250));
  while (store.leases.has(id)) id++;
  return id;
}

/** The lease for a put with a TTL before feature level 6. No test with this model fills one. */
function sharedLease(
  store: NaiveState,
  asked: number | undefined,
  revision: number,
): bigint | undefined {
  if (asked === undefined) return undefined;
  const classOf = (ttl: number) => ttl.toString(2).replace(/(?<=.{6})./g, "0");
  let free = 2n ** 52n + BigInt(revision);
  while (store.leases.has(free)) free++;
  const [id, open] = [...store.leases].find(
    ([, { isOpen, ttlSeconds }]) => isOpen && classOf(ttlSeconds) === classOf(asked),
  ) ?? [free];
  const ttlSeconds = Math.max(asked, open?.ttlSeconds ?? 0);
  store.leases.set(id, {
    ttlSeconds,
    remainingSeconds: ttlSeconds,
    renewedIndex: store.index,
    isOpen: true,
  });
  return id;
}

/** The keys attached to a lease, in order. */
export function attachedTo(
  state: ReadonlyMap<ByteString, KeyValue>,
  id: bigint,
): readonly ByteString[] {
  const pairs = [...state.values()].filter(({ lease }) => lease === id);
  return pairs.map(({ key }) => toByteString(key)).sort((a, b) => (a < b ? -1 : 1));
}
