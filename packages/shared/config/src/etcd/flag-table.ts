import {
  HASH_CHECK_MS_MAX,
  HASH_CHECK_MS_MIN,
  INTERVAL_MS_MAX,
  REQUEST_BYTES_MAX,
  REQUEST_BYTES_MIN,
  SLOW_REQUEST_MS_MAX,
  STREAMS_MAX,
  TXN_OPERATIONS_MAX,
  WATCH_PROGRESS_MS_MIN,
} from "../cluster-config-schema.ts";

/** Commas separate the items of `list` and `urls`. */
export type FlagType = "text" | "list" | "urls" | "integer" | "duration" | "boolean";

/** A duration is a number of ms. */
export type FlagValue = string | readonly string[] | number | boolean;

/** What `holdfast-etcd` does with a flag of etcd. */
export interface EtcdFlag {
  readonly name: string;
  readonly type: FlagType;
  readonly use: "mapped" | "no effect" | "rejected";
  /** The meaning of a mapped flag; for the others, the reason. */
  readonly note: string;
  /** etcd's default, as on the command line. A rejected flag may have this value. */
  readonly default?: string;
  /**
   * The fields of a cluster file that get the value, unless it is empty or 0. Without them,
   * `translateFlags` reads the flag.
   */
  readonly fields?: readonly string[];
  /** Converts the value for these fields. */
  readonly convert?: (value: never) => unknown;
  /** A number outside this range becomes the nearest one inside, with a warning. */
  readonly range?: readonly [number, number];
  /** Whether etcd 3.7 no longer has this mapped flag, and so ignores its variable and its key. */
  readonly isObsolete?: true;
  /** The values, in lowercase, for which ignoring a flag would drop a protection. */
  readonly rejectedValues?: readonly string[];
}

type Details = Omit<EtcdFlag, "name" | "type" | "use" | "note">;

function mapped(name: string, type: FlagType, note: string, details: Details = {}): EtcdFlag {
  return { name, type, use: "mapped", note, ...details };
}

function to(fields: string, details: Details = {}): Details {
  return { fields: fields.split(" "), ...details };
}

/** Flags with one reason. Spaces separate the names of each type. */
function flags(
  use: EtcdFlag["use"],
  note: string,
  names: Partial<Record<FlagType, string>>,
): EtcdFlag[] {
  return Object.entries(names).flatMap(([type, list]) =>
    list.split(" ").map((name) => ({ name, type: type as FlagType, use, note })),
  );
}

const prefixed = (prefix: string) => (names: readonly string[]) =>
  names.map((name) => prefix + name);
const tlsVersion = (version: string) => version.replace(/^TLS(?=1\.[23]$)/, "TLSv");
const logLevel = (level: string) =>
  level
    .toLowerCase()
    .replace(/^warning$/, "warn")
    .replace(/^(d?panic|fatal)$/, "error");
const zeroIsNever = (ms: number) => (ms > 0 ? Math.min(ms, INTERVAL_MS_MAX) : INTERVAL_MS_MAX);
const CLIENT_URL = { default: "http://localhost:2379" };
const PEER_URL = { default: "http://localhost:2380" };

/** The flags of etcd 3.4 to 3.7. */
// biome-ignore format: one line for each flag
export const ETCD_FLAGS: readonly EtcdFlag[] = [
  mapped("help", "boolean", "Show this help."),
  mapped("version", "boolean", "Print the etcd API version and the Holdfast version."),
  mapped("config-file", "text", "Path to a YAML or JSON configuration file. If set, other flags and variables are ignored."),
  mapped("name", "text", "Human-readable name for this member. Cannot be changed later.", to("nodes.0.id", { default: "default" })),
  mapped("data-dir", "text", "Path to the data directory. Default: NAME.etcd.", to("nodes.0.data")),
  mapped("listen-client-urls", "urls", "Client listen URLs.", CLIENT_URL),
  mapped("listen-client-http-urls", "urls", "List of additional client URLs. Each client URL serves both gRPC and HTTP. Without the gateway, these serve only metrics and health checks."),
  mapped("listen-peer-urls", "urls", "List of URLs to listen on for peer traffic. All or none must use TLS.", PEER_URL),
  mapped("listen-metrics-urls", "urls", "List of additional URLs for metrics and health checks."),
  mapped("advertise-client-urls", "urls", "List of client URLs to advertise.", CLIENT_URL),
  mapped("initial-advertise-peer-urls", "urls", "List of peer URLs to advertise for a new member.", PEER_URL),
  mapped("initial-cluster", "list", "Initial members, as NAME=URL. A new cluster forms once all of them have started."),
  mapped("initial-cluster-state", "text", "Initial cluster state. If existing, a new member only joins and never bootstraps a cluster.", { default: "new" }),
  mapped("discovery-token", "text", "Token under which new members register with the discovery service. Replaces --initial-cluster."),
  mapped("discovery-endpoints", "list", "Endpoints of the discovery service, a running Holdfast or etcd cluster."),
  mapped("discovery-insecure-transport", "boolean", "Allow discovery connections without TLS.", { default: "true" }),
  ...flags("mapped", "Credentials for the discovery service.", { text: "discovery-cacert discovery-cert discovery-key discovery-user discovery-password" }),
  mapped("force-new-cluster", "boolean", "Force a new one-member cluster, keeping the data. Bumps the revision."),
  mapped("heartbeat-interval", "integer", "Time (in ms) between heartbeats.", to("raft.heartbeatMs", { default: "100" })),
  mapped("election-timeout", "integer", "Time (in ms) for an election to time out.", to("raft.electionTimeoutMs", { default: "1000" })),
  mapped("quota-backend-bytes", "integer", "Storage quota in bytes. 0 means 2 GiB; -1 means unlimited.", to("limits.quotaBytes")),
  mapped("auto-compaction-mode", "text", "Auto-compaction mode: periodic or revision.", to("compaction.mode", { default: "periodic" })),
  mapped("auto-compaction-retention", "text", "Auto-compaction retention. 0 disables auto-compaction.", to("compaction.retention", { default: "0" })),
  mapped("corrupt-check-time", "duration", "Interval between corruption checks. 0 means 10 minutes.", to("limits.hashCheckMs", { range: [HASH_CHECK_MS_MIN, HASH_CHECK_MS_MAX] })),
  mapped("max-txn-ops", "integer", "Maximum operations per transaction, up to 8192.", to("clients.txnOperationsMax", { default: "128", range: [1, TXN_OPERATIONS_MAX] })),
  mapped("max-request-bytes", "integer", "Maximum request size, from 256 B to 10 MiB.", to("clients.requestBytesMax", { default: "1572864", range: [REQUEST_BYTES_MIN, REQUEST_BYTES_MAX] })),
  mapped("max-concurrent-streams", "integer", "Maximum concurrent streams per connection, up to 16384.", to("clients.streamsMax", { range: [1, STREAMS_MAX] })),
  mapped("watch-progress-notify-interval", "duration", "Interval between watch progress notifications.", to("clients.watchProgressMs", { default: "10m", range: [WATCH_PROGRESS_MS_MIN, INTERVAL_MS_MAX] })),
  mapped("grpc-keepalive-interval", "duration", "Interval between keep-alive pings to idle clients.", to("clients.pingMs", { default: "2h", convert: zeroIsNever })),
  mapped("grpc-keepalive-timeout", "duration", "Time to wait for a keep-alive ping response.", to("clients.pingTimeoutMs", { default: "20s", convert: zeroIsNever })),
  mapped("enable-grpc-gateway", "boolean", "Enable the JSON gateway. Required by the console.", to("clients.gateway", { default: "true" })),
  mapped("cert-file", "text", "Path to the client server TLS certificate file.", to("tls.client.certFile")),
  mapped("key-file", "text", "Its key.", to("tls.client.keyFile")),
  mapped("trusted-ca-file", "text", "Path to the client TLS trusted CA file.", to("tls.client.trustedCaFile")),
  mapped("client-cert-auth", "boolean", "Authenticate clients by their certificate CommonName. Requires --trusted-ca-file."),
  mapped("client-crl-file", "text", "Path to the client certificate revocation list file.", to("tls.client.crlFile")),
  mapped("client-cert-allowed-hostname", "list", "Allowed host names in client certificates.", to("tls.client.allowedNames", { convert: prefixed("host:") })),
  mapped("auto-tls", "boolean", "Use a generated self-signed certificate for client TLS. Clients cannot verify it."),
  mapped("peer-cert-file", "text", "Path to the peer TLS certificate file.", to("tls.peer.certFile")),
  mapped("peer-key-file", "text", "Its key.", to("tls.peer.keyFile")),
  mapped("peer-client-cert-file", "text", "Path to a separate certificate file for dialing peers.", to("tls.peer.dialCertFile")),
  mapped("peer-client-key-file", "text", "Its key.", to("tls.peer.dialKeyFile")),
  mapped("peer-trusted-ca-file", "text", "Path to the peer TLS trusted CA file.", to("tls.peer.trustedCaFile")),
  mapped("peer-client-cert-auth", "boolean", "Enable peer certificate authentication. Requires --peer-trusted-ca-file."),
  mapped("peer-crl-file", "text", "Path to the peer certificate revocation list file.", to("tls.peer.crlFile")),
  mapped("peer-cert-allowed-cn", "list", "Allowed CommonNames in peer certificates.", to("tls.peer.allowedNames", { convert: prefixed("cn:") })),
  mapped("peer-cert-allowed-hostname", "list", "Allowed host names in peer certificates.", to("tls.peer.allowedNames", { convert: prefixed("host:") })),
  mapped("peer-skip-client-san-verification", "boolean", "Skip matching peer certificates against member hosts and source addresses."),
  mapped("peer-auto-tls", "boolean", "Use a generated self-signed certificate for peer TLS, and skip peer verification."),
  mapped("self-signed-cert-validity", "integer", "Validity period of generated certificates, in years.", { default: "1" }),
  mapped("tls-min-version", "text", "TLS1.2 or TLS1.3.", to("tls.client.minVersion tls.peer.minVersion", { convert: tlsVersion })),
  mapped("tls-max-version", "text", "TLS1.2 or TLS1.3.", to("tls.client.maxVersion tls.peer.maxVersion", { convert: tlsVersion })),
  mapped("cipher-suites", "list", "List of allowed TLS cipher suites.", to("tls.client.cipherSuites tls.peer.cipherSuites")),
  mapped("cors", "list", "Allowed CORS origins. Unlike in etcd, the default is none.", to("http.allowedOrigins")),
  mapped("host-whitelist", "list", "Allowed HTTP host names, in addition to IP addresses and member host names.", to("http.allowedHosts", { default: "*" })),
  mapped("auth-token", "list", "Auth token options. With jwt, tokens verified by pub-key are also accepted, and ttl limits the cluster's own tokens.", { default: "simple" }),
  mapped("auth-token-ttl", "integer", "Auth token TTL, in seconds. Default: one hour.", to("clients.tokenMs", { convert: (seconds: number) => Math.min(1000 * seconds, INTERVAL_MS_MAX) })),
  mapped("holdfast-backup-target", "text", "Continuous backup target. Not available in etcd.", to("backup.target")),
  mapped("holdfast-backup-retention", "text", "Backup retention period.", to("backup.retention")),
  mapped("holdfast-backup-snapshot-every", "text", "Interval between backup snapshots.", to("backup.snapshotEvery")),
  mapped("holdfast-backup-drill-every", "text", "Interval between restore drills.", to("backup.drillEvery")),
  mapped("holdfast-backup-abandon-cluster", "text", "Start empty, although this cluster has a backup.", to("backup.abandonCluster")),
  mapped("log-level", "text", "Log level: debug, info, warn, error, panic or fatal.", to("logLevel", { default: "info", convert: logLevel })),
  mapped("debug", "boolean", "Enable debug-level logging.", to("logLevel", { isObsolete: true, convert: (isOn: boolean) => (isOn ? "debug" : "") })),
  mapped("log-outputs", "list", "List of log outputs: stderr, stdout, file paths or file URLs.", { default: "default" }),
  mapped("warning-unary-request-duration", "duration", "Duration after which a request is logged as slow.", to("limits.slowRequestMs", { default: "300ms", range: [1, SLOW_REQUEST_MS_MAX] })),

  ...flags("no effect", "Holdfast always fsyncs its WAL.", { boolean: "unsafe-no-fsync" }),
  ...flags("no effect", "The WAL is in the wal subdirectory of the data directory, where you can mount another disk.", { text: "wal-dir" }),
  ...flags("no effect", "Each new cluster is assigned a random ID, so clusters cannot be confused.", { text: "initial-cluster-token" }),
  ...flags("no effect", "Holdfast always does this.", { boolean: "strict-reconfig-check pre-vote initial-election-tick-advance socket-reuse-address" }),
  ...flags("no effect", "A cluster can have up to four learners.", { integer: "max-learners" }),
  ...flags("no effect", "Holdfast compacts its Raft log by size, and keeps no snapshot files.", { integer: "snapshot-count snapshot-catchup-entries max-snapshots max-wals" }),
  ...flags("no effect", "It tunes bbolt, and Holdfast uses LevelDB.", { text: "backend-bbolt-freelist-type", integer: "backend-batch-limit compaction-batch-limit bootstrap-defrag-threshold-megabytes", duration: "backend-batch-interval compaction-sleep-interval", boolean: "memory-mlock txn-mode-write-with-shared-buffer stop-grpc-service-on-defrag" }),
  ...flags("no effect", "Holdfast always verifies its files, and compares member hashes.", { boolean: "initial-corrupt-check compact-hash-check-enabled", duration: "compact-hash-check-time" }),
  ...flags("no effect", "Holdfast always checkpoints long leases.", { boolean: "enable-lease-checkpoint enable-lease-checkpoint-persist" }),
  ...flags("no effect", "Corruption checks are always enabled, and the other gates are specific to etcd's implementation.", { list: "feature-gates" }),
  ...flags("no effect", "Holdfast throttles a client that sends too many pings, and keeps its connection open.", { duration: "grpc-keepalive-min-time" }),
  ...flags("no effect", "Holdfast detects broken peer connections with pings.", { duration: "raft-read-timeout raft-write-timeout" }),
  ...flags("no effect", "Each member must have its own ports.", { boolean: "socket-reuse-port" }),
  ...flags("no effect", "The gateway opens no connections, so it does not need a certificate.", { text: "client-cert-file client-key-file" }),
  ...flags("no effect", "A member's certificate is valid from any source address.", { boolean: "set-member-localaddr" }),
  ...flags("no effect", "Holdfast hashes new passwords with scrypt.", { integer: "bcrypt-cost" }),
  ...flags("no effect", "Holdfast always logs JSON lines.", { text: "logger log-format log-package-levels", duration: "warning-apply-duration" }),
  ...flags("no effect", "Holdfast does not rotate log files: use logrotate with copytruncate.", { boolean: "enable-log-rotation", text: "log-rotation-config-json" }),
  ...flags("no effect", "Holdfast always serves all its metrics, and has no Go pprof endpoints.", { text: "metrics", boolean: "enable-pprof" }),
  ...flags("no effect", "Set OTEL_EXPORTER_OTLP_ENDPOINT to export traces.", { boolean: "enable-distributed-tracing", text: "distributed-tracing-address distributed-tracing-service-name distributed-tracing-instance-id", integer: "distributed-tracing-sampling-rate" }),
  ...flags("no effect", "Holdfast does not serve API v2.", { boolean: "enable-v2", text: "v2-deprecation enable-v2v3", integer: "proxy-failure-wait proxy-refresh-interval proxy-dial-timeout proxy-write-timeout proxy-read-timeout" }),
  { name: "proxy", type: "text", use: "no effect", note: "Holdfast has no v2 proxy mode. It rejects on, true and readonly, because the node would serve a store of its own, without the cluster's users.", rejectedValues: ["on", "true", "readonly"] },
  ...flags("no effect", "Holdfast has no such timer.", { duration: "downgrade-check-time wait-cluster-ready-timeout" }),
  ...flags("no effect", "Discovery uses fixed timeouts and does not support a proxy.", { text: "discovery-fallback discovery-proxy discovery-srv-name", duration: "discovery-dial-timeout discovery-request-timeout discovery-keepalive-time discovery-keepalive-timeout" }),
  ...flags("no effect", "It has no effect in etcd either.", { boolean: "force snapshot v vv", text: "config cluster-active-size cluster-remove-delay cluster-sync-interval max-result-buffer max-retry-attempts peer-heartbeat-interval peer-election-timeout retry-interval" }),

  ...flags("rejected", "Holdfast does not support DNS or v2 discovery: use --initial-cluster or --discovery-token.", { text: "discovery discovery-srv" }),
  { name: "discovery-insecure-skip-tls-verify", type: "boolean", use: "rejected", note: "The discovery service determines the members: pass its CA with --discovery-cacert.", default: "false" },
];

const BY_NAME = new Map(ETCD_FLAGS.map((flag) => [flag.name, flag]));
const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  ["h", "help"],
  ["log-output", "log-outputs"],
]);

/** Finds a flag, also by the name with `experimental-` that it had before etcd 3.7. */
export function findFlag(name: string): EtcdFlag | undefined {
  return BY_NAME.get(OTHER_NAMES.get(name) ?? name.replace(/^experimental-/, ""));
}
