import type { CopiedSeries } from "./copied-series.ts";
import type { MetricSources } from "./metric-sources.ts";

const COUNTERS = [
  ["puts", "etcd_mvcc_put_total", "Puts applied by this member."],
  ["deletes", "etcd_mvcc_delete_total", "Deletions of a key or range applied by this member."],
  ["txns", "etcd_mvcc_txn_total", "Writes with several operations applied by this member."],
  [
    "compactedVersions",
    "etcd_debugging_mvcc_db_compaction_keys_total",
    "Versions of keys that compactions have removed.",
  ],
  ["readTimeouts", "etcd_server_slow_read_indexes_total", "Read index requests that timed out."],
] as const;

/** Adds etcd's series about the keys of `default` (docs/reference/metrics.md). */
export function addStoreMetrics(
  series: CopiedSeries,
  { replicaMetrics, status, rpcMetrics }: MetricSources,
): void {
  const counts = () => replicaMetrics.counts?.();
  for (const [figure, name, help] of COUNTERS)
    series.total(name, help, () => counts()?.[figure] ?? 0);
  series.gauge("etcd_debugging_mvcc_keys_total", "Existing keys.", () => counts()?.keys ?? 0);
  series.gauge(
    "etcd_debugging_mvcc_current_revision",
    "The store's current revision.",
    () => status().revision,
  );
  series.gauge(
    "etcd_debugging_mvcc_compact_revision",
    "The revision of the last compaction; -1 before the first.",
    () => status().compactRevision,
  );
  series.seconds(
    "etcd_disk_backend_defrag_duration_seconds",
    "Duration of defragmentations.",
    rpcMetrics.defragmentations,
  );
}
