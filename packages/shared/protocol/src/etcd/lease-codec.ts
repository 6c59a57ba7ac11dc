import type { LeaseGrantRequest__Output } from "../generated/etcdserverpb/LeaseGrantRequest.ts";
import type { LeaseGrantResponse } from "../generated/etcdserverpb/LeaseGrantResponse.ts";
import type { LeaseKeepAliveResponse } from "../generated/etcdserverpb/LeaseKeepAliveResponse.ts";
import type { LeaseLeasesResponse } from "../generated/etcdserverpb/LeaseLeasesResponse.ts";
import type { LeaseTimeToLiveResponse } from "../generated/etcdserverpb/LeaseTimeToLiveResponse.ts";
import type { ResponseHeader } from "../generated/etcdserverpb/ResponseHeader.ts";
import { bigintOf, wholeNumberOf, wireNumber } from "./safe-integer.ts";

/** A negative TTL becomes 0, which the service raises to the minimum. */
export function decodeLeaseGrant(request: LeaseGrantRequest__Output): {
  readonly id: bigint;
  readonly ttlSeconds: number;
} {
  return { id: bigintOf(request.ID), ttlSeconds: wholeNumberOf(request.TTL) };
}

export function encodeLeaseGrant(
  header: ResponseHeader,
  lease: { readonly id: bigint; readonly ttlSeconds: number },
): LeaseGrantResponse {
  return { header, ID: wireNumber(lease.id), TTL: lease.ttlSeconds };
}

export function decodeLeaseId(request: { readonly ID: string }): bigint {
  return bigintOf(request.ID);
}

export function encodeLeaseKeepAlive(
  header: ResponseHeader,
  renewed: { readonly id: bigint; readonly ttlSeconds: number },
): LeaseKeepAliveResponse {
  return { header, ID: wireNumber(renewed.id), TTL: renewed.ttlSeconds };
}

export function encodeLeaseTimeToLive(
  header: ResponseHeader,
  lease: {
    readonly id: bigint;
    readonly remainingSeconds: number;
    readonly grantedSeconds: number;
    readonly keys: readonly Uint8Array[];
  },
): LeaseTimeToLiveResponse {
  return {
    header,
    ID: wireNumber(lease.id),
    TTL: lease.remainingSeconds,
    grantedTTL: lease.grantedSeconds,
    keys: [...lease.keys],
  };
}

/** A large response is encoded in parts, of which only the last has a header. */
export function encodeLeases(
  header: ResponseHeader | null,
  ids: readonly bigint[],
): LeaseLeasesResponse {
  return { header, leases: ids.map((id) => ({ ID: wireNumber(id) })) };
}
