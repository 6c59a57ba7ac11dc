import {
  decodeDeleteRange,
  decodeLeaseId,
  decodePut,
  decodeRange,
  decodeTxn,
  decodeTxnCall,
  QUEUE_CALLS,
  type WireLeaderKey,
} from "@holdfast/protocol";
import type { Operation } from "@holdfast/protocol/commands";
import { type Access, accessOf, type Read } from "@holdfast/state-machine";

interface OfClaims {
  readonly name: Uint8Array;
}

/** The requests for `accessOf`, for each method that reads or writes keys. */
const REQUESTS = {
  "/etcdserverpb.KV/Range": decodeRange,
  "/etcdserverpb.KV/RangeStream": decodeRange,
  "/etcdserverpb.KV/Put": decodePut,
  "/etcdserverpb.KV/DeleteRange": decodeDeleteRange,
  "/etcdserverpb.KV/Txn": decodeTxn,
  "/holdfast.v1.KV/Txn": decodeTxnCall,
  ...Object.fromEntries(
    Object.entries(QUEUE_CALLS).map(([method, decode]) => [`/holdfast.v1.Queue/${method}`, decode]),
  ),
  "/etcdserverpb.Lease/LeaseRevoke": (request: { readonly ID: string }): Operation => ({
    kind: "lease-revoke",
    id: decodeLeaseId(request),
    expiry: undefined,
  }),
  "/etcdserverpb.Lease/LeaseTimeToLive": (request: { readonly ID: string }): Read => ({
    kind: "lease-keys",
    ids: [decodeLeaseId(request)],
  }),
  "/v3lockpb.Lock/Lock": ({ name }: OfClaims) => changeOf(claimsOf(name)),
  "/v3lockpb.Lock/Unlock": ({ key }: { readonly key: Uint8Array }) => changeOf({ key }),
  "/v3electionpb.Election/Campaign": ({ name }: OfClaims) => changeOf(claimsOf(name)),
  "/v3electionpb.Election/Proclaim": changeOfLeader,
  "/v3electionpb.Election/Resign": changeOfLeader,
  "/v3electionpb.Election/Leader": ({ name }: OfClaims) => claimsOf(name),
  "/v3electionpb.Election/Observe": ({ name }: OfClaims) => claimsOf(name),
};

/**
 * Returns what a request reads and writes; `undefined` if the method touches no keys, or the
 * request is malformed.
 */
export function requestedKeys(path: string, request: object | undefined): Access | undefined {
  const decoded = requestedOperation(path, request);
  return decoded && accessOf(decoded);
}

/** Like {@link requestedKeys}, but returns the operation or the read. */
export function requestedOperation(
  path: string,
  request: object | undefined,
): Operation | Read | undefined {
  const decode = (REQUESTS as Readonly<Record<string, (request: object) => Operation | Read>>)[
    path
  ];
  if (decode === undefined || request === undefined) return undefined;
  try {
    return decode(request);
  } catch {
    return undefined;
  }
}

/** The claims of a lock or an election: the keys that begin with `NAME/`. */
function claimsOf(name: Uint8Array): { readonly key: Uint8Array; readonly rangeEnd: Uint8Array } {
  return {
    key: Buffer.concat([name, Buffer.from("/")]),
    rangeEnd: Buffer.concat([name, Buffer.from("0")]),
  };
}

/** Locks and elections read the claims that they change. */
function changeOf(keys: { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array }): Operation {
  return { kind: "delete-range", rangeEnd: new Uint8Array(0), ...keys, prevKv: true };
}

function changeOfLeader({ leader }: { readonly leader: WireLeaderKey | null }): Operation {
  return changeOf({ key: leader?.key ?? new Uint8Array(0) });
}
