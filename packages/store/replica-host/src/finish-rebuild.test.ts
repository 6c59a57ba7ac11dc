import { type MemberId, silentLogger } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { finishRebuild } from "./finish-rebuild.ts";

const SELF = 3 as MemberId;

/** Whether the corrupted store is removed while the new store is a learner. */
function isFinished(status: { readonly committed: number; readonly isPromoted: boolean }): boolean {
  let isRemoved = false;
  const promotions = status.isPromoted ? [{ learner: SELF, replaces: undefined }] : [];
  const profile = { id: SELF, storeId: "a".repeat(32) };
  const membership = { ...NO_MEMBERSHIP, learners: [SELF], promotions, profiles: [profile] };
  void finishRebuild(
    {
      rebuild: { committed: 100, why: "a corrupted file", isKept: false, isReady: true },
      finishRebuild: () => {
        isRemoved = true;
        return Promise.resolve();
      },
    },
    {
      status: () => ({ role: "learner", memberId: SELF, membership, ...status }) as never,
      identity: () => ({ membershipCommitted: true }) as never,
    },
    "n3",
    silentLogger,
  );
  return isRemoved;
}

test("a rebuilt standby removes its corrupted store when it has the same committed entries", () => {
  expect(isFinished({ committed: 100, isPromoted: false })).toBe(true);
  expect(isFinished({ committed: 99, isPromoted: false })).toBe(false);
  // It is about to become a voter, and keeps the corrupted store until then.
  expect(isFinished({ committed: 100, isPromoted: true })).toBe(false);
});
