import { status } from "@grpc/grpc-js";
import { DURATION_BUCKETS, ETCD_CLUSTER_VERSION, type RequestMeter } from "@holdfast/api";
import type { BackupHealth } from "@holdfast/backup";
import { BUILD, ETCD_VERSION, hexId, type MemberId } from "@holdfast/base";
import type { CheckStatus } from "@holdfast/replica";
import type { DiskSpaceStatus } from "@holdfast/storage";
import { Counter, collectDefaultMetrics, Gauge, type Registry } from "@prometheus-io/client";
import type { NodeCertificates } from "../node-certificates.ts";
import type { MethodCalls, MethodName, RpcMetrics } from "../requests/rpc-metrics.ts";
import { CopiedSeries, type HistogramValue, histogramValues } from "./copied-series.ts";
import type { EventLoopDelay } from "./event-loop-delay.ts";
import type { MetricSources } from "./metric-sources.ts";
import { PeerMetrics } from "./peer-metrics.ts";
import { addStoreMetrics } from "./store-metrics.ts";

/** Methods whose calls the metrics count as proposals. */
const WRITES: ReadonlySet<string> = new Set(["Put", "DeleteRange", "Txn"]);
/** Codes of failed proposals. Invalid requests get other codes. */
const FAILED = [status.UNKNOWN, status.UNAVAILABLE, status.RESOURCE_EXHAUSTED, status.INTERNAL];

/**
 * The metrics of a node (docs/reference/metrics.md). Metrics with the same meaning have etcd's
 * names, so that dashboards and alert rules for etcd work.
 */
export class NodeMetrics {
  readonly #registry: Registry;
  readonly #series: CopiedSeries;
  readonly #leaderChanges: Counter;
  readonly #healthChecks: { readonly good: Counter; readonly bad: Counter };
  readonly peers: PeerMetrics;
  readonly #keyspaceSeries: () => Promise<string>;
  #leader: MemberId | undefined;

  constructor(sources: MetricSources) {
    const { replicaMetrics } = sources;
    this.#registry = replicaMetrics.registry;
    this.#series = new CopiedSeries(this.#registry);
    this.#keyspaceSeries = sources.keyspaceSeries;
    this.#defaultMetrics(sources.scrapedDelay);
    this.#leaderChanges = this.#count(
      "etcd_server_leader_changes_seen_total",
      "Number of leader changes seen by this member.",
    );
    this.#series.seconds(
      "etcd_disk_wal_fsync_duration_seconds",
      "WAL fsync latency.",
      replicaMetrics.logWrites,
    );
    this.#series.seconds(
      "etcd_disk_backend_commit_duration_seconds",
      "Latency of durable writes to the applied state.",
      replicaMetrics.stateWrites,
    );
    this.peers = new PeerMetrics(this.#registry, {
      own: () => sources.status().memberId,
      peers: () => sources.peers(),
    });
    this.#series.total(
      "etcd_server_slow_apply_total",
      "Entries that took more than 100 ms to apply.",
      () => replicaMetrics.slowApplies,
    );
    this.#healthChecks = {
      good: this.#count("etcd_server_health_success", "Total number of successful health checks."),
      bad: this.#count("etcd_server_health_failures", "Total number of failed health checks."),
    };
    this.#buildInfo();
    this.#identity(sources);
    this.#clientTraffic(sources);
    this.#replicaGauges(sources);
    addStoreMetrics(this.#series, sources);
    this.#proposals(sources.rpcMetrics);
    this.#handledCalls(sources.rpcMetrics);
    this.#callCounter(
      "grpc_server_started_total",
      "Started calls.",
      sources,
      ({ startedCalls }) => startedCalls,
    );
    this.#callCounter(
      "grpc_server_msg_received_total",
      "Messages received from clients.",
      sources,
      ({ receivedMessages }) => receivedMessages,
    );
    this.#series.histograms(CALL_DURATIONS, "Unary call latency.", () =>
      sources.rpcMetrics.methods().flatMap(durationsOfCalls),
    );
    this.#operations(sources.meter);
    this.#callsInFlight(sources.rpcMetrics);
    this.#eventLoop(sources.eventLoopDelay);
    this.#watches(sources);
    this.#leases(sources);
    if (sources.certificates !== undefined) this.#certificates(sources.certificates);
    const { space, audit } = sources;
    if (space !== undefined) this.#disk(space, sources);
    this.#series.total(
      "holdfast_audit_lost_lines_total",
      "Dropped audit log lines.",
      () => audit?.lostLines ?? 0,
    );
    this.#backup(sources);
    this.#corruptionCheck(sources);
    this.#condition(sources);
  }

  #condition(sources: MetricSources): void {
    this.#series.gauge(
      "holdfast_audit_failing",
      "1 while the node cannot write its audit log.",
      () => Number(sources.audit?.isFailing === true),
    );
    this.#series.gauge(
      "holdfast_standby_lag_seconds",
      "Age of the stalest replica on this standby; 0 on a voter.",
      () => sources.standbyLagSeconds(),
    );
    this.#series.gauge(
      "holdfast_memory_budget_bytes",
      "The node's memory budget.",
      () => sources.memory.bytes,
    );
    this.#series.gauge(
      "holdfast_memory_used_bytes",
      "Resident memory, excluding mapped files.",
      () => sources.memory.usedBytes(),
    );
    this.#series.gauge(
      "holdfast_default_failed",
      "1 while the node is running without its failed default replica.",
      () => Number(sources.isAbsent()),
    );
    this.#series.gauge(
      "holdfast_degradation_level",
      "Degradation level, by what is rejected: 0 nothing, 1 background requests, 2 requests, 3 writes, 4 all but serializable reads.",
      () => sources.degradationLevel(),
    );
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  async text(): Promise<string> {
    return (await this.#registry.metrics()) + (await this.#keyspaceSeries());
  }

  /** Call this after each leader change. */
  noteLeader(leader: MemberId | undefined): void {
    if (leader === undefined || leader === this.#leader) return;
    if (this.#leader !== undefined) this.#leaderChanges.inc();
    this.#leader = leader;
  }

  /** Counts a check on `/health`. */
  noteHealth(isHealthy: boolean): void {
    this.#healthChecks[isHealthy ? "good" : "bad"].inc();
  }

  /** Gauges with the value 1 and the identity of the member in a label. */
  #identity({ status: read }: MetricSources): void {
    this.#named("etcd_server_version", "server_version", () => ETCD_VERSION);
    this.#named("etcd_cluster_version", "cluster_version", () =>
      read().clusterId === undefined ? undefined : ETCD_CLUSTER_VERSION.replace(/\.0$/, ""),
    );
    this.#named("etcd_server_id", "server_id", () => {
      const { memberId } = read();
      return memberId === undefined ? undefined : hexId(memberId);
    });
  }

  #named(name: string, label: string, read: () => string | undefined): void {
    this.#series.gauges(name, `1, with the ${label} as its label.`, [label], (gauge) => {
      const value = read();
      if (value !== undefined) gauge.set({ [label]: value }, 1);
    });
  }

  #corruptionCheck({ replicas }: MetricSources): void {
    const gauge = (name: string, help: string, read: (check: CheckStatus) => number): void => {
      this.#series.gauges(name, help, ["keyspace"], (series) => {
        for (const { name: keyspace, services, replica } of replicas.all) {
          const check = replica.status().corruptionCheck;
          if (check) series.set(services.keyspace ? { keyspace } : {}, read(check));
        }
      });
    };
    gauge(
      "holdfast_corruption_check_timestamp_seconds",
      "Time at which the on-disk data of all members last agreed; 0 if unknown.",
      ({ completeAgoMs }) =>
        completeAgoMs === undefined ? 0 : (Date.now() - completeAgoMs) / 1000,
    );
    gauge(
      "holdfast_corruption_check_overdue",
      "1 if this leader cannot complete the comparison of all members' on-disk data.",
      ({ isOverdue }) => Number(isOverdue),
    );
  }

  #backup({ replicas }: MetricSources): void {
    const gauge = (name: string, help: string, figure: keyof BackupHealth): void => {
      this.#series.gauges(name, help, ["keyspace"], (series) => {
        series.set(0);
        for (const { name: keyspace, services, backup } of replicas.all) {
          if (backup)
            series.set(services.keyspace ? { keyspace } : {}, Number(backup.health()[figure]));
        }
      });
    };
    this.#series.gauge(
      "holdfast_snapshot_saved_timestamp_seconds",
      "Time at which this process last sent a snapshot of the default keyspace to a client; 0 for never.",
      () =>
        (replicas.all.find(({ services }) => !services.keyspace)?.services.maintenance.savedAt ??
          0) / 1000,
    );
    gauge(
      "holdfast_backup_lag_seconds",
      "Continuous backup lag behind this leader's applied state; 0 without a backup.",
      "lagSeconds",
    );
    gauge(
      "holdfast_backup_drill_age_seconds",
      "Time since the last restore drill, or since the continuous backup began; 0 without a backup.",
      "drillAgeSeconds",
    );
    gauge(
      "holdfast_backup_snapshot_age_seconds",
      "On the leader: age of the newest snapshot in the continuous backup, or of the backup if it has none.",
      "snapshotAgeSeconds",
    );
    gauge(
      "holdfast_backup_snapshot_interval_seconds",
      "The value of backup.snapshotEvery; 0 without a backup.",
      "snapshotEverySeconds",
    );
    gauge(
      "holdfast_backup_failing",
      "1 if this leader's backup uploads or this node's restore drills are failing.",
      "isFailing",
    );
  }

  #clientTraffic({ connections, grpcBytes }: MetricSources): void {
    this.#series.gauge(
      "holdfast_client_connections",
      "Open connections on the client port.",
      connections,
    );
    this.#series.total(
      "etcd_network_client_grpc_received_bytes_total",
      "Bytes received from gRPC clients.",
      () => grpcBytes().received,
    );
    this.#series.total(
      "etcd_network_client_grpc_sent_bytes_total",
      "Bytes sent to gRPC clients.",
      () => grpcBytes().sent,
    );
  }

  #callCounter(
    name: string,
    help: string,
    { rpcMetrics }: MetricSources,
    read: (calls: MethodCalls) => number,
  ): void {
    this.#series.counter(name, help, ["grpc_type", "grpc_service", "grpc_method"], (counter) => {
      for (const calls of rpcMetrics.methods()) {
        counter.inc(labelsOf(calls.name), read(calls));
      }
    });
  }

  #buildInfo(): void {
    const labels = { ...BUILD, etcd_version: ETCD_VERSION, node_version: process.version };
    const gauge: Gauge<string> = new Gauge({
      name: "holdfast_build_info",
      help: "Always 1; the labels carry build information.",
      labelNames: Object.keys(labels),
      registers: [this.#registry],
    });
    gauge.set(labels, 1);
  }

  #replicaGauges({ status: read }: MetricSources): void {
    this.#series.gauge("etcd_server_has_leader", "Whether this member has a leader.", () =>
      Number(read().leader !== undefined),
    );
    this.#series.gauge("etcd_server_is_leader", "Whether this member is the leader.", () =>
      Number(read().role === "leader"),
    );
    this.#series.gauge("etcd_server_is_learner", "Whether this member is a learner.", () =>
      Number(read().role === "learner"),
    );
    // etcd also declares these two as gauges, in spite of their names.
    this.#series.gauge(
      "etcd_server_proposals_committed_total",
      "Commit index.",
      () => read().committed,
    );
    this.#series.gauge(
      "etcd_server_proposals_applied_total",
      "Applied index of this member.",
      () => read().applied,
    );
    this.#series.gauge(
      "etcd_mvcc_db_total_size_in_bytes",
      "Size of the applied state on disk.",
      () => read().stateBytes,
    );
    this.#series.gauge(
      "etcd_mvcc_db_total_size_in_use_in_bytes",
      "Approximate size of the live data in the applied state.",
      () => read().liveBytes,
    );
    this.#series.gauge(
      "etcd_server_quota_backend_bytes",
      "Storage quota of the applied state; negative: unlimited.",
      () => read().quotaBytes,
    );
    this.#series.gauge(
      "holdfast_clock_seconds",
      "This node's wall clock, in Unix seconds.",
      () => Date.now() / 1000,
    );
    this.#series.gauge("holdfast_raft_term", "This member's current Raft term.", () => read().term);
    this.#series.gauge(
      "holdfast_store_revision",
      "The store's current revision.",
      () => read().revision,
    );
    this.#series.gauge("holdfast_sessions", "Open sessions.", () => read().sessions);
  }

  #proposals(rpcMetrics: RpcMetrics): void {
    const writes = () => rpcMetrics.methods().filter(({ name }) => WRITES.has(name.method));
    this.#series.gauge("etcd_server_proposals_pending", "Writes in flight.", () =>
      writes().reduce((sum, { inFlight }) => sum + inFlight, 0),
    );
    this.#series.counter(
      "etcd_server_proposals_failed_total",
      "Total number of writes that failed to apply.",
      [],
      (counter) => {
        for (const calls of writes()) {
          for (const code of FAILED) counter.inc(calls.handled(code));
        }
      },
    );
  }

  #handledCalls(rpcMetrics: RpcMetrics): void {
    const codes = Object.entries(status).filter(
      (entry): entry is [string, number] => typeof entry[1] === "number",
    );
    this.#series.counter(
      "grpc_server_handled_total",
      "Completed calls, by status code.",
      ["grpc_type", "grpc_service", "grpc_method", "grpc_code"],
      (counter) => {
        for (const calls of rpcMetrics.methods()) {
          for (const [name, code] of codes) {
            const handled = calls.handled(code);
            if (handled === 0 && code !== status.OK) continue;
            counter.inc({ ...labelsOf(calls.name), grpc_code: codeLabel(name) }, handled);
          }
        }
      },
    );
  }

  #operations(meter: RequestMeter): void {
    this.#series.histograms(OPERATION_DURATIONS, "Client operation latency.", () =>
      (["read", "write"] as const).flatMap((kind) => {
        const { buckets, seconds } = meter[`${kind}s`];
        const durations = { bounds: DURATION_BUCKETS, counts: buckets, seconds };
        return histogramValues(OPERATION_DURATIONS, { kind }, durations);
      }),
    );
    this.#series.total(
      "holdfast_slow_requests_total",
      "Requests that took longer than limits.slowRequestMs.",
      () => meter.slow.count,
    );
    this.#series.total(
      "holdfast_conflicts_total",
      "Transactions whose comparisons failed.",
      () => meter.conflicts,
    );
  }

  #callsInFlight(rpcMetrics: RpcMetrics): void {
    this.#series.gauges(
      "holdfast_grpc_calls_in_flight",
      "Open calls and streams.",
      ["grpc_service", "grpc_method"],
      (gauge) => {
        for (const { name, inFlight } of rpcMetrics.methods()) {
          gauge.set({ grpc_service: name.service, grpc_method: name.method }, inFlight);
        }
      },
    );
  }

  /**
   * The library cannot leave out its monitors of the event loop, which would wake an idle node. So
   * their series are replaced.
   */
  #defaultMetrics(delay: EventLoopDelay): void {
    const neverMs = 2 ** 31 - 1;
    collectDefaultMetrics({
      register: this.#registry,
      eventLoopMonitoringPrecision: neverMs,
      eventLoopUtilizationTimeout: neverMs,
    });
    for (const kind of ["summary", "histogram"])
      this.#registry.removeSingleMetric(`nodejs_eventloop_utilization_${kind}`);
    for (const figure of ["min", "max", "mean", "stddev", "p50", "p90", "p99"]) {
      this.#registry.removeSingleMetric(`nodejs_eventloop_lag_${figure}_seconds`);
    }
    const help = "99th percentile of event-loop delay since the last scrape.";
    this.#series.gauge("nodejs_eventloop_lag_p99_seconds", help, () => {
      const { p99 } = delay.read();
      delay.reset();
      return p99;
    });
  }

  #eventLoop(delay: EventLoopDelay): void {
    this.#series.gauges(
      "holdfast_event_loop_delay_seconds",
      "Event-loop delay since the node started.",
      ["quantile"],
      (gauge) => {
        const { p50, p99, max } = delay.read();
        gauge.set({ quantile: "0.5" }, p50);
        gauge.set({ quantile: "0.99" }, p99);
        gauge.set({ quantile: "1" }, max);
      },
    );
  }

  #watches({ watches: read }: MetricSources): void {
    this.#series.gauge(
      "etcd_debugging_mvcc_watch_stream_total",
      "Watch streams.",
      () => read().streams,
    );
    this.#series.gauge("etcd_debugging_mvcc_watcher_total", "Watches.", () => read().watches);
    this.#series.gauge(
      "etcd_debugging_mvcc_slow_watcher_total",
      "Number of lagging watches being served from disk.",
      () => read().behind,
    );
    this.#series.total(
      "etcd_debugging_mvcc_events_total",
      "Events sent to watches.",
      () => read().events,
    );
  }

  #leases({ leases: read }: MetricSources): void {
    this.#series.total(
      "etcd_debugging_lease_granted_total",
      "Leases granted, as applied by this member.",
      () => read().granted,
    );
    this.#series.total(
      "etcd_debugging_lease_revoked_total",
      "Leases revoked or expired, as applied by this member.",
      () => read().revoked,
    );
    this.#series.total(
      "etcd_debugging_lease_renewed_total",
      "Lease renewals applied by this member, or served by it as the leader.",
      () => read().renewed,
    );
    this.#series.total(
      "etcd_debugging_server_lease_expired_total",
      "Expired leases revoked by this member as the leader.",
      () => read().expired,
    );
    this.#series.gauge("holdfast_leases", "Existing leases.", () => read().leases);
  }

  #certificates(certificates: NodeCertificates): void {
    this.#series.gauges(
      "holdfast_certificate_expiry_days",
      "Days until a port's certificate expires.",
      ["port"],
      (gauge) => {
        for (const { port, days } of certificates.daysLeft()) gauge.set({ port }, days);
      },
    );
  }

  #disk(space: { readonly status: DiskSpaceStatus }, { status: read }: MetricSources): void {
    this.#series.gauge(
      "holdfast_disk_free_bytes",
      "Free space on the data directory disk; NaN if the system does not report it.",
      () => space.status.freeBytes ?? Number.NaN,
    );
    this.#series.gauge(
      "holdfast_disk_reserve_bytes",
      "Free space below which the node cannot accept puts: limits.diskReserveBytes plus a margin.",
      () => space.status.reserveBytes,
    );
    this.#series.gauge(
      "holdfast_disk_short",
      "1 while the node's disk is too full to accept puts.",
      () => Number((space.status.diskFullReason ?? read().diskFullReason) !== undefined),
    );
  }

  #count(name: string, help: string): Counter {
    return new Counter({ name, help, registers: [this.#registry] });
  }
}

/**
 * Formats a code like gRPC for Go, for which dashboards are made: `RESOURCE_EXHAUSTED` is
 * `ResourceExhausted`.
 */
function codeLabel(name: string): string {
  if (name === "OK") return name;
  // Go spells it with one l.
  if (name === "CANCELLED") return "Canceled";
  return name
    .toLowerCase()
    .split("_")
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join("");
}

const CALL_DURATIONS = "grpc_server_handling_seconds";
const OPERATION_DURATIONS = "holdfast_operation_seconds";

function durationsOfCalls({ name, durations }: MethodCalls): readonly HistogramValue[] {
  if (name.type !== "unary") return [];
  return histogramValues(CALL_DURATIONS, labelsOf(name), durations);
}

function labelsOf({ type, service, method }: MethodName): Record<string, string> {
  return { grpc_type: type, grpc_service: service, grpc_method: method };
}
