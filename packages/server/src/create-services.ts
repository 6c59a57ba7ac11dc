import { Authenticator } from "@holdfast/auth";
import { CLUSTER_LIMITS, type ClientsConfig, type NodeConfig } from "@holdfast/config";
import type { LocalKeyspace } from "@holdfast/keyspaces";
import { DEFAULT_OPERATION_LIMITS, type OperationLimits } from "@holdfast/protocol/commands";
import {
  ADMISSION_LIMITS,
  type AdmissionLimits,
  AlarmService,
  ClusterService,
  ElectionService,
  Headers,
  KeyspaceShare,
  KvService,
  type LargeAnswerLimits,
  LeaseService,
  LockQueue,
  LockService,
  MaintenanceService,
  RateLimit,
  ReplicaCalls,
  RequestMeter,
  SESSION_LIMITS,
  SessionService,
  WatchService,
} from "@holdfast/service";
import { REPLY_BYTES_MAX } from "@holdfast/state-machine";
import type { ClientEdgePorts, ClientServices } from "./client-services.ts";
import { KeepAliveStreams } from "./grpc/keep-alive-streams.ts";
import { WriteAnswers } from "./grpc/write-answers.ts";
import { NodeCertificates } from "./node-certificates.ts";
import { CallLedger } from "./requests/call-ledger.ts";
import { NodeLoad } from "./telemetry/node-load.ts";

export interface ServiceOptions extends Pick<ClientsConfig, "watchProgressMs" | "tokenMs"> {
  /** This node in the cluster file. Default: no keyspace has a port of its own. */
  readonly self?: Pick<NodeConfig, "client" | "keyspacePorts">;
  /** Whether a client's certificate names its user. Default: true. */
  readonly certificateUsers?: boolean | undefined;
  /** @default DEFAULT_OPERATION_LIMITS */
  readonly operationLimits?: OperationLimits;
  /** @default ADMISSION_LIMITS */
  readonly admissionLimits?: AdmissionLimits;
  /** @default LARGE_ANSWER_LIMITS */
  readonly answerLimits?: LargeAnswerLimits;
  /** See {@link import("@holdfast/config").ClusterLimits.rangeBytesMax}. */
  readonly rangeBytesMax?: number;
  /** The size limit of a read that is not streamed. Default: REPLY_BYTES_MAX, or `rangeBytesMax` if that is less. */
  readonly replyBytesMax?: number;
}

/**
 * Creates the services of one replica.
 *
 * @param node For a named keyspace: the services of `default`, whose memory budgets it shares.
 */
export function createServices(
  ports: ClientEdgePorts &
    Pick<ClientServices, "keyspace" | "health" | "meter" | "ledger" | "load">,
  options: ServiceOptions,
  node?: ClientServices,
): ClientServices {
  const { replica, clock, eventLoop, random, layout, jwt, keyspaces, zones = new Map() } = ports;
  const { admissionLimits = ADMISSION_LIMITS, answerLimits, watchProgressMs: progressMs } = options;
  const { rangeBytesMax = CLUSTER_LIMITS.rangeBytesMax } = options;
  const { replyBytesMax = Math.min(rangeBytesMax, REPLY_BYTES_MAX) } = options;
  const limits = options.operationLimits ?? DEFAULT_OPERATION_LIMITS;
  const headers = new Headers(replica, eventLoop);
  const local = ports.keyspace;
  const rate = local && new RateLimit(clock, local.replica, () => local.keyspace.requestsPerSecond);
  const calls = new ReplicaCalls({
    share: new KeyspaceShare(ports, () => keyspaces?.isNodeShared === true, rate),
    clock,
    replica,
    limits: admissionLimits,
    answerLimits,
    node: node?.calls,
  });
  const writeAnswers = node?.writeAnswers ?? new WriteAnswers();
  const addressesOf =
    node && ((name: string) => keyspaces?.nodes().find((one) => one.name === name));
  const sessions = new SessionService({
    ...ports,
    calls,
    addressesOf,
    operationLimits: limits,
    limits: SESSION_LIMITS,
    encode: (results) => writeAnswers.encodeBatch(results),
  });
  const watches = new WatchService({ ...ports, ...(progressMs && { limits: { progressMs } }) });
  const kv = new KvService({ replica, calls, limits, layout, replyBytesMax });
  const lease = new LeaseService({ replica, calls, random, limits, layout });
  const queue = new LockQueue(kv, watches, lease);
  return {
    ...ports,
    certificates: ports.certificates ?? new NodeCertificates(),
    calls,
    writeAnswers,
    kv,
    rangeBytesMax,
    lease,
    locks: new LockService(kv, queue),
    elections: new ElectionService(kv, queue, watches),
    authenticator: new Authenticator(replica, calls, clock, {
      ...options,
      jwt,
      keyspace: ports.keyspace?.keyspace,
      keyspaceOf: (user) => keyspaces?.ofUser(user)?.name,
      cluster: node?.authenticator,
    }),
    keepAlives: new KeepAliveStreams(replica, lease, headers, clock),
    cluster: new ClusterService(replica, calls, zones, addressesOf),
    alarms: new AlarmService(replica, calls),
    maintenance: new MaintenanceService(replica, calls, headers, layout),
    sessions,
    watches,
    headers,
  };
}

/** Creates the services of a named keyspace. It has its own meter, so that nobody sees the hot keys of another. */
export function createKeyspaceServices(
  keyspace: LocalKeyspace,
  node: ClientServices,
  options: ServiceOptions,
): ClientServices {
  const { replica, logger } = keyspace;
  const meter = new RequestMeter(node.clock, node.random, logger, node.meter.slow.limitMs);
  meter.trace = node.meter.trace;
  meter.ofNode = node.meter;
  const load = new NodeLoad({
    status: () => replica.status(),
    meter,
    watches: () => services.watches.counts(),
    // Connections belong to the node.
    connections: () => 0,
    grpcBytes: () => ({ received: 0, sent: 0 }),
  });
  const own = {
    keyspace,
    replica,
    logger,
    meter,
    load,
    ledger: new CallLedger(logger, meter),
    backup: undefined,
  };
  const services: ClientServices = createServices({ ...node, ...own }, options, node);
  return services;
}

/** Ends all streams and refuses new ones, so that their clients continue on another node. */
export function endStreams({ sessions, watches, keepAlives }: ClientServices): void {
  sessions.drain();
  watches.drain();
  keepAlives.drain();
}
