import type { ClusterId, MemberId, StoreId } from "@holdfast/base";
import { type MemberProfile, type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { bootstrapMembership, isFounder } from "../../src/bootstrap.ts";
import { OwnMembership } from "../../src/membership/removal.ts";

const SELF = 4 as MemberId;

test("a founder is removed when the membership without it is applied", () => {
  const own = new OwnMembership(SELF, { index: 0, membership: voting(1, 4) }, []);

  own.changed({ index: 10, membership: voting(1) });

  expect(own.isRemovedAt(9)).toBe(false);
  expect(own.isRemovedAt(10)).toBe(true);
});

test("memberships from before a member was added do not count as its removal", () => {
  const own = new OwnMembership(SELF, { index: 0, membership: learning(4) }, [
    { index: 3, membership: voting(1, 2) },
  ]);

  expect(own.isRemovedAt(3)).toBe(false);
  own.changed({ index: 8, membership: learning(4) });
  own.changed({ index: 9, membership: voting(1, 2) });
  expect(own.isRemovedAt(9)).toBe(true);
});

test("the state of a new member lacks what happened before its addition, until that is applied", () => {
  const own = new OwnMembership(SELF, { index: 0, membership: learning(4) }, []);
  const founder = new OwnMembership(SELF, { index: 0, membership: voting(1, 4) }, []);

  own.changed({ index: 3, membership: voting(1, 2) });
  expect(own.isAddedAt(3)).toBe(false);
  own.changed({ index: 8, membership: learning(4) });

  expect(own.isAddedAt(7)).toBe(false);
  expect(own.isAddedAt(8)).toBe(true);
  expect(founder.isAddedAt(0)).toBe(true);
});

test("a standby that belongs to its cluster from the beginning is a founder", () => {
  const clusterId = 7 as ClusterId;
  const place = { peerAddress: "p:1", clientAddress: "c:1", readsLevel: 1 };
  const founders = ["n1", "n2"].map((name) => ({
    ...place,
    name,
    storeId: name.repeat(16) as StoreId,
    isStandby: name === "n2",
  }));
  const membership = bootstrapMembership(clusterId, founders);
  const [standby] = membership.learners;
  const first = membership.profiles.find(({ id }) => id === standby);
  const later = { ...first, id: SELF } as MemberProfile;

  expect(first !== undefined && isFounder(clusterId, first)).toBe(true);
  expect(isFounder(clusterId, later)).toBe(false);
});

test("a new member asks the voters that admitted it, until its log contains its addition", () => {
  const admitted = learning(4);
  const past = voting(1, 2);
  const own = new OwnMembership(SELF, { index: 0, membership: admitted }, []);

  own.changed({ index: 3, membership: past });
  expect(own.membershipToAsk(past)).toBe(admitted);

  own.changed({ index: 8, membership: learning(4) });
  own.changed({ index: 9, membership: past });
  expect(own.membershipToAsk(past)).toBe(past);
});

test("a removal that is rolled back does not count", () => {
  const own = new OwnMembership(SELF, { index: 5, membership: voting(1, 4) }, []);

  own.changed({ index: 10, membership: voting(1) });
  own.changed({ index: 5, membership: voting(1, 4) });

  expect(own.isRemovedAt(10)).toBe(false);
});

function voting(...ids: readonly number[]): Membership {
  return { ...NO_MEMBERSHIP, voters: ids as MemberId[], profiles: ids.map(profile) };
}

function learning(id: number): Membership {
  return {
    ...NO_MEMBERSHIP,
    voters: [1 as MemberId],
    learners: [id as MemberId],
    profiles: [1, id].map(profile),
  };
}

function profile(id: number) {
  const name = `n${id}`;
  return {
    id: id as MemberId,
    name,
    storeId: "ab".repeat(16) as never,
    peerAddress: `${name}:1`,
    clientAddress: `${name}:2`,
  };
}
