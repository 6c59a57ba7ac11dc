import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import type { MemberCounts, ReplicaDeps } from "@holdfast/replica";
import { Registry } from "@prometheus-io/client";
import { DurationCounts } from "./duration-counts.ts";
import { SnapshotMetrics } from "./snapshot-metrics.ts";

/** 1 ms to 8 s, like etcd's disk metrics. */
const DISK_BUCKETS = Array.from({ length: 14 }, (_, power) => 0.001 * 2 ** power);

/** Collects what the replicas of `default` measure, from before the client port exists. */
export class ReplicaMetrics {
  /** The registry of all metrics of the node. */
  readonly registry: Registry = new Registry();
  readonly logWrites: DurationCounts = new DurationCounts(DISK_BUCKETS);
  readonly stateWrites: DurationCounts = new DurationCounts(DISK_BUCKETS);
  slowApplies = 0;
  /** `undefined` until the node is a member. */
  counts: (() => MemberCounts) | undefined;
  readonly #snapshots = new SnapshotMetrics(this.registry);

  /** These metrics have etcd's names, and no label for the keyspace. */
  observerOf(keyspace: string): ReplicaDeps["observe"] | undefined {
    if (keyspace !== DEFAULT_KEYSPACE) return undefined;
    return {
      logWritten: (seconds) => this.logWrites.add(seconds),
      stateWritten: (seconds) => this.stateWrites.add(seconds),
      appliedSlowly: () => void this.slowApplies++,
      memberOpened: (counts) => {
        this.counts = counts;
      },
      snapshotsInFlight: (direction, count) => this.#snapshots.inFlight(direction, count),
      snapshotEnded: (transfer) => this.#snapshots.ended(transfer),
    };
  }
}
