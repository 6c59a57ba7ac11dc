import type { AccessOptions } from "@holdfast/client";
import {
  BOOLEAN,
  CLIENT_FIELDS,
  type ClientOptions,
  checkFields,
  invalidArgument,
  isRecord,
  rule,
} from "@holdfast/client/core";
import type { WrittenConfig, WrittenNode } from "@holdfast/config";
import { parseAddress } from "@holdfast/config/address";

/** A pino logger, or any object with these methods. */
export interface MemberLogger {
  /** With `debug` or `trace` at the time of `open`, the member also logs individual messages. */
  readonly level?: string | undefined;
  error(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  info(fields: object, message: string): void;
  debug(fields: object, message: string): void;
}

/**
 * The content of a cluster file (docs/reference/configuration.md). Without `nodes`, the store has
 * one member and no peer port, and takes only `cluster`, `limits`, `compaction`, `clients`,
 * `allowAnonymous` and `backup`.
 */
export interface MemberConfig extends Omit<WrittenConfig, "cluster" | "nodes"> {
  /** @default "embedded" */
  readonly cluster?: string | undefined;
  /** The `data` option can replace their directories. */
  readonly nodes?: readonly (Omit<WrittenNode, "data"> & { readonly data?: string })[];
}

/** Which member `open` runs. */
export interface MemberOptions {
  /**
   * The member's directory, which `open` creates. Default: the one in the cluster file; without
   * `config`, memory.
   */
  readonly data?: string | undefined;
  /**
   * Opens a client port without TLS at `host:port`, for etcd's clients and the console. Beyond
   * loopback, it needs authentication or `config.allowAnonymous`. Not with `node`.
   */
  readonly listen?: string | undefined;
  /** The settings, or the path of a cluster file. The member listens on its node's ports. */
  readonly config?: string | MemberConfig | undefined;
  /** The id of this member in the cluster file. */
  readonly node?: string | undefined;
  /**
   * Client addresses of a running cluster's members. A member without data adds itself to that
   * cluster, and never creates one. With authentication, this needs the `root` role.
   */
  readonly join?: string | readonly string[] | undefined;
  /**
   * Confirms that all members have new peer addresses. The member never dials the former ones
   * again. Without it, `open` takes such a directory for a copy, and fails with `COPIED_DIRECTORY`.
   */
  readonly moved?: boolean | undefined;
  /**
   * A snapshot file, or a continuous backup target, whose latest state the store starts
   * from. The directory must be empty, and the store must have one member. Others can then `join`
   * it.
   */
  readonly restoreFrom?: string | undefined;
  /**
   * Waits until the timeout for a directory that another process or store still holds.
   *
   * @default false: fails with `DIRECTORY_IN_USE`
   */
  readonly waitForDirectory?: boolean | undefined;
  /**
   * Lets a member with less than about 1 GiB trigger garbage collections and tune glibc's
   * allocator. Both affect the whole process. Without them, large writes can take 30 to 60 MiB more
   * (decision 44).
   *
   * @default false
   */
  readonly tuneMemory?: boolean | undefined;
  /** Receives the member's log. Default: no log. */
  readonly logger?: MemberLogger | undefined;
  /**
   * The timeout across all phases of `open`, in ms, or `Infinity`.
   *
   * @default 60000
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * The fields of {@link AccessOptions} need `config`: a standalone member trusts its application.
 */
export type OpenOptions = MemberOptions & Omit<ClientOptions, "timeoutMs"> & AccessOptions;

const NAME = rule("a non-empty string", (value) => typeof value === "string" && value !== "");
const LONE_SETTINGS = ["cluster", "limits", "compaction", "clients", "allowAnonymous", "backup"];
const LEVELS = ["error", "warn", "info", "debug"];
const CHECKED_BY_CONNECT = rule("anything", () => true);

const MEMBER_FIELDS = {
  data: NAME,
  listen: rule(
    'host:port, such as "127.0.0.1:2379"',
    (value) => typeof value === "string" && parseAddress(value) !== undefined,
  ),
  config: rule(
    "an object or a cluster file path",
    (value) => NAME.accepts(value) || isRecord(value),
  ),
  join: rule(
    "one or more client addresses",
    (value) => [value].flat().length > 0 && [value].flat().every(NAME.accepts),
  ),
  moved: BOOLEAN,
  restoreFrom: NAME,
  waitForDirectory: BOOLEAN,
  tuneMemory: BOOLEAN,
  node: NAME,
  logger: rule("a pino logger", (value) =>
    LEVELS.every((level) => typeof Object(value)[level] === "function"),
  ),
};
const FIELDS = {
  ...MEMBER_FIELDS,
  ...CLIENT_FIELDS,
  timeoutMs: rule(
    `${CLIENT_FIELDS.timeoutMs.expected}, or Infinity`,
    (value) => value === Number.POSITIVE_INFINITY || CLIENT_FIELDS.timeoutMs.accepts(value),
  ),
  user: CHECKED_BY_CONNECT,
  password: CHECKED_BY_CONNECT,
  token: CHECKED_BY_CONNECT,
  tls: CHECKED_BY_CONNECT,
  keyspace: CHECKED_BY_CONNECT,
  clientName: CHECKED_BY_CONNECT,
};

export function clientOptionsOf(options: OpenOptions): ClientOptions & AccessOptions {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !(name in MEMBER_FIELDS)));
}

/** @throws RequestError `INVALID_ARGUMENT` */
export function checkOpenOptions(options: OpenOptions): void {
  checkFields("the open options", options, FIELDS);
  const { config, node, listen, join, restoreFrom } = options;
  if (typeof config !== "string" && config?.nodes === undefined) return checkLoneOptions(options);
  const where = typeof config === "string" ? config : "config.nodes";
  if (node === undefined)
    throw invalidArgument(`config requires node: the id of this member in ${where}, such as "n1"`);
  if (listen !== undefined)
    throw invalidArgument(`listen cannot be used with config: set the addresses in ${where}`);
  if (join !== undefined && restoreFrom !== undefined)
    throw invalidArgument(
      "restoreFrom cannot be used with join: restore the first member, and let the others join it",
    );
}

function checkLoneOptions(options: OpenOptions): void {
  const { data, keyspace, restoreFrom } = options;
  const config = (options.config ?? {}) as MemberConfig;
  const other = Object.keys(config).find((name) => !LONE_SETTINGS.includes(name));
  if (other !== undefined)
    throw invalidArgument(
      `config.${other} requires config.nodes; without them, a store accepts ${LONE_SETTINGS.join(", ")}`,
    );
  if (data === undefined && (restoreFrom ?? config.backup) !== undefined)
    throw invalidArgument("restoreFrom and config.backup require data, the store directory");
  const ofCluster = [
    "node",
    "join",
    "moved",
    "user",
    "password",
    "token",
    "tls",
    "keyspace",
    "clientName",
  ] as const;
  for (const name of ofCluster) {
    if (name === "keyspace" && (keyspace === false || keyspace === "default")) continue;
    if (options[name] !== undefined)
      throw invalidArgument(`${name} requires config with nodes, or a cluster file path`);
  }
  // A missing environment variable must not turn a durable store into one that forgets everything.
  const missing = (["data", "config"] as const).find(
    (name) => name in options && options[name] === undefined,
  );
  if (data === undefined && missing !== undefined) {
    throw invalidArgument(
      `${missing} is undefined: specify a path, or omit the field for an in-memory store`,
    );
  }
}
