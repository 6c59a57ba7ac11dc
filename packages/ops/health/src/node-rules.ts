import { byteCount, type Problem, problemText, withCode } from "@holdfast/base";
import type { ClusterView } from "./cluster-verdict.ts";
import { isDegraded, unexplainedProblems } from "./degraded-nodes.ts";
import type { Finding, NodeObservation } from "./observation.ts";

/** A durable write to the log should take less than this, in seconds. */
const SLOW_WRITE_SECONDS = 0.1;
/** A disk is nearly full if less than this is free beyond the reserve, in bytes. */
const LOW_BYTES = 1024 ** 3;
const CERTIFICATE_DAYS_MIN = 14;
/** A continuous backup is about a second behind, as long as it works. */
const BACKUP_SECONDS_MAX = 60;

/** Returns the findings about one node by itself. */
export function nodeFindings(node: NodeObservation, view: ClusterView): readonly Finding[] {
  // Whatever degrades a node also delays its fsyncs and fills its queues.
  const symptoms = isDegraded(view.nodes, node.name) ? [disk, overload] : [];
  const status = {
    ...node.status,
    problems: unexplainedProblems(node.status, node.name, view.nodes),
  };
  return RULES.filter((rule) => !symptoms.includes(rule)).flatMap((rule) =>
    rule({ ...node, status }),
  );
}

/** Compares the writes to the log during the observation. */
function disk({ name, before, after }: NodeObservation): readonly Finding[] {
  const grown = (part: "count" | "sum"): number => {
    const series = `etcd_disk_wal_fsync_duration_seconds_${part}`;
    return (after.get(series) ?? 0) - (before.get(series) ?? 0);
  };
  const seconds = grown("sum") / grown("count");
  if (!(seconds >= SLOW_WRITE_SECONDS)) return [];
  return [
    {
      code: "slow-disk",
      severity: "warning",
      problem: `${name} has a slow disk`,
      cause: `fsync latency is ${Math.round(seconds * 1000)} ms; up to 10 ms is normal`,
      next: "check for other processes using the disk (iostat -x 1), or use a faster disk",
    },
  ];
}

function space({ name, status, after }: NodeObservation): readonly Finding[] {
  const free = after.get("holdfast_disk_free_bytes") ?? Number.NaN;
  const reserve = after.get("holdfast_disk_reserve_bytes") ?? 0;
  const [reported] = withCode(status.problems, "disk-full");
  const isFull = reported !== undefined || after.get("holdfast_disk_short") === 1;
  if (!isFull && !(free < reserve + LOW_BYTES)) return [];
  const next =
    "add or free disk space on that machine, outside the data directory: docs/guides/troubleshoot.md#alarms";
  const cause =
    reported !== undefined && Number.isNaN(free)
      ? reported.reason
      : `${byteCount(free)} are free; below ${byteCount(reserve)} the node cannot accept puts`;
  return [
    isFull
      ? {
          code: "disk-full",
          severity: "error",
          problem: `${name} has a full disk`,
          cause,
          next,
        }
      : {
          code: "disk-nearly-full",
          severity: "warning",
          problem: `${name} has a nearly full disk`,
          cause,
          next,
        },
  ];
}

const NEW_CERTIFICATES =
  "replace the files; no restart is needed: docs/guides/security.md#rotate-certificates";

/** Returns the finding for a problem or a warning; `undefined` if another rule covers it. */
function findingOf(name: string, reported: Problem): Omit<Finding, "cause"> | undefined {
  switch (reported.code) {
    case "no-leader":
    case "alarm-nospace":
    case "alarm-corrupt":
    case "quota":
    case "disk-full":
    case "certificate-files-invalid":
      return undefined;
    case "certificate-expiry": {
      if (reported.daysLeft >= CERTIFICATE_DAYS_MIN) return undefined;
      const isOver = reported.daysLeft <= 0;
      return {
        code: "certificate",
        severity: isOver ? "error" : "warning",
        problem: `${name}: ${reported.port} certificate ${isOver ? "has expired" : "expires soon"}`,
        next: NEW_CERTIFICATES,
      };
    }
    case "certificate-unusable":
      return {
        code: "certificate",
        severity: "warning",
        problem: `${name} has an unusable certificate`,
        next: NEW_CERTIFICATES,
      };
    case "shared-ca":
      return {
        code: "shared-ca",
        severity: "warning",
        problem: `a client of ${name} can impersonate a member`,
        next: "use a separate peer CA, or list the allowed peer names: docs/guides/security.md#peers",
      };
    case "dns-no-record":
    case "dns-timeout":
      return {
        code: "dns",
        severity: "warning",
        problem: `${name} cannot resolve a host name`,
        next: "check the DNS record, and the name servers in /etc/resolv.conf on that machine",
      };
    case "write-throttle":
      return {
        code: "write-throttle",
        severity: "warning",
        problem: `${name} is throttling writes for a member that the cluster needs for fault tolerance`,
        next: "wait, or raise limits.snapshotBytesPerSecond if it is set",
      };
    default:
      return {
        code: "node-problem",
        severity: "error",
        problem: `${name} reports a problem`,
        next: "check holdfast status and the node log",
      };
  }
}

function problems({ name, status }: NodeObservation): readonly Finding[] {
  const findings = (all: readonly Problem[]): readonly Finding[] =>
    all.flatMap((one) => {
      const finding = findingOf(name, one);
      return finding === undefined ? [] : { ...finding, cause: problemText(one) };
    });
  const warnings = findings(status.description?.warnings ?? []).map(
    (one): Finding => (one.code === "node-problem" ? { ...one, severity: "warning" } : one),
  );
  return [...findings(status.problems), ...warnings];
}

function restart({ name, status }: NodeObservation): readonly Finding[] {
  return (status.description?.restartProblems ?? []).map((problem) => ({
    code: "restart",
    severity: "error",
    problem: `${name} would fail after a restart`,
    cause: problemText(problem),
    next: "fix the files; run holdfast serve --check on its machine to validate them",
  }));
}

function overload({ name, status, after }: NodeObservation): readonly Finding[] {
  const ofKeyspaces = [...after].flatMap(([series, level]) => {
    const keyspace = /^holdfast_keyspace_degradation_level\{keyspace="(.+)"\}$/.exec(series)?.[1];
    // With --keyspace, the description is already that of the keyspace.
    if (keyspace === undefined || status.description?.keyspace !== undefined) return [];
    return overloadOf(`keyspace ${keyspace} on ${name}`, level);
  });
  return [...overloadOf(name, status.description?.degradationLevel ?? 0), ...ofKeyspaces];
}

function overloadOf(name: string, level: number): readonly Finding[] {
  if (level !== 1 && level !== 2) return [];
  return [
    {
      code: "overloaded",
      severity: "warning",
      problem: `${name} is overloaded`,
      cause: `it is rejecting ${level === 1 ? "background-priority requests" : "requests"}`,
      next: "docs/guides/troubleshoot.md#overload",
    },
  ];
}

function audit({ name, after }: NodeObservation): readonly Finding[] {
  if (after.get("holdfast_audit_failing") === 1) {
    return [
      {
        code: "audit",
        severity: "error",
        problem: `${name} cannot write its audit log`,
        cause:
          "the last write failed; entries are buffered in memory, and dropped when the buffer is full",
        next: "see that node's log for the cause: docs/guides/security.md#audit-log",
      },
    ];
  }
  const lost = after.get("holdfast_audit_lost_lines_total") ?? 0;
  if (lost === 0) return [];
  return [
    {
      code: "audit",
      severity: "warning",
      problem: `the audit log of ${name} is incomplete`,
      cause: `${lost} lines have been dropped since the node started, because its disk is full or too slow`,
      next: "docs/guides/security.md#audit-log",
    },
  ];
}

/** If the target fails, it does so for all keyspaces. So the first finding is enough. */
function backup(node: NodeObservation): readonly Finding[] {
  const keyspaces = [...node.after.keys()].flatMap(
    (series) => /^holdfast_backup_failing\{keyspace="(.+)"\}$/.exec(series)?.[1] ?? [],
  );
  return [undefined, ...keyspaces].flatMap((keyspace) => backupOf(node, keyspace)).slice(0, 1);
}

function backupOf(
  { name, after }: NodeObservation,
  keyspace: string | undefined,
): readonly Finding[] {
  const label = keyspace === undefined ? "" : `{keyspace="${keyspace}"}`;
  const about = keyspace === undefined ? "" : `keyspace ${keyspace}: `;
  const gauge = (part: string): number =>
    Math.round(after.get(`holdfast_backup_${part}${label}`) ?? 0);
  const next =
    "run holdfast cluster events --since 1h to see why: docs/guides/backup.md#continuous-backup";
  const found = (problem: string, cause: string): readonly Finding[] => [
    { code: "backup", severity: "error", problem: about + problem, cause, next },
  ];
  const lag = gauge("lag_seconds");
  if (lag >= BACKUP_SECONDS_MAX)
    return found(
      "the continuous backup is lagging",
      `the last ${lag} s of writes cannot be restored`,
    );
  if (gauge("failing") === 1)
    return found(
      "the continuous backup is failing",
      `uploads or restore drills are failing on ${name}`,
    );
  const age = gauge("snapshot_age_seconds");
  if (age <= 2 * gauge("snapshot_interval_seconds")) return [];
  return found("the continuous backup has no recent snapshot", `the newest one is ${age} s old`);
}

const RULES = [disk, space, restart, overload, problems, audit, backup];
