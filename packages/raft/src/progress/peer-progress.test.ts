import type { MemberId } from "@holdfast/base";
import { expect, test } from "vitest";
import { resolveRaftOptions } from "../raft-options.ts";
import { CatchUp, PeerProgress } from "./peer-progress.ts";

test("a heartbeat response restarts the probe of a peer that has the whole log", () => {
  const start = { id: 2 as MemberId, epoch: 1, next: 6, round: 0, now: 0 };
  const peer = new PeerProgress(start, resolveRaftOptions());
  peer.accepted(5, 0);
  // A read of old entries fails after the peer got them another way.
  peer.fetchFailed();
  expect(peer).toMatchObject({ state: "probe", match: 5, open: false });

  peer.heartbeatAcked(10, 5, 100);

  expect(peer.open).toBe(true);
  peer.accepted(5, 0);
  expect(peer.state).toBe("replicate");
});

const withinMs = 1000;

test("a round ends when the learner has all entries from its start", () => {
  const catchUp = new CatchUp(10, 0);
  expect(catchUp.answered(9, { lastIndex: 20, now: 100, withinMs })).toBe(false);
  expect(catchUp.answered(10, { lastIndex: 20, now: 200, withinMs })).toBe(true);
  expect(catchUp.answered(19, { lastIndex: 30, now: 300, withinMs })).toBe(false);
});

test("a round as long as an election timeout is too long; the next one begins", () => {
  const catchUp = new CatchUp(10, 0);
  expect(catchUp.answered(10, { lastIndex: 20, now: 1000, withinMs })).toBe(false);
  expect(catchUp.answered(20, { lastIndex: 30, now: 2100, withinMs })).toBe(false);
  expect(catchUp.answered(30, { lastIndex: 40, now: 3000, withinMs })).toBe(true);
});

test("after a long silence the learner needs another short round", () => {
  const catchUp = new CatchUp(10, 0);
  expect(catchUp.answered(10, { lastIndex: 10, now: 60_000, withinMs })).toBe(false);
  expect(catchUp.answered(10, { lastIndex: 10, now: 60_100, withinMs })).toBe(true);
});
