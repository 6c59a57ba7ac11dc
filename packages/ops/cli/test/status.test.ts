import { byteCount } from "@holdfast/base";
import type { ClusterMember, EndpointStatus, KeyspaceDescription, NodeUp } from "@holdfast/client";
import { clusterTolerance, clusterVerdict, type KnownMembers } from "@holdfast/health";
import { expect, test } from "vitest";
import { statusRow } from "../src/status/status-row.ts";

function up(memberId: number, given: Partial<NodeUp> = {}): NodeUp {
  return {
    kind: "up",
    endpoint: `127.0.0.1:${memberId}`,
    version: "3.7.4",
    description: {
      version: "0.1.0",
      commit: "98063671c0de",
      putsRefusedReason: "",
      degradationLevel: 0,
      bootId: "b1",
      warnings: [],
      restartProblems: [],
    },
    clusterId: 9,
    memberId,
    leaderId: 1,
    isLeader: memberId === 1,
    isLearner: false,
    revision: 5,
    raftTerm: 2,
    raftIndex: 10,
    raftAppliedIndex: 10,
    stateBytes: 20_480,
    errors: [],
    ...given,
  };
}

function down(port: number): EndpointStatus {
  return { kind: "down", endpoint: `127.0.0.1:${port}`, reason: "connection refused\nat …" };
}

/** A list of members from a node that is connected to `connected`. */
function known(
  voters: readonly number[],
  connected: readonly number[] = [],
  given: Partial<KnownMembers> = {},
): KnownMembers {
  const members = voters.map(
    (id): ClusterMember => ({
      id,
      name: `n${id}`,
      peerAddress: `10.0.0.${id}:2380`,
      clientAddress: `127.0.0.1:${id}`,
      isStarted: true,
      isLearner: false,
      becomesVoter: false,
      replaces: undefined,
      isConnected: connected.includes(id),
      zone: "",
    }),
  );
  return { members, isConfirmed: true, ...given };
}

test.each([
  {
    nodes: [up(1), up(2), up(3)],
    says: "HEALTHY: can lose any 1 node; 3 of 3 nodes take part, leader 127.0.0.1:1, term 2",
  },
  {
    nodes: [up(1), down(2), up(3)],
    says: "DEGRADED: can lose no node (critical: 127.0.0.1:1, 127.0.0.1:3); 2 of 3 nodes take part, leader 127.0.0.1:1, term 2; 127.0.0.1:2 is missing",
  },
  {
    nodes: [up(1), down(2), down(3)],
    says: "NO QUORUM: 1 of 3 nodes takes part; writes are blocked until 1 more node is back",
  },
  {
    nodes: [down(1), down(2), down(3)],
    says: "UNREACHABLE: none of the 3 nodes responded; the cluster state is unknown",
  },
  {
    nodes: [up(1)],
    says: "HEALTHY: can lose no node; 1 of 1 node takes part, leader 127.0.0.1:1, term 2",
  },
  {
    nodes: [1, 2, 3, 4, 5].map((id) => up(id)),
    says: "HEALTHY: can lose any 2 nodes; 5 of 5 nodes take part, leader 127.0.0.1:1, term 2",
  },
  {
    nodes: [up(2, { leaderId: 0 }), up(3, { leaderId: 0 }), down(1)],
    says: "NO LEADER: 2 of 3 nodes take part; writes are blocked pending an election",
  },
  {
    nodes: [up(1), up(2), up(3), up(4, { isLearner: true })],
    says: "HEALTHY: can lose any 1 node; 3 of 3 nodes take part, leader 127.0.0.1:1, term 2",
  },
  {
    nodes: [up(1), up(0), up(0)],
    says: "NO QUORUM: 1 of 3 nodes takes part; writes are blocked until 1 more node is back",
  },
  {
    nodes: [up(0), up(0), down(3)],
    says: "NO QUORUM: 2 of 3 nodes respond, and none has joined a cluster yet; a new cluster requires all nodes in its cluster file",
  },
  {
    nodes: [down(1)],
    says: "UNREACHABLE: the node did not respond; the cluster state is unknown",
  },
])("$says", ({ nodes, says }) => {
  const verdict = clusterVerdict({ nodes });

  expect(verdict.sentence).toBe(says);
  expect(verdict.acceptsWrites).toBe(says.includes("can lose"));
});

test("the voters that are missing are named", () => {
  const nodes = [up(1), down(2), up(3), down(4), up(5)];

  const { sentence } = clusterVerdict({ nodes, known: known([1, 2, 3, 4, 5], [1, 3, 5]) });

  expect(sentence).toMatch(/^DEGRADED: .*, term 2; n2, n4 are missing$/);
});

test("a node with two addresses counts once", () => {
  const verdict = clusterVerdict({
    nodes: [up(1), { ...up(1), endpoint: "localhost:1" }, up(2), down(3)],
  });

  expect(verdict.sentence).toContain("2 of 3 nodes take part");
});

test("a removed node is shown as removed and does not count", () => {
  const members = known([1, 2], [1, 2]);
  const removed = up(3, { leaderId: 0, errors: ["this node was removed from its cluster"] });

  const verdict = clusterVerdict({ nodes: [removed, up(1), up(2)], known: members });

  expect(verdict.sentence).toContain("HEALTHY: can lose no node; 2 of 2 nodes take part");
  expect(statusRow(removed, [removed], members)[4]).toBe("removed");
});

test("with a list of the members, a voter that does not respond counts, and unknown nodes do not", () => {
  const members = known([1, 2, 3], [1, 2]);

  expect(clusterVerdict({ nodes: [up(1), up(2)], known: members }).sentence).toContain(
    "2 of 3 nodes take part",
  );
  expect(
    clusterVerdict({ nodes: [up(1), up(2), up(3), down(9)], known: members }).sentence,
  ).toContain("HEALTHY: can lose any 1 node; 3 of 3 nodes take part");
});

test("members that only this process cannot reach do not change the verdict", () => {
  const members = known([1, 2, 3], [1, 2, 3]);
  const nodes = [down(1), up(2), down(3)];

  expect(clusterVerdict({ nodes, known: members })).toEqual({
    condition: "HEALTHY",
    state: "good",
    sentence:
      "HEALTHY: can lose any 1 node; 3 of 3 nodes take part, leader n1, term 2; n1, n3 cannot be reached from here",
    acceptsWrites: true,
  });
  expect(statusRow(down(3), nodes, members)).toEqual([
    "n3",
    "127.0.0.1:3",
    "3",
    "-",
    "unreachable",
    ...Array.from({ length: 7 }, () => "-"),
    "is running, but unreachable from here: connection refused",
  ]);
});

test("a quorum that confirmed the list works, even if the responding node has no connection to it", () => {
  const verdict = clusterVerdict({
    nodes: [up(2), down(1), down(3)],
    known: known([1, 2, 3], [2]),
  });

  expect(verdict.sentence).toContain(
    "DEGRADED: can lose no node (critical: n1, n2); 2 of 3 nodes take part",
  );
});

test("without a confirmed list, a node without connections means a lost quorum", () => {
  const members = known([1, 2, 3], [2], { isConfirmed: false });
  const verdict = clusterVerdict({
    nodes: [up(2, { leaderId: 0 }), down(1), down(3)],
    known: members,
  });

  expect(verdict.sentence).toContain("NO QUORUM: 1 of 3 nodes takes part");
});

test("of two leaders, the one with the later term counts", () => {
  const verdict = clusterVerdict({ nodes: [up(1), up(2, { isLeader: true, raftTerm: 3 }), up(3)] });

  expect(verdict.sentence).toContain("leader 127.0.0.1:2, term 3");
});

test("the verdict names the zones that can fail", () => {
  const { members } = known([1, 2, 3], [1, 2, 3]);
  const zoned = (...zones: readonly string[]): KnownMembers =>
    known([], [], { members: members.map((member, at) => ({ ...member, zone: zones[at] ?? "" })) });
  const nodes = [up(1), up(2), up(3)];

  expect(clusterVerdict({ nodes, known: zoned("a", "b", "c") }).sentence).toMatch(
    /^HEALTHY: can lose any 1 node, or zone a, b or c; 3 of 3/,
  );
  expect(clusterVerdict({ nodes, known: zoned("a", "b", "b") }).sentence).toMatch(
    /^HEALTHY: can lose any 1 node, or zone a; 3 of 3/,
  );
});

test("the tolerance follows the verdict: a node with a full disk is no working node", () => {
  const full = up(2, { errors: ["NOSPACE: data/n2 is nearly full"] });

  expect(
    clusterTolerance({ nodes: [up(1), full, up(3)], known: known([1, 2, 3], [1, 2, 3]) }),
  ).toMatchObject({
    missing: 0,
    nodes: 0,
    criticalNodes: ["n1", "n3"],
  });
});

test("a row shows the zone of the node", () => {
  const { members } = known([1]);
  const zoned = known([], [], { members: members.map((member) => ({ ...member, zone: "east" })) });

  expect(statusRow(up(1), [up(1)], zoned)[3]).toBe("east");
  expect(statusRow(down(1), [up(1)], zoned)[3]).toBe("east");
});

test("a row shows the lag of the node", () => {
  const ahead = up(1, { raftIndex: 25, raftAppliedIndex: 25 });
  const behind = up(0xab, { errors: ["nearly full disk"] });

  expect(statusRow(behind, [ahead, behind])).toEqual([
    "-",
    "127.0.0.1:171",
    "ab",
    "-",
    "follower",
    "2",
    "5",
    "10",
    "15",
    "0.1.0 (98063671c0de)",
    "20.0 KiB",
    "-",
    "nearly full disk",
  ]);
});

test("the row of a node that is down has all columns", () => {
  expect(statusRow(down(2), [up(1), down(2)])).toEqual([
    "-",
    "127.0.0.1:2",
    "-",
    "-",
    "down",
    ...Array.from({ length: 7 }, () => "-"),
    "connection refused",
  ]);
});

test.each([
  [0, "0 B"],
  [1023, "1023 B"],
  [1536, "1.5 KiB"],
  [5 * 1024 ** 3, "5.0 GiB"],
])("%d bytes are %s", (bytes, text) => {
  expect(byteCount(bytes)).toBe(text);
});

test("a row shows that the node is overloaded", () => {
  const problems = (degradationLevel: number) => {
    const description = {
      version: "0.1.0",
      commit: "0",
      putsRefusedReason: "",
      degradationLevel,
      bootId: "b1",
      warnings: [],
      restartProblems: [],
    };
    return statusRow(up(1, { description, errors: ["slow"] }), []).at(-1);
  };

  expect(problems(0)).toBe("slow");
  expect(problems(1)).toBe("overloaded: rejecting background requests; slow");
  expect(problems(2)).toBe("overloaded: rejects requests; slow");
  expect(problems(3)).toBe("slow");
});

test("a leader with a full disk means that the cluster rejects writes", () => {
  const errors = ["NOSPACE: data/n1 is nearly full"];

  const verdict = clusterVerdict({
    nodes: [up(1, { isLeader: true, errors }), up(2, { errors }), up(3)],
  });

  expect(verdict).toEqual({
    condition: "NO SPACE",
    state: "bad",
    sentence:
      "NO SPACE: puts are rejected until keys are deleted, or disk space is freed on 127.0.0.1:1 or 127.0.0.1:2; reads and deletions still work",
    acceptsWrites: false,
  });
});

test("a cluster with an alarm that rejects puts is not healthy", () => {
  const putsRefusedReason = "alarm NOSPACE of n1: the data has reached limits.quotaBytes";
  const description = {
    version: "0.1.0",
    commit: "98063671c0de",
    putsRefusedReason,
    degradationLevel: 3,
    bootId: "b1",
    warnings: [],
    restartProblems: [],
  };

  const verdict = clusterVerdict({ nodes: [up(1), up(2, { description }), up(3)] });

  expect(verdict).toEqual({
    condition: "NO PUTS",
    state: "bad",
    sentence: `NO PUTS: ${putsRefusedReason}; reads still work`,
    acceptsWrites: false,
  });
});

test("a cluster that throttles writes is degraded", () => {
  const warning = "writes are throttled so that n3 can catch up";

  const { sentence } = clusterVerdict({ nodes: [up(1, { errors: [warning] }), up(2), up(3)] });

  expect(sentence).toMatch(new RegExp(`^DEGRADED: .*; ${warning}$`));
});

test("a follower with a full disk does not count as working", () => {
  const full = { errors: ["NOSPACE: data/n2 is nearly full"] };

  const one = clusterVerdict({
    nodes: [up(1), up(2, full), up(3)],
    known: known([1, 2, 3], [1, 2, 3]),
  });
  const two = clusterVerdict({
    nodes: [up(1), up(2, full), up(3, full)],
    known: known([1, 2, 3], [1, 2, 3]),
  });

  expect(one).toMatchObject({ state: "degraded", acceptsWrites: true });
  expect(one.sentence).toMatch(
    /^DEGRADED: can lose no node \(critical: n1, n3\); 2 of 3 .*; n2 has a full disk$/,
  );
  expect(two).toMatchObject({ state: "bad", acceptsWrites: false });
  expect(two.sentence).toMatch(/^NO SPACE: .* on n2 or n3; reads and deletions still work$/);
});

test("a follower that does not catch up does not count as working", () => {
  const members = known([1, 2, 3], [1, 2, 3]);

  const verdict = clusterVerdict({
    nodes: [up(1), up(2), up(3)],
    known: members,
    behind: new Set([3]),
  });

  expect(verdict.sentence).toMatch(
    /^DEGRADED: can lose no node \(critical: n1, n2\); 2 of 3 .*; n3 is not catching up$/,
  );
  expect(verdict.acceptsWrites).toBe(true);
});

test("a row shows an alarm with the name of its member", () => {
  const errors = ["memberID:2 alarm:NOSPACE", "memberID:171 alarm:CORRUPT"];

  const row = statusRow(up(1, { errors }), [up(1)], known([1, 2]));

  expect(row.at(-1)).toBe("alarm NOSPACE of n2; alarm CORRUPT of ab");
});

function keyspace(
  name: string,
  health: string,
  roles = "leader follower follower",
): KeyspaceDescription {
  const members = roles.split(" ").map((role, at) => ({ node: `n${at + 1}`, role }));
  return { name, health, quorum: 2, members, alarms: [] } as unknown as KeyspaceDescription;
}

test.each([
  ["degraded", "leader follower learner", /^DEGRADED: can lose no node \(critical: n1, n2\)/],
  ["unavailable", "joining joining follower", /^KEYSPACE DOWN: .*; n3 holds the last copy of shop/],
])("a keyspace that is %s limits what the cluster can lose", (health, roles, says) => {
  const placement = { keyspaces: [keyspace("shop", health, roles)], drainedNodes: [] };

  expect(clusterVerdict({ nodes: [up(1), up(2), up(3)], placement }).sentence).toMatch(says);
});

test.each<[KeyspaceDescription["health"], RegExp]>([
  ["moving", /^HEALTHY: .*term 2$/],
  ["degraded", /^DEGRADED: .*; keyspace shop is degraded$/],
  ["unavailable", /^DEGRADED: .*; keyspace shop is unavailable$/],
])("the verdict with a keyspace that is %s", (health, says) => {
  const placement = {
    keyspaces: [keyspace("shop", health)],
    drainedNodes: [],
  };

  const verdict = clusterVerdict({ nodes: [up(1), up(2), up(3)], placement });

  expect(verdict).toMatchObject({ sentence: expect.stringMatching(says), acceptsWrites: true });
});

test("the verdict names the keyspace with the worst health, and counts the other impaired ones", () => {
  const keyspaces = Object.entries({ a: "degraded", b: "healthy", c: "unavailable" }).map(
    ([name, health]) => keyspace(name, health),
  );

  const { sentence } = clusterVerdict({
    nodes: [up(1), up(2), up(3)],
    placement: { keyspaces, drainedNodes: [] },
  });

  expect(sentence).toMatch(/; keyspace c is unavailable; the table shows 1 more$/);
});

test.each([
  [
    { limits: [{ keyspace: "shop", limit: "leases", share: 0.85 }] },
    /^HEALTHY/,
    "is using 85% of its leases",
  ],
  [
    { limits: [{ keyspace: "shop", limit: "leases", share: 1 }] },
    /^DEGRADED: .*; keyspace shop is rejecting new leases$/,
    "is using 100% of its leases",
  ],
  [
    { clockOffsetSeconds: 30 * 86_400 },
    /^DEGRADED: .*; the clock of 127.0.0.1:2 is 30.0 days ahead of the majority$/,
    "its clock is 30.0 days ahead",
  ],
])("a node with %j is named", (given, sentence, problem) => {
  const { description } = up(2);
  const node = up(2, { description: description && { ...description, ...given } });

  expect(clusterVerdict({ nodes: [up(1), node, up(3)] }).sentence).toMatch(sentence);
  expect(statusRow(node, [node]).at(-1)).toContain(problem);
});

test("a cluster is not healthy while a named keyspace has an alarm", () => {
  const keyspaces = [{ ...keyspace("shop", "healthy"), alarms: ["NOSPACE"] }];
  const placement = { keyspaces, drainedNodes: [] };

  const { sentence } = clusterVerdict({ nodes: [up(1), up(2), up(3)], placement });

  expect(sentence).toMatch(/^DEGRADED: .*; keyspace shop is rejecting puts$/);
});
