import type { Duplex } from "node:stream";
import type { AuditLog, Authenticator, JwtTokens } from "@holdfast/auth";
import type { ContinuousBackup, KeyspaceBackups, KeyspaceRestorer } from "@holdfast/backup";
import type { Clock, EventLoop, Logger, Random } from "@holdfast/base";
import type { Keyspaces, LocalKeyspace } from "@holdfast/keyspaces";
import type { ReplicaApi } from "@holdfast/replica";
import type {
  AlarmService,
  ClusterService,
  ElectionService,
  Headers,
  KvService,
  LeaseService,
  LockService,
  MaintenanceService,
  ReplicaCalls,
  RequestMeter,
  SessionService,
  WatchService,
} from "@holdfast/service";
import type { RowLayout } from "@holdfast/state-machine";
import type { DiskSpaceStatus } from "@holdfast/storage";
import type { PeerStats } from "@holdfast/transport";
import type { EventLog } from "./events/event-log.ts";
import type { FaultService } from "./faults/fault-service.ts";
import type { GrpcHealth } from "./grpc/grpc-health.ts";
import type { KeepAliveStreams } from "./grpc/keep-alive-streams.ts";
import type { WriteAnswers } from "./grpc/write-answers.ts";
import type { WebSettings } from "./http/web-access.ts";
import type { NodeCertificates } from "./node-certificates.ts";
import type { CallLedger } from "./requests/call-ledger.ts";
import type { NodeLoad } from "./telemetry/node-load.ts";
import type { RequestTraces } from "./telemetry/request-traces.ts";

/** What the rest of a node provides for serving clients. */
export interface ClientEdgePorts {
  readonly replica: ReplicaApi;
  /** Optional: without it, the node has only the keyspace `default`. */
  readonly keyspaces?: Keyspaces | undefined;
  readonly clock: Clock;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  /** The layout of the replica's rows. */
  readonly layout: RowLayout;
  /** The free space on the node's disk. Optional: without it, the metrics of the disk are missing. */
  readonly space?: { readonly status: DiskSpaceStatus };
  /** The zones in the cluster file, by the names of the nodes. */
  readonly zones?: ReadonlyMap<string, string>;
  readonly faults?: FaultService | undefined;
  /** @default no port uses TLS */
  readonly certificates?: NodeCertificates;
  /** Optional: without it, there is no audit log. */
  readonly audit?: AuditLog | undefined;
  /** Optional: without it, `/events` is missing. */
  readonly events?: EventLog;
  /** Default: only the node's own tokens are valid. */
  readonly jwt?: JwtTokens | undefined;
  /** Optional: without it, there is no continuous backup. */
  readonly backup?: ContinuousBackup | undefined;
  readonly keyspaceBackups?: KeyspaceBackups;
  /** Optional: without it, the node restores no keyspaces. */
  readonly restorer?: KeyspaceRestorer;
  /** Optional: without it, the node exports no traces. */
  readonly traces?: RequestTraces | undefined;
  /** Default: the node allows only the origins and host names of the members. */
  readonly settings?: WebSettings;
  /** Connects to another node, to forward calls to it. */
  dialForwarding?(node: string): Duplex | undefined;
  /** Begins to stop the process of this node, for an operator. */
  stopNode(): void;
  /** Returns a cluster file for a node that joins. */
  clusterFile(): string;
  /** Messages and bytes exchanged with each peer. Optional: without it the metrics of peers are missing. */
  peers?(): readonly PeerStats[];
}

/** The services of one keyspace on a node. The gRPC handlers call them, also for the requests of the JSON gateway. */
export interface ClientServices extends ClientEdgePorts {
  /** Missing for `default`. */
  readonly keyspace?: LocalKeyspace;
  readonly kv: KvService;
  /** See {@link import("@holdfast/config").ClusterLimits.rangeBytesMax}. */
  readonly rangeBytesMax: number;
  readonly watches: WatchService;
  readonly lease: LeaseService;
  readonly locks: LockService;
  readonly elections: ElectionService;
  readonly sessions: SessionService;
  readonly cluster: ClusterService;
  readonly maintenance: MaintenanceService;
  readonly alarms: AlarmService;
  readonly authenticator: Authenticator;
  readonly certificates: NodeCertificates;
  readonly calls: ReplicaCalls;
  readonly headers: Headers;
  readonly writeAnswers: WriteAnswers;
  readonly keepAlives: KeepAliveStreams;
  readonly health: GrpcHealth;
  readonly meter: RequestMeter;
  readonly ledger: CallLedger;
  readonly load: NodeLoad;
}
