import { below, type Random } from "@holdfast/base";
import type { WireRequest } from "../stores/wire-method.ts";
import { drawRevision, pick } from "./draw-fields.ts";
import type { StoreState } from "./store-state.ts";

const UNKNOWN_MEMBERS = ["0", "1", "12345", "18446744073709551615"];
const INVALID_PEER_URLS: readonly (readonly string[])[] = [
  [],
  [""],
  ["127.0.0.1:2380"],
  ["ftp://127.0.0.1:2380"],
  ["http://127.0.0.1"],
  ["http://127.0.0.1:2380/path"],
  ["http://"],
  ["nonsense"],
];

/** Returns a request about members or maintenance that changes nothing. */
export function drawAdministration(random: Random, state: StoreState): WireRequest {
  const peerURLs = pick(random, INVALID_PEER_URLS);
  const ID = pick(random, UNKNOWN_MEMBERS);
  // With several members, some responses depend on the member or on who leads.
  switch (below(random, state.nodes === 1 ? 9 : 6)) {
    case 0:
      return { method: "MemberList", request: {} };
    case 1:
      return { method: "MemberAdd", request: { peerURLs, isLearner: below(random, 2) === 1 } };
    case 2:
      return { method: "MemberRemove", request: { ID } };
    case 3:
      return { method: "MemberUpdate", request: { ID, peerURLs } };
    case 4:
      return { method: "MemberPromote", request: { ID } };
    case 5:
      return { method: "Alarm", request: { action: 0, alarm: below(random, 3), memberID: ID } };
    case 6:
      return { method: "Status", request: {} };
    case 7:
      return { method: "HashKV", request: { revision: drawRevision(random, state, 30) } };
    default:
      return { method: "MoveLeader", request: { targetID: ID } };
  }
}
