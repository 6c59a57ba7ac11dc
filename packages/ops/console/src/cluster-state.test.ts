import { expect, test } from "vitest";
import {
  type ClusterState,
  leaderOf,
  problemsOf,
  progressOf,
  roleOf,
  type SeenNode,
  summaryOf,
} from "./cluster-state.ts";
import type { NodeReport, ReportedMember } from "./node-report.ts";

/**
 * Three nodes, of which n1 leads. Those in `down` do not respond, and the others have lost the
 * connection to them.
 */
function clusterOf({
  down = [],
  reports = {},
  connected = [],
  cutOff = [],
}: {
  /** Nodes that respond to the browser only. */
  readonly cutOff?: readonly string[];
  readonly down?: readonly string[];
  readonly connected?: readonly string[];
  readonly reports?: Readonly<Record<string, Partial<NodeReport>>>;
}): ClusterState {
  const members = [1, 2, 3].map((id): ReportedMember => {
    const name = `n${id}`;
    return {
      id,
      name,
      peerAddress: `127.0.0.1:238${id}`,
      clientAddress: `127.0.0.1:237${id}`,
      isStarted: true,
      isLearner: false,
      becomesVoter: false,
      replaces: undefined,
      isConnected: connected.includes(name) || ![...down, ...cutOff].includes(name),
      zone: "",
    };
  });
  const nodes = members.map((member): SeenNode => {
    const { name, id } = member;
    return {
      name,
      url: "",
      member,
      isUp: !down.includes(name),
      respondedAt: 0,
      responseMs: 1,
      load: [],
      report: {
        ...REPORT,
        name,
        memberId: id,
        members,
        leaderId: cutOff.includes(name) ? 0 : REPORT.leaderId,
        ...reports[name],
      },
    };
  });
  return { nodes };
}

const REPORT: NodeReport = {
  name: "",
  version: "0.1.0",
  memberId: 0,
  role: "follower",
  leaderId: 1,
  term: 2,
  revision: 5,
  lastIndex: 9,
  committed: 9,
  applied: 9,
  stateBytes: 100,
  quotaBytes: -1,
  diskFreeBytes: 1e9,
  isDiskFull: false,
  degradationLevel: 0,
  electionTimeoutMs: 1_000,
  putsRefused: "",
  errors: [],
  warnings: [],
  isSecured: false,
  hasFaults: false,
  members: [],
  load: [],
};

test("a whole cluster says who leads and what happens if that node fails", () => {
  expect(summaryOf(clusterOf({}))).toEqual({
    state: "good",
    sentence: "Healthy. Tolerates 1 node failure.",
    detail:
      "n1 is the leader. If it fails, n2 or n3 takes over within 2 s, and no acknowledged write is lost.",
  });
});

test("with one of three nodes down, no more may fail", () => {
  const cluster = clusterOf({ down: ["n3"] });

  expect(summaryOf(cluster)).toEqual({
    state: "warning",
    sentence: "Degraded. Cannot tolerate another failure.",
    detail: "n1 is the leader. If it fails, writes are blocked until it recovers.",
  });
  expect(problemsOf(cluster).map(({ problem }) => problem)).toEqual(["n3 is down"]);
});

test("with two of three nodes down, writes wait", () => {
  const down = ["n1", "n2"];

  expect(summaryOf(clusterOf({ down, reports: { n3: { leaderId: 0 } } }))).toEqual({
    state: "bad",
    sentence: "No quorum. Writes are blocked until 1 more node works.",
    detail: "n1 and n2 failed. Stale reads still work.",
  });
});

test("during an election there is no leader", () => {
  const reports = { n1: { leaderId: 0 }, n2: { leaderId: 0 }, n3: { leaderId: 0 } };

  expect(summaryOf(clusterOf({ reports })).sentence).toBe("No leader.");
});

test("the leader of the latest term counts, and the former one is recognizable", () => {
  const reports = {
    n1: { role: "leader" },
    n2: { role: "leader", term: 3, leaderId: 2 },
    n3: { leaderId: 0 },
  };
  const cluster = clusterOf({ reports });
  const leader = leaderOf(cluster);

  expect(cluster.nodes.map((node) => roleOf(node, leader))).toEqual([
    "former leader",
    "leader",
    "follower",
  ]);
});

test("a node that only this browser cannot reach still works", () => {
  const cluster = clusterOf({ down: ["n2"], connected: ["n2"] });

  expect(summaryOf(cluster).sentence).toBe("Healthy. Tolerates 1 node failure.");
  expect(problemsOf(cluster)).toMatchObject([
    { severity: "warning", problem: "this browser cannot reach n2" },
  ]);
});

test("an alarm names its cause and the next step", () => {
  const putsRefused =
    "alarm NOSPACE of n1: the data has reached limits.quotaBytes; delete keys, or raise the quota";
  const cluster = clusterOf({
    reports: { n1: { putsRefused, errors: ["memberID:1 alarm:NOSPACE"], committed: 10 } },
  });

  expect(summaryOf(cluster)).toMatchObject({
    state: "bad",
    sentence: "The cluster is rejecting writes.",
  });
  expect(problemsOf(cluster)).toMatchObject([
    {
      code: "alarm-nospace",
      cause: putsRefused,
      next: expect.stringContaining("#alarms"),
    },
  ]);
});

test.each<[string, Partial<NodeReport>]>([
  ["limit-leases", { limits: [{ keyspace: "default", limit: "leases", share: 1 }] }],
  ["clock", { clockOffsetSeconds: 3_600 }],
  [
    "keyspace-not-restored",
    { absentKeyspaces: [{ name: "shop", replicas: 3, reason: "not-restored" }] },
  ],
  ["node-problem", { isDiskFull: true, errors: ["NOSPACE: the disk is full"] }],
])("the console degrades as status does, and shows the finding %s of doctor", (code, n2) => {
  const cluster = clusterOf({ reports: { n2: { ...n2, committed: 10 } } });

  expect(summaryOf(cluster).state).toBe("warning");
  expect(problemsOf(cluster)).toMatchObject([{ code }]);
});

test("the only node in reach reports its own clock and disk", () => {
  const limits = [{ keyspace: "default", limit: "disk", share: 0.9 }];
  const [down, reports] = [["n1", "n3"], { n2: { clockOffsetSeconds: 30, limits } }];

  expect(problemsOf(clusterOf({ down, connected: down, reports })).slice(2)).toMatchObject([
    { cause: "n2: the disk is 90% full" },
    { problem: "clock skew: n2 is 30.0 s ahead of the others" },
  ]);
});

test("if no node responds, the state is unknown", () => {
  expect(summaryOf(clusterOf({ down: ["n1", "n2", "n3"] })).sentence).toBe("No node responds.");
});

test("a node that responds only to this browser does not count", () => {
  const cluster = clusterOf({ cutOff: ["n3"] });

  expect(summaryOf(cluster)).toMatchObject({
    sentence: "Degraded. Cannot tolerate another failure.",
  });
  expect(cluster.nodes.map((node) => roleOf(node, leaderOf(cluster)))).toEqual([
    "leader",
    "follower",
    "cut off",
  ]);
  expect(problemsOf(cluster)).toMatchObject([{ problem: "n3 is isolated" }]);
});

/** The nodes in `slow` have applied nothing for five seconds, while the others have. */
function withSlowNodes(...slow: readonly string[]): ClusterState {
  const nodes = clusterOf({}).nodes.map((node): SeenNode => {
    const first = { ...node, progress: progressOf(node, 10) };
    const applied = slow.includes(node.name) ? 9 : 10;
    const later = { ...first, respondedAt: 5_000, report: { ...REPORT, ...node.report, applied } };
    return { ...later, progress: progressOf(later, 20) };
  });
  return { nodes };
}

test("a voter that does not catch up cannot take over", () => {
  expect(summaryOf(withSlowNodes()).state).toBe("good");
  expect(summaryOf(withSlowNodes("n3"))).toMatchObject({
    sentence: "Degraded. Cannot tolerate another failure.",
    detail: "n1 is the leader. If it fails, writes are blocked until it recovers.",
  });
  expect(problemsOf(withSlowNodes("n3"))).toMatchObject([
    { problem: "n3 is not catching up with the other nodes" },
  ]);
});

test("a majority that applies slowly is still a quorum", () => {
  expect(summaryOf(withSlowNodes("n2", "n3")).sentence).toBe(
    "Degraded. Cannot tolerate another failure.",
  );
});
