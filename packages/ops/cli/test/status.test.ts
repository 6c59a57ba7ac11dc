import { byteCount } from "@holdfast/base";
import type {
  ClusterMember,
  EndpointStatus,
  KeyspaceDescription,
  NodeDescription,
  NodeUp,
  Problem,
} from "@holdfast/client";
import {
  type ClusterView,
  type Condition,
  clusterTolerance,
  clusterVerdict,
  type KnownMembers,
} from "@holdfast/health";
import { expect, test } from "vitest";
import { statusRow } from "../src/status/status-row.ts";

const DESCRIPTION: NodeDescription = {
  version: "0.1.0",
  commit: "98063671c0de",
  degradationLevel: 0,
  bootId: "b1",
  problems: [],
  warnings: [],
  restartProblems: [],
  forcedCompactions: [],
  isHealingPaused: false,
};

function up(memberId: number, given: Partial<NodeUp> = {}): NodeUp {
  return {
    kind: "up",
    endpoint: `127.0.0.1:${memberId}`,
    version: "3.7.4",
    description: DESCRIPTION,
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
    problems: [],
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

function keyspace(
  name: string,
  health: string,
  roles = "leader follower follower",
): KeyspaceDescription {
  const members = roles.split(" ").map((role, at) => ({ node: `n${at + 1}`, role }));
  return { name, health, quorum: 2, members, alarms: [] } as unknown as KeyspaceDescription;
}

function zoned(...zones: readonly string[]): KnownMembers {
  const members = ALL.members.map((member, at) => ({ ...member, zone: zones[at] ?? "" }));
  return { ...ALL, members };
}

const ALL = known([1, 2, 3], [1, 2, 3]);
const THREE = [up(1), up(2), up(3)];
const FULL = { problems: [{ code: "disk-full", reason: "<reason>" }] } as const;
const described = (id: number, given: Partial<NodeDescription>): NodeUp =>
  up(id, { description: { ...DESCRIPTION, ...given } });
const second = (given: Partial<NodeDescription>): ClusterView => ({
  nodes: [up(1), described(2, given), up(3)],
});
const placed = (...keyspaces: readonly KeyspaceDescription[]): ClusterView => ({
  nodes: THREE,
  placement: { keyspaces, drainedNodes: [] },
});
const leases = (share: number) => ({ limits: [{ keyspace: "shop", limit: "leases", share }] });
const noLeader = (id: number) => up(id, { leaderId: 0 });

/** A situation, its condition, and how many more voters of `default` may fail. */
const CASES: readonly (readonly [string, ClusterView, Condition, spare: number])[] = [
  ["three nodes", { nodes: THREE }, "HEALTHY", 1],
  ["one node", { nodes: [up(1)] }, "HEALTHY", 0],
  ["five nodes", { nodes: [1, 2, 3, 4, 5].map((id) => up(id)) }, "HEALTHY", 2],
  ["a learner", { nodes: [...THREE, up(4, { isLearner: true })] }, "HEALTHY", 1],
  ["one node down", { nodes: [up(1), down(2), up(3)] }, "DEGRADED", 0],
  ["two nodes down", { nodes: [up(1), down(2), down(3)] }, "NO QUORUM", 0],
  ["all nodes down", { nodes: [down(1), down(2), down(3)] }, "UNREACHABLE", 0],
  ["the only node down", { nodes: [down(1)] }, "UNREACHABLE", 0],
  ["an election", { nodes: [noLeader(2), noLeader(3), down(1)] }, "NO LEADER", 0],
  ["one node has joined", { nodes: [up(1), up(0), up(0)] }, "NO QUORUM", 0],
  ["no node has joined", { nodes: [up(0), up(0), down(3)] }, "NO QUORUM", 0],
  [
    "two of five down",
    { nodes: [up(1), down(2), up(3), down(4), up(5)], known: known([1, 2, 3, 4, 5], [1, 3, 5]) },
    "DEGRADED",
    0,
  ],
  [
    "a node with two addresses",
    { nodes: [up(1), { ...up(1), endpoint: "localhost:1" }, up(2), down(3)] },
    "DEGRADED",
    0,
  ],
  [
    "a removed node",
    { nodes: [noLeader(3), up(1), up(2)], known: known([1, 2], [1, 2]) },
    "HEALTHY",
    0,
  ],
  [
    "a listed voter that was not asked",
    { nodes: [up(1), up(2)], known: known([1, 2, 3], [1, 2]) },
    "DEGRADED",
    0,
  ],
  [
    "an endpoint of no member",
    { nodes: [...THREE, down(9)], known: known([1, 2, 3], [1, 2]) },
    "HEALTHY",
    1,
  ],
  [
    "members that only this process cannot reach",
    { nodes: [down(1), up(2), down(3)], known: ALL },
    "HEALTHY",
    1,
  ],
  [
    "a confirmed list without connections",
    { nodes: [up(2), down(1), down(3)], known: known([1, 2, 3], [2]) },
    "DEGRADED",
    0,
  ],
  [
    "an unconfirmed list without connections",
    {
      nodes: [noLeader(2), down(1), down(3)],
      known: known([1, 2, 3], [2], { isConfirmed: false }),
    },
    "NO QUORUM",
    0,
  ],
  ["two leaders", { nodes: [up(1), up(2, { isLeader: true, raftTerm: 3 }), up(3)] }, "HEALTHY", 1],
  ["three zones", { nodes: THREE, known: zoned("a", "b", "c") }, "HEALTHY", 1],
  ["two zones", { nodes: THREE, known: zoned("a", "b", "b") }, "HEALTHY", 1],
  ["a full follower", { nodes: [up(1), up(2, FULL), up(3)], known: ALL }, "DEGRADED", 0],
  ["two full followers", { nodes: [up(1), up(2, FULL), up(3, FULL)], known: ALL }, "NO SPACE", 0],
  ["a full leader", { nodes: [up(1, FULL), up(2), up(3)] }, "NO SPACE", 0],
  [
    "an alarm",
    second({ putsRejection: { code: "quota-exhausted", members: ["n1"] } }),
    "NO PUTS",
    1,
  ],
  [
    "throttled writes",
    { nodes: [up(1, { problems: [{ code: "write-throttle", members: ["n3"] }] }), up(2), up(3)] },
    "DEGRADED",
    1,
  ],
  ["a follower that is behind", { nodes: THREE, known: ALL, behind: new Set([3]) }, "DEGRADED", 0],
  ["a limit that is near", second(leases(0.85)), "HEALTHY", 1],
  ["a limit that is reached", second(leases(1)), "DEGRADED", 1],
  ["a wrong clock", second({ clockOffsetSeconds: 30 * 86_400 }), "DEGRADED", 1],
  ["a moving keyspace", placed(keyspace("shop", "moving")), "HEALTHY", 1],
  [
    "a keyspace that lacks a voter",
    placed(keyspace("shop", "degraded", "leader follower learner")),
    "DEGRADED",
    1,
  ],
  [
    "a keyspace without a quorum",
    placed(keyspace("shop", "unavailable", "joining joining follower")),
    "KEYSPACE DOWN",
    1,
  ],
  [
    "several impaired keyspaces",
    placed(keyspace("a", "degraded"), keyspace("b", "healthy"), keyspace("c", "unavailable")),
    "DEGRADED",
    1,
  ],
  [
    "a keyspace with an alarm",
    placed({ ...keyspace("shop", "healthy"), alarms: ["NOSPACE"] }),
    "DEGRADED",
    1,
  ],
];

test.each(CASES)("the verdict with %s", (_name, view, condition, spare) => {
  const acceptsWrites = ["HEALTHY", "DEGRADED", "KEYSPACE DOWN"].includes(condition);

  expect(clusterVerdict(view)).toMatchObject({ condition, acceptsWrites });
  expect(clusterTolerance(view).nodes).toBe(spare);
});

test("the wording of each verdict", () => {
  const lines = CASES.map(([name, view]) => `${name}\n  ${clusterVerdict(view).sentence}`);

  expect(lines.join("\n")).toMatchSnapshot();
});

test("of two leaders, the one with the later term counts", () => {
  const verdict = clusterVerdict({ nodes: [up(1), up(2, { isLeader: true, raftTerm: 3 }), up(3)] });

  expect(verdict.sentence).toContain("127.0.0.1:2");
});

test("a node with a full disk makes the others critical", () => {
  expect(clusterTolerance({ nodes: [up(1), up(2, FULL), up(3)], known: ALL })).toMatchObject({
    missing: 0,
    criticalNodes: ["n1", "n3"],
  });
});

test("a removed node is shown as removed", () => {
  expect(statusRow(noLeader(3), [noLeader(3)], known([1, 2], [1, 2]))[4]).toBe("removed");
});

test("a row shows the zone of the node", () => {
  expect(statusRow(up(1), [up(1)], zoned("east"))[3]).toBe("east");
  expect(statusRow(down(1), [up(1)], zoned("east"))[3]).toBe("east");
});

test("a row shows the lag of the node, and an uncoded problem as it is", () => {
  const ahead = up(1, { raftIndex: 25, raftAppliedIndex: 25 });
  const behind = up(0xab, { problems: [{ code: "uncoded", text: "nearly full disk" }] });

  expect(statusRow(behind, [ahead, behind])).toEqual([
    ...["-", "127.0.0.1:171", "ab", "-", "follower", "2", "5", "10", "15"],
    ...["0.1.0 (98063671c0de)", "20.0 KiB", "-", "nearly full disk"],
  ]);
});

test("the row of a node that is down has all columns", () => {
  expect(statusRow(down(2), [up(1), down(2)])).toEqual([
    ...["-", "127.0.0.1:2", "-", "-", "down"],
    ...Array.from({ length: 7 }, () => "-"),
    "connection refused",
  ]);
  expect(statusRow(down(3), THREE, ALL)[4]).toBe("unreachable");
});

test("the wording of the problems in a row", () => {
  const alarms: readonly Problem[] = [
    { code: "alarm-nospace", memberId: "2" },
    { code: "alarm-corrupt", memberId: "171" },
  ];
  const limits = ["quota", "disk"].map((limit) => ({ keyspace: "default", limit, share: 0.9 }));
  const quota = { code: "quota", stateBytes: 900, quotaBytes: 1_000 } as const;
  const nodes = [
    down(3),
    up(1, { problems: alarms }),
    described(1, { limits }),
    { ...described(1, { limits }), problems: [quota, ...FULL.problems] },
    described(1, { ...leases(0.85), clockOffsetSeconds: 30 * 86_400 }),
    described(1, { warnings: [{ code: "dns-no-record", host: "n4.example" }] }),
    ...[1, 2, 3].map((degradationLevel) => described(1, { degradationLevel })),
  ];

  expect(nodes.map((node) => statusRow(node, THREE, ALL).at(-1))).toMatchInlineSnapshot(`
    [
      "is running, but unreachable from here: connection refused",
      "alarm NOSPACE of n2; alarm CORRUPT of ab",
      "keyspace default is using 90% of its quota; the disk is 90% full",
      "the state takes 90% of its 1000-byte quota: delete keys, or raise limits.quotaBytes; NOSPACE: <reason>",
      "keyspace shop is using 85% of its leases; its clock is 30.0 days ahead of the majority",
      "no DNS record for n4.example",
      "overloaded: rejecting background requests",
      "overloaded: rejects requests",
      "",
    ]
  `);
});

test.each([
  [0, "0 B"],
  [1023, "1023 B"],
  [1536, "1.5 KiB"],
  [5 * 1024 ** 3, "5.0 GiB"],
])("%d bytes are %s", (bytes, text) => {
  expect(byteCount(bytes)).toBe(text);
});
