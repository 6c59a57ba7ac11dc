import type { NodeProblems } from "@holdfast/client";
import { expect, test } from "vitest";
import {
  type ClusterState,
  clusterSource,
  gatewayOf,
  isRootIn,
  problemsOf,
  progressOf,
  roleOf,
  type SeenNode,
  summaryOf,
} from "./cluster-state.ts";
import type { NodeReport, ReportedMember } from "./node-report.ts";
import { RequestFailure } from "./request-failure.ts";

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
  isRoot: true,
  stateBytes: 100,
  quotaBytes: -1,
  diskFreeBytes: 1e9,
  isDiskFull: false,
  degradationLevel: 0,
  electionTimeoutMs: 1_000,
  ...coded({}),
  errors: [],
  isSecured: false,
  hasFaults: false,
  members: [],
  load: [],
};

/** The part of a report that has these problems. */
function coded(given: Partial<NodeProblems>): Pick<NodeReport, "coded"> {
  const none = { problems: [], warnings: [], restartProblems: [], forcedCompactions: [] };
  return { coded: { ...none, isHealingPaused: false, ...given } };
}

const ALARM = coded({
  problems: [{ code: "alarm-nospace", memberId: "1" }],
  putsRejection: { code: "quota-exhausted", members: ["n1"] },
});
const about = (name: string) => expect.stringContaining(name);

test("the latest report decides whether the user is root, even if it is stale", () => {
  const isRoot = (given: Parameters<typeof clusterOf>[0]) => isRootIn(clusterOf(given));
  const [root, revoked] = [{ isRoot: true }, { isRoot: false, committed: 10 }];

  expect.soft(isRoot({ reports: { n2: root }, down: ["n1", "n2", "n3"] })).toBe(true);
  expect.soft(isRoot({ reports: { n1: root, n2: revoked }, down: ["n1"] })).toBe(false);
});

test("the wording of each summary", () => {
  const noLeader = { leaderId: 0 };
  const clusters = {
    whole: clusterOf({}),
    "one node down": clusterOf({ down: ["n3"] }),
    "two nodes down": clusterOf({ down: ["n1", "n2"], reports: { n3: noLeader } }),
    "all nodes down": clusterOf({ down: ["n1", "n2", "n3"] }),
    election: clusterOf({ reports: { n1: noLeader, n2: noLeader, n3: noLeader } }),
    alarm: clusterOf({ reports: { n1: ALARM } }),
  };

  const lines = Object.entries(clusters).map(([name, cluster]) => {
    const { state, sentence, detail } = summaryOf(cluster);
    return `${name} (${state}): ${sentence} ${detail}`;
  });

  expect(lines.join("\n")).toMatchInlineSnapshot(`
    "whole (good): Healthy. Tolerates 1 node failure. n1 is the leader. If it fails, n2 or n3 takes over within 2 s, and no acknowledged write is lost.
    one node down (warning): Degraded. Cannot tolerate another failure. n1 is the leader. If it fails, writes are blocked until it recovers.
    two nodes down (bad): No quorum. Writes are blocked until 1 more node works. n1 and n2 failed. Stale reads still work.
    all nodes down (bad): No node responds. The cluster state is unknown. Retrying.
    election (bad): No leader. An election is in progress. Requests are blocked until it completes.
    alarm (bad): The cluster is rejecting writes. An alarm is active. Reads still work."
  `);
});

test("a node that is down is a problem", () => {
  const cluster = clusterOf({ down: ["n3"] });

  expect(summaryOf(cluster).state).toBe("warning");
  expect(problemsOf(cluster)).toMatchObject([{ code: "node-down", problem: about("n3") }]);
});

test("the leader of the latest term counts, and the former one is recognizable", () => {
  const reports = {
    n1: { role: "leader" },
    n2: { role: "leader", term: 3, leaderId: 2 },
    n3: { leaderId: 0 },
  };
  const cluster = clusterOf({ reports });

  expect(cluster.nodes.map((node) => roleOf(node, cluster))).toMatchInlineSnapshot(`
    [
      "former leader",
      "leader",
      "follower",
    ]
  `);
});

test("a node that only this browser cannot reach still works", () => {
  const cluster = clusterOf({ down: ["n2"], connected: ["n2"] });

  expect(summaryOf(cluster)).toEqual(summaryOf(clusterOf({})));
  expect(problemsOf(cluster)).toMatchObject([
    { severity: "warning", code: "client-address", problem: about("n2") },
  ]);
});

test("if no node responds, their last reports explain nothing", () => {
  const all = ["n1", "n2", "n3"];
  const cluster = clusterOf({ down: all, connected: all });

  expect(problemsOf(cluster)).toEqual([]);
  expect(cluster.nodes.map((node) => roleOf(node, cluster))).toEqual(all.map(() => "unknown"));
  expect(clusterSource(cluster).state).toBe("stale");
});

test("a wiped node that is down is one problem, although it is two members", () => {
  const { nodes } = clusterOf({ down: ["n3"] });
  const replacement = { id: 4, replaces: 3, becomesVoter: true };
  const added = nodes
    .filter(({ isUp }) => !isUp)
    .map((n3) => ({ ...n3, member: n3.member && { ...n3.member, ...replacement } }));

  const problems = problemsOf({ nodes: [...nodes, ...added] });

  expect(problems.filter(({ code }) => code === "node-down")).toHaveLength(1);
});

/** n3 is connected to the others, but sends no report. */
function withSilentNode(change: (n3: SeenNode) => Partial<SeenNode>): ClusterState {
  const { nodes } = clusterOf({ down: ["n3"], connected: ["n3"] });
  return { nodes: nodes.map((node) => (node.isUp ? node : { ...node, ...change(node) })) };
}

test("the network is not blamed for a node that responds with an error, or is joining", () => {
  const rejecting = withSilentNode(() => ({ failure: new RequestFailure("no leader", 503) }));
  const joining = withSilentNode(({ member }) => ({
    member: member && { ...member, becomesVoter: true },
  }));

  expect(problemsOf(rejecting)).toMatchObject([{ code: "no-report", problem: about("n3") }]);
  expect(problemsOf(joining).map(({ code }) => code)).not.toContain("client-address");
  expect(joining.nodes.map((node) => roleOf(node, joining))).toContain("joining");
});

test("requests go to the node that served the page, unless it is down or cut off", () => {
  const gateway = (given: Parameters<typeof clusterOf>[0], current: string): string => {
    const urlOf = (name: string): string => (name === "n2" ? "" : name);
    const nodes = clusterOf(given).nodes.map((node) => ({ ...node, url: urlOf(node.name) }));
    return gatewayOf({ nodes }, current);
  };

  expect(gateway({}, "n3")).toBe("");
  expect(gateway({ down: ["n2"] }, "n3")).toBe("n3");
  expect(gateway({ cutOff: ["n2"] }, "")).toBe("n1");
});

test("requests move to a node that rejects the login only if a majority does", () => {
  const gateway = (rejecting: readonly string[], given: Parameters<typeof clusterOf>[0]) => {
    const nodes = clusterOf(given).nodes.map((node) => ({
      ...node,
      url: node.name,
      failure: rejecting.includes(node.name) ? new RequestFailure("", 401, true) : undefined,
    }));
    return gatewayOf({ nodes }, "n1");
  };

  expect.soft(gateway(["n3"], { down: ["n1", "n2", "n3"] })).toBe("n1");
  expect.soft(gateway(["n2", "n3"], { down: ["n1", "n2", "n3"] })).toBe("n2");
  expect.soft(gateway(["n2", "n3"], { down: ["n2", "n3"], cutOff: ["n1"] })).toBe("n2");
  // The followers have not applied the new user yet.
  expect.soft(gateway(["n2", "n3"], { down: ["n2", "n3"] })).toBe("n1");
});

test.each<[string, Partial<NodeReport>]>([
  ["limit-leases", { limits: [{ keyspace: "default", limit: "leases", share: 1 }] }],
  ["clock", { clockOffsetSeconds: 3_600 }],
  [
    "keyspace-not-restored",
    { absentKeyspaces: [{ name: "shop", replicas: 3, reason: "not-restored" }] },
  ],
  ["disk-full", { isDiskFull: true, ...coded({ problems: [{ code: "disk-full", reason: "" }] }) }],
])("the console degrades as status does, and shows the finding %s of doctor", (code, n2) => {
  const cluster = clusterOf({ reports: { n2: { ...n2, committed: 10 } } });

  expect(summaryOf(cluster).state).toBe("warning");
  expect(problemsOf(cluster)).toMatchObject([{ code }]);
});

test("the only node in reach reports its own clock and disk", () => {
  const limits = [{ keyspace: "default", limit: "disk", share: 0.9 }];
  const [down, reports] = [["n1", "n3"], { n2: { clockOffsetSeconds: 30, limits } }];

  expect(problemsOf(clusterOf({ down, connected: down, reports })).slice(2)).toMatchObject([
    { code: "limit-disk", cause: about("90%") },
    { code: "clock", problem: about("30.0") },
  ]);
});

test("a node that responds only to this browser does not count", () => {
  const cluster = clusterOf({ cutOff: ["n3"] });

  expect(summaryOf(cluster)).toEqual(summaryOf(clusterOf({ down: ["n3"] })));
  expect(cluster.nodes.map((node) => roleOf(node, cluster))).toMatchInlineSnapshot(`
    [
      "leader",
      "follower",
      "cut off",
    ]
  `);
  expect(problemsOf(cluster)).toMatchObject([{ code: "peer-unreachable", problem: about("n3") }]);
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
  expect(summaryOf(withSlowNodes("n3"))).toEqual(summaryOf(clusterOf({ down: ["n3"] })));
  expect(problemsOf(withSlowNodes("n3"))).toMatchObject([{ code: "behind", problem: about("n3") }]);
});

test("a majority that applies slowly is still a quorum", () => {
  expect(summaryOf(withSlowNodes("n2", "n3")).state).toBe("warning");
});
