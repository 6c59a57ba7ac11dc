import type { AccessOptions } from "@holdfast/client";
import {
  CLIENT_FIELDS,
  type ClientOptions,
  checkFields,
  invalidArgument,
  rule,
} from "@holdfast/client/core";
import { parseAddress } from "@holdfast/config/address";

/** A logger of pino, or any object with these methods. */
export interface MemberLogger {
  /** With `debug` or `trace` at the time of `open`, the member also logs individual messages. */
  readonly level?: string;
  error(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  info(fields: object, message: string): void;
  debug(fields: object, message: string): void;
}

/** Which member `open` runs. */
export interface MemberOptions {
  /**
   * The member's directory, which `open` creates. Default: that of the cluster file; without
   * `config`, memory.
   */
  readonly data?: string;
  /**
   * Opens a client port without TLS at `host:port`, for etcd's clients and the console. Not with
   * `config`.
   */
  readonly listen?: string;
  /** The path of a cluster file. The member opens the ports that the file names. */
  readonly config?: string;
  /** The id of this member in the cluster file. */
  readonly node?: string;
  /** Receives the member's log. Default: no log. */
  readonly logger?: MemberLogger;
  /**
   * How long `open` waits for the member to start and to know a leader, in ms. It does not
   * interrupt the recovery of the files.
   *
   * @default 60000
   */
  readonly timeoutMs?: number;
}

/**
 * The fields of {@link AccessOptions} need `config`: the only member of a cluster trusts its
 * application.
 */
export type OpenOptions = MemberOptions & Omit<ClientOptions, "timeoutMs"> & AccessOptions;

const NAME = rule("text that is not empty", (value) => typeof value === "string" && value !== "");
const LEVELS = ["error", "warn", "info", "debug"];
const CHECKED_BY_CONNECT = rule("anything", () => true);

const FIELDS = {
  data: NAME,
  listen: rule(
    'host:port, such as "127.0.0.1:2379"',
    (value) => typeof value === "string" && parseAddress(value) !== undefined,
  ),
  config: NAME,
  node: NAME,
  logger: rule("a logger of pino", (value) =>
    LEVELS.every((level) => typeof Object(value)[level] === "function"),
  ),
  ...CLIENT_FIELDS,
  user: CHECKED_BY_CONNECT,
  password: CHECKED_BY_CONNECT,
  token: CHECKED_BY_CONNECT,
  tls: CHECKED_BY_CONNECT,
  keyspace: CHECKED_BY_CONNECT,
};

/** @throws RequestError `INVALID_ARGUMENT` */
export function checkOpenOptions(options: OpenOptions): void {
  checkFields("the options of open", options, FIELDS);
  const { config, node, data, listen, keyspace } = options;
  if (config !== undefined) {
    if (node === undefined)
      throw invalidArgument(`config needs node: the id of this member in ${config}, such as "n1"`);
    if (listen !== undefined)
      throw invalidArgument(`listen cannot be used with config: set the addresses in ${config}`);
    return;
  }
  for (const name of ["node", "user", "password", "token", "tls", "keyspace"] as const) {
    if (name === "keyspace" && (keyspace === false || keyspace === "default")) continue;
    if (options[name] !== undefined)
      throw invalidArgument(`${name} needs config, the path of a cluster file`);
  }
  // A missing environment variable must not turn a durable store into one that forgets everything.
  const missing = ["data", "config"].find((name) => name in options);
  if (data === undefined && missing !== undefined) {
    throw invalidArgument(
      `${missing} is undefined: give a path, or omit the field for a store in memory`,
    );
  }
}
