import type { MemberId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { type RebuildHelper, rebuildMajority } from "./rebuild-majority.ts";

const ids = (...numbers: readonly number[]) => numbers.map((number) => number as MemberId);
const node = (
  id: number,
  voters: readonly number[],
  outgoing: readonly number[] = [],
): RebuildHelper => ({
  memberId: id as MemberId,
  membership: { ...NO_MEMBERSHIP, voters: ids(...voters), outgoing: ids(...outgoing) },
});

test.each<[string, readonly RebuildHelper[], { needed: number; found: number } | undefined]>([
  ["two of three voters", [node(2, [1, 2, 3]), node(3, [1, 2, 3])], { needed: 2, found: 2 }],
  ["one of three voters", [node(2, [1, 2, 3])], { needed: 2, found: 1 }],
  [
    "a removed node that knows only its own membership, before the others",
    [node(9, [1, 3, 7, 8, 9]), node(2, [1, 2, 3]), node(3, [1, 2, 3])],
    { needed: 2, found: 2 },
  ],
  [
    "one voter, and a removed node that believes that both are a majority",
    [node(9, [2, 9]), node(2, [1, 2, 3, 4, 5])],
    { needed: 2, found: 1 },
  ],
  [
    "only one half of a joint configuration",
    [node(2, [1, 2, 3], [1, 4, 5]), node(3, [1, 2, 3], [1, 4, 5])],
    { needed: 2, found: 0 },
  ],
  ["a node without a cluster", [{ memberId: undefined, membership: undefined }], undefined],
])("%s", (_, others, count) => {
  expect(rebuildMajority(others)).toEqual(count);
});
