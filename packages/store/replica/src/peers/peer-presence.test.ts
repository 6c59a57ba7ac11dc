import type { MemberId, StoreId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { PeerPresence } from "./peer-presence.ts";

const PEER = 2 as MemberId;
const storeId = "2".repeat(32) as StoreId;
const MEMBERSHIP: Membership = {
  ...NO_MEMBERSHIP,
  profiles: [{ id: PEER, name: "n2", storeId, peerAddress: "b:1", clientAddress: "b:2" }],
};

test("the problem of a member is known until it is connected again", () => {
  const presence = new PeerPresence(new ManualTime());

  expect(presence.reportedProblem(PEER, "corrupt")).toBe(true);
  expect(presence.reportedProblem(PEER, "corrupt")).toBe(false);
  expect(presence.problemsOf(MEMBERSHIP)).toEqual([
    { code: "peer-not-serving", peer: "n2", reason: "corrupt" },
  ]);

  presence.connected(PEER, 1, "b:1");
  expect(presence.problemsOf(MEMBERSHIP)).toEqual([]);
});
