import type { MemberId } from "@holdfast/base";
import { NO_MEMBERSHIP } from "@holdfast/raft";
import { expect, test } from "vitest";
import { mostUpToDate, recoveryAction, type Survivor } from "./plan-recovery.ts";

/** `log` has the term of each entry. */
function survivor(
  id: number,
  log: number[],
  { committed = 0, voters = [1, 2, 3], outgoing = [] as number[] } = {},
): Survivor {
  return {
    id: id as MemberId,
    node: `n${id}`,
    term: 9,
    committed,
    lastIndex: log.length,
    terms: log.map((term, at) => [at + 1, term]),
    revision: 1,
    isLeader: false,
    isDurable: true,
    membership: {
      ...NO_MEMBERSHIP,
      voters: voters as MemberId[],
      outgoing: outgoing as MemberId[],
    },
  };
}

test("a keyspace stays untouched only if its survivors can elect a leader", () => {
  const joint = { voters: [1, 3, 4], outgoing: [1, 2, 3] };

  expect(recoveryAction([survivor(1, [1]), survivor(2, [1, 1])], false)).toBe("keep");
  expect(recoveryAction([survivor(1, [1]), survivor(4, [1])], true)).toBe("force");
  expect(recoveryAction([survivor(1, [1, 1], joint), survivor(2, [1])], true)).toBe("force");
  expect(recoveryAction([survivor(1, [1])], false)).toBe("wait");
  expect(recoveryAction([survivor(4, [])], true)).toBe("restore");
});

test("a later term counts more than a longer log", () => {
  expect(mostUpToDate([survivor(1, [1, 1, 1]), survivor(2, [1, 2])])?.node).toBe("n2");
});

test("a committed entry counts more than a later term", () => {
  expect(mostUpToDate([survivor(1, [1, 3]), survivor(2, [1, 2], { committed: 2 })])?.node).toBe(
    "n2",
  );
});
