import { type FeatureLevel, type MemberId, OLDEST_LEVEL } from "@holdfast/base";
import {
  type Membership,
  type MembershipTarget,
  NO_MEMBERSHIP,
  type RaftStatus,
  RESERVED_STORE,
} from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { ClusterVersion } from "./cluster-version.ts";

const SELF = 1 as MemberId;

/** A leader that reads level 8, with the levels that the other members have announced. */
function leader(
  announced: Readonly<Record<number, FeatureLevel>>,
  given: Partial<Membership> = {},
) {
  const time = new ManualTime();
  const proposed: MembershipTarget[] = [];
  const responses = ["membership-rejected", "membership-done"];
  const profiles = [1, 2, 3].map((id) => ({ id, storeId: `store-${id}` }));
  const membership = { ...NO_MEMBERSHIP, voters: [1, 2, 3], profiles, ...given };
  const version = new ClusterVersion(
    testContext({
      self: SELF,
      options: { levels: { newest: 8, operations: {}, messages: {} } },
      clock: time,
    }),
    {
      status: () => ({ role: "leader", membership, membershipIndex: 1 }) as unknown as RaftStatus,
    },
    { announcedBy: (id) => announced[id] },
    {
      propose: (_basedOn, target) => {
        proposed.push(target);
        const kind = responses.shift() ?? "membership-done";
        if (kind === "membership-done") membership.clusterVersion = target.clusterVersion ?? 0;
        return Promise.resolve({ kind, token: 1, index: 2, reason: "in-progress" } as never);
      },
    },
  );
  return { time, proposed, version };
}

test("a leader raises the version to the level that every member reads, and tries again if another change is in progress", async () => {
  const { time, proposed, version } = leader({ 2: 7, 3: 9 });

  version.check();
  await time.advance(1_000);

  expect(proposed.map(({ clusterVersion }) => clusterVersion)).toEqual([7, 7]);
  expect(proposed[0]).toMatchObject({ voters: [1, 2, 3] });
});

test.each([
  ["a member is not connected", { 2: 7 }, { clusterVersion: OLDEST_LEVEL }],
  ["a member reads no newer level", { 2: 7, 3: 9 }, { clusterVersion: 7 }],
])("the version remains if %s", async (_, announced, given) => {
  const { time, proposed, version } = leader(announced, given);

  version.check();
  await time.advance(1_000);

  expect(proposed).toEqual([]);
});

test("an absent member holds an old cluster at the level of the previous release, until it connects", async () => {
  const announced: Record<number, FeatureLevel> = { 2: 8 };
  const { time, proposed, version } = leader(announced, { clusterVersion: 1 });

  version.check();
  await time.advance(1_000);
  announced[3] = 8;
  version.check();

  expect(proposed.map((one) => one.clusterVersion)).toEqual([OLDEST_LEVEL, OLDEST_LEVEL, 8]);
});

test("a reserved place does not prevent a newer version", () => {
  const profiles = [1, 2, 3].map((id) => ({
    id,
    storeId: id === 3 ? RESERVED_STORE : `store-${id}`,
  }));
  const { proposed, version } = leader({ 2: 7 }, { profiles } as unknown as Partial<Membership>);

  version.check();

  expect(proposed).toHaveLength(1);
});
