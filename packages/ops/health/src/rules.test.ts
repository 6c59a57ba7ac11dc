import type {
  ClusterMember,
  EndpointStatus,
  NodeDescription,
  NodeUp,
  Problem,
  QueueStatus,
} from "@holdfast/client";
import { expect, test } from "vitest";
import type { NodeObservation, Observation } from "./observation.ts";
import { findingsOf } from "./rules.ts";

const NOW = Date.parse("2026-01-31T12:00:00Z");
const GIB = 1024 ** 3;
const HEALTHY = {
  process_max_fds: 65_536,
  holdfast_disk_free_bytes: 50 * GIB,
  holdfast_disk_reserve_bytes: GIB / 16,
  etcd_server_quota_backend_bytes: 8 * GIB,
  etcd_mvcc_db_total_size_in_bytes: GIB,
  etcd_disk_wal_fsync_duration_seconds_count: 100,
  etcd_disk_wal_fsync_duration_seconds_sum: 0.1,
};

function member(id: number, changes: Partial<ClusterMember> = {}): ClusterMember {
  return {
    id,
    name: `n${id}`,
    peerAddress: `127.0.0.${id}:2380`,
    clientAddress: `127.0.0.${id}:2379`,
    isStarted: true,
    isLearner: false,
    becomesVoter: false,
    replaces: undefined,
    isConnected: true,
    zone: "",
    ...changes,
  };
}

function node(
  id: number,
  metrics: Readonly<Record<string, number>> = {},
  {
    status,
    ...changes
  }: Partial<Omit<NodeObservation, "status">> & { status?: Partial<NodeUp> } = {},
): NodeObservation {
  const up: NodeUp = {
    kind: "up",
    endpoint: `127.0.0.${id}:2379`,
    version: "3.7.4",
    clusterId: 7,
    memberId: id,
    leaderId: 1,
    isLeader: id === 1,
    isLearner: false,
    revision: 1,
    raftTerm: 2,
    raftIndex: 9,
    raftAppliedIndex: 9,
    stateBytes: GIB,
    problems: [],
    errors: [],
    ...status,
  };
  return {
    name: `n${id}`,
    status: up,
    before: new Map(Object.entries(HEALTHY)),
    after: new Map(Object.entries({ ...HEALTHY, ...metrics })),
    clockOffsetMs: 0,
    allowsFaults: false,
    ...changes,
  };
}

interface Given {
  readonly nodes?: readonly NodeObservation[];
  readonly down?: readonly EndpointStatus[];
  readonly members?: readonly ClusterMember[];
  readonly others?: Partial<Observation>;
}

function observation({
  nodes = [node(1), node(2), node(3)],
  down = [],
  members = [member(1), member(2), member(3)],
  others = {},
}: Given = {}): Observation {
  const view = {
    nodes: [...nodes.map(({ status }) => status), ...down],
    known: { members, isConfirmed: true },
    behind: new Set<number>(),
  };
  return { view, nodes, events: [], isOpen: true, now: NOW, ...others };
}

const down = (id: number, code: "refused" | "timeout" = "refused"): EndpointStatus => ({
  kind: "down",
  code,
  endpoint: `127.0.0.${id}:2379`,
  reason: `<${code}>`,
});
const event = (kind: string, minutesAgo: number) => ({
  time: new Date(NOW - minutesAgo * 60_000).toISOString(),
  node: "n2",
  number: minutesAgo,
  severity: "info",
  kind,
  text: `<${kind}>`,
});
const gone = (id: number) => member(id, { isConnected: false });
const DESCRIPTION: NodeDescription = {
  version: "0.5.0",
  commit: "abc",
  degradationLevel: 0,
  bootId: "",
  problems: [],
  warnings: [],
  restartProblems: [],
  forcedCompactions: [],
  isHealingPaused: false,
};
const described = (given: Partial<NodeDescription>) => ({
  status: { problems: given.problems ?? [], description: { ...DESCRIPTION, ...given } },
});
const build = (version: string) => described({ version });
/** All three nodes report the same. */
const all = (given: Partial<NodeDescription>): Given => ({
  nodes: [1, 2, 3].map((id) => node(id, {}, described(given))),
});
const first = (given: Partial<NodeDescription>): Given => ({
  nodes: [node(1, {}, described(given)), node(2), node(3)],
});
const warned = (warning: Problem): Given => first({ warnings: [warning] });
const expiry = (daysLeft: number) =>
  warned({ code: "certificate-expiry", port: "peer", ca: "", daysLeft });
const INVALID_FILES: Problem = {
  code: "certificate-files-invalid",
  port: "peer",
  reason: "<reason>",
};

test("a healthy cluster has no findings", () => {
  expect(findingsOf(observation())).toEqual([]);
});

test("new leaders after the stops of nodes are no finding", () => {
  const minutes = [5, 4, 3, 2, 1];
  const events = [event("stop", 5), ...minutes.map((ago) => event("leader", ago))];

  expect(findingsOf(observation({ others: { events } }))).toEqual([]);
});

const FAULTS: readonly (readonly [code: string, given: Given])[] = [
  [
    "node-down",
    { nodes: [node(1), node(2)], down: [down(3)], members: [member(1), member(2), gone(3)] },
  ],
  ["client-address", { nodes: [node(1), node(2)], down: [down(3)] }],
  [
    "slow-disk",
    {
      nodes: [
        node(1),
        node(2, {
          etcd_disk_wal_fsync_duration_seconds_count: 110,
          etcd_disk_wal_fsync_duration_seconds_sum: 2.1,
        }),
        node(3),
      ],
    },
  ],
  ["disk-full", { nodes: [node(1, { holdfast_disk_short: 1 }), node(2), node(3)] }],
  [
    "disk-nearly-full",
    { nodes: [node(1, { holdfast_disk_free_bytes: GIB / 2 }), node(2), node(3)] },
  ],
  [
    "alarm-nospace",
    all({
      problems: [{ code: "alarm-nospace", memberId: "2" }],
      putsRejection: { code: "quota-exhausted", members: ["n2"] },
    }),
  ],
  ["alarm-corrupt", first({ problems: [{ code: "alarm-corrupt", memberId: "2" }] })],
  ["quota", { nodes: [node(1, { etcd_mvcc_db_total_size_in_bytes: 7 * GIB }), node(2), node(3)] }],
  ["clock", { nodes: [node(1), node(2), node(3, {}, { clockOffsetMs: -4_000 })] }],
  [
    "versions",
    {
      nodes: [
        node(1, {}, build("0.1.0")),
        node(2, {}, build("0.1.0")),
        node(3, {}, build("0.2.0")),
      ],
    },
  ],
  ["certificate", expiry(3.5)],
  ["certificate", expiry(-1)],
  ["certificate", warned({ code: "certificate-unusable", port: "peer", reason: "<reason>" })],
  ["restart", first({ warnings: [INVALID_FILES], restartProblems: [INVALID_FILES] })],
  ["shared-ca", warned({ code: "shared-ca" })],
  ["dns", warned({ code: "dns-no-record", host: "n4.example" })],
  ["dns", warned({ code: "dns-timeout", host: "n4.example" })],
  ["write-throttle", first({ problems: [{ code: "write-throttle", members: ["n3"] }] })],
  ["node-problem", first({ problems: [{ code: "uncoded", text: "<problem>" }] })],
  ["node-problem", warned({ code: "uncoded", text: "<warning>" })],
  [
    "history-shortened",
    all({ forcedCompactions: [{ code: "compacted-for-quota", keyspace: "shop", revision: 7 }] }),
  ],
  [
    "history-shortened",
    all({ forcedCompactions: [{ code: "compacted-for-disk", keyspace: "shop", revision: 7 }] }),
  ],
  ["limit-leases", all({ limits: [{ keyspace: "shop", limit: "leases", share: 0.9 }] })],
  ["no-member", { down: [down(4)] }],
  [
    "node-down",
    {
      nodes: [node(1), node(2)],
      down: [down(3, "timeout")],
      members: [member(1), member(2), gone(3)],
    },
  ],
  ["open-files", { nodes: [node(1, { process_max_fds: 1024 }), node(2), node(3)] }],
  [
    "peer-unreachable",
    {
      nodes: [node(1, { 'etcd_network_active_peers{Local="1",Remote="2"}': 0 }), node(2), node(3)],
    },
  ],
  ["behind", { others: { view: { ...observation().view, behind: new Set([2]) } } }],
  [
    "layout",
    { members: [member(1, { zone: "a" }), member(2, { zone: "a" }), member(3, { zone: "a" })] },
  ],
  ["healing-paused", all({ isHealingPaused: true })],
  [
    "no-authentication",
    { members: [member(1, { clientAddress: "10.0.0.1:2379" }), member(2), member(3)] },
  ],
  ["stall", { others: { events: [event("stall", 3)] } }],
  ["crash", { others: { events: [event("crash", 3)] } }],
  ["elections", { others: { events: [5, 4, 3, 2, 1].map((ago) => event("leader", ago)) } }],
  ["overloaded", first({ degradationLevel: 2 })],
  ["faults-enabled", { nodes: [node(1, {}, { allowsFaults: true }), node(2), node(3)] }],
  ["backup", { nodes: [node(1, { holdfast_backup_lag_seconds: 300 }), node(2), node(3)] }],
  [
    "backup",
    { nodes: [node(1, { 'holdfast_backup_failing{keyspace="shop"}': 1 }), node(2), node(3)] },
  ],
  ["backup", { nodes: [node(1, { holdfast_backup_failing: 1 }), node(2), node(3)] }],
  [
    "backup",
    {
      nodes: [
        node(1, {
          holdfast_backup_snapshot_age_seconds: 121,
          holdfast_backup_snapshot_interval_seconds: 60,
        }),
        node(2),
        node(3),
      ],
    },
  ],
  [
    "no-backup",
    { nodes: [1, 2, 3].map((id) => node(id, { holdfast_backup_snapshot_interval_seconds: 0 })) },
  ],
  [
    "corruption-check-overdue",
    {
      nodes: [
        node(1, { 'holdfast_corruption_check_overdue{keyspace="shop"}': 1 }),
        node(2),
        node(3),
      ],
    },
  ],
  ["audit", { nodes: [node(1, { holdfast_audit_lost_lines_total: 7 }), node(2), node(3)] }],
  ["audit", { nodes: [node(1, { holdfast_audit_failing: 1 }), node(2), node(3)] }],
  [
    "overloaded",
    {
      nodes: [
        node(1, { 'holdfast_keyspace_degradation_level{keyspace="shop"}': 2 }),
        node(2),
        node(3),
      ],
    },
  ],
];

test.each(FAULTS)("%s", (code, given) => {
  expect(findingsOf(observation(given)).map((finding) => finding.code)).toEqual([code]);
});

test("the wording of each finding", () => {
  const findings = FAULTS.flatMap(([, given]) => findingsOf(observation(given)));

  expect(
    findings
      .map((one) => `${one.severity} ${one.code}: ${one.problem}\n  ${one.cause}\n  ${one.next}`)
      .join("\n"),
  ).toMatchSnapshot();
});

test("a certificate is a finding only in its last 14 days, and an error after them", () => {
  const severities = (days: number) =>
    findingsOf(observation(expiry(days))).map((one) => one.severity);

  expect([14, 13, 0].map(severities)).toEqual([[], ["warning"], ["error"]]);
});

test("an unreachable peer is reported with the addresses that the node has tried", () => {
  const nodes = [node(1), node(2, { 'etcd_network_active_peers{Local="2",Remote="1"}': 0 })];
  const events = ["n1", "n3"].map((peer) => ({
    ...event("connection", 9),
    code: "peer-not-connected",
    fields: { peer, reason: `${peer}.example:2380` },
  }));

  const findings = findingsOf(
    observation({ nodes, members: [member(1), member(2)], others: { events } }),
  );

  expect(findings.find(({ code }) => code === "peer-unreachable")?.cause).toBe("n1.example:2380");
});

test("without a quorum, the findings name the missing nodes", () => {
  const members = [member(1), gone(2), gone(3)];
  const given = observation({ nodes: [node(1)], down: [down(2), down(3)], members });
  const view = { ...given.view, known: { members, isConfirmed: false } };

  const findings = findingsOf({ ...given, view });

  expect(findings.map(({ code }) => code)).toEqual(["no-quorum", "node-down", "node-down"]);
});

test.each([
  ["default", true],
  ["shop", false],
])("a node that is behind in default, and receives a snapshot of %s", (keyspace, isExplained) => {
  const reporting = (bytes: number) => {
    const transfer = { keyspace, sender: "n1", receiver: "n2", bytes };
    const snapshotTransfers = [{ ...transfer, totalBytes: 4 * GIB, bytesPerSecond: GIB }];
    return described({ snapshotTransfers });
  };
  const nodes = [node(2, {}, reporting(GIB)), node(1, {}, reporting(2 * GIB)), node(3)];
  const { view, ...others } = observation({ nodes });

  const findings = findingsOf({ ...others, view: { ...view, behind: new Set([2]) } });

  const causes = findings.filter(({ code }) => code === "behind").map(({ cause }) => cause);
  expect(causes.map((cause) => cause.includes("4.0") && !cause.includes("2.0"))).toEqual([
    isExplained,
  ]);
});

test.each([
  ["default", "n1"],
  ["default", "n2"],
  ["shop", "n1"],
])("a snapshot of %s that does not fit is an error if only %s says so", (keyspace, witness) => {
  const transfer = { keyspace, sender: "n1", receiver: "n2", bytes: 0, totalBytes: 4 * GIB };
  const reporting = (name: string) =>
    described({
      snapshotTransfers: [{ ...transfer, missingBytes: name === witness ? GIB : undefined }],
    });
  const nodes = [node(1, {}, reporting("n1")), node(2, {}, reporting("n2")), node(3)];
  const { view, ...others } = observation({ nodes });
  const behind = new Set(keyspace === "default" ? [2] : []);

  const findings = findingsOf({ ...others, view: { ...view, behind } });

  expect(findings).toMatchObject([{ code: "snapshot-does-not-fit", severity: "error" }]);
});

function seeing(cause: string | undefined, status: Partial<NodeUp> = {}, degradationLevel = 0) {
  const degradedNodes =
    cause === undefined ? [] : [{ name: "n2", cause, detail: "the measurement", peer: "n1" }];
  const description = { ...DESCRIPTION, degradedNodes, degradationLevel };
  return { status: { ...status, description } };
}

test.each([
  ["disk", "slow-disk"],
  ["cpu", "slow-cpu"],
  ["network", "slow-network"],
  ["link", "peer-unreachable"],
  ["isolated", "peer-unreachable"],
])("the root cause %s replaces the findings about its symptoms", (cause, code) => {
  const peers = seeing(cause === "isolated" ? undefined : cause);
  const problems: Problem[] = [{ code: "no-leader" }, { code: "awaiting-leader", reason: "" }];
  const symptoms = {
    'etcd_network_active_peers{Local="2",Remote="1"}': 0,
    etcd_disk_wal_fsync_duration_seconds_count: 110,
    etcd_disk_wal_fsync_duration_seconds_sum: 5,
  };
  const nodes = [
    node(1, { 'etcd_network_active_peers{Local="1",Remote="2"}': 0 }, peers),
    node(2, symptoms, seeing(cause, { leaderId: 0, problems }, 2)),
    node(3, {}, peers),
  ];
  const seen = observation({ nodes, others: { events: [event("stall", 1)] } });

  expect(findingsOf({ ...seen, view: { ...seen.view, behind: new Set([2]) } })).toMatchObject([
    { code, problem: expect.stringContaining("n2"), cause: "the measurement" },
  ]);
});

test("peers name the cause of a node that is too starved to respond", () => {
  const nodes = [node(1, {}, seeing("cpu")), node(3, {}, seeing("cpu"))];
  const silent = down(2, "timeout");

  expect(findingsOf(observation({ nodes, down: [silent] }))).toMatchObject([{ code: "slow-cpu" }]);
});

test.each([
  [1, ["slow-cpu"]],
  [5, ["node-down", "stall"]],
])("a silent node that stalled %i minutes ago gets %j", (ago, codes) => {
  const given = {
    nodes: [node(1), node(3)],
    down: [down(2, "timeout")],
    members: [member(1), gone(2), member(3)],
    others: { events: [event("stall", ago)] },
  };

  expect(findingsOf(observation(given)).map(({ code }) => code)).toEqual(codes);
});

test("a description that timed out is not another version", () => {
  const nodes = [node(1, {}, build("0.4.0")), node(2), node(3, {}, build("0.4.0"))];

  expect(findingsOf(observation({ nodes }))).toEqual([]);
});

function withQueues(keyspace: string, ...given: readonly Partial<QueueStatus>[]): Observation {
  const queues = given.map((changes) => ({
    ...{ name: "sms", ready: 0, delayed: 0, running: 0, dead: 0, workers: 0, slots: 0 },
    ...{ isPaused: false, concurrency: undefined, oldestAgeMs: 90_000 },
    totals: { added: 0, finished: 0, failed: 0 },
    ...changes,
  }));
  return observation({ others: { queues: [{ keyspace, queues }] } });
}

test.each([
  [{ ready: 3 }, ["queue-no-worker"]],
  [{ ready: 3, isPaused: true }, ["queue-paused"]],
  [{ ready: 3, dead: 1 }, ["queue-no-worker", "queue-dead-jobs"]],
  [{ ready: 3, workers: 1 }, []],
  [{ delayed: 3, isPaused: true }, []],
])("a queue with %j gets %j", (queue, codes) => {
  expect(findingsOf(withQueues("default", queue)).map(({ code }) => code)).toEqual(codes);
});

test("the ten largest queues in trouble are named, and the others are counted", () => {
  const queues = Array.from({ length: 30 }, (_, at) => ({ name: `q${at}`, dead: at + 1 }));

  const problems = findingsOf(withQueues("shop", ...queues)).map(({ problem }) => problem);

  expect(problems).toHaveLength(11);
  expect(problems[0]).toBe("queue q29 in keyspace shop has 30 dead jobs");
  expect(problems[10]).toBe("20 more queues in keyspace shop have dead jobs");
});

test.each([
  ["shop/sms", "shop/sms"],
  ["$(reboot) now", "'$(reboot) now'"],
  ["--all", "-- '--all'"],
  ["a'; reboot; '", "NAME"],
  ["a\nb", "NAME"],
])("a suggested command has the queue %j as %s", (name, argument) => {
  const [finding] = findingsOf(withQueues("shop", { name, ready: 1, isPaused: true }));

  expect(finding?.next).toBe(`holdfast queue resume --keyspace shop ${argument}`);
});
