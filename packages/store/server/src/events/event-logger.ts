import { hexId, type LogFields, type Logger } from "@holdfast/base";
import type { ClusterEvent, EventFields, EventLog } from "./event-log.ts";

/** Fields that the text of an event does not list: they are shown beside it, or elsewhere in it. */
const OMITTED: ReadonlySet<string> = new Set([
  "keyspace",
  "role",
  "leader",
  "reason",
  "subject",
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

  #record(severity: ClusterEvent["severity"], given: LogFields, message: string): void {
    const { event: kind, code } = given;
    if (typeof kind !== "string") return;
    const fields = this.#fieldsOf(given);
    const event = { severity, kind, ...(typeof code === "string" && { code }), fields };
    const text = textOf(message, fields);
    const { keyspace } = fields;
    if (keyspace === undefined) return this.#events.record({ ...event, text });
    if (severity !== "error" && ROUTINE_IN_KEYSPACES.has(kind)) return;
    // Readers conclude from kinds such as `failure` what happened to the cluster or to the node.
    const ownKind = kind === "backup" || kind === "scrub" ? kind : "keyspace";
    this.#events.record({ ...event, kind: ownKind, text: `keyspace ${keyspace}: ${text}` });
  }

  /** Returns the strings and finite numbers of a log line, with names in place of member IDs. */
  #fieldsOf(given: LogFields): EventFields {
    const { event: _, code: _code, node: _node, member, ...others } = { ...this.#fields, ...given };
    // The name of a peer says enough.
    const all = "peer" in others ? others : { ...others, member };
    const fields: Record<string, string | number> = {};
    for (const [name, value] of Object.entries(all)) {
      if (typeof value === "string") fields[name] = value;
      else if (typeof value === "number" && Number.isFinite(value)) {
        const isId = /member|successor|leader/i.test(name);
        fields[name] = isId ? (this.#nameOf(value) ?? hexId(value)) : value;
      }
    }
    return fields;
  }
}

/**
 * Formats an event as a sentence, such as
 * `started an election (term 6): the leader's process has ended`.
 */
function textOf(message: string, fields: EventFields): string {
  const details = Object.entries(fields)
    .filter(([name]) => !OMITTED.has(name))
    .map(([name, value]) => (name === "ms" ? `${value} ms` : `${wordsOf(name)} ${value}`));
  const why = fields["why"] ?? fields["reason"];
  return `${message}${details.length === 0 ? "" : ` (${details.join(", ")})`}${why === undefined ? "" : `: ${why}`}`;
}

/** `freeBytes` becomes `free bytes`. */
function wordsOf(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}
