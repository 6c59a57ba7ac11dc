import {
  type ClusterId,
  type FeatureLevel,
  type MemberId,
  NEWEST_LEVEL,
  OLDEST_LEVEL,
} from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { describe, expect, test } from "vitest";
import { newIdentity } from "../test/conformance/peer-cluster.ts";
import { type ExpectedPeer, rejectionOfCaller, rejectionOfResponse } from "./handshake.ts";
import type { PeerIdentity } from "./interface/peer-network.ts";

test("a node that reaches itself does not report a copied data directory", () => {
  const own = newIdentity(1, 1);
  const copy = { ...own, bootId: newIdentity(1, 2).bootId };

  expect(rejectionOfCaller(own, own)).toMatchInlineSnapshot(
    `"node n1 connected to itself: another member has the same address"`,
  );
  expect(rejectionOfCaller(own, copy)).toMatchInlineSnapshot(
    `"store 00000000000000000000000000000001 belongs to this node: two nodes are using copies of the same data directory"`,
  );
});

describe("a node that responds with an unexpected store", () => {
  const levels = { readsLevel: NEWEST_LEVEL, clusterVersion: NEWEST_LEVEL };
  const own = memberIdentity(1, levels);
  const former = memberIdentity(2, levels);
  const other = { ...former, memberId: 9 as MemberId, storeId: newIdentity(9, 9).storeId };

  test("has a new data directory if it has the expected name", () => {
    expect(rejectionOfResponse(own, expected(former), other)).toMatchInlineSnapshot(
      `"node n2 has a new data directory, so it is no longer the same member"`,
    );
  });

  test("is named if it is another node", () => {
    expect(
      rejectionOfResponse(own, expected(former), { ...other, name: "n9" }),
    ).toMatchInlineSnapshot(`"node n9 responded at this address instead of n2"`);
  });
});

describe("a member whose build cannot read the cluster version", () => {
  const VERSION = NEWEST_LEVEL;
  const newer = memberIdentity(1, { readsLevel: VERSION, clusterVersion: VERSION });

  test("both sides reject the connection", () => {
    const older = memberIdentity(2, { readsLevel: OLDEST_LEVEL, clusterVersion: OLDEST_LEVEL });
    const rejection = rejectionOfCaller(newer, older);

    expect(rejection).toMatchInlineSnapshot(
      `"node n2: this build supports cluster versions up to 6, but the cluster is at 7: run a newer build"`,
    );
    expect(rejectionOfCaller(older, newer)).toBe(rejection);
    expect(rejectionOfResponse(newer, expected(older), older)).toBe(rejection);
    expect(rejectionOfResponse(older, expected(newer), newer)).toBe(rejection);
  });

  test("is accepted again with a newer build", () => {
    const upgraded = memberIdentity(2, { readsLevel: VERSION, clusterVersion: 4 });

    expect(rejectionOfCaller(newer, upgraded)).toBeUndefined();
    expect(rejectionOfResponse(newer, expected(upgraded), upgraded)).toBeUndefined();
  });
});

describe("below the version of the previous release", () => {
  const BELOW = OLDEST_LEVEL - 1;
  const member = (number: 1 | 2, clusterVersion: FeatureLevel, membershipCommitted: boolean) => ({
    ...memberIdentity(number, { readsLevel: NEWEST_LEVEL, clusterVersion }),
    membershipCommitted,
  });
  const rejections = (own: PeerIdentity, peer: PeerIdentity) => [
    ...new Set([rejectionOfCaller(own, peer), rejectionOfResponse(own, expected(peer), peer)]),
  ];

  test("an older build is rejected, even by a node that is replaying old memberships", () => {
    const older = { ...member(2, BELOW, false), readsLevel: BELOW };

    expect(rejections(member(1, BELOW, false), older)).toMatchInlineSnapshot(`
      [
        "node n2 supports cluster versions up to 5, but the newer nodes connect only to builds that support 6: run a newer build on n2",
      ]
    `);
  });

  test("the previous release is rejected, unless one of the two knows a later version", () => {
    const previous = (version: FeatureLevel) => ({
      ...member(2, version, true),
      readsLevel: OLDEST_LEVEL,
    });

    expect(rejections(member(1, BELOW, true), previous(BELOW))).toMatchInlineSnapshot(`
      [
        "node n2 runs the previous release, but a rolling upgrade needs cluster version 6: upgrade all nodes at once, or run the previous release on node n1 until every member has connected or been removed",
      ]
    `);
    expect(rejections(member(1, OLDEST_LEVEL, true), previous(BELOW))).toEqual([undefined]);
    expect(rejections(member(1, BELOW, true), previous(OLDEST_LEVEL))).toEqual([undefined]);
  });

  test("the members of a stopped cluster connect after all have been upgraded", () => {
    expect(rejections(member(1, 1, true), member(2, 1, true))).toEqual([undefined]);
    expect(rejections(member(1, OLDEST_LEVEL, true), member(2, 1, true))).toEqual([undefined]);
  });
});

interface Levels {
  readonly readsLevel: FeatureLevel;
  readonly clusterVersion: FeatureLevel;
}

/** One of two members of the same cluster. */
function memberIdentity(number: 1 | 2, { readsLevel, clusterVersion }: Levels): PeerIdentity {
  const profiles = [1, 2].map((one) => {
    const { name, storeId, peerAddress, clientAddress } = newIdentity(one, one);
    return { id: one as MemberId, name, storeId, peerAddress, clientAddress };
  });
  const voters = profiles.map(({ id }) => id);
  return {
    ...newIdentity(number, number),
    clusterId: 7 as ClusterId,
    memberId: number as MemberId,
    membership: {
      ...NO_MEMBERSHIP,
      voters,
      profiles,
      clusterVersion,
    },
    readsLevel,
  };
}

function expected({ memberId, name, storeId }: PeerIdentity): ExpectedPeer {
  return { id: memberId as MemberId, name, storeId };
}
