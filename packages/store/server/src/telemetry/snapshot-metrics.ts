import type { SnapshotObserver, SnapshotTransfer } from "@holdfast/replica";
import { Counter, Gauge, Histogram, type Registry } from "@prometheus-io/client";

/** 0.1 s to 14 minutes, as in etcd. */
const BUCKETS = Array.from({ length: 14 }, (_, power) => 0.1 * 2 ** power);

type Direction = SnapshotTransfer["direction"];

/**
 * Metrics of snapshots that are sent and received (docs/reference/metrics.md), with etcd's names.
 */
export class SnapshotMetrics {
  readonly #byDirection: Readonly<Record<Direction, DirectionMetrics>>;

  constructor(registry: Registry) {
    this.#byDirection = {
      sent: directionMetrics(registry, "send", "sent to members that have fallen behind the log"),
      received: directionMetrics(registry, "receive", "received from the leader"),
    };
  }

  inFlight(...[direction, count]: Parameters<SnapshotObserver["snapshotsInFlight"]>): void {
    this.#byDirection[direction].inFlight.set(count);
  }

  ended({ direction, isComplete, bytes, seconds }: SnapshotTransfer): void {
    const { success, failures, duration, bytesTotal } = this.#byDirection[direction];
    bytesTotal.inc(bytes);
    if (!isComplete) {
      failures.inc();
      return;
    }
    success.inc();
    duration.observe(seconds);
  }
}

interface DirectionMetrics {
  readonly success: Counter;
  readonly failures: Counter;
  readonly inFlight: Gauge;
  readonly duration: Histogram;
  readonly bytesTotal: Counter;
}

function directionMetrics(
  registry: Registry,
  direction: "send" | "receive",
  what: string,
): DirectionMetrics {
  const registers = [registry];
  const name = `etcd_network_snapshot_${direction}`;
  return {
    success: new Counter({ name: `${name}_success`, help: `Snapshots ${what}.`, registers }),
    failures: new Counter({
      name: `${name}_failures`,
      help: `Snapshots not completely ${what}.`,
      registers,
    }),
    inFlight: new Gauge({
      name: `${name}_inflights_total`,
      help: `Snapshots being ${what}.`,
      registers,
    }),
    duration: new Histogram({
      name: `${name}_total_duration_seconds`,
      help: `Duration of snapshots ${what}.`,
      buckets: BUCKETS,
      registers,
    }),
    bytesTotal: new Counter({
      name: `holdfast_snapshot_${direction}_bytes_total`,
      help: `Bytes of snapshots ${what}.`,
      registers,
    }),
  };
}
