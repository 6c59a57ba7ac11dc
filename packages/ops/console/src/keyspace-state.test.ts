import { expect, test } from "vitest";
import { keyspacesSummary, moveOf } from "./keyspace-state.ts";
import type { ReportedKeyspace } from "./node-report.ts";

const MOVING: ReportedKeyspace = {
  name: "shop",
  health: "moving",
  quorum: 2,
  leader: "n1",
  revision: 1,
  stateBytes: 0,
  alarms: [],
  nodes: ["n1", "n2", "n4"],
  members: (["leader", "follower", "follower", "learner"] as const).map((role, at) => ({
    node: `n${at + 1}`,
    zone: undefined,
    role,
    problem: undefined,
  })),
};

test("a move leads from the unwanted replica to the one that does not vote yet", () => {
  expect(moveOf(MOVING)).toEqual({ from: ["n3"], to: ["n4"] });
});

test("the summary begins with the worst keyspaces", () => {
  const full = { ...MOVING, alarms: ["NOSPACE"] };

  const { sentence, ...summary } = keyspacesSummary([MOVING, full, MOVING]);

  expect(summary).toEqual({ spareNodes: 1, state: "bad" });
  expect(sentence).toMatchInlineSnapshot(`"3 keyspaces: 1 with an alarm, 2 moving."`);
});

test("the summary names a last copy", () => {
  const members = MOVING.members.filter(({ role }) => role === "leader");

  expect(keyspacesSummary([{ ...MOVING, members }]).sentence).toMatchInlineSnapshot(
    `"1 keyspace: 1 moving. n1 holds the last copy of shop."`,
  );
});
