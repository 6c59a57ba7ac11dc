import type { ReplicaParts } from "@holdfast/replica";
import type { NodeMetrics } from "./node-metrics.ts";

/** Passes the measurements of a replica to the metrics. Those are created later, and only with a client port. */
export function metricsObserver(metrics: () => NodeMetrics | undefined): ReplicaParts["observe"] {
  return {
    logWritten: (seconds) => metrics()?.noteWalWrite(seconds),
    stateWritten: (seconds) => metrics()?.noteStateCommit(seconds),
    appliedSlowly: () => metrics()?.noteSlowApply(),
    snapshotsUnderWay: (direction, count) => metrics()?.snapshots.underWay(direction, count),
    snapshotEnded: (transfer) => metrics()?.snapshots.ended(transfer),
  };
}
