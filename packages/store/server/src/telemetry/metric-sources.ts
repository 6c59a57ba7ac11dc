import type { DegradationLevel, RequestMeter, WatchCounts } from "@holdfast/api";
import type { AuditLog } from "@holdfast/auth";
import type { MemoryBudget } from "@holdfast/base/node";
import type { LeaseCounts, ReplicaStatus } from "@holdfast/replica";
import type { OpenReplica } from "@holdfast/replica-host";
import type { DiskSpaceStatus } from "@holdfast/storage";
import type { PeerStats } from "@holdfast/transport";
import type { NodeCertificates } from "../node-certificates.ts";
import type { RpcMetrics } from "../requests/rpc-metrics.ts";
import type { EventLoopDelay } from "./event-loop-delay.ts";
import type { ReplicaMetrics } from "./replica-metrics.ts";

export interface MetricSources {
  status(): ReplicaStatus;
  readonly rpcMetrics: RpcMetrics;
  readonly meter: RequestMeter;
  readonly eventLoopDelay: EventLoopDelay;
  /** Each request for the metrics resets it. */
  readonly scrapedDelay: EventLoopDelay;
  readonly connections: () => number;
  grpcBytes(): { readonly received: number; readonly sent: number };
  peers(): readonly PeerStats[];
  watches(): WatchCounts;
  readonly leases: () => LeaseCounts;
  isAbsent(): boolean;
  standbyLagSeconds(): number;
  readonly memory: MemoryBudget;
  degradationLevel(): DegradationLevel;
  readonly certificates?: NodeCertificates | undefined;
  readonly audit?: Pick<AuditLog, "lostLines" | "isFailing"> | undefined;
  readonly space?: { readonly status: DiskSpaceStatus } | undefined;
  readonly replicaMetrics: ReplicaMetrics;
  readonly replicas: { readonly all: readonly OpenReplica[] };
  /** Returns the series of the named keyspaces. */
  readonly keyspaceSeries: () => Promise<string>;
}
