import type { ClusterMember, EndpointStatus, NodeUp } from "@holdfast/client";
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
  return { view, nodes, events: [], healing: [], isOpen: true, now: NOW, ...others };
}

const down = (id: number): EndpointStatus => ({
  kind: "down",
  endpoint: `127.0.0.${id}:2379`,
  reason: "connection refused",
});
const event = (kind: string, minutesAgo: number, text = "") => ({
  time: new Date(NOW - minutesAgo * 60_000).toISOString(),
  node: "n2",
  number: minutesAgo,
  severity: "info",
  kind,
  text,
});
const gone = (id: number) => member(id, { isConnected: false });
const alarm = (kind: string) => ({ status: { errors: [`memberID:2 alarm:${kind}`] } });
const build = (version: string) => ({
  status: {
    description: {
      version,
      commit: "abc",
      putsRefusedReason: "",
      degradationLevel: 0,
      bootId: "",
      warnings: [],
      restartProblems: [],
    },
  },
});

test("a healthy cluster has no findings", () => {
  expect(findingsOf(observation())).toEqual([]);
});

test("new leaders after the stops of nodes are no finding", () => {
  const minutes = [5, 4, 3, 2, 1];
  const events = [event("stop", 5), ...minutes.map((ago) => event("leader", ago))];

  expect(findingsOf(observation({ others: { events } }))).toEqual([]);
});

const FAULTS: readonly (readonly [code: string, problem: RegExp, given: Given])[] = [
  [
    "node-down",
    /^n3 is down$/,
    { nodes: [node(1), node(2)], down: [down(3)], members: [member(1), member(2), gone(3)] },
  ],
  ["client-address", /^n3 is running/, { nodes: [node(1), node(2)], down: [down(3)] }],
  [
    "slow-disk",
    /^n2 has a slow disk$/,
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
  [
    "disk-full",
    /^n1 has a full disk$/,
    { nodes: [node(1, { holdfast_disk_short: 1 }), node(2), node(3)] },
  ],
  [
    "disk-nearly-full",
    /^n1 has a nearly full disk$/,
    { nodes: [node(1, { holdfast_disk_free_bytes: GIB / 2 }), node(2), node(3)] },
  ],
  [
    "alarm-nospace",
    /alarm NOSPACE is active/,
    { nodes: [node(1, {}, alarm("NOSPACE")), node(2, {}, alarm("NOSPACE")), node(3)] },
  ],
  [
    "alarm-corrupt",
    /alarm CORRUPT is active/,
    { nodes: [node(1, {}, alarm("CORRUPT")), node(2), node(3)] },
  ],
  [
    "quota",
    /quota is nearly exhausted/,
    { nodes: [node(1, { etcd_mvcc_db_total_size_in_bytes: 7 * GIB }), node(2), node(3)] },
  ],
  [
    "clock",
    /^clock skew: n3 is 4\.0 s behind the others$/,
    { nodes: [node(1), node(2), node(3, {}, { clockOffsetMs: -4_000 })] },
  ],
  [
    "versions",
    /different versions/,
    {
      nodes: [
        node(1, {}, build("0.1.0")),
        node(2, {}, build("0.1.0")),
        node(3, {}, build("0.2.0")),
      ],
    },
  ],
  [
    "certificate",
    /^n1: peer certificate expires soon$/,
    {
      nodes: [node(1, { 'holdfast_certificate_expiry_days{port="peer"}': 3.5 }), node(2), node(3)],
    },
  ],
  [
    "open-files",
    /^n1 has a low open-file limit/,
    { nodes: [node(1, { process_max_fds: 1024 }), node(2), node(3)] },
  ],
  [
    "peer-unreachable",
    /^n1 cannot connect to n2 at 127\.0\.0\.2:2380$/,
    {
      nodes: [node(1, { 'etcd_network_active_peers{Local="1",Remote="2"}': 0 }), node(2), node(3)],
    },
  ],
  [
    "behind",
    /^n2 is not catching up/,
    { others: { view: { ...observation().view, behind: new Set([2]) } } },
  ],
  [
    "layout",
    /is suboptimal/,
    { members: [member(1, { zone: "a" }), member(2, { zone: "a" }), member(3, { zone: "a" })] },
  ],
  [
    "healing-paused",
    /healing is paused/,
    { others: { healing: ["healing is paused", "3 of 3 voters are connected"] } },
  ],
  [
    "no-authentication",
    /can read and write all keys/,
    { members: [member(1, { clientAddress: "10.0.0.1:2379" }), member(2), member(3)] },
  ],
  ["stall", /^n2 stalled$/, { others: { events: [event("stall", 3)] } }],
  ["crash", /^n2 crashed or was killed$/, { others: { events: [event("crash", 3)] } }],
  [
    "elections",
    /^the leader changed 5 times/,
    { others: { events: [5, 4, 3, 2, 1].map((ago) => event("leader", ago)) } },
  ],
  [
    "overloaded",
    /^n1 is overloaded$/,
    {
      nodes: [
        node(
          1,
          {},
          { status: { description: { ...build("1").status.description, degradationLevel: 2 } } },
        ),
      ],
      members: [member(1)],
    },
  ],
  [
    "faults-enabled",
    /^clients can inject faults into n1$/,
    { nodes: [node(1, {}, { allowsFaults: true }), node(2), node(3)] },
  ],
  [
    "backup",
    /^the continuous backup is lagging$/,
    { nodes: [node(1, { holdfast_backup_lag_seconds: 300 }), node(2), node(3)] },
  ],
  [
    "backup",
    /^keyspace shop: the continuous backup is failing$/,
    { nodes: [node(1, { 'holdfast_backup_failing{keyspace="shop"}': 1 }), node(2), node(3)] },
  ],
  [
    "backup",
    /^the continuous backup is failing$/,
    { nodes: [node(1, { holdfast_backup_failing: 1 }), node(2), node(3)] },
  ],
  [
    "backup",
    /^the continuous backup has no recent snapshot$/,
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
    "audit",
    /^the audit log of n1 is incomplete$/,
    { nodes: [node(1, { holdfast_audit_lost_lines_total: 7 }), node(2), node(3)] },
  ],
  [
    "audit",
    /^n1 cannot write its audit log$/,
    { nodes: [node(1, { holdfast_audit_failing: 1 }), node(2), node(3)] },
  ],
  [
    "overloaded",
    /^keyspace shop on n1 is overloaded$/,
    {
      nodes: [
        node(1, { 'holdfast_keyspace_degradation_level{keyspace="shop"}': 2 }),
        node(2),
        node(3),
      ],
    },
  ],
];

test.each(FAULTS)("%s", (code, problem, given) => {
  const findings = findingsOf(observation(given));

  expect(findings.map((finding) => finding.code)).toEqual([code]);
  expect(findings[0]?.problem).toMatch(problem);
  for (const { cause, next } of findings) expect([cause, next]).not.toContain("");
});

test("an unreachable peer is reported with the addresses that the node has tried", () => {
  const nodes = [node(1), node(2, { 'etcd_network_active_peers{Local="2",Remote="1"}': 0 })];
  const text = "peer is not connected (peer n1): 10.0.0.9:2380: connection refused";

  const findings = findingsOf(
    observation({
      nodes,
      members: [member(1), member(2)],
      others: { events: [event("connection", 9, text)] },
    }),
  );

  expect(findings.find(({ code }) => code === "peer-unreachable")?.cause).toBe(
    "10.0.0.9:2380: connection refused",
  );
});

test("without a quorum, the findings name the missing nodes", () => {
  const members = [member(1), gone(2), gone(3)];
  const given = observation({ nodes: [node(1)], down: [down(2), down(3)], members });
  const view = { ...given.view, known: { members, isConfirmed: false } };

  const findings = findingsOf({ ...given, view });

  expect(findings.map(({ code }) => code)).toEqual(["no-quorum", "node-down", "node-down"]);
  expect(findings[0]?.cause).toMatch(
    /^1 of 3 nodes takes part; writes are blocked until 1 more node/,
  );
});

test("doctor says that a silent node may still have its process", () => {
  const silent = { ...down(3), reason: "no response in time" };
  const members = [member(1), member(2), gone(3)];

  expect(
    findingsOf(observation({ nodes: [node(1), node(2)], down: [silent], members })),
  ).toMatchObject([
    { code: "node-down", next: expect.stringMatching(/^its process may be paused/) },
  ]);
});

test("doctor does not advise to start a node that is no member", () => {
  const findings = findingsOf(observation({ down: [down(4)] }));

  expect(findings).toMatchObject([{ code: "no-member", next: expect.stringMatching(/^remove/) }]);
});

test("a limit that all nodes report is one finding, with its remedy", () => {
  const description = {
    ...{ version: "0.3.0", commit: "", putsRefusedReason: "", degradationLevel: 0, bootId: "" },
    ...{ warnings: [], restartProblems: [] },
    limits: [{ keyspace: "shop", limit: "leases", share: 0.9 }],
  };
  const nodes = [1, 2, 3].map((id) => node(id, {}, { status: { description } }));

  expect(findingsOf(observation({ nodes }))).toMatchObject([
    { code: "limit-leases", severity: "warning", next: expect.stringContaining("revoke leases") },
  ]);
});

test("doctor shows the quota warning of a node that has neither metrics nor limits", () => {
  const cause = "the state takes 85% of its quota of 1000 bytes";
  const former = node(3, {}, { status: { errors: [cause] }, before: new Map(), after: new Map() });

  expect(findingsOf(observation({ nodes: [node(1), node(2), former] }))).toContainEqual(
    expect.objectContaining({ cause }),
  );
});

test.each([
  [
    "default",
    "n2 is receiving a snapshot from n1",
    /received 1.0 GiB of 4.0 GiB, 1.0 GiB\/s, 3 s left$/,
  ],
  ["shop", "n2 is not catching up with the other nodes", /did not apply/],
])(
  "a node that is behind in default, and receives a snapshot of %s",
  (keyspace, problem, cause) => {
    const reporting = (bytes: number) => {
      const transfer = { keyspace, sender: "n1", receiver: "n2", bytes };
      const snapshotTransfers = [{ ...transfer, totalBytes: 4 * GIB, bytesPerSecond: GIB }];
      return {
        status: { description: { ...build("0.5.0").status.description, snapshotTransfers } },
      };
    };
    const nodes = [node(2, {}, reporting(GIB)), node(1, {}, reporting(2 * GIB)), node(3)];
    const { view, ...others } = observation({ nodes });

    const findings = findingsOf({ ...others, view: { ...view, behind: new Set([2]) } });

    expect(findings.filter(({ code }) => code === "behind")).toMatchObject([
      { problem, cause: expect.stringMatching(cause) },
    ]);
  },
);

function seeing(cause: string | undefined, status: Partial<NodeUp> = {}, degradationLevel = 0) {
  const degradedNodes =
    cause === undefined ? [] : [{ name: "n2", cause, detail: "the measurement", peer: "n1" }];
  const description = { ...build("0.4.0").status.description, degradedNodes, degradationLevel };
  return { status: { ...status, description } };
}

test.each([
  ["disk", "slow-disk", "slow disk"],
  ["cpu", "slow-cpu", "CPU-starved or paused"],
  ["network", "slow-network", "slow or lossy network"],
  ["link", "peer-unreachable", "faulty link to n1"],
  ["isolated", "peer-unreachable", "isolated from its peers"],
])("the root cause %s replaces the findings about its symptoms", (cause, code, text) => {
  const peers = seeing(cause === "isolated" ? undefined : cause);
  const errors = ["etcdserver: no leader", "no leader: an election is in progress"];
  const symptoms = {
    'etcd_network_active_peers{Local="2",Remote="1"}': 0,
    etcd_disk_wal_fsync_duration_seconds_count: 110,
    etcd_disk_wal_fsync_duration_seconds_sum: 5,
  };
  const nodes = [
    node(1, { 'etcd_network_active_peers{Local="1",Remote="2"}': 0 }, peers),
    node(2, symptoms, seeing(cause, { leaderId: 0, errors }, 2)),
    node(3, {}, peers),
  ];
  const seen = observation({ nodes, others: { events: [event("stall", 1)] } });

  expect(findingsOf({ ...seen, view: { ...seen.view, behind: new Set([2]) } })).toMatchObject([
    { code, problem: `n2 is degraded: ${text}`, cause: "the measurement" },
  ]);
});

test("peers name the cause of a node that is too starved to respond", () => {
  const nodes = [node(1, {}, seeing("cpu")), node(3, {}, seeing("cpu"))];
  const silent = { ...down(2), reason: "no response in time" };

  expect(findingsOf(observation({ nodes, down: [silent] }))).toMatchObject([{ code: "slow-cpu" }]);
});

test.each([
  [1, ["slow-cpu"]],
  [5, ["node-down", "stall"]],
])("a silent node that stalled %i minutes ago gets %j", (ago, codes) => {
  const given = {
    nodes: [node(1), node(3)],
    down: [{ ...down(2), reason: "no response in time" }],
    members: [member(1), gone(2), member(3)],
    others: { events: [event("stall", ago)] },
  };

  expect(findingsOf(observation(given)).map(({ code }) => code)).toEqual(codes);
});

test("a description that timed out is not another version", () => {
  const nodes = [node(1, {}, build("0.4.0")), node(2), node(3, {}, build("0.4.0"))];

  expect(findingsOf(observation({ nodes }))).toEqual([]);
});
