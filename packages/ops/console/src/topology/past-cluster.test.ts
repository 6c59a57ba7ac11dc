import { expect, test } from "vitest";
import type { ClusterEvent } from "../cluster-poller.ts";
import type { SeenNode } from "../cluster-state.ts";
import type { LoadSample } from "../node-report.ts";
import { clusterAt } from "./past-cluster.ts";

/** What happened, the newest first: the second, the node, the kind, and the text. */
const HAPPENED: readonly ClusterEvent[] = [
  [60, "n3", "member", "n4 was added as a learner"],
  [50, "n1", "start", "node started (version 0.1.0)"],
  [50, "n1", "crash", "unclean shutdown detected: the previous process crashed or was killed"],
  [33, "n2", "election", "started an election (term 3): no leader contact for an election timeout"],
  [33, "n3", "leader", "became the leader (term 3): won the election"],
  [32, "n3", "election", "started an election (term 3): no leader contact for an election timeout"],
  [30, "n2", "connection", "peer is not connected (peer n1): 127.0.0.1:2380: connection refused"],
  [5, "n1", "leader", "became the leader (term 2): won the election"],
  [1, "n1", "start", "node started (version 0.1.0)"],
].map(([second, node, kind, text], at) => ({
  node: String(node),
  number: at,
  time: new Date(Number(second) * 1_000).toISOString(),
  severity: "info",
  kind: String(kind),
  text: String(text),
}));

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
