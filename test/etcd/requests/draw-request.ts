import { below, type Random } from "@holdfast/base";
import type { WireRequest } from "../stores/wire-method.ts";
import { drawAdministration } from "./draw-administration.ts";
import { chance, drawLease, drawRevision, pick } from "./draw-fields.ts";
import { drawRange } from "./draw-range.ts";
import { drawTxn } from "./draw-txn.ts";
import { drawDeleteRange, drawPut } from "./draw-write.ts";
import type { StoreState } from "./store-state.ts";

/** Returns a random request. */
export function drawRequest(random: Random, state: StoreState): WireRequest {
  const kind = below(random, 100);
  if (kind < 22) return { method: "Put", request: drawPut(random) };
  if (kind < 48) return { method: "Range", request: drawRange(random, state) };
  if (kind < 55) return { method: "DeleteRange", request: drawDeleteRange(random) };
  if (kind < 80) return { method: "Txn", request: drawTxn(random, state) };
  if (kind < 92) return drawLeaseRequest(random, state);
  if (kind < 95) return { method: "Compact", request: drawCompaction(random, state) };
  return kind < 99 ? drawAdministration(random, state) : pick(random, AUTH_REQUESTS);
}

/** Mostly compacts less than half of the history, so that reads of past revisions still succeed. */
function drawCompaction(random: Random, state: StoreState): Readonly<Record<string, unknown>> {
  const { revision, compacted } = state;
  const ahead = Math.floor((revision - compacted) / 2);
  const to = chance(random, 60)
    ? String(compacted + below(random, Math.max(1, ahead)))
    : drawRevision(random, state, 5);
  if (!state.mayCompact(Number(to))) return drawCompaction(random, state);
  return { revision: to, physical: chance(random, 30) };
}

/** Long enough that no lease expires during the comparison. The last two exceed etcd's limit. */
const TTLS = ["1000", "5000", "9000000000", "9000000001", "9223372036854775807"];

/** Returns a request about leases. The client always chooses the lease id. */
function drawLeaseRequest(random: Random, state: StoreState): WireRequest {
  const ID = drawLease(random);
  // With several members, a member may not know the latest leases yet.
  const kind = below(random, state.nodes === 1 ? 100 : 55);
  if (kind < 35) return { method: "LeaseGrant", request: { ID, TTL: pick(random, TTLS) } };
  if (kind < 55) return { method: "LeaseRevoke", request: { ID } };
  if (kind < 75) return { method: "LeaseKeepAlive", request: { ID } };
  if (kind < 85) return { method: "LeaseLeases", request: {} };
  return { method: "LeaseTimeToLive", request: { ID, keys: chance(random, 70) } };
}

const NOBODY = "nobody";

/** Requests about users and roles. There are none, and authentication is off. */
const AUTH_REQUESTS: readonly WireRequest[] = [
  { method: "AuthEnable", request: {} },
  { method: "AuthDisable", request: {} },
  { method: "Authenticate", request: { name: NOBODY, password: "x" } },
  { method: "Authenticate", request: {} },
  { method: "UserList", request: {} },
  { method: "UserGet", request: { name: NOBODY } },
  { method: "UserDelete", request: { name: NOBODY } },
  { method: "UserChangePassword", request: { name: NOBODY, password: "x" } },
  { method: "UserGrantRole", request: { user: NOBODY, role: NOBODY } },
  { method: "UserRevokeRole", request: { name: NOBODY, role: NOBODY } },
  { method: "RoleList", request: {} },
  { method: "RoleGet", request: { role: NOBODY } },
  { method: "RoleDelete", request: { role: NOBODY } },
];
