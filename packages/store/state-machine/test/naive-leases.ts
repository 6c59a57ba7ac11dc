import { type ByteString, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  KeyValue,
  LeaseOperation,
  OperationResult,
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

interface NaiveState {
  revision: number;
  readonly index: number;
  readonly leases: Map<bigint, NaiveLease>;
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
      if (leases.has(id)) return failed({ reason: "lease-exists" });
      leases.set(id, { ttlSeconds, remainingSeconds: ttlSeconds, renewedIndex: index });
      return { kind: "lease-grant", revision: store.revision };
    }
    case "lease-revoke": {
      const { id, expiry } = operation;
      const lease = leases.get(id);
      if (lease === undefined) return failed({ reason: "lease-not-found" });
      const isCurrent = expiry?.renewedIndex === lease.renewedIndex && expiry.term === TERM;
      if (expiry !== undefined && !isCurrent) return failed({ reason: "expiry-overtaken" });
      const keys = attachedTo(store.stateAt(store.revision), id);
      store.write(keys.map((key) => ({ key, pair: undefined })));
      leases.delete(id);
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

/** The lease for a put with a TTL. No test with this model fills one. */
export function sharedLease(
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
