import { expect, test } from "vitest";
import { clusterSafety, lastCopies } from "./safety.ts";

function shop(...roles: string[]) {
  const members = roles.map((role, at) => ({
    node: `n${at + 1}`,
    role: role === "behind" ? "follower" : role,
    isBehind: role === "behind",
  }));
  return clusterSafety([{ name: "shop", quorum: 2, members }]);
}

test.each([
  ["leader follower follower", "", "", 1],
  ["leader follower learner", "n1 n2", "n1 n2", 0],
  ["leader follower behind", "n1 n2", "n1 n2", 0],
  ["leader follower unreachable standby", "n1 n2", "n1 n2", 0],
  ["follower joining unreachable", "n1", "n1 n2 n3", 0],
  ["unreachable unreachable unreachable standby", "n4", "n1 n2 n3 n4", 0],
])("%s: needs the processes '%s' and the disks '%s'", (roles, processes, disks, spare) => {
  const { nodes, of, spareNodes } = shop(...roles.split(" "));

  expect(nodes.filter((node) => of(node).processNeededBy.length > 0).join(" ")).toBe(processes);
  expect(nodes.filter((node) => of(node).diskNeededBy.length > 0).join(" ")).toBe(disks);
  expect(spareNodes).toBe(spare);
});

test("a standby has a copy, and a learner that catches up has none", () => {
  expect(lastCopies(shop("follower", "learner", "failed"))).toMatchInlineSnapshot(`
    [
      "n1 holds the last copy of shop",
    ]
  `);
  expect(lastCopies(shop("follower", "failed", "failed", "standby"))).toEqual([]);
});

test("a keyspace whose voters only catch up has its quorum", () => {
  expect(shop("behind", "behind", "unreachable").withoutQuorum).toEqual([]);
  expect(shop("leader", "learner", "unreachable").withoutQuorum).toEqual(["shop"]);
});
