import {
  buildName,
  byteCount,
  FORCED_COMPACTION_CODES,
  problemText,
  transferText,
  withCode,
} from "@holdfast/base";
import type { ClusterMember, SnapshotTransferReport } from "@holdfast/client";
import { alarmOf } from "./alarms.ts";
import { backupFindings } from "./backup-rules.ts";
import {
  type Condition,
  clusterTolerance,
  clusterVerdict,
  isOfNamedKeyspace,
  safetyOf,
} from "./cluster-verdict.ts";
import { corruptionCheckFindings } from "./corruption-check-rules.ts";
import { causeOf, degradedNodes, isDegraded } from "./degraded-nodes.ts";
import { keyspaceFindings } from "./keyspace-rules.ts";
import { limitWarnings } from "./limit-warnings.ts";
import { nodeFindings } from "./node-rules.ts";
import type { ClusterEvent, Finding, NodeObservation, Observation } from "./observation.ts";
import { queueFindings } from "./queue-rules.ts";
import { snapshotTransfers, transferTo } from "./snapshot-transfers.ts";

type Rule = (observation: Observation) => readonly Finding[];

const MINUTE_MS = 60_000;
/** The clocks of the nodes may differ by this time, in ms; as in etcd. */
const CLOCK_MS_MAX = 1_000;
/** A node needs two files for each of the 10,000 client connections that it accepts. */
const OPEN_FILES_MIN = 20_000;
/** A cluster should have fewer new leaders than this in 15 minutes. */
const LEADERS_MIN = 5;

/** Returns what an operator should act on, the errors first. */
export function findingsOf(observation: Observation): readonly Finding[] {
  const rules = isOfNamedKeyspace(observation.view.nodes) ? KEYSPACE_RULES : RULES;
  const found = [
    ...rules.flatMap((rule) => rule(observation)),
    ...observation.nodes.flatMap((node) => nodeFindings(node, observation.view)),
    ...keyspaceFindings(observation.view),
    ...queueFindings(observation),
    ...backupFindings(observation),
    ...corruptionCheckFindings(observation),
  ];
  return found.sort((a, b) => a.severity.localeCompare(b.severity));
}

const VERDICTS: Partial<Record<Condition, readonly [code: string, next: string]>> = {
  "NO QUORUM": [
    "no-quorum",
    "start the nodes that are down: docs/guides/troubleshoot.md#lost-quorum",
  ],
  "NO LEADER": ["no-leader", "rerun the command; run holdfast cluster events to see the elections"],
  "NO SPACE": [
    "disks-full",
    "delete keys, or free disk space on these nodes: docs/guides/troubleshoot.md#alarms",
  ],
  UNREACHABLE: ["unreachable", "check --endpoints, the network, and that the nodes are running"],
};

function writesRejected({ view }: Observation): readonly Finding[] {
  const { acceptsWrites, condition, sentence } = clusterVerdict(view);
  if (acceptsWrites) return [];
  const cause = sentence.slice(`${condition}: `.length);
  // The alarm has a finding of its own.
  if (condition === "NO PUTS") return [];
  const [code, next] = VERDICTS[condition] ?? ["writes-refused", "docs/guides/monitor.md"];
  return [{ code, severity: "error", problem: "the cluster is not accepting writes", cause, next }];
}

/** The replicated alarms. Each node reports all of them. */
function alarms({ nodes, view }: Observation): readonly Finding[] {
  const active = nodes
    .flatMap(({ status }) => status.problems)
    .flatMap((problem) => alarmOf(problem, view.known) ?? []);
  const distinct = new Map(active.map((one) => [`${one.alarm} ${one.member}`, one]));
  const [reason] = nodes
    .flatMap(({ status }) => status.description?.putsRejection ?? [])
    .filter(({ code }) => code !== "data-diverged")
    .map(problemText);
  return [...distinct.values()].map(({ alarm, member }) => {
    const isCorrupt = alarm === "CORRUPT";
    return {
      code: `alarm-${alarm.toLowerCase()}`,
      severity: "error",
      problem: `alarm ${alarm} is active, so the cluster is rejecting ${isCorrupt ? "writes" : "puts"}`,
      cause: isCorrupt
        ? `the data on ${member} has diverged from the other members`
        : (reason ?? `${member} is out of quota or disk space, or a client raised the alarm`),
      next: `holdfast ${isCorrupt ? "cluster hash" : "status"}, then docs/guides/troubleshoot.md#alarms`,
    };
  });
}

const RUNBOOK = "docs/guides/troubleshoot.md#a-degraded-node";
const CPU_REMEDY = "check its CPU limit, competing processes, and swap usage";
const REMEDIES: Readonly<Record<string, readonly [code: string, next: string]>> = {
  disk: ["slow-disk", "check its disk for throttling, errors and contention (iostat -x 1)"],
  cpu: ["slow-cpu", CPU_REMEDY],
  network: ["slow-network", "check its network for latency and packet loss (mtr)"],
  link: ["peer-unreachable", "check the route and the firewall between the two nodes"],
  isolated: ["peer-unreachable", "check its network, its firewall and its peer address"],
  apply: ["behind", "check its load with holdfast cluster top, and its disk reads"],
};

/** One finding for each degraded node. The other rules leave out its symptoms. */
function degraded(observation: Observation): readonly Finding[] {
  return degradedNodes(observation.view.nodes).map((node): Finding => {
    const [code, next] = REMEDIES[node.cause] ?? ["node-problem", "check its log"];
    const isLink = code === "peer-unreachable";
    // A dial error may reveal a wrong address or a rejected certificate.
    const broken = brokenLinks(observation).filter(
      ({ name, member, reason }) => isLink && reason && [name, member.name].includes(node.name),
    );
    const dial = broken.map(({ name, reason }) => `; ${name} cannot connect to ${reason}`).join("");
    return {
      code,
      severity: isLink ? "error" : "warning",
      problem: `${node.name} is degraded: ${causeOf(node)}`,
      cause: node.detail + dial,
      next: `${next}: ${RUNBOOK}`,
    };
  });
}

/** A node can be too starved to report its vitals. Its peers still have its last stall event. */
function silentAfterStall({ view, events, now }: Observation): readonly ClusterEvent[] {
  return view.nodes.flatMap((node) => {
    if (node.kind === "up" || node.code !== "timeout") return [];
    const name = view.known?.members.find((one) => one.clientAddress === node.endpoint)?.name;
    const stall = events.findLast((event) => event.kind === "stall" && event.node === name);
    return stall !== undefined && Date.parse(stall.time) > now - 2 * MINUTE_MS ? stall : [];
  });
}

function starved(observation: Observation): readonly Finding[] {
  return silentAfterStall(observation)
    .filter(({ node }) => !isDegraded(observation.view.nodes, node))
    .map(({ node, time, text }) => ({
      code: "slow-cpu",
      severity: "error",
      problem: `${node} is not responding: CPU-starved or paused`,
      cause: `${time}: ${text}`,
      next: `${CPU_REMEDY}: ${RUNBOOK}`,
    }));
}

/** Whether another finding has the root cause for which a node is slow or silent. */
function isExplained(observation: Observation, name: string): boolean {
  return (
    isDegraded(observation.view.nodes, name) ||
    silentAfterStall(observation).some(({ node }) => node === name)
  );
}

function nodesDown(observation: Observation): readonly Finding[] {
  const { view } = observation;
  const { nodes, known } = view;
  const down = nodes.filter((node) => node.kind === "down");
  return down.flatMap((node): readonly Finding[] => {
    const member = known?.members.find(({ clientAddress }) => clientAddress === node.endpoint);
    const shown = member?.name || node.endpoint;
    const cause = node.reason.split("\n")[0] ?? "";
    if (isExplained(observation, shown) && node.code !== "refused") return [];
    if (member === undefined && known?.isConfirmed === true) {
      const problem = `${shown} is not responding, and no member has this address`;
      const next = "remove it from --endpoints or HOLDFAST_ENDPOINTS; do not start a former member";
      return [{ code: "no-member", severity: "warning", problem, cause, next }];
    }
    if (member?.isConnected === true) {
      const problem = `${shown} is running, but this command cannot reach it`;
      const next = `if you use a tunnel, pass one per node in --endpoints; otherwise check the network; if its address is wrong, run holdfast member update ${shown} --client HOST:PORT`;
      return [{ code: "client-address", severity: "warning", problem, cause, next }];
    }
    const { diskNeededBy } = safetyOf(view).of(shown);
    // The system refuses a connection to a process that has ended.
    const ifSilent =
      node.code === "timeout"
        ? "its process may be paused or hung, or the network is dropping its packets; if it has exited, "
        : "";
    const start =
      diskNeededBy.length === 0
        ? "start the node; if its machine is lost: docs/guides/maintain.md#replace-a-node"
        : `start the node with its directory, which may hold the only copy of writes to ${diskNeededBy.join(", ")}; if it is lost: docs/guides/troubleshoot.md#lost-quorum`;
    const next = ifSilent + start;
    return [{ code: "node-down", severity: "error", problem: `${shown} is down`, cause, next }];
  });
}

function behind({ view, nodes }: Observation): readonly Finding[] {
  return nodes
    .filter(
      ({ name, status }) => view.behind?.has(status.memberId) && !isDegraded(view.nodes, name),
    )
    .flatMap(({ name }): Finding | [] => {
      const transfer = transferTo(name, view.nodes);
      // `snapshotsTooLarge` reports it.
      if (transfer?.missingBytes !== undefined) return [];
      if (transfer !== undefined) return transferFinding(transfer);
      return {
        code: "behind",
        severity: "warning",
        problem: `${name} is not catching up with the other nodes`,
        cause:
          "it did not apply within one second the entries that another node had already applied",
        next: "run holdfast status to see its lag, and check its disk, CPU and network",
      };
    });
}

/** Covers all keyspaces, and receivers that do not respond, because the senders report it too. */
function snapshotsTooLarge({ view }: Observation): readonly Finding[] {
  return snapshotTransfers(view.nodes)
    .filter(({ missingBytes }) => missingBytes !== undefined)
    .map(({ receiver, keyspace, ...progress }) => ({
      code: "snapshot-does-not-fit",
      severity: "error",
      problem: `the snapshot of keyspace ${keyspace} does not fit on the disk of ${receiver}`,
      cause: `${transferText(progress)}, including the working room`,
      next: `add or free disk space on ${receiver}, or delete keys and run holdfast cluster compact: docs/guides/maintain.md#a-snapshot-does-not-fit`,
    }));
}

/** Explains why the receiver of a snapshot is behind. */
export function transferFinding(transfer: SnapshotTransferReport): Finding {
  return {
    code: "behind",
    severity: "warning",
    problem: `${transfer.receiver} is receiving a snapshot from ${transfer.sender}`,
    cause: `it is new or too far behind for the log, and has received ${transferText(transfer)}`,
    next: "wait; if the transfer is slow, check limits.snapshotBytesPerSecond and the network",
  };
}

function links(observation: Observation): readonly Finding[] {
  const { nodes } = observation.view;
  return brokenLinks(observation)
    .filter(({ name, member }) => !isDegraded(nodes, name) && !isDegraded(nodes, member.name))
    .map(({ name, member, reason }) => ({
      code: "peer-unreachable",
      severity: "error",
      problem: `${name} cannot connect to ${member.name} at ${member.peerAddress}`,
      cause: reason ?? "the network between them is dropping packets, or the address is wrong",
      next: `check the firewall; if the address is wrong, run holdfast member update ${member.name} --peer HOST:PORT`,
    }));
}

/** Pairs of responding nodes without a connection. */
function brokenLinks({ nodes, view, events }: Observation) {
  const members = view.known?.members ?? [];
  return nodes.flatMap(({ name, after }) =>
    members
      .filter((member) => nodes.some(({ status }) => status.memberId === member.id))
      .filter((member) => isDisconnected(after, member))
      .map((member) => {
        const dial = events.findLast(
          ({ node, code, fields }) =>
            node === name && code === "peer-not-connected" && fields?.["peer"] === member.name,
        );
        return { name, member, reason: dial?.fields?.["reason"]?.toString() };
      }),
  );
}

function isDisconnected(metrics: NodeObservation["after"], { id }: ClusterMember): boolean {
  const remote = `Remote="${id.toString(16)}"`;
  return [...metrics].some(
    ([name, value]) =>
      name.startsWith("etcd_network_active_peers{") && name.includes(remote) && value === 0,
  );
}

function clocks({ nodes }: Observation): readonly Finding[] {
  const offsets = nodes.flatMap(({ name, clockOffsetMs }) =>
    clockOffsetMs === undefined ? [] : [{ name, ms: clockOffsetMs }],
  );
  const sorted = offsets.toSorted((a, b) => a.ms - b.ms);
  const median = sorted[Math.floor(sorted.length / 2)]?.ms ?? 0;
  // Without metrics, the rule uses the offset from the majority that the node reports.
  const reported = nodes
    .filter(({ clockOffsetMs }) => clockOffsetMs === undefined)
    .map(({ name, status }) => ({
      name,
      ms: median + (status.description?.clockOffsetSeconds ?? 0) * 1000,
    }));
  return [...offsets, ...reported]
    .filter(({ ms }) => Math.abs(ms - median) > CLOCK_MS_MAX)
    .map(({ name, ms }) => {
      const seconds = (Math.abs(ms - median) / 1000).toFixed(1);
      return {
        code: "clock",
        severity: "warning",
        problem: `clock skew: ${name} is ${seconds} s ${ms > median ? "ahead of" : "behind"} the others`,
        cause:
          "its clock is not synchronized; certificates and tokens may appear invalid, and log timestamps are misleading",
        next: "synchronize it, for example with chrony; run timedatectl to check its status",
      };
    });
}

function versions({ nodes }: Observation): readonly Finding[] {
  // Among Holdfast nodes, a missing description is a request that timed out, not an etcd server.
  const described = nodes.filter(({ status }) => status.description !== undefined);
  const builds = (described.length > 0 ? described : nodes).map(({ name, status }) => {
    const { description } = status;
    return {
      name,
      build: description === undefined ? `etcd ${status.version}` : buildName(description),
    };
  });
  if (new Set(builds.map(({ build }) => build)).size < 2) return [];
  return [
    {
      code: "versions",
      severity: "warning",
      problem: "the nodes are running different versions",
      cause: builds.map(({ name, build }) => `${name}: ${build}`).join(", "),
      next: "finish the upgrade: docs/guides/maintain.md#upgrade",
    },
  ];
}

function layout({ view }: Observation): readonly Finding[] {
  return clusterTolerance(view).warnings.map((warning) => ({
    code: "layout",
    severity: "warning",
    problem: "fault tolerance is suboptimal",
    cause: warning,
    next: "run holdfast cluster tolerance to see what can fail; docs/guides/maintain.md#add-a-machine",
  }));
}

function healingPaused({ nodes }: Observation): readonly Finding[] {
  // A node without a leader may have missed the end of the pause.
  if (!nodes.some(({ status }) => status.leaderId !== 0 && status.description?.isHealingPaused))
    return [];
  return [
    {
      code: "healing-paused",
      severity: "warning",
      problem: "healing is paused",
      cause: "an operator paused it, so standbys will not replace failed voters",
      next: "holdfast cluster heal resume",
    },
  ];
}

function noAuthentication({ isOpen, view }: Observation): readonly Finding[] {
  const isLocal = (address: string): boolean =>
    address === "" || /^(127\.|localhost:|\[::1\])/.test(address);
  const open = (view.known?.members ?? []).filter(({ clientAddress }) => !isLocal(clientAddress));
  if (!isOpen || open.length === 0) return [];
  return [
    {
      code: "no-authentication",
      severity: "warning",
      problem: "anyone who can connect can read and write all keys",
      cause: `authentication is disabled, and clients can connect at ${open.map(({ clientAddress }) => clientAddress).join(", ")}`,
      next: "docs/guides/security.md#checklist-for-production",
    },
  ];
}

/** Problems of the recent past that the nodes no longer show. */
function incidents(observation: Observation): readonly Finding[] {
  const { events, now } = observation;
  const since = (minutes: number, kind: string) =>
    events.filter(
      (event) => event.kind === kind && Date.parse(event.time) > now - minutes * MINUTE_MS,
    );
  const leaders = since(15, "leader");
  // After the stop of a leader, a new one is expected.
  const elections: readonly Finding[] =
    leaders.length - since(15, "stop").length < LEADERS_MIN
      ? []
      : [
          {
            code: "elections",
            severity: "warning",
            problem: `the leader changed ${leaders.length} times in 15 minutes`,
            cause: since(15, "election").at(-1)?.text ?? "operators transferred leadership",
            next: "run holdfast cluster events --since 15m to see the cause of each election",
          },
        ];
  const stalls = since(10, "stall").filter(({ node }) => !isExplained(observation, node));
  // The last one of each node.
  const last = new Map(
    [...stalls, ...since(10, "crash")].map((event) => [`${event.kind} ${event.node}`, event]),
  );
  const single = [...last.values()].map(
    ({ kind, node, text, time }): Finding => ({
      code: kind,
      severity: "warning",
      problem: kind === "stall" ? `${node} stalled` : `${node} crashed or was killed`,
      cause: `${time}: ${text}`,
      next:
        kind === "stall"
          ? "check for competing processes and swapping on the machine; run holdfast cluster events to see the impact"
          : "check its log for the cause, and the system log for the OOM killer",
    }),
  );
  return [...elections, ...single];
}

/** The leader closes a gap in seconds, but what the backup has lost stays lost. */
function backupErrors({ events }: Observation): readonly Finding[] {
  const last = events.findLast(({ kind, severity }) => kind === "backup" && severity === "error");
  if (last === undefined) return [];
  return [
    {
      code: "backup-error",
      severity: "warning",
      problem: `${last.node} reported a continuous backup error`,
      cause: `${last.time}: ${last.text}`,
      next: "run holdfast backup status TARGET to see what can be restored: docs/guides/backup.md#continuous-backup",
    },
  ];
}

/** The scrub repairs the store, but whatever deleted the file may do so again. */
function deletedFiles({ events }: Observation): readonly Finding[] {
  const reports = events.filter(({ kind }) => kind === "scrub");
  const lastByNode = new Map(reports.map((event) => [event.node, event]));
  return [...lastByNode.values()].map(({ node, time, text }) => ({
    code: "file-deleted",
    severity: "warning",
    problem: `another process deleted a value file on ${node}`,
    cause: `${time}: ${text}`,
    next: "exclude the data directory from cleanup jobs: docs/guides/troubleshoot.md#corrupted-data",
  }));
}

function quota({ nodes }: Observation): readonly Finding[] {
  const shares = nodes.flatMap(({ name, after }) => {
    const max = after.get("etcd_server_quota_backend_bytes") ?? -1;
    const used = after.get("etcd_mvcc_db_total_size_in_bytes") ?? 0;
    return max > 0 && used >= 0.8 * max
      ? [`${name} is using ${byteCount(used)} of ${byteCount(max)}`]
      : [];
  });
  if (shares.length === 0) return [];
  return [
    {
      code: "quota",
      fullKeyspace: "default",
      severity: "warning",
      problem: "the quota is nearly exhausted",
      cause: shares.join(", "),
      next: "run holdfast cluster compact, delete keys, or raise limits.quotaBytes: docs/guides/troubleshoot.md#alarms",
    },
  ];
}

/** The members of a keyspace report the same compaction, unless one is behind. */
function forcedCompactions({ nodes }: Observation): readonly Finding[] {
  const all = nodes
    .flatMap(({ status }) =>
      withCode(status.description?.forcedCompactions, ...FORCED_COMPACTION_CODES),
    )
    .sort((a, b) => a.revision - b.revision);
  return [...new Map(all.map((one) => [one.keyspace, one])).values()].map((compaction) => ({
    code: "history-shortened",
    fullKeyspace: compaction.keyspace,
    severity: "warning",
    problem: `keyspace ${compaction.keyspace} has less history than configured`,
    cause: problemText(compaction),
    next: "free up space, or lower compaction.retention; the next compaction, such as holdfast cluster compact, clears this finding: docs/guides/troubleshoot.md#alarms",
  }));
}

/**
 * With metrics, other rules cover the quota and the disk. Each node reports the replicated limits.
 */
function limits({ nodes }: Observation): readonly Finding[] {
  const all = nodes.flatMap(({ name, status, after }) =>
    limitWarnings(status)
      .filter(({ limit }) => after.size === 0 || (limit !== "quota" && limit !== "disk"))
      .map((one) =>
        one.limit === "disk"
          ? ([`disk of ${name}`, { ...one, text: `${name}: ${one.text}` }] as const)
          : ([`${one.limit} in ${one.keyspace}`, one] as const),
      ),
  );
  const distinct = new Map(all);
  return [...distinct.values()].map(({ limit, keyspace, text, rejection, next }) => ({
    code: `limit-${limit}`,
    ...(limit === "quota" && { fullKeyspace: keyspace }),
    severity: rejection === undefined ? "warning" : "error",
    problem: rejection ?? "approaching a limit",
    cause: text,
    next,
  }));
}

function openFiles({ nodes }: Observation): readonly Finding[] {
  const limits = nodes.map(({ name, after }) => ({
    name,
    max: after.get("process_max_fds") ?? OPEN_FILES_MIN,
  }));
  const low = limits.filter(({ max }) => max < OPEN_FILES_MIN);
  if (low.length === 0) return [];
  return [
    {
      code: "open-files",
      severity: "warning",
      problem: `${namesOf(low)} has a low open-file limit, and accepts fewer client connections`,
      cause: `the limit is ${Math.min(...low.map(({ max }) => max))}, and storage reserves at least half of it`,
      next: `set LimitNOFILE=${OPEN_FILES_MIN} in the unit file, or ulimit -n ${OPEN_FILES_MIN}`,
    },
  ];
}

function faults({ nodes }: Observation): readonly Finding[] {
  const open = nodes.filter(({ allowsFaults }) => allowsFaults);
  if (open.length === 0) return [];
  return [
    {
      code: "faults-enabled",
      severity: "warning",
      problem: `clients can inject faults into ${namesOf(open)}`,
      cause: "--enable-faults is only for tests: docs/guides/resilience.md#inject-faults",
      next: "restart without this option; it is set by npm start, but not by holdfast up",
    },
  ];
}

function namesOf(nodes: readonly { readonly name: string }[]): string {
  return nodes.map(({ name }) => name).join(", ");
}

/** The other rules use metrics, events and settings of `default`. */
const KEYSPACE_RULES: readonly Rule[] = [
  writesRejected,
  alarms,
  nodesDown,
  degraded,
  starved,
  behind,
  snapshotsTooLarge,
  limits,
  forcedCompactions,
  layout,
];

const RULES: readonly Rule[] = [
  writesRejected,
  alarms,
  nodesDown,
  degraded,
  starved,
  links,
  behind,
  snapshotsTooLarge,
  quota,
  limits,
  forcedCompactions,
  clocks,
  versions,
  incidents,
  backupErrors,
  deletedFiles,
  healingPaused,
  layout,
  noAuthentication,
  openFiles,
  faults,
];
