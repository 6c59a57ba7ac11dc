import { expect, test } from "vitest";
import { GROUP_BYTES_MAX, GROUP_WAIT_MS_MAX, GroupCommit } from "./group-commit.ts";

const SENT_AT = 1_000;

/**
 * Returns a group whose first proposal was taken at `SENT_AT`, and whose second one has `bytes`.
 */
function afterFirstProposal(bytes = 10): GroupCommit {
  const group = new GroupCommit();
  group.add({ token: 1, payload: new Uint8Array(10) });
  expect(tokensOf(group, SENT_AT, false)).toEqual([1]);
  group.add({ token: 2, payload: new Uint8Array(bytes) });
  return group;
}

function tokensOf(group: GroupCommit, now: number, hasInFlightEntries: boolean): number[] {
  return group.take(now, hasInFlightEntries).map(({ token }) => token);
}

test("an idle leader does not wait", () => {
  expect(tokensOf(afterFirstProposal(), SENT_AT, false)).toEqual([2]);
});

test("proposals wait for the entries in flight, and then form one group", () => {
  const group = afterFirstProposal();
  expect(tokensOf(group, SENT_AT + 1, true)).toEqual([]);
  group.add({ token: 3, payload: new Uint8Array(10) });

  expect(tokensOf(group, SENT_AT + 2, false)).toEqual([2, 3]);
  expect(group.deadline).toBe(Number.POSITIVE_INFINITY);
});

test("proposals do not wait for slow entries beyond the deadline", () => {
  const group = afterFirstProposal();

  expect(group.deadline).toBe(SENT_AT + GROUP_WAIT_MS_MAX);
  expect(tokensOf(group, group.deadline - 0.1, true)).toEqual([]);
  expect(tokensOf(group, group.deadline, true)).toEqual([2]);
});

test("a large group does not wait", () => {
  expect(tokensOf(afterFirstProposal(GROUP_BYTES_MAX - 1), SENT_AT, true)).toEqual([]);
  expect(tokensOf(afterFirstProposal(GROUP_BYTES_MAX), SENT_AT, true)).toEqual([2]);
});
