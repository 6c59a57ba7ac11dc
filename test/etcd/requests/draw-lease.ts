import { below, type Random } from "@holdfast/base";
import type { WireRequest } from "../stores/wire-method.ts";
import { chance, drawLease, pick, type StoreState } from "./draw-fields.ts";

/** Long enough that no lease expires during the comparison. The last two exceed etcd's limit. */
const TTLS = ["1000", "5000", "9000000000", "9000000001", "9223372036854775807"];

/** Returns a request about leases. The client always chooses the lease id. */
export function drawLeaseRequest(random: Random, state: StoreState): WireRequest {
  const ID = drawLease(random);
  // With several members, a member may not know the latest leases yet.
  const kind = below(random, state.nodes === 1 ? 100 : 55);
  if (kind < 35) return { method: "LeaseGrant", request: { ID, TTL: pick(random, TTLS) } };
  if (kind < 55) return { method: "LeaseRevoke", request: { ID } };
  if (kind < 75) return { method: "LeaseKeepAlive", request: { ID } };
  if (kind < 85) return { method: "LeaseLeases", request: {} };
  return { method: "LeaseTimeToLive", request: { ID, keys: chance(random, 70) } };
}
