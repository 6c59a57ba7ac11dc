import type { ClusterEvent } from "@holdfast/health";
import { expect, test } from "vitest";
import type { SeenNode } from "../cluster-state.ts";
import type { LoadSample } from "../node-report.ts";
import { clusterAt } from "./past-cluster.ts";

type Happening = readonly [number, string, string, string, Record<string, string | number>?];

/** What happened, the newest first: the second, the node, the kind, the code and the fields. */
const HAPPENINGS: readonly Happening[] = [
  [60, "n3", "member", "member-added", { subject: "n4" }],
  [50, "n1", "start", "node-started"],
  [50, "n1", "crash", "unclean-shutdown"],
  [33, "n2", "election", "started-election", { term: 3 }],
  [33, "n3", "leader", "became-leader", { term: 3 }],
  [32, "n3", "election", "started-election", { term: 3 }],
  [30, "n2", "connection", "peer-not-connected", { peer: "n1" }],
  [5, "n1", "leader", "became-leader", { term: 2 }],
  [1, "n1", "start", "node-started"],
];
const HAPPENED = HAPPENINGS.map(([second, node, kind, code, fields = {}], number): ClusterEvent => {
  const time = new Date(second * 1_000).toISOString();
  return { node, number, time, severity: "info", kind, code, fields, text: "" };
});

/** A node that has recorded its load since a second, with a revision for each. */
function nodeOf(name: string, since: number): SeenNode {
  const load = Array.from({ length: 70 - since }, (_, at): LoadSample => {
    return [since + at, 0, 2, 0, 1, 1, 1, 100 + since + at];
  });
  const known = { url: "", member: undefined, report: undefined, isUp: true };
  return { name, ...known, respondedAt: 0, responseMs: 1, load };
}

const NODES = [nodeOf("n1", 51), nodeOf("n2", 2), nodeOf("n3", 2), nodeOf("n4", 61)];

test("shows the leader, the dead node and the members of each moment", () => {
  const rolesAt = (second: number) =>
    clusterAt(second, NODES, HAPPENED).nodes.map(({ name, role }) => `${name} ${role}`);

  expect(rolesAt(10)).toEqual(["n1 leader", "n2 follower", "n3 follower"]);
  expect(rolesAt(32)).toEqual(["n1 down", "n2 follower", "n3 follower"]);
  expect(rolesAt(40)).toEqual(["n1 down", "n2 follower", "n3 leader"]);
  expect(rolesAt(55)).toEqual(["n1 follower", "n2 follower", "n3 leader"]);
  expect(rolesAt(65)).toEqual(["n1 follower", "n2 follower", "n3 leader", "n4 follower"]);
});

test("shows the term, the load and the revisions of a moment, as far as they are known", () => {
  expect(clusterAt(40, NODES, HAPPENED)).toMatchObject({
    leader: "n3",
    term: 3,
    writesPerSecond: 4,
    nodes: [{ revision: undefined }, { revision: 140 }, { revision: 140 }],
  });
  expect(clusterAt(31, NODES, HAPPENED).leader).toBeUndefined();
});

test("a leader before 0.5.0, whose events have no fields, is shown too", () => {
  const events = HAPPENED.map(({ code, fields, ...event }) =>
    event.node === "n3" ? event : ({ ...event, code, fields } as ClusterEvent),
  );

  expect(clusterAt(40, NODES, events)).toMatchObject({ leader: "n3", term: 3 });
});
