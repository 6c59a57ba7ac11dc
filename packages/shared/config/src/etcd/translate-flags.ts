import { join } from "node:path";
import type { ClusterConfig, NodeConfig } from "../cluster-config.ts";
import { ConfigError } from "../config-error.ts";
import { durationMs } from "../duration.ts";
import { parseClusterConfig } from "../parse-cluster-config.ts";
import type { ResolvedNodeConfig } from "../resolve-node-config.ts";
import { ETCD_FLAGS, type EtcdFlag } from "./flag-table.ts";
import { type Machine, memberAddresses } from "./member-addresses.ts";
import { FlagError, type ParsedFlags } from "./parsed-flags.ts";

type Port = "client" | "peer";

/** etcd's flags as the configuration of a node. */
export interface TranslatedFlags extends ResolvedNodeConfig {
  readonly mustJoin: boolean;
  /** The ports whose certificates the caller must create. */
  readonly autoTls: readonly Port[];
  /** A line for each setting that has no effect, or another one than in etcd. */
  readonly warnings: readonly string[];
}

const HEARTBEATS_PER_ELECTION = 5;
const FEATURE_GATE =
  /^(AllAlpha|AllBeta|CompactHashCheck|FastLeaseKeepAlive|InitialCorruptCheck|LeaseCheckpoint(Persist)?|PriorityRequest|SetMemberLocalAddr|StopGRPCServiceOnDefrag|TxnModeWriteWithSharedBuffer) *= *(1|t|true|0|f|false)$/i;

export function dataDirectoryOf(flags: ParsedFlags): string {
  return flags.text("data-dir") || `${flags.text("name")}.etcd`;
}

/**
 * Translates etcd's flags. The rules of a cluster file check the result, and their errors name the
 * flag.
 *
 * @param cluster The cluster name. etcd has no flag for it.
 * @throws FlagError
 */
export function translateFlags(
  flags: ParsedFlags,
  machine: Machine,
  cluster = "etcd",
): TranslatedFlags {
  const file = new ClusterFile(flags, cluster);
  checkContradictions(flags);
  checkDiscovery(flags);
  const { usesTls, others, ...addresses } = memberAddresses(flags, machine);
  const mustJoin = flags.text("initial-cluster-state") === "existing";
  if (mustJoin && others.size === 0 && !machine.isMember) {
    throw new FlagError(
      "--initial-cluster-state is existing, but the data directory is empty and --initial-cluster lists no other member to join",
    );
  }
  for (const port of ["client", "peer"] as const) {
    if (usesTls[port]) file.completeTls(port);
    else file.dropTls(port);
  }
  const config = file.parse();
  const node = { ...(config.nodes[0] as NodeConfig), ...addresses };
  if (machine.isUnnamed && node.id !== "default" && !others.has("default")) {
    node.id = "default";
    file.warnings.push("--name has no effect: this member was restored with the name default");
  }
  // The other members announce their client addresses themselves.
  const peers = [...others].map(([id, peer]) => ({
    ...node,
    id,
    peer,
    client: "",
    listen: { client: "", peer },
    data: "",
  }));
  const { autoTls, warnings } = file;
  const { logLevel = "info" } = config;
  return {
    config: { ...config, nodes: [node, ...peers] },
    node,
    logLevel,
    mustJoin,
    autoTls,
    warnings,
  };
}

function checkDiscovery(flags: ParsedFlags): void {
  if (flags.has("discovery-token") !== flags.has("discovery-endpoints")) {
    throw new FlagError(
      "--discovery-token and --discovery-endpoints must be used together: set both",
    );
  }
  if (flags.has("discovery-token") && flags.has("initial-cluster")) {
    throw new FlagError(
      "--discovery-token and --initial-cluster are mutually exclusive: remove one of them",
    );
  }
}

function checkContradictions(flags: ParsedFlags): void {
  const gate = flags.list("feature-gates").find((one) => !FEATURE_GATE.test(one));
  if (gate !== undefined) {
    throw new FlagError(
      `--feature-gates: expected an etcd feature gate, such as InitialCorruptCheck=true, found ${gate}`,
      2,
    );
  }
  const state = flags.text("initial-cluster-state");
  if (state !== "new" && state !== "existing") {
    throw new FlagError(`--initial-cluster-state: expected new or existing, found ${state}`, 2);
  }
  for (const name of ["heartbeat-interval", "self-signed-cert-validity"]) {
    if (Number(flags.value(name)) < 1) throw new FlagError(`--${name} must be at least 1`);
  }
  const least = HEARTBEATS_PER_ELECTION * Number(flags.value("heartbeat-interval"));
  if (Number(flags.value("election-timeout")) < least) {
    throw new FlagError(
      `--election-timeout must be at least ${HEARTBEATS_PER_ELECTION} times --heartbeat-interval, that is ${least}`,
    );
  }
  if (flags.has("peer-cert-allowed-cn") && flags.has("peer-cert-allowed-hostname")) {
    throw new FlagError(
      "--peer-cert-allowed-cn and --peer-cert-allowed-hostname are mutually exclusive: remove one of them",
    );
  }
  if (flags.text("tls-min-version") === "TLS1.3") {
    if (flags.has("cipher-suites"))
      throw new FlagError(
        "--cipher-suites applies only to TLS1.2, but --tls-min-version is TLS1.3: remove one of them",
      );
    if (flags.text("tls-max-version") === "TLS1.2")
      throw new FlagError(
        "--tls-min-version is greater than --tls-max-version: change one of them",
      );
  }
}

/** The cluster file that the flags describe, without the addresses. */
class ClusterFile {
  readonly autoTls: Port[] = [];
  readonly warnings: string[];
  readonly #flags: ParsedFlags;
  /** The values by their paths, such as `raft.heartbeatMs`. */
  readonly #fields = new Map<string, unknown>();

  constructor(flags: ParsedFlags, cluster: string) {
    this.#flags = flags;
    this.warnings = [...flags.warnings];
    this.#fields.set("cluster", cluster).set("nodes.0.data", dataDirectoryOf(flags));
    this.#fields.set("healing.promoteStandbys", false);
    // As in etcd, only the flags decide who may connect.
    this.#fields.set("allowAnonymous", ["clients", "peers"]);
    for (const flag of ETCD_FLAGS) {
      if (flag.use === "mapped") this.#map(flag);
      else if (flags.has(flag.name)) this.#skip(flag);
    }
    this.#mapTokens();
    const isTime = /[a-z]$/.test(flags.text("auto-compaction-retention"));
    if (isTime && flags.text("auto-compaction-mode") === "revision") {
      this.#fields.set("compaction.retention", 0);
      this.warnings.push(
        "--auto-compaction-retention is a duration, but the mode is revision: as in etcd, nothing is compacted",
      );
    }
  }

  /** Call this if a URL of the port uses TLS. */
  completeTls(port: Port): void {
    const flags = this.#flags;
    const prefix = port === "peer" ? "peer-" : "";
    const set = (field: string, value: unknown) => this.#fields.set(`tls.${port}.${field}`, value);
    const hasCa = flags.has(`${prefix}trusted-ca-file`);
    const isAuto = !flags.has(`${prefix}cert-file`) && !flags.has(`${prefix}key-file`);
    if (isAuto && !flags.isOn(`${prefix}auto-tls`)) {
      throw new FlagError(
        `a ${port} URL uses TLS: set --${prefix}cert-file and --${prefix}key-file, or --${prefix}auto-tls`,
      );
    }
    if (flags.isOn(`${prefix}client-cert-auth`) && !hasCa) {
      throw new FlagError(
        `--${prefix}client-cert-auth requires --${prefix}trusted-ca-file: the trusted CAs for ${port}s`,
      );
    }
    if (isAuto) {
      this.autoTls.push(port);
      set("certFile", join(dataDirectoryOf(flags), "fixtures", port, "cert.pem"));
      set("keyFile", join(dataDirectoryOf(flags), "fixtures", port, "key.pem"));
    }
    if (port === "peer" && hasCa) set("checkHost", this.#checksPeerHosts);
    set("crlMode", "serials");
    if (port === "client") {
      set("clientCertAuth", hasCa);
      set("certificateUsers", flags.isOn("client-cert-auth"));
    } else if (isAuto || !hasCa) set("verify", isAuto ? "none" : "server");
  }

  /** Call this if no URL of the port uses TLS. */
  dropTls(port: Port): void {
    const prefix = port === "peer" ? "peer-" : "";
    const fields = [...this.#fields.keys()].filter((field) => field.startsWith(`tls.${port}.`));
    const switches = [`${prefix}client-cert-auth`, `${prefix}auto-tls`].filter((name) =>
      this.#flags.isOn(name),
    );
    for (const name of [...fields.map((field) => this.#flagOf(field)), ...switches]) {
      this.warnings.push(`--${name} has no effect for ${port}s, because no ${port} URL uses TLS`);
    }
    for (const field of fields) this.#fields.delete(field);
  }

  /** @throws FlagError */
  parse(): ClusterConfig {
    const written = { nodes: [{ client: "unused:1", peer: "unused:2" }] };
    for (const [path, value] of this.#fields) setField(written, path.split("."), value);
    try {
      return parseClusterConfig(JSON.stringify(written), "flags");
    } catch (error) {
      const [problem] = error instanceof ConfigError ? error.problems : [];
      if (problem === undefined) throw error;
      const field = problem.path.replace("[0].", ".0.").replace(/\[\d+\]$/, "");
      throw new FlagError(
        `--${this.#flagOf(field)}: expected ${problem.expected}, found ${problem.found}`,
      );
    }
  }

  #map({ name, fields = [], convert = (same) => same, range }: EtcdFlag): void {
    const given = this.#flags.value(name);
    let value = given === undefined ? "" : convert(given as never);
    if (value === 0 || String(value) === "") return;
    if (range !== undefined && Number(value) > 0) {
      value = Math.min(Math.max(Number(value), range[0]), range[1]);
      if (value !== given)
        this.warnings.push(
          `--${name} is outside the supported range, so ${fields[0]} is set to ${value}`,
        );
    }
    for (const field of fields) this.#fields.set(field, value);
  }

  #skip({ name, use, note, default: harmless, rejectedValues = [] }: EtcdFlag): void {
    const text = this.#flags.text(name);
    if (use === "rejected" ? text !== harmless : rejectedValues.includes(text.toLowerCase()))
      throw new FlagError(`--${name} is rejected. ${note}`);
    if (use === "no effect") this.warnings.push(`--${name} has no effect. ${note}`);
  }

  /** Allowed names are the operator's own list of the peers. */
  get #checksPeerHosts(): boolean {
    const isSkipped = this.#flags.isOn("peer-skip-client-san-verification");
    return !isSkipped && !this.#fields.has("tls.peer.allowedNames");
  }

  #mapTokens(): void {
    const [kind, ...options] = this.#flags.list("auth-token");
    if (kind === "simple") return;
    const option = (name: string) =>
      options.find((one) => one.startsWith(`${name}=`))?.slice(name.length + 1);
    const tokenMs = durationMs(option("ttl") ?? "5m");
    if (kind !== "jwt" || tokenMs === undefined) {
      throw new FlagError(
        "--auth-token: expected simple, or a value such as jwt,pub-key=FILE,ttl=10m",
      );
    }
    this.#fields.set("clients.tokenMs", tokenMs);
    // etcd's tokens have no audience.
    if (option("pub-key"))
      this.#fields.set("jwt.keysFile", option("pub-key")).set("jwt.audience", "*");
    this.warnings.push(
      "--auth-token: only pub-key and ttl have an effect. The cluster signs login tokens with its own key.",
    );
  }

  #flagOf(field: string): string {
    const names = ETCD_FLAGS.filter(({ fields }) => fields?.includes(field)).map(
      ({ name }) => name,
    );
    return names.find((name) => this.#flags.has(name)) ?? names[0] ?? field;
  }
}

function setField(
  group: Record<string, unknown>,
  [name = "", ...rest]: readonly string[],
  value: unknown,
): void {
  if (rest.length === 0) group[name] = value;
  else {
    group[name] ??= {};
    setField(group[name] as Record<string, unknown>, rest, value);
  }
}
