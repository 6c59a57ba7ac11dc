import { hexId, type LogFields, type Logger } from "@holdfast/base";
import type { ClusterEvent, EventLog } from "./event-log.ts";

/** Fields that the text of an event does not need: its node is shown beside it. */
const OMITTED: ReadonlySet<string> = new Set([
  "code",
  "event",
  "node",
  "keyspace",
  "role",
  "leader",
  "reason",
  "why",
]);

/**
 * Each keyspace logs these steps whenever a node fails or a replica moves. As events, they would
 * hide the cause.
 */
const ROUTINE_IN_KEYSPACES: ReadonlySet<string> = new Set([
  "cluster-version",
  "connection",
  "election",
  "leader",
  "member",
  "transfer",
]);

/** A logger that also records the lines with the field `event`. */
export class EventLogger implements Logger {
  readonly debug: Logger["debug"];
  readonly #logger: Logger;
  readonly #events: EventLog;
  readonly #nameOf: (member: number) => string | undefined;
  readonly #fields: LogFields;

  /** @param nameOf returns the name of a member */
  constructor(
    logger: Logger,
    events: EventLog,
    nameOf: (member: number) => string | undefined,
    fields: LogFields = {},
  ) {
    this.#logger = logger;
    this.#events = events;
    this.#nameOf = nameOf;
    this.#fields = fields;
    this.debug = logger.debug.bind(logger);
  }

  error(fields: LogFields, message: string): void {
    this.#logger.error(fields, message);
    this.#record("error", fields, message);
  }

  warn(fields: LogFields, message: string): void {
    this.#logger.warn(fields, message);
    this.#record("warn", fields, message);
  }

  info(fields: LogFields, message: string): void {
    this.#logger.info(fields, message);
    this.#record("info", fields, message);
  }

  child(fields: LogFields): Logger {
    const all = { ...this.#fields, ...fields };
    return new EventLogger(this.#logger.child(fields), this.#events, this.#nameOf, all);
  }

  #record(severity: ClusterEvent["severity"], fields: LogFields, message: string): void {
    const { event: kind } = fields;
    if (typeof kind !== "string") return;
    const text = this.#textOf(message, fields);
    const keyspace = fields["keyspace"] ?? this.#fields["keyspace"];
    if (typeof keyspace !== "string") return this.#events.record({ severity, kind, text });
    if (severity !== "error" && ROUTINE_IN_KEYSPACES.has(kind)) return;
    // Readers conclude from kinds such as `failure` what happened to the cluster or to the node.
    const ownKind = kind === "backup" || kind === "scrub" ? kind : "keyspace";
    this.#events.record({ severity, kind: ownKind, text: `keyspace ${keyspace}: ${text}` });
  }

  /**
   * Formats a log line as a sentence, such as
   * `started an election (term 6): the leader's process has ended`.
   */
  #textOf(message: string, given: LogFields): string {
    const { member, ...others } = { ...this.#fields, ...given };
    // The name of a peer says enough.
    const fields = "peer" in others ? others : { ...others, member };
    const details = Object.entries(fields)
      .filter(([name, value]) => !OMITTED.has(name) && /^(string|number)$/.test(typeof value))
      .map(([name, value]) =>
        name === "ms" ? `${value} ms` : `${wordsOf(name)} ${this.#valueOf(name, value)}`,
      );
    const why = others["why"] ?? others["reason"];
    return `${message}${details.length === 0 ? "" : ` (${details.join(", ")})`}${why === undefined ? "" : `: ${why}`}`;
  }

  #valueOf(name: string, value: unknown): unknown {
    if (!/member|successor|leader/i.test(name) || typeof value !== "number") return value;
    return this.#nameOf(value) ?? hexId(value);
  }
}

/** `freeBytes` becomes `free bytes`. */
function wordsOf(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}
