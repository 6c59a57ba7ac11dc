import { clusterSafety, lastCopies } from "@holdfast/base";
import type { KeyspaceState } from "@holdfast/keyspaces";
import type { ReplicaStatus } from "@holdfast/replica";
import { limitsInUse, type Node, type OpenReplica } from "@holdfast/replica-host";
import { Counter, Gauge, Registry } from "@prometheus-io/client";

type Series<Source> = readonly [name: string, help: string, read: (source: Source) => number];

const OF_THE_GROUP: readonly Series<KeyspaceState>[] = [
  ["has_leader", "Whether this node has a leader.", ({ leader }) => Number(leader !== undefined)],
  ["missing_replicas", "Number of missing voters in the keyspace.", missingReplicas],
  [
    "last_copy",
    "Whether only one running node has a copy of the data.",
    (state) => lastCopies(clusterSafety([state])).length,
  ],
];
const OF_THE_REPLICA: readonly Series<ReplicaStatus>[] = [
  ["is_leader", "Whether this replica is the leader.", ({ role }) => Number(role === "leader")],
  ["revision", "This replica's current revision.", ({ revision }) => revision],
  ["size_bytes", "Size of the applied state on disk.", ({ stateBytes }) => stateBytes],
  ["quota_bytes", "Storage quota; negative: unlimited.", ({ quotaBytes }) => quotaBytes],
  ["alarms", "Active alarms.", ({ alarms }) => alarms.length],
];
const DEGRADATION: Series<OpenReplica> = [
  "degradation_level",
  "Degradation level of this replica; see holdfast_degradation_level.",
  ({ services }) => services.maintenance.degradationLevel(),
];
const BACKUP_TIME: Series<OpenReplica> = [
  "backup_timestamp_seconds",
  "Time at which this replica last sent a snapshot to a client; with a continuous backup, the current time.",
  ({ backup, services }) => (backup ? Date.now() : services.maintenance.savedAt) / 1000,
];
const OF_ITS_CLIENTS: readonly Series<OpenReplica>[] = [
  ["reads_total", "Reads.", ({ services }) => services.meter.reads.count],
  [
    "writes_total",
    "Total number of writes and transactions.",
    ({ services }) => services.meter.writes.count,
  ],
  [
    "failed_operations_total",
    "Total number of failed reads and writes.",
    ({ services: { meter } }) => meter.reads.failed + meter.writes.failed,
  ],
  [
    "operation_seconds_total",
    "Read and write latency.",
    ({ services: { meter } }) => meter.reads.seconds + meter.writes.seconds,
  ],
];

/**
 * Returns the series of the named keyspaces as text; none without keyspaces. They are built anew
 * for each scrape, so a replica that has left leaves no series. There are no histograms, because
 * their buckets would multiply with the keyspaces.
 */
export async function keyspaceMetrics({ keyspaces, router, replicas }: Node): Promise<string> {
  const all = keyspaces.list();
  if (all.length === 0) return "";
  const registry = new Registry();
  const add = <Source extends { readonly name: string }>(
    series: readonly Series<Source>[],
    sources: readonly Source[],
  ): void => {
    for (const [name, help, read] of series) {
      const options = {
        name: `holdfast_keyspace_${name}`,
        help,
        labelNames: ["keyspace"],
        registers: [registry],
      };
      const metric = name.endsWith("_total") ? new Counter(options) : new Gauge(options);
      for (const source of sources) metric.inc({ keyspace: source.name }, read(source));
    }
  };
  const local = all.flatMap(({ name }) => router.local(name, "member") ?? []);
  const statuses = local.map(({ name, replica }) => ({ ...replica.status(), name }));
  add(OF_THE_GROUP, all);
  add(OF_THE_REPLICA, statuses);
  add(OF_ITS_CLIENTS, local);
  add([DEGRADATION], local);
  add([BACKUP_TIME], [replicas.default, ...local]);
  return registry.metrics();
}

/** Returns the use of the limits by all replicas on a node as text, also by that of `default`. */
export function limitMetrics({ replicas }: Node): Promise<string> {
  const registry = new Registry();
  const gauge = new Gauge({
    name: "holdfast_limit_used_ratio",
    help: "Utilization of a limit. At 1 and above, requests are rejected.",
    labelNames: ["keyspace", "limit"],
    registers: [registry],
  });
  for (const { share, ...labels } of replicas.all.flatMap(({ services }) => limitsInUse(services)))
    gauge.set(labels, share);
  return registry.metrics();
}

function missingReplicas({ replicas, members }: KeyspaceState): number {
  const voters = members.filter(({ role }) => role === "leader" || role === "follower");
  return Math.max(0, replicas - voters.length);
}
