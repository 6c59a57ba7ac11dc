import type { MemberId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { minSnapshotIndexFor } from "../../src/snapshot/snapshot-server.ts";

const [voter, leaving, learner] = [1, 2, 3] as MemberId[] as [MemberId, MemberId, MemberId];
const membership = {
  ...NO_MEMBERSHIP,
  voters: [voter],
  outgoing: [leaving],
  learners: [learner],
};

test("no snapshot from before the committed membership is offered", () => {
  const status = { membership, membershipIndex: 10, commit: 10 };

  expect([voter, leaving, learner].map((peer) => minSnapshotIndexFor(status, peer))).toEqual([
    10, 10, 10,
  ]);
});

test("while the membership may be uncommitted, its voters are offered any snapshot", () => {
  const status = { membership, membershipIndex: 10, commit: 9 };

  expect([voter, leaving, learner].map((peer) => minSnapshotIndexFor(status, peer))).toEqual([
    0, 0, 10,
  ]);
});
